# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of .htaccess files that do not work as they say: one for each site, whichever servers have found them."""

from __future__ import annotations

from collections.abc import Iterator

from ..view import latest
from .model import Finding, Situation


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    found: dict[str, dict[tuple[str, str], list[str]]] = {}
    for node in situation.configuration.group("web"):
        figures = latest(situation.seen(node.name))
        for site, text, remedy in figures.by("ha_web_htaccess_finding", "site", "text", "remedy"):
            found.setdefault(site, {}).setdefault((text, remedy), []).append(node.name)
    for site, told in sorted(found.items()):
        text, remedy = (" ".join(dict.fromkeys(parts)) for parts in zip(*sorted(told)))
        nodes = list(dict.fromkeys(name for names in told.values() for name in names))
        yield Finding("warning", "htaccess_ignored", f"{site}: {text}", remedy, nodes, [{"site": site}])
