# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What others do to addresses, routes and packet rules of a node: the cluster's part of them stays, or comes back."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

import pytest
from lab.cluster import Cluster
from lab.drift import KEEP
from lab.measure.load import Load
from lab.report import wait_for
from test_forwarding import test_client_is_served_and_known_to_the_server

__all__ = ["test_client_is_served_and_known_to_the_server"]

# Whether all is in force that has a unit here.
IN_FORCE = """
for unit in $(systemctl list-units --plain --no-legend --state=active 'ha-web-*@*' | cut -d ' ' -f 1); do
    one=${unit#*@}; one=${one%.service}
    case $unit in
    *-vip@*) ip -oneline address show dev lo to "$one" | grep -q . ;;
    *) program=${unit#ha-web-}; ha-web "${program%%@*}" status "$one" ;;
    esac || exit
done
nft list table inet ha_web >/dev/null || exit
test ! -e /etc/ha-web/handover.nft || ha-web handover status
"""
# With the addresses that the host has. There is no udev here, which would tell that the links are ready.
NETWORKD = """
mkdir -p /run/udev/data
touch /run/udev/control
for link in eth0 eth1; do
    echo I:1 >/run/udev/data/n$(cat /sys/class/net/$link/ifindex)
    { printf '[Match]\\nName=%s\\n[Network]\\nIPv6AcceptRA=no\\n' $link
      ip -oneline address show dev $link scope global | awk '$4 ~ "/(24|64)$" { print "Address=" $4 }'
    } >/etc/systemd/network/$link.network
done
systemctl start systemd-networkd
"""
NO_NETWORKD = """
systemctl stop systemd-networkd.socket systemd-networkd
rm -rf /run/udev /etc/systemd/network/eth*.network /run/systemd/network /run/systemd/networkd.conf.d
"""
# The reload of one and the stop of the other last until the test goes on.
SLOW_UNITS = """
cd /run/systemd/system
mkdir -p $tunnel.service.d $vip.service.d
printf '[Service]\\nExecReload=\\nExecReload=/bin/sleep 60\\n' >$tunnel.service.d/slow.conf
printf '[Service]\\nExecStopPost=/bin/sh -c "until test -e /run/may-stop; do sleep 0.1; done"\\n' \\
    >$vip.service.d/slow.conf
systemctl daemon-reload
"""


def comes_back(cluster: Cluster, node: str) -> None:
    def in_force() -> bool:
        return cluster.run(node, f"if ({IN_FORCE}) >/dev/null 2>&1; then echo yes; fi") == "yes\n"

    wait_for(f"what the cluster has put into the kernel of {node}", in_force, 15)


def test_site_loads_its_own_firewall_anew(cluster: Cluster) -> None:
    for node in (*cluster.directors, *cluster.web):
        cluster.run(node, "nft flush ruleset")
    for node in (*cluster.directors, *cluster.web):
        comes_back(cluster, node)


def test_cable_is_pulled_and_put_back(cluster: Cluster) -> None:
    """The kernel forgets all routes of the interface."""
    node = cluster.web[0]
    cluster.run(node, "sysctl -qw net.ipv6.conf.eth0.keep_addr_on_down=1; ip link set eth0 down; ip link set eth0 up")
    comes_back(cluster, node)
    cluster.wait_until_healthy(60)


def test_release_meets_a_repair(cluster: Cluster) -> None:
    """The keeper is repairing a tunnel, with a VIP still to look at, when a run stops both."""
    node, tunnel, vip = cluster.web[-1], "ha-web-tunnel@tunl0_10.91.16.102_0", "ha-web-vip@10.91.16.107"
    told = f"journalctl --unit={KEEP} --output=cat --since=@{cluster.run(node, 'date +%s').strip()}"
    try:
        cluster.run(node, f"tunnel={tunnel} vip={vip}; {SLOW_UNITS} ip rule delete from 10.91.16.102")
        wait_for("the repair", lambda: "reloading" in cluster.run(node, f"systemctl is-active {tunnel}; true"), 30)
        with ThreadPoolExecutor() as pool:
            stop = pool.submit(cluster.run, node, f"systemctl stop {vip}")
            wait_for("the VIP to go", lambda: "10.91.16.107" not in cluster.run(node, "ip address show dev lo"), 30)
            cluster.run(node, f"systemctl stop {tunnel}")
            wait_for("the keeper", lambda: cluster.run(node, told).count(vip) >= 2, 30)
            cluster.run(node, "touch /run/may-stop")
            stop.result()
        assert "10.91.16.102" not in cluster.run(node, "ip address show dev tunl0")
    finally:
        cluster.run(node, "touch /run/may-stop; rm -r /run/systemd/system/ha-web-*.d; systemctl daemon-reload")
        cluster.run(node, f"systemctl restart {tunnel} {vip}; rm /run/may-stop")
    cluster.wait_until_healthy(60)


def test_hardened_parameters_do_not_win_at_boot(cluster: Cluster) -> None:
    node = cluster.web[-1]
    cluster.run(node, "echo net.ipv4.conf.all.arp_ignore=0 >/etc/sysctl.d/99-hardened.conf")
    try:
        cluster.power_cycle(node)
        cluster.wait_until_healthy(90)
        assert cluster.run(node, "sysctl -n net.ipv4.conf.all.arp_ignore") == "1\n"
    finally:
        cluster.run(node, "rm /etc/sysctl.d/99-hardened.conf")


def test_networkd_of_a_director_is_upgraded(cluster: Cluster) -> None:
    """It starts anew, and removes what it does not know: without a word from us, all VIPs."""
    holder = cluster.preferred_master
    try:
        cluster.run(holder, NETWORKD)
        told = "find /run/systemd -path '*/network/eth*.network.d/ha-web.conf'"
        wait_for("word to networkd", lambda: cluster.run(holder, told).count("ha-web.conf") == 2, 15)
        cluster.wait_until_healthy(60, holder)
        moves = "journalctl --unit=keepalived --output=cat | awk '/Entering BACKUP STATE/ { n++ } END { print n + 0 }'"
        before = cluster.run(holder, moves)
        with Load(cluster, "/static.txt", rate=30) as load:
            cluster.run(holder, "systemctl restart systemd-networkd")
            comes_back(cluster, holder)
            load.wait_for_requests(150)
        assert not [one for one in load.samples() if one.failed]
        assert cluster.run(holder, moves) == before
    finally:
        cluster.run(holder, NO_NETWORKD)


@pytest.mark.parametrize("address", ["10.91.16.100", "10.91.16.101", "10.91.16.102", "[fd00:91:16::100]"])
def test_backup_is_a_client_like_others(cluster: Cluster, address: str) -> None:
    """As monitoring and scheduled tasks on directors are."""
    backup = next(name for name in cluster.directors if name != cluster.the_holder())
    assert cluster.run(backup, f"curl --silent --fail --max-time 5 http://{address}/static.txt")
