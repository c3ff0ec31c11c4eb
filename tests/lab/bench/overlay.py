# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the overlay costs a visit: two WordPress clusters side by side, one with and one without it.

WireGuard works in the kernel's own threads, so the CPU time is that of the whole engine. Writes build/bench-overlay.md.
"""

from __future__ import annotations

import statistics
import time
from collections.abc import Callable
from functools import partial

from ..cluster import Cluster
from ..report import Steps, say
from ..settings import BUILD, IN_NODES
from ..visited_site import FOLDER, PICTURES, VisitedSite
from .ipvs import table
from .visits import KINDS

ROUNDS, _IDLE_S = 7, 15
# Multiples of three, so that each server gets the same share.
_TIMES = {"page": 12, "visit": 9, "cached visit": 30}
_USAGE = "head -n 1 /proc/stat; grep user_usec /sys/fs/cgroup/cpu.stat"


def _site(name: str, subnet: str, *, overlay: bool) -> VisitedSite:
    site = VisitedSite(name)
    del site.groups["outside"]["hosts"]["plain"]
    for host, values in {**site.groups["web"]["hosts"], **site.groups["outside"]["hosts"]}.items():
        values["ansible_host"] = f"ha-web-{name}-{host}"
    site.blog["tasks"] = [{"name": "cron", "enabled": False}]
    site.variables |= {"lab_name": f"ha-web-{name}", "lab_subnet": f"{subnet}.0/24", "lab_release": "bookworm"}
    site.variables |= {"ha_web_address": f"{subnet}.{{{{ lab_number }}}}", "ha_web_monitor": False}
    if overlay:
        del site.variables["ha_web_vip"], site.variables["ha_web_database_vip"]
        site.variables |= {"ha_web_overlay": True, "ha_web_public_address": "{{ ha_web_address }}"}
    return site


def _during(cluster: Cluster, work: Callable[[], object]) -> tuple[float, float]:
    """Return the milliseconds of CPU time, without the client's own program, and the seconds."""

    def used() -> float:
        words = cluster.run(cluster.client, _USAGE).split()
        user, nice, system, _idle, _waiting, hard, soft = map(int, words[1:8])
        return 10 * (user + nice + system + hard + soft) - int(words[-1]) / 1000

    before, began = used(), time.monotonic()
    work()
    return used() - before, time.monotonic() - began


def _cost(cluster: Cluster, kind: str, turn: int, idle: float) -> float:
    for host in cluster.web:
        cluster.run(host, "curl --silent --header 'Host: blog.example.test' localhost")
    series = (IN_NODES / "visits.py", cluster.entrance, FOLDER, PICTURES, "series", kind, _TIMES[kind], turn)
    used, seconds = _during(cluster, partial(cluster.python, cluster.client, *series))
    return (used - idle * seconds) / _TIMES[kind]


def compare(plain: Cluster, overlay: Cluster, detail: Callable[[str], None]) -> str:
    """The order of the sides turns, and a first round warms up."""
    used, seconds = _during(plain, partial(time.sleep, _IDLE_S))
    rows = []
    for kind in _TIMES:
        costs: dict[Cluster, list[float]] = {plain: [], overlay: []}
        for turn in range(1 + ROUNDS):
            detail(f"{kind}, round {turn} of {ROUNDS}")
            for side in (plain, overlay)[:: -1 if turn % 2 else 1]:
                costs[side] += [_cost(side, kind, turn, used / seconds)][:turn]
        ratios = sorted(mine / its for its, mine in zip(*costs.values()))
        figures = *map(statistics.median, (*costs.values(), ratios)), ratios[0], ratios[-1]
        rows.append((KINDS[kind][0], *(f"{one:.2f}" for one in figures)))
    return table(("request", "without, ms", "with, ms", "ratio", "least", "most"), rows)


def main() -> None:
    steps = Steps(3)
    sites = {"without": _site("visits", "10.90.37", overlay=False), "with": _site("overlay", "10.91.10", overlay=True)}
    with sites["without"].nodes(), sites["with"].nodes():
        for name, site in sites.items():
            with steps.step(name):
                site.deploy()
                site.seed()
        with steps.step("requests") as detail:
            page = compare(sites["without"].cluster, sites["with"].cluster, detail)
        (BUILD / "bench-overlay.md").write_text(f"{page}\n", encoding="utf-8")
        say(page)


if __name__ == "__main__":
    main()
