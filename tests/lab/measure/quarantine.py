# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Who is in quarantine, and who holds the database's VIP."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime

from ..cluster import Cluster
from ..report import wait_for

_FIGURES = "cat /run/ha-web-quarantine/quarantine.prom 2>/dev/null; true"


def out(cluster: Cluster, witness: str) -> dict[str, tuple[str, str]]:
    """Return host and cause by tier."""
    found = re.findall(r'_out\{host="(.*?)",tier="(.*?)",.*cause="(.*?)"', cluster.run(witness, _FIGURES))
    return {tier: (host, cause) for host, tier, cause in found}


def restored(cluster: Cluster, witness: str) -> list[str]:
    return re.findall(r'_outdated\{host="(.*?)"\} 1', cluster.run(witness, _FIGURES))


def wait_until_empty(cluster: Cluster) -> None:
    hosts = cluster.topology["quarantine"]
    wait_for("the end of the quarantine", lambda: not any(out(cluster, one) for one in hosts), 300, every=1)


def log(cluster: Cluster, witness: str, since: float) -> list[tuple[float, str]]:
    """Return what a host's service has said, each after how many seconds."""
    ask = f"journalctl --quiet --identifier=ha-web-quarantine --output=short-unix --since=@{since:.3f}"
    lines = (line.split(None, 3) for line in cluster.run(witness, ask).splitlines())
    return [(round(float(at) - since, 1), words) for at, _host, _unit, words in lines]


@contextmanager
def two_writers(cluster: Cluster) -> Iterator[list[float]]:
    """Yield a list that gets the seconds of each time in which several kernels had the VIP."""
    members, vip = cluster.topology["database"]["members"], cluster.topology["database"]["vip"]
    watch = "systemd-run --quiet --collect --unit=lab-vips --nice=-20 --setenv=TZ=UTC --property=RuntimeMaxSec=1800"
    watch += f" --property=StandardOutput=truncate:/run/lab-vips ip -ts -o monitor address; ip address show to {vip}"
    holders, seconds, before = {one for one in members if cluster.run(one, watch)}, list[float](), 0.0
    try:
        yield seconds
    finally:
        read = f"systemctl stop lab-vips; grep ' {vip}/' /run/lab-vips; true"
        events = sorted((line, one) for one in members for line in cluster.run(one, read).splitlines())
    for line, host in events:
        at = datetime.fromisoformat(line[1 : line.index("]")]).timestamp()
        seconds += [round(at - before, 3)] * (len(holders) > 1)
        holders, before = holders - {host} if "Deleted" in line else holders | {host}, at
    seconds += [float("inf")] * (len(holders) > 1)
