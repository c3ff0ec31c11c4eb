# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Waiting for answers of certain real servers, whatever connections a director remembers.

A connection that a fault has cut counts as active for 15 minutes, and for wlc it weighs as much as 256 that have ended.
Short requests then never reach its server. With more and more connections that stay open, wlc comes to each server.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import TypeVar

from ..cluster import Cluster
from ..node_program import NodeProgram
from ..report import wait_for
from ..settings import IN_NODES

T = TypeVar("T")

_UNAIDED_S = 10  # most waits end sooner, and what they measure is not disturbed
_MOST_CONNECTIONS = 600
_PAUSE_S = 0.5  # between two of them


def wait_for_servers(
    cluster: Cluster, port: int, what: str, condition: Callable[[], T | None], seconds: float, *, every: float = 0.2
) -> T:
    """Do as ``wait_for`` does; where that takes long, hold more and more connections to ``port`` of the VIP."""
    aided_from = time.monotonic() + _UNAIDED_S
    holder: NodeProgram | None = None

    def aided() -> T | None:
        nonlocal holder
        if not holder and time.monotonic() > aided_from:
            arguments = (cluster.vip, port, _MOST_CONNECTIONS, _PAUSE_S, 0)
            holder = NodeProgram(cluster, cluster.client, IN_NODES / "hold.py", arguments, lambda _line: None)
            wait_for("a client that holds connections", lambda: holder and holder.running, 30)
        return condition()

    try:
        return wait_for(what, aided, seconds, every)
    finally:
        if holder:
            holder.end(30)
