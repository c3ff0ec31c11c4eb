# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Networks as people have them: a firewall that was there before, and VLANs on a bond."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from lab import playbook
from lab.bench import site as bench_site
from lab.cluster import Cluster
from lab.measure.load import Load
from lab.report import wait_for
from lab.settings import REPO

SITE = REPO / "playbooks/site.yml"
INSTALL = "DEBIAN_FRONTEND=noninteractive apt-get install --yes --quiet --no-install-recommends"
# How each begins, and what it must be told.
FIREWALLS = {
    "ufw": (
        "ufw --force enable",
        "ufw allow proto vrrp from {peer}; ufw allow to 224.0.0.81 port 8848 proto udp; ufw allow 80/tcp",
    ),
    "firewalld": (
        # The lab's kernel lacks what this asks for.
        "sed -i 's/^IPv6_rpfilter=.*/IPv6_rpfilter=no/' /etc/firewalld/firewalld.conf; systemctl restart firewalld",
        "for one in protocol=vrrp port=8848/udp service=http; do firewall-cmd --permanent --add-$one; done;"
        " firewall-cmd --reload",
    ),
}
# ufw drops packets for an address that the host does not hold, before it looks at the user's rules.
UFW_HANDOVER = "sed -i '/^-A ufw-not-local .* LOCAL /a -A ufw-not-local -d {vip} -j RETURN' /etc/ufw/before.rules"
IFUPDOWN = """
mkdir -p /run/network
{ printf 'auto eth0\\niface eth0 inet static\\n'
  ip -4 -oneline address show dev eth0 scope global | awk '{ print "address", $4; exit }'
  ip route show default | awk '{ print "gateway", $3 }'
  printf 'iface eth0 inet6 static\\naccept_ra 0\\ndad-attempts 0\\n'
  ip -6 -oneline address show dev eth0 scope global | awk '{ print "address", $4; exit }'
} >/etc/network/interfaces
"""
# The node's own addresses, as they are, on a VLAN of a bond.
BOND = """
set -e
addresses=$(ip -oneline address show dev eth0 scope global | awk '{ print $4 }')
modprobe bonding max_bonds=0; modprobe 8021q
ip link add bond0 type bond mode active-backup miimon 100
ip address flush dev eth0
ip link set eth0 down
ip link set eth0 master bond0
ip link set bond0 up
ip link add link bond0 name bond0.5 type vlan id 5
ip link set bond0.5 up
for address in $addresses; do
    ip address add "$address" dev bond0.5 $(expr "$address" : '.*:' >/dev/null && echo nodad)
done
"""


@pytest.fixture
def cluster() -> Iterator[Cluster]:
    """Nodes on which nobody has deployed anything."""
    made = Cluster(Path(__file__).with_name("changes") / "inventory")
    bench_site.anew(made, print)
    yield made
    playbook.output(made.engine, made.inventory, REPO / "molecule/shared/destroy.yml")


def deploy(cluster: Cluster) -> None:
    playbook.output(cluster.engine, cluster.inventory, SITE)
    cluster.wait_until_healthy(60)


def moves_without_a_failed_request(cluster: Cluster) -> None:
    with Load(cluster, rate=50) as load:
        cluster.run("lvs1", "systemctl stop keepalived")
        wait_for("lvs2 to hold the VIP", lambda: cluster.the_holder() == "lvs2", 30)
        cluster.run("lvs1", "systemctl start keepalived")
        wait_for("lvs1 to hold the VIP again", lambda: cluster.the_holder() == "lvs1", 30)
        load.wait_for_requests(200)
        load.stop()
        assert not [one for one in load.samples() if one.failed]


def backup_balances(cluster: Cluster) -> bool:
    """Whether a client is served that sends to the director without the VIP, as some do just after a move."""
    link = cluster.run("lvs2", "cat /sys/class/net/eth0/address").strip()
    return "a file of" in cluster.run(
        cluster.client,
        f"ip neighbour replace {cluster.vip} lladdr {link} dev eth0 nud permanent;"
        f" curl --silent --max-time 5 http://{cluster.vip}/static.txt; ip neighbour delete {cluster.vip} dev eth0",
    )


@pytest.mark.parametrize("firewall", FIREWALLS)
def test_firewall_that_was_there(cluster: Cluster, firewall: str) -> None:
    """The commands of docs/networks.md let pass what it keeps apart."""
    begin, allow = FIREWALLS[firewall]
    for node in cluster.directors:
        cluster.run(node, f"{INSTALL} {firewall} && {begin}")
    said = playbook.refused(cluster.engine, cluster.inventory, SITE)
    assert "hears no VRRP from lvs1" in re.sub(r"\s+", " ", said)
    assert cluster.holders() == ["lvs1"]
    for node, peer in (("lvs1", "lvs2"), ("lvs2", "lvs1")):
        cluster.run(node, allow.format(peer=cluster.address(peer)))
    deploy(cluster)
    if firewall == "ufw":
        assert not backup_balances(cluster)
        for node in cluster.directors:
            cluster.run(node, f"{UFW_HANDOVER.format(vip=cluster.vip)} && ufw reload")
    assert backup_balances(cluster)
    moves_without_a_failed_request(cluster)


def test_interfaces_of_ifupdown_go_down_and_up(cluster: Cluster) -> None:
    for node in cluster.nodes:
        cluster.run(node, f"{INSTALL} ifupdown && {IFUPDOWN}")
    deploy(cluster)
    for node in ("web1", "lvs2", "lvs1"):
        cluster.run(node, "ifdown --force eth0; ifup eth0")
        cluster.wait_until_healthy(60)
    # Which ends with an error where anything is not as declared.
    playbook.output(cluster.engine, cluster.inventory, "lvs.ha_web.audit")


def test_vlan_on_a_bond(cluster: Cluster) -> None:
    for node in cluster.nodes:
        cluster.run(node, BOND)
    deploy(cluster)
    assert " dev bond0.5 " in cluster.run("lvs1", f"ip -oneline route get {cluster.address('lvs2')}")
    moves_without_a_failed_request(cluster)
