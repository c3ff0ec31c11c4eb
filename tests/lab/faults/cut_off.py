# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A host that hears nobody and is heard by nobody, while its link stays up."""

from __future__ import annotations

from ..cluster import Cluster
from ..measure.load import Load
from ..measure.outage import Sample
from ..report import wait_for

CUT = (
    "printf '%s\\n' 'qdisc add dev eth0 ingress' 'filter add dev eth0 ingress matchall action drop'"
    " 'qdisc add dev eth0 root netem loss 100%' | tc -batch -"
)
_SENDS, _RECEIVES = "tc qdisc del dev eth0 root", "tc qdisc del dev eth0 ingress"
MENDED = f"{_SENDS}; {_RECEIVES}"
_RATE = 10


def director_returns(cluster: Cluster, director: str, path: str) -> list[Sample]:
    """Cut a director off, and bring it back at the worst moment; return the requests around its return.

    That is when it has just announced the VIP, with an empty pool, and its adverts still wait for ARP. With the
    quarantine service it would give the VIP up.
    """
    card = cluster.run(director, "cat /sys/class/net/eth0/address").strip()
    servers = f"ipvsadm --list --numeric --tcp-service {cluster.endpoint} | tail --lines=+4"
    neighbour = f"ip neighbour show {cluster.vip}"
    cluster.run(director, f"systemctl stop ha-web-quarantine && {CUT}")
    try:
        wait_for("two holders of the VIP", lambda: len(cluster.holders()) == 2, 60)
        wait_for(f"an empty pool on {director}", lambda: not cluster.run(director, servers), 60)
        with Load(cluster, path, _RATE, timeout=30) as load:
            load.wait_until_quiet(1)
            since = cluster.command_at(director, f"ip neighbour flush dev eth0 && {_SENDS}")
            wait_for(f"{director}'s gratuitous ARP", lambda: card in cluster.run(cluster.client, neighbour), 30, 0.05)
            cluster.run(director, _RECEIVES)
            cluster.wait_until_healthy(120)
            load.wait_for_requests(_RATE)
    finally:
        cluster.run(director, f"{MENDED}; systemctl start ha-web-quarantine")
    return load.samples(since)
