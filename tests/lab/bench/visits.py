# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The CPU time of each kind of request on three hosts, beside one plain server.

Makes the cluster, writes build/bench-visits.json and .md, and removes the cluster.
"""

from __future__ import annotations

import argparse
import json
import re
import statistics
import subprocess
import time
from collections import defaultdict
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from ..cluster import Cluster
from ..measure import people
from ..report import Steps, say
from ..settings import BUILD, IN_NODES
from ..visited_site import FOLDER, PICTURES, SEED, VisitedSite
from .ipvs import table

ROUNDS = 5
PLAIN, PLAIN_ADDRESS = "plain", "10.90.37.60"
# By their names in the client: the row, and how many are sent to learn what one takes.
KINDS = {
    "popular": ("a picture that is asked for often", 15),
    "unchanged": ("the same, as 304", 15),
    "first": ("a picture's first request", 15),
    "page": ("a page, not cached", 3),
    "visit": ("a visit, page not cached", 3),
    "cached visit": ("a visit with `cache: true`", 3),
    "session": ("a PHP session, written", 15),
    "upload": ("an upload into a folder of 20,000", 1),
}
_SERIES_S, _IDLE_S, _MOST = 2, 10, 1500
# The lab's kernel counts no less.
_TICK_MS = 10
_ALL, _WITH_IDLE = "all", "with idle"
# The other units work by the clock, whatever is requested, and in bursts that would drown a picture.
_SERVING = re.compile(
    r"nginx|apache2|php.*-fpm|mariadb|glusterd|mounts|ha-web-(queue|cache-lock|purge|local-reads|sites)"
)
_USAGE = "cd /sys/fs/cgroup && grep --no-messages ^usage_usec cpu.stat system.slice/*/cpu.stat; true"
# Milliseconds by unit.
Cost = dict[str, float]
# By row and side, a cost for each round.
Record = dict[str, dict[str, list[Cost]]]


class Side:
    """The cluster, or the plain server."""

    def __init__(self, cluster: Cluster, name: str, hosts: Sequence[str], address: str) -> None:
        self.name, self._cluster, self._hosts, self._address = name, cluster, hosts, address
        self._login = cluster.python(cluster.client, people.PROGRAM, "login", address)
        self._times = {kind: times for kind, (_row, times) in KINDS.items()}

    def _used(self) -> Cost:
        found: Cost = defaultdict(float)
        for host in self._hosts:
            for unit, used in re.findall(r"(?:([^/\n]+)/)?cpu.stat:usage_usec (\d+)", self._cluster.run(host, _USAGE)):
                found["mounts" if unit.endswith((".mount", ".scope")) else unit.removesuffix(".service") or _ALL] += (
                    int(used) / 1e3
                )
        return found

    def _during(self, work: Callable[[], object]) -> tuple[Cost, float]:
        before, began = self._used(), time.monotonic()
        work()
        return {unit: used - before[unit] for unit, used in self._used().items()}, time.monotonic() - began

    def idle(self) -> Cost:
        """Return the cost of a second without requests. The median leaves out the one in which cron runs."""
        spans = [self._during(partial(time.sleep, _IDLE_S)) for _one in range(3)]
        return {unit: statistics.median(x.get(unit, 0) / seconds for x, seconds in spans) for unit in spans[0][0]}

    def cost(self, kind: str, turn: int, idle: Cost) -> Cost:
        """Return that of one request or visit, less the idle cost. The next series lasts about _SERIES_S."""
        times, run = self._times[kind], partial(self._cluster.python, self._cluster.client)
        series = (IN_NODES / "visits.py", self._address, FOLDER, PICTURES, "series", kind, times, turn * _MOST)
        uploads = (people.PROGRAM, "uploads", self._address, self._login, times, 1)
        # Its copy has expired since the last round.
        for host in self._hosts if kind == "cached visit" else ():
            self._cluster.run(host, "curl --silent --header 'Host: blog.example.test' localhost")
        used, seconds = self._during(lambda: run(*uploads) if kind == "upload" else run(*series))
        used[_WITH_IDLE] = sum(_serving(used).values())
        self._times[kind] = min(
            _MOST, max(KINDS[kind][1], round(times * _SERIES_S * 1000 / max(_TICK_MS, used[_WITH_IDLE])))
        )
        return {unit: (one - idle.get(unit, 0) * seconds) / times for unit, one in used.items()}


def start_plain_server(site: VisitedSite) -> None:
    cluster = site.cluster
    for source, name in ((site.blog["source"], "wordpress.tar.gz"), (IN_NODES / "count.php", "count.php")):
        subprocess.run(["docker", "cp", source, f"{cluster.container_name(PLAIN)}:/root/{name}"], check=True)
    cluster.run(PLAIN, Path(__file__).with_name("plain_server.sh").read_text(encoding="utf-8"))
    cluster.python(cluster.client, people.PROGRAM, "install", PLAIN_ADDRESS)
    cluster.python(PLAIN, SEED, f"/var/www/blog{FOLDER}", PICTURES)


def compare(cluster: Cluster, kinds: Sequence[str], detail: Callable[[str], None]) -> Record:
    """The order of the sides turns. Two first rounds warm up, and find the length of each series."""
    sides = [Side(cluster, PLAIN, [PLAIN], PLAIN_ADDRESS), Side(cluster, "cluster", cluster.web, cluster.vip)]
    detail("idle")
    idle = {side.name: side.idle() for side in sides}
    record: Record = {KINDS[kind][0]: {side.name: [] for side in sides} for kind in kinds}
    for turn in range(2 + ROUNDS):
        detail(f"round {turn + 1} of {2 + ROUNDS}")
        for kind in kinds:
            for side in sides[:: -1 if turn % 2 else 1]:
                cost = side.cost(kind, turn, idle[side.name])
                record[KINDS[kind][0]][side.name] += [cost] if turn >= 2 else []
    detail(f"the idle hosts take {idle['cluster'][_ALL]:.0f} ms each second")
    return record


def _serving(cost: Cost) -> Cost:
    """On a busy processor a unit may do less than when it is idle, which saves nothing."""
    return {unit: max(0, one) for unit, one in cost.items() if _SERVING.fullmatch(unit)}


def page(record: Record) -> str:
    rows, median = [], statistics.median
    for row, sides in record.items():
        plain, ours = ([sum(_serving(one).values()) for one in side] for side in sides.values())
        ratios = sorted(mine / its for mine, its in zip(ours, plain))
        gross = median(mine[_WITH_IDLE] / its[_WITH_IDLE] for its, mine in zip(*sides.values()))
        units = [(median(one.get(unit, 0) for one in sides["cluster"]), unit) for unit in _serving(sides["cluster"][0])]
        largest = ", ".join(f"{unit} {cost:.1f}" for cost, unit in sorted(units, reverse=True)[:4])
        figures = median(plain), median(ours), median(ratios), ratios[0], ratios[-1], gross
        rows.append((row, *(f"{one:.2f}" for one in figures), largest))
    return table(("request", "plain, ms", "cluster, ms", "ratio", "least", "most", _WITH_IDLE, "most goes to"), rows)


def main() -> None:
    parser = argparse.ArgumentParser(prog="lab.bench.visits", description=__doc__)
    parser.add_argument("--release", default="", help="one of tests/releases, such as 0.5.0, in place of this tree")
    release = parser.parse_args().release
    site, steps = VisitedSite(), Steps(3 if release else 4)
    site.variables |= {"lab_release": "bookworm", "php_sessions": {"store": "shared"}}
    with site.nodes():
        with steps.step("cluster"):
            site.deploy(release)
        with steps.step("pictures"):
            site.seed()
            start_plain_server(site)
        with steps.step("requests") as detail:
            record = compare(site.cluster, list(KINDS), detail)
        if not release:
            with steps.step("sessions") as detail:
                site.run(php_sessions={"store": "database"})
                record["a PHP session in the database"] = compare(site.cluster, ["session"], detail)[
                    KINDS["session"][0]
                ]
    (BUILD / "bench-visits.json").write_text(json.dumps(record), encoding="utf-8")
    (BUILD / "bench-visits.md").write_text(f"{page(record)}\n", encoding="utf-8")
    say(page(record))


if __name__ == "__main__":
    main()
