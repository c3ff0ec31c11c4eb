# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A virtual router on two web servers, whose keepalived runs without IPVS."""

from __future__ import annotations

from lab.cluster import Cluster
from lab.report import wait_for

VIP, HOSTS = "10.91.17.200", ("web2", "web3")


def test_its_vip_moves_and_comes_back(cluster: Cluster) -> None:
    def only_on(host: str) -> None:
        def holders() -> list[str]:
            return [one for one in HOSTS if cluster.run(one, f"ip -oneline address show to {VIP}")]

        wait_for(f"{VIP} on {host} alone", lambda: holders() == [host], 30)
        # The firewall opens no port there, but a neighbour learns who answers for the address.
        seen = cluster.run("lvs2", f"curl --silent --max-time 1 http://{VIP}/; ip neighbour show {VIP}")
        assert cluster.run(host, "cat /sys/class/net/eth0/address").strip() in seen

    only_on("web2")
    assert not cluster.run("web2", "tail -n +4 /proc/net/ip_vs 2>/dev/null; true")
    try:
        cluster.run("web2", "systemctl stop keepalived")
        only_on("web3")
    finally:
        cluster.run("web2", "systemctl start keepalived")
    only_on("web2")
