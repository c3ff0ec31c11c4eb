# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the collection's own processes take on an idle host: in a release, and after its upgrade to this tree.

Makes the cluster, writes build/bench-idle.md, and removes the cluster.
"""

from __future__ import annotations

import argparse
import time
from collections import defaultdict
from statistics import median
from typing import NamedTuple

from ..cluster import Cluster
from ..report import Steps, say
from ..settings import BUILD
from ..visited_site import VisitedSite
from .ipvs import table

_MINUTES = 3
# For each unit with a process: its CPU time, and the memory that no file backs. init.scope is systemd itself.
_USAGE = """
for unit in /sys/fs/cgroup/system.slice/ha-web-*.service /sys/fs/cgroup/init.scope; do
  maps=$(sed 's,.*,/proc/&/smaps_rollup,' $unit/cgroup.procs) && test "$maps" || continue
  test $unit != /sys/fs/cgroup/init.scope || maps=/dev/null
  echo ${unit##*/} $(head --lines=1 $unit/cpu.stat) $(cat $maps | awk '/^Pss_Anon/ { sum += $2 } END { print sum + 0 }')
done
"""


class Cost(NamedTuple):
    cpu_ms: float = 0
    mib: float = 0


def _used(cluster: Cluster) -> dict[str, Cost]:
    """Return the mean of the hosts, by unit."""
    found: dict[str, Cost] = defaultdict(Cost)
    hosts = len(cluster.web)
    for host in cluster.web:
        for unit, _key, used, kib in map(str.split, cluster.run(host, _USAGE).splitlines()):
            found[unit] = Cost(found[unit].cpu_ms + int(used) / 1e3 / hosts, found[unit].mib + int(kib) / 1024 / hosts)
    return found


def measure(cluster: Cluster) -> dict[str, Cost]:
    """Return the cost of a second, in the median minute."""
    readings = [(time.monotonic(), _used(cluster))]
    for _minute in range(_MINUTES):
        time.sleep(60)
        readings.append((time.monotonic(), _used(cluster)))
    spans = [(end - start, old, new) for (start, old), (end, new) in zip(readings, readings[1:])]
    found = {
        unit: Cost(median((new[unit].cpu_ms - old[unit].cpu_ms) / seconds for seconds, old, new in spans), last.mib)
        for unit, last in readings[-1][1].items()
        if all(unit in used for _at, used in readings)
    }
    return {**found, "all": Cost(*map(sum, zip(*found.values())))}


def page(before: dict[str, Cost], after: dict[str, Cost]) -> str:
    rows = [
        (unit, *(f"{figure:.1f}" for pair in zip(before.get(unit, Cost()), cost) for figure in pair))
        for unit, cost in after.items()
    ]
    return table(("unit", "CPU before, ms/s", "after", "memory before, MiB", "after"), rows)


def main() -> None:
    parser = argparse.ArgumentParser(prog="lab.bench.idle", description=__doc__)
    parser.add_argument("--release", default="0.5.0", help="one of tests/releases")
    site, steps, costs = VisitedSite(), Steps(2), []
    releases = (parser.parse_args().release, "")
    with site.nodes():
        for release in releases:
            with steps.step(release or "this tree"):
                site.deploy(release)
                costs.append(measure(site.cluster))
    (BUILD / "bench-idle.md").write_text(f"{page(*costs)}\n", encoding="utf-8")
    say(page(*costs))


if __name__ == "__main__":
    main()
