# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Where the provider sends the floating address, as the directors have last read it; nothing here asks anybody."""

from __future__ import annotations

from typing import Any

from .configuration import Configuration
from .view import NOTHING, Scrapes, file_age, latest, reach

_NAME = "ha_web_floating_address"
# Seconds until the figures are stale. None are written during a move.
_LIMIT = 100.0


def floating_address(configuration: Configuration, scrapes: Scrapes) -> dict[str, Any] | None:
    """Return what pages get; None where there is none. The holder is empty if it is not known."""
    if not configuration.floating_address:
        return None
    seen = {node.name: scrapes.get((node.name, "node"), NOTHING) for node in configuration.directors}
    up = {name: latest(one) for name, one in seen.items() if reach(one) == "ok"}
    stale = [x for x in up if file_age(up[x], f"{_NAME}_timestamp_seconds", seen[x].samples[0].age, _LIMIT) is None]
    fresh = {name: one for name, one in up.items() if name not in stale}
    readings = [one.by(f"{_NAME}_read_timestamp_seconds", "holder") for one in fresh.values()]
    read_at, holder = max(((at, x) for one in readings for (x,), at in one.items()), default=(None, ""))
    return {
        "address": configuration.floating_address,
        "holder": holder,
        "read_at": read_at,
        "failing": {name: cause for name, one in fresh.items() for (cause,) in one.by(f"{_NAME}_failing", "cause")},
        "stale": stale,
    }
