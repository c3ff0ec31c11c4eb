# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Runs of tasks, as they have noted themselves on each host's own disk."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from ..cluster import Cluster
from ..report import wait_for

# Commands write: echo WHAT PLANNED $(date +%s) $(whoami) $PWD >>/var/tmp/ticks-$(whoami)
_FILES = "/var/tmp/ticks-*"


class Tick(NamedTuple):
    host: str
    what: str
    planned: int
    at: int
    user: str
    folder: str


def read(cluster: Cluster, what: str, since: float = 0) -> list[Tick]:
    """Of the hosts that have power, the oldest first."""
    found = []
    for host in filter(cluster.is_up, cluster.web):
        for line in cluster.run(host, f"cat {_FILES} 2>/dev/null; true").splitlines():
            name, planned, at, user, folder = line.split()
            if name == what and int(at) >= since:
                found.append(Tick(host, name, int(planned), int(at), user, folder))
    return sorted(found, key=lambda one: one.at)


def wait(cluster: Cluster, what: str, planned_after: float, seconds: float = 240) -> Tick:
    """Return the first run whose planned time is after a moment."""

    def first() -> Tick | None:
        return next((one for one in read(cluster, what) if one.planned > planned_after), None)

    return wait_for(f"a run of {what}", first, seconds, every=2)


def twice(ticks: Sequence[Tick]) -> list[int]:
    """Return the planned times that have started more than once."""
    return [planned for planned, number in Counter(one.planned for one in ticks).items() if number > 1]


def missed(ticks: Sequence[Tick], every: int) -> list[int]:
    """Return those between the first and the last that have not started."""
    planned = {one.planned for one in ticks}
    return sorted(set(range(min(planned), max(planned), every)) - planned)
