# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the overlay costs a visit: two WordPress clusters, one with and one without it.

WireGuard works in the kernel's own threads, so the CPU time is that of the whole engine. Two idle clusters would fill
its processor, so one is paused while the other is measured. Writes build/bench-overlay.md.
"""

from __future__ import annotations

import statistics
import subprocess
import time
from collections.abc import Callable
from functools import partial

from ..cluster import Cluster
from ..faults.hosts import wait_until_whole
from ..report import Steps, say
from ..settings import BUILD, IN_NODES
from ..visited_site import FOLDER, PICTURES, VisitedSite
from .ipvs import table
from .visits import KINDS

ROUNDS, _IDLE_S = 5, 10
# Multiples of three, so that each server gets the same share. A series spans GlusterFS' heal interval of 10 s.
_TIMES = {"visit": 45, "cached visit": 120}
_USAGE = "head -n 1 /proc/stat; grep user_usec /sys/fs/cgroup/cpu.stat"
_IDLE = "a second without requests"
# Milliseconds of CPU time, by kind.
Costs = dict[str, float]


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


def _idle(cluster: Cluster) -> float:
    """Return the milliseconds of CPU time in a second without requests."""
    used, seconds = _during(cluster, partial(time.sleep, _IDLE_S))
    return used / seconds


def _series(cluster: Cluster, kind: str, times: int, turn: int) -> tuple[float, float]:
    series = (IN_NODES / "visits.py", cluster.entrance, FOLDER, PICTURES, "series", kind, times, turn)
    return _during(cluster, partial(cluster.python, cluster.client, *series))


def _docker(verb: str, cluster: Cluster) -> None:
    subprocess.run(["docker", verb, *map(cluster.container_name, cluster.web)], check=True, stdout=subprocess.DEVNULL)


def _round(cluster: Cluster, turn: int) -> Costs:
    """Resume the hosts, measure, and pause them again."""
    _docker("unpause", cluster)
    wait_until_whole(cluster)
    _idle(cluster)  # The watchers restart after the pause.
    _series(cluster, "visit", 6, turn)
    before, spans = _idle(cluster), {}
    for kind, times in _TIMES.items():
        for host in cluster.web:
            cluster.run(host, "curl --silent --header 'Host: blog.example.test' localhost")
        spans[kind] = _series(cluster, kind, times, turn)
    idle = (before + _idle(cluster)) / 2
    _docker("pause", cluster)
    return {kind: (used - idle * seconds) / _TIMES[kind] for kind, (used, seconds) in spans.items()} | {_IDLE: idle}


def compare(plain: Cluster, overlay: Cluster, detail: Callable[[str], None]) -> str:
    """Both are paused. The order of the sides turns."""
    rounds: dict[Cluster, list[Costs]] = {plain: [], overlay: []}
    for turn in range(ROUNDS):
        for side in (plain, overlay)[:: -1 if turn % 2 else 1]:
            rounds[side].append(costs := _round(side, turn))
            detail(f"round {turn + 1} of {ROUNDS}, {'without' if side is plain else 'with'}: {costs['visit']:.0f} ms")
    rows = []
    for kind in rounds[plain][0]:
        without, within = ([one[kind] for one in side] for side in rounds.values())
        ratios = sorted(mine / its for its, mine in zip(without, within))
        figures = *map(statistics.median, (without, within, ratios)), ratios[0], ratios[-1]
        rows.append((KINDS[kind][0] if kind in KINDS else kind, *(f"{one:.2f}" for one in figures)))
    return table(("request", "without, ms", "with, ms", "ratio", "least", "most"), rows)


def main() -> None:
    steps = Steps(3)
    sites = {"without": _site("visits", "10.90.37", overlay=False), "with": _site("overlay", "10.91.10", overlay=True)}
    with sites["without"].nodes(), sites["with"].nodes():
        for name, site in sites.items():
            with steps.step(name):
                site.deploy()
                site.seed()
                _docker("pause", site.cluster)
        with steps.step("requests") as detail:
            page = compare(sites["without"].cluster, sites["with"].cluster, detail)
        (BUILD / "bench-overlay.md").write_text(f"{page}\n", encoding="utf-8")
        say(page)
        for site in sites.values():
            _docker("unpause", site.cluster)


if __name__ == "__main__":
    main()
