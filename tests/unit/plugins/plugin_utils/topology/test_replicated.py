# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Replicated storage in the inventory."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.model import Volume
from unit.support.topology_inventories import report_of, short

THREE = {f"web{number}": f"192.0.2.2{number}" for number in (1, 2, 3)}
STORE = {"store1": "192.0.2.31"}


def replicated(*hosts, **changes):
    return short(**{"web": THREE, "groups": {"replicated_storage": list(hosts or THREE)}, **changes})


def test_the_group_is_enough():
    topology = build(replicated())
    assert topology.replicated_storage.hosts == THREE
    assert topology.replicated_storage.volumes == [Volume("shared", [*THREE.values()], "www-data", "www-data", "0750")]
    (mount,) = topology.nodes["web2"].mounts
    assert (mount.type, mount.source) == ("glusterfs", "192.0.2.21,192.0.2.22,192.0.2.23:/ha-web-shared")
    assert "direct-io-mode=enable" in mount.options
    assert "glusterfs" in topology.nodes["web2"].roles
    assert "replicated storage: shared on web1 web2 web3" in topology.summary


def test_order_of_the_group_changes_no_mount():
    assert build(replicated("web3", "web1", "web2")).nodes["web1"].mounts == build(replicated()).nodes["web1"].mounts


def test_three_storage_hosts_stay_nfs():
    topology = build(short(storage={f"store{number}": f"192.0.2.3{number}" for number in (1, 2, 3)}))
    assert [one.type for one in topology.nodes["web1"].mounts] == ["nfs4"]
    assert not topology.replicated_storage.hosts


@pytest.mark.parametrize("share", [{"type": "nfs"}, {"server": "store1"}])
def test_share_can_stay_on_the_storage_host(share):
    topology = build(replicated(storage=STORE, ha_web_shares=[{"name": "a", **share}, {"name": "b"}]))
    assert [(one.name, one.type) for one in topology.nodes["web1"].mounts] == [("a", "nfs4"), ("b", "glusterfs")]
    assert [one.name for one in topology.nodes["store1"].exports] == ["a"]


def test_firewall_admits_hosts_and_clients_only():
    (opening,) = (one for one in build(replicated()).nodes["web1"].openings if one.purpose == "storage")
    assert (opening.ports, opening.sources) == (["24007", "24099-24299"], [*THREE.values()])


def share(**keys):
    return {"ha_web_shares": [{"name": "files", **keys}]}


REFUSED = {
    "two hosts": (replicated("web1", "web2"), "has web1 and web2, and each file has three copies"),
    "four hosts": (replicated(*THREE, "lvs1"), "Put three hosts into it"),
    "no host": (short(**share(type="replicated")), "has no host"),
    "a path": (replicated(**share(path="/srv/ha-web/exports/x")), "path is not for a share on replicated storage"),
    "squash": (replicated(storage=STORE, **share(squash="all")), "keep the share on the storage host: type: nfs"),
    "an option of NFS": (replicated(**share(mount_options=["actimeo=30"])), "It is an option of NFS"),
    "cached reads": (replicated(**share(mount_options=["direct-io-mode=disable"])), "under a lock is lost"),
    "one of them as server": (replicated(**share(server="web1")), "leave out the shares' server"),
    "as if of others": (replicated(**share(type="glusterfs", server=["192.0.2.21"], path="/v")), "Leave out server"),
    "a long name": (replicated(ha_web_shares=[{"name": "n" * 81}]), "too long"),
    "one volume": (replicated(ha_web_shares=[{"name": "a.b"}, {"name": "a_b"}]), "both be the volume ha-web-a_b"),
    "IPv6": (
        replicated("web1", "web2", "far", hosts={"far": {"ansible_host": "2001:db8::1"}}),
        "far: needs an IPv4 address",
    ),
    "a port of the bricks": (
        replicated(ha_web_virtual_services=[{"name": "game", "ports": [24150], "check": "tcp"}]),
        "port 24150 is of replicated storage",
    ),
}


@pytest.mark.parametrize("name", REFUSED)
def test_refused(name):
    declared, words = REFUSED[name]
    said = report_of(declared)
    assert words in said
    assert said.startswith("1 error")


def test_hosts_watch_each_other_only_with_three_copies():
    assert list(build(replicated()).quarantine) == ["lvs1", "lvs2", *THREE]
    assert build(replicated("web1")).quarantine == build(replicated(ha_web_quarantine="no")).quarantine == {}
    assert "ha_web_quarantine" in report_of(replicated(ha_web_quarantine="perhaps"))
