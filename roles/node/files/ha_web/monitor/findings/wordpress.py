# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of a WordPress that lacks a security release: one for each application, whichever servers tell of it."""

from __future__ import annotations

from collections.abc import Iterator

from ..view import latest
from .model import Finding, Situation

_REMEDIES = {
    "wordpress_outdated": "Mend what keeps it away, or put it into the source and deploy.",
    "wordpress_unknown": "Let the web servers reach it by HTTPS, or set WP_PROXY_HOST and WP_PROXY_PORT. For a site"
    " without a way out, set WP_HTTP_BLOCK_EXTERNAL.",
}


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them. One server that reaches wordpress.org is enough."""
    figures = {node.name: latest(situation.seen(node.name)) for node in situation.configuration.group("web")}
    found: dict[tuple[str, str], dict[str, str]] = {}
    for node, its in figures.items():
        for name, code, text in its.by("ha_web_wordpress_finding", "application", "code", "text"):
            found.setdefault((name, code), {})[node] = text
    for (name, code), told in sorted(found.items()):
        looking = {node for node, its in figures.items() if (name,) in its.by("ha_web_wordpress_info", "application")}
        if code == "wordpress_outdated" or (code == "wordpress_unknown" and looking <= told.keys()):
            text = f"{name}: {told[min(told)]}"
            yield Finding("warning", code, text, _REMEDIES[code], list(told), [{"site": name}])
