# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Faults of hosts that do everything, while people use the site."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from ..cluster import Cluster
from ..measure import quarantine
from ..measure.database import Database
from ..measure.people import People, Request
from ..measure.storage import BRICKS, Storage
from ..settings import IN_NODES, SLACK_S
from .cut_off import CUT, MENDED

# From then on no request fails.
RECOVERS_S = 10 + SLACK_S
# Beyond the bound, and beyond the time in which bricks free the host's locks.
_AWAY_S = RECOVERS_S + 1
# Time for the other members to commit what they have received, and too short for them to eject one.
_LEAD_S = 2
# After a power loss two members may need all data, one after the other, while visitors keep the processor busy.
_JOIN_S = 900


class Result(NamedTuple):
    """A fault, from when it happened until the cluster was whole again, and the requests of that time."""

    name: str
    host: str
    at: float
    requests: list[Request]

    def __str__(self) -> str:
        return (
            f"{self.name} of {self.host}: {len(self.requests)} requests, {len(self.waits)} waited, at most"
            f" {max(self.waits, default=0):.1f} s; {len(self.failed)} failed,"
            f" the last sent after {self.last_failure_s:.1f} s"
        )

    @property
    def failed(self) -> list[Request]:
        return [one for one in self.requests if one.error]

    @property
    def waits(self) -> list[float]:
        """The seconds of those that were under way in the first ten, and succeeded after more than three."""
        early = (one for one in self.requests if not one.error and one.at < self.at + RECOVERS_S)
        return [one.end - one.at for one in early if one.end - one.at > 3]

    @property
    def last_failure_s(self) -> float:
        """How long after the fault the last request was sent that failed."""
        return max([0.0, *(one.at - self.at for one in self.failed)])

    @property
    def session_emptied_at(self) -> float | None:
        """PHP empties a session's file and then writes it, and the host may be lost in between.

        The time is after the last answer of before, and before the host's lock is free.
        """
        interrupted = any(one.kind == "session" and one.at < self.at + 0.5 for one in self.failed)
        anew = any((one.kind, one.result) == ("session", "1") for one in self.requests)
        return self.at + 2 if interrupted and anew else None

    def unexcused(self) -> list[str]:
        """Return the failures that the fault does not explain."""
        return [
            f"{self.name} of {self.host}, {one.at - self.at:.1f} s later: {one}"
            for one in self.failed
            if not self._excuses(one)
        ]

    def _excuses(self, request: Request) -> bool:
        """A host that is lost takes along what it had or was given: connections, and those to its database."""
        if self.name == "reboot" or request.end < self.at:
            return False
        by_survivor = request.error.startswith("RefusedError") and f"of {self.host}:" not in request.error
        if by_survivor and self.name != "all-power-loss":
            return request.kind in ("page", "post", "upload") and request.at < self.at
        return self.name == "all-power-loss" or request.at < self.at + RECOVERS_S


def now(cluster: Cluster) -> float:
    return cluster.command_at(cluster.client, "true")


def wait_until_whole(cluster: Cluster) -> None:
    quarantine.wait_until_empty(cluster)
    Database(cluster).wait_until_whole(_JOIN_S)
    Storage(cluster).wait_until_whole()
    cluster.wait_until_healthy(120)


def lose_power(cluster: Cluster, hosts: Sequence[str]) -> float:
    """All in one instant; return when. They still have to be killed.

    A newer MariaDB stands still before that. If it alone had the newest data, older ones could not return.
    """
    releases = {one: Database(cluster).debian(one) for one in hosts}
    at = now(cluster) + 2 * len(hosts)

    def lose(host: str) -> float:
        lead = _LEAD_S if releases[host] > min(releases.values()) else 0
        return float(cluster.python(host, IN_NODES / "lose_power.py", at, lead, BRICKS, "/var/lib/mysql"))

    with ThreadPoolExecutor(len(hosts)) as pool:
        return min(pool.map(lose, hosts))


def _power_loss(people: People, host: str) -> float:
    at = lose_power(people.cluster, [host])
    people.wait_until_served(at + _AWAY_S, kinds=(*people.quick, "page"))
    people.cluster.power_cycle(host)
    return at


def _cut_off(people: People, host: str) -> float:
    at = people.cluster.command_at(host, CUT)
    try:
        people.wait_until_served(at + _AWAY_S, kinds=(*people.quick, "page"))
    finally:
        people.cluster.run(host, MENDED)
    return at


def _reboot(people: People, host: str) -> float:
    at = people.cluster.shut_down(host)
    people.cluster.power_on(host)
    return at


def _all_lose_power(people: People, first: str) -> float:
    """They boot in the order of the group, from this one on."""
    cluster, hosts = people.cluster, people.cluster.web
    at = lose_power(cluster, hosts)
    with ThreadPoolExecutor(len(hosts)) as pool:
        list(pool.map(cluster.kill, hosts))
    for host in [*hosts, *hosts][hosts.index(first) :][: len(hosts)]:
        cluster.power_on(host)
    return at


FAULTS: dict[str, Callable[[People, str], float]] = {
    "power-loss": _power_loss,
    "cut-off": _cut_off,
    "reboot": _reboot,
    "all-power-loss": _all_lose_power,
}


def inject(
    people: People, name: str, host: str, faults: Mapping[str, Callable[[People, str], float]] = FAULTS
) -> Result:
    """Break a whole cluster, and wait until it is whole again and serves.

    The requests of that time have ended by then, so the next fault cannot hit them.
    """
    began = people.judged_until
    at = faults[name](people, host)
    wait_until_whole(people.cluster)
    whole = people.judged_until = now(people.cluster)
    people.wait_until_served(whole, kinds=people.quick)
    people.wait_until_ended(whole)
    return Result(name, host, at, [one for one in list(people.requests) if began <= one.at < whole])
