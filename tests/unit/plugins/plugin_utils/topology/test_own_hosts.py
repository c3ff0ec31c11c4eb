# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Virtual routers with hosts of their own."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology import build as building
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.model import Hook, Script, TopologyError
from unit.support.topology_inventories import VIP, short

DB_VIP = "192.0.2.110"
DB = {"name": "db", "hosts": ["db1", "web1", "lvs2"], "vips": [DB_VIP]}


def with_routers(*routers: dict[str, Any], **changes: Any) -> Any:
    hosts = {"db1": {"ansible_host": "192.0.2.41"}}
    return short(ha_web_virtual_routers=list(routers), hosts=hosts, **changes)


def test_beside_the_short_form() -> None:
    topology, plain = build(with_routers(DB)), build(short())
    ours, db = topology.virtual_routers
    assert [ours] == plain.virtual_routers
    for key in ("virtual_services", "sync_daemon", "sync_groups", "bounds", "handover", "directors"):
        assert getattr(topology, key) == getattr(plain, key)
    assert (db.own_hosts, db.vrid, db.priorities) == (True, 151, {"db1": 200, "web1": 190, "lvs2": 180})
    assert [peer.name for peer in db.members["web1"].peers] == ["db1", "lvs2"]
    assert topology.groups["routers"] == ["db1", "web1"]
    assert topology.nodes["db1"].roles == ["firewall", "keepalived", "exporter"]
    assert topology.nodes["lvs2"].tiers == ["directors"]


def test_only_its_hosts_accept_its_adverts() -> None:
    nodes = build(with_routers(DB)).nodes
    found = {name: one.sources for name, node in nodes.items() for one in node.openings if "db" in one.items}
    assert found.keys() == {"db1", "web1", "lvs2"}
    assert found["db1"] == ["192.0.2.21", "192.0.2.12"]
    assert not [one for node in nodes.values() for one in node.openings if DB_VIP in one.destinations]


def test_it_shifts_no_vrid_of_the_directors() -> None:
    routers = build(with_routers(DB, {"name": "front"}, ha_web_vrid=200)).virtual_routers
    assert [(one.name, one.vrid) for one in routers] == [("front", 200), ("db", 45)]


@pytest.mark.parametrize(
    ("vips", "routers"),
    [([DB_VIP], [("ha_web_ipv4", False), ("db", True)]), ([VIP], [("db", False)]), ([], [("db", False)])],
)
def test_on_the_directors_it_is_theirs_only_with_a_service(vips: list[str], routers: list[Any]) -> None:
    topology = build(with_routers({"name": "db", "hosts": "directors", "vips": vips}))
    assert [(one.name, one.own_hosts) for one in topology.virtual_routers] == routers


def test_a_tier_adds_one(monkeypatch: pytest.MonkeyPatch) -> None:
    def read(reader: Any, declared: Any) -> None:
        declared.scripts.append(Script("synced", Hook("/usr/bin/true"), 1, 2, 0, 1, 2, False))
        reader.add_router("ha_web_database_vip", "db", {"hosts": "web", "vips": [DB_VIP], "track_scripts": ["synced"]})

    tier = SimpleNamespace(read=read, RULES=pytest, open_ports=lambda *_: None, derive=lambda *_: None)
    monkeypatch.setattr(building, "_PACKAGES", (tier,))
    ours, db = build(short()).virtual_routers
    assert (ours.name, list(db.members), db.track.scripts[0].name) == ("ha_web_ipv4", ["web1", "web2"], "synced")


SECOND = {"name": "other", "hosts": ["web2"], "vips": ["192.0.2.111"]}
GROUP = {"ha_web_sync_groups": [{"name": "both", "routers": ["db", "other"]}]}
NAT = {"ha_web_virtual_services": [{"name": "web", "forwarding": "nat"}], "ha_web_nat_gateway": DB_VIP}


@pytest.mark.parametrize(
    ("routers", "variables", "error"),
    [
        ([{**DB, "hosts": []}], {}, "hosts names no host"),
        ([{**DB, "hosts": 3}], {}, "hosts names no host"),
        ([{**DB, "hosts": ["db9", {}]}, SECOND], GROUP, "has no such host or group"),
        ([{**DB, "vips": []}], {}, "has hosts of its own, and no address"),
        (
            [{**DB, "vips": [VIP]}],
            {},
            "is on the virtual router db, whose hosts are db1, web1 and lvs2",
        ),
        ([DB], {"ha_web_virtual_services": [{"name": "web", "router": "db"}]}, "is on the virtual router db"),
        ([DB], NAT, "which has hosts of its own"),
        ([{**DB, "vips": ["192.0.2.41"]}], {}, "is the address of db1"),
        ([{**DB, "master": "lvs1"}], {}, "is not in hosts"),
        ([{**DB, "priorities": {"db1": 3, "web1": 2}}], {}, "priorities does not name lvs2"),
        ([{**DB, "vrid": 51}], {}, "the same vrid 51"),
        ([DB, {**SECOND, "vrid": 151}], {}, "the same vrid 151"),
        ([DB, {**SECOND, "vips": [DB_VIP]}], {}, "carry 192.0.2.110 together"),
        ([{**DB, "name": "ha_web_ipv4"}], {}, "the same name"),
        ([DB, SECOND], GROUP, "its routers have different hosts"),
        ([{**SECOND, "vips": ["2001:db8::1"]}], {}, "is IPv6, host web2 (192.0.2.22) is not"),
        ([{**DB, "track_bfd": ["up"]}], {"ha_web_bfd": [{"name": "up", "neighbor": "192.0.2.1"}]}, "Only directors"),
        ([DB], {"groups": {"retired": ["db1"]}}, "still a host of the virtual router db"),
    ],
)
def test_one_error(routers: list[dict[str, Any]], variables: dict[str, Any], error: str) -> None:
    with pytest.raises(TopologyError) as raised:
        build(with_routers(*routers, **variables))
    assert error in str(raised.value)
    assert len(raised.value.problems) == 1, str(raised.value)
