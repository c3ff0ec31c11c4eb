# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The way of a visitor's packets, and what the provider's network sees."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from lab.in_nodes.people import SITE
from lab.measure import people
from lab.provider import ENTRANCES, FLOATING, HOSTS, MTU, OWN, PUBLIC, STATUS, answers, visit
from lab.report import wait_for
from lab.settings import IN_NODES

EVERY_SERVER = {f"{OWN['client']} {host}" for host in HOSTS}


@pytest.mark.parametrize("address", ENTRANCES)
def test_entrance_balances_and_keeps_the_visitors_address(cluster, address):
    assert answers(cluster, address) == EVERY_SERVER
    assert cluster.run("client", f"{STATUS} http://{address}/health") == "200"


def test_hosts_reach_their_own_site(cluster):
    for host in HOSTS:
        assert {visit(cluster, address, node=host)[0].split()[1] for address in ENTRANCES} == {host}


def test_mtu_fits_the_providers(cluster):
    [mtu] = {int(cluster.run(host, "cat /sys/class/net/haweb0/mtu")) for host in HOSTS}
    assert MTU - 16 < mtu + 110 <= MTU


@pytest.mark.parametrize("address", [FLOATING, PUBLIC["host3"]], ids=["floating", "behind NAT"])
def test_large_upload_arrives_whole(cluster, address):
    assert "/uploads/" in cluster.python("client", people.PROGRAM, "large", f"https://{address}", 12_000_000)


def test_visitor_behind_a_narrow_link_gets_large_files(cluster, provider, upload):
    """The router's ICMP must reach each server."""
    ask = f"curl -sS -k --max-time 20 --resolve {SITE}:443:{FLOATING} -o /dev/null -w '%header{{x-served-by}}'"
    seen = set()
    provider.run(f"ip route replace {OWN['client']} dev client mtu lock 1000")
    try:
        fetch = f"{ask} https://{SITE}{upload.split()[0]}"
        wait_for("a file of each server", lambda: seen.add(cluster.run("client", fetch)) or seen == set(HOSTS), 30)
    finally:
        provider.run(f"ip route replace {OWN['client']} dev client")
        for host in HOSTS:
            cluster.run(host, "ip route flush cache")


def test_neighbour_cannot_route_into_the_overlay(cluster, provider):
    route = f"{cluster.topology['overlay']['network']} via {OWN['host1']} dev host1 onlink"
    provider.run(f"ip route replace {route}")
    try:
        assert cluster.run("client", f"{STATUS} --max-time 3 http://{cluster.vip}/health; true") == "000"
    finally:
        provider.run(f"ip route delete {route}")


def test_syn_flood_fills_no_table(cluster, provider):
    def tables():
        look = "grep -c SYN_RECV /proc/net/ip_vs_conn; cat /proc/sys/net/netfilter/nf_conntrack_count"
        look += "; nft list ruleset | wc --lines"
        return [list(map(int, cluster.run(host, look).split())) for host in HOSTS]

    before, visits = tables(), []
    # The answers go to a card that nobody has.
    provider.run("""ip neighbour replace 10.91.9.99 lladdr 02:00:00:00:00:99 dev client
        ip route replace 10.91.9.128/25 via 10.91.9.99""")
    with ThreadPoolExecutor() as pool:
        flood = pool.submit(cluster.python, "client", IN_NODES / "syn_flood.py", FLOATING, 443, 30_000, 1000)
        while not flood.done():
            visits += visit(cluster, FLOATING, times=3)
    after, seconds = tables(), float(flood.result())
    print(f"30,000 SYNs in {seconds:.0f} s, {len(visits)} visits; IPVS, conntrack, nftables: {before} -> {after}")
    assert 1000 < after[0][0] <= 100 * (seconds + 2)
    assert all(new[1] < old[1] + 3000 and new[2] < old[2] + 5 for old, new in zip(before, after))
    assert len(visits) > 10
    wait_for("the end of the flood's entries", lambda: not tables()[0][0], 120, 3)


@pytest.mark.parametrize(
    "damage", ["nft flush ruleset", "ip link delete hawebwg", "ip link delete haweb0", "ip rule flush priority 213"]
)
def test_what_others_remove_comes_back(cluster, damage):
    cluster.run("host3", damage)
    wait_for("the overlay", lambda: cluster.run("host3", "ha-web overlay status && echo whole; true"), 20)
    wait_for("the synchronisation", lambda: "224.0.0.81" in cluster.run("host3", "ip maddr show dev haweb0"), 20)
    cluster.wait_until_healthy()
    assert answers(cluster, FLOATING) == answers(cluster, PUBLIC["host3"]) == EVERY_SERVER
