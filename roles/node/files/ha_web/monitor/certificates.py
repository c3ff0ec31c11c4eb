# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""When the hosts' certificates end; nothing here asks anybody."""

from __future__ import annotations

from .configuration import Configuration
from .view import NOTHING, Scrapes, latest


def certificates(configuration: Configuration, scrapes: Scrapes) -> dict[str, float]:
    """Return the earliest end of each name or file, the first first. 0 is for a name that has none yet."""
    found: dict[str, float] = {}
    for node in configuration.nodes:
        figures = latest(scrapes.get((node.name, "node"), NOTHING))
        for kind, label in (("acme", "name"), ("certificate", "path")):
            for (name,), end in figures.by(f"ha_web_{kind}_expiry_timestamp_seconds", label).items():
                found[name] = min(end, found.get(name, end))
    return dict(sorted(found.items(), key=lambda one: one[1]))
