# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the role keepalived works out for one host."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._keepalived.host import (
    describe,
    hosts_of,
    readiness,
    vrid_errors,
)
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.topology_inventories import RENTED, VIP, rented, short

# The directors' VIPs and peers are the same beside a router with hosts of its own.
DB = {"name": "db", "hosts": ["lvs2", "web1"], "vips": ["192.0.2.110"]}
SHORT = build(short(ha_web_vrid=51, ha_web_virtual_routers=[DB])).as_dict()


@pytest.mark.parametrize(("host", "taken"), [("lvs1", False), ("lvs2", True), ("web1", True)])
def test_vrids_are_checked_on_a_routers_hosts(host, taken):
    heard = [{"family": "ipv4", "vrid": 151, "source": "192.0.2.77", "addresses": ["a"]}]
    assert any(vrid_errors(SHORT, host, heard)) is taken


@pytest.mark.parametrize(("host", "preempt", "own"), [("lvs1", True, [VIP]), ("lvs1", False, []), ("lvs2", True, [])])
def test_vips_that_a_director_takes_back(host, preempt, own):
    found = describe(SHORT, host, preempt)
    assert (found["preferred_vips"], found["preempts"], found["vips"]) == (own, preempt, [VIP])


@pytest.mark.parametrize(
    ("other", "ready"),
    [
        ({"rc": 0, "stdout_lines": ["-t a", "-t b"]}, ["lvs2"]),
        ({"rc": 0, "stdout_lines": ["-t b"]}, []),
        ({"rc": 0, "stdout_lines": ["standby", "-t a"]}, []),
        ({"rc": 3, "stdout_lines": []}, []),
        ({"unreachable": True}, []),
    ],
)
def test_who_could_take_the_vips(other, ready):
    looks = [{"item": "lvs1", "rc": 0, "stdout_lines": ["standby", "-t a"]}, {"item": "lvs2", **other}]
    assert readiness(looks, "lvs1", ["lvs2"]) == {"runs": True, "served": ["-t a"], "ready": ready}


@pytest.mark.parametrize(
    ("source", "vrid", "taken"), [("192.0.2.77", 51, True), ("192.0.2.77", 52, False), ("192.0.2.12", 51, False)]
)
def test_a_stranger_with_our_vrid(source, vrid, taken):
    heard = [{"family": "ipv4", "vrid": vrid, "source": source, "addresses": ["a"]}]
    assert (f"by {source}, which is none of our" in "".join(vrid_errors(SHORT, "lvs1", heard))) is taken


def test_hosts_by_address_and_by_host_name():
    hosts = {"a": {"ansible_host": "192.0.2.1"}, "b": {"ha_web_address": "192.0.2.2"}, "192.0.2.3": {}}
    leaving = [{"destinations": [{"address": "192.0.2.2"}, {"address": "192.0.2.3"}]}]
    assert hosts_of(leaving, hosts, {"groups": {"web": ["a", "192.0.2.3"], "retired": ["b"]}}) == ["192.0.2.3", "b"]


def test_hosts_of_an_overlay_by_their_inner_addresses():
    hosts = {name: {"ansible_host": address} for name, address in RENTED.items()}
    topology = build(rented({"host1": RENTED["host1"]}, hosts=hosts, groups={"retired": ["host2", "host3"]})).as_dict()
    leaving = [{"destinations": [{"address": "10.213.3.62"}, {"address": "10.213.14.202"}]}]
    assert hosts_of(leaving, hosts, topology) == ["host1", "host3"]
