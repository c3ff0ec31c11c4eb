# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Replicated storage in the state, and when the next loss would be one too many."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils import _monitor
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.roles.monitor.service.cluster import DEAD, NOW, configuration, seen, unit
from unit.roles.monitor.service.test_monitor_database import THREE as MEMBERS
from unit.roles.monitor.service.test_monitor_database import TWO, configured, nodes, words
from unit.roles.monitor.service.test_monitor_state import codes, told
from unit.support.monitor_examples import VALUES
from unit.support.topology_inventories import short

HOSTS = {f"store{number}": {"ansible_host": f"192.0.2.3{number}"} for number in (1, 2, 3)}


def replica(age=1, more="", **changes):
    values = {"brick_up": 1, "pending_files": 0, "room_bytes": 2**30, "filling": 0, **changes}
    lines = [f'ha_web_glusterfs_{name}{{volume="ha-web-shared"}} {one}\n' for name, one in values.items()]
    units = unit("glusterd", "running") + unit("ha-web-glusterfs-watcher", "running")
    return seen(
        f"node_time_seconds {NOW}\nha_web_glusterfs_timestamp_seconds {NOW - age}\n{units}{''.join(lines)}{more}"
    )


def replicated(folder):
    known = build(short(hosts=HOSTS, groups={"replicated_storage": list(HOSTS)})).as_dict()
    made = _monitor.configuration(known, known["groups"], "lvs1", VALUES)
    return configuration(folder, **{key: made[key] for key in ("tiers", "nodes", "volumes")})


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    return replicated(tmp_path_factory.mktemp("three"))


def of(cluster, **changes):
    return told(cluster, nodes(**dict.fromkeys(HOSTS, replica()) | changes))


UNHEALED = 'ha_web_glusterfs_unhealed{volume="ha-web-shared",path="/a \\"b\\".txt"} 1\n'
FOUND = {
    "all is well": ({}, [], ""),
    "healing": ({"store1": replica(pending_files=70)}, [], ""),
    "a brick has ended": ({"store2": replica(brick_up=0)}, ["w storage_degraded"], "The next loss stops it."),
    "a host is gone": (
        {"store2": DEAD},
        ["w storage_degraded", "w host_down"],
        "2 of 3 copies: store2 does not answer",
    ),
    "two are gone": ({"store1": DEAD, "store2": replica(brick_up=0)}, ["c storage_no_quorum", "w host_down"], "nobody"),
    "a file": ({"store1": replica(more=UNHEALED)}, ["w storage_unhealed"], '/a "b".txt in ha-web-shared'),
    "a disk fills": ({"store3": replica(filling=1, room_bytes=2**27)}, ["w storage_filling"], "128 MiB are left"),
    "a disk is full": ({"store3": replica(filling=1, room_bytes=0)}, ["c storage_filling"], "it refuses writes"),
    "old figures": ({"store3": replica(age=16)}, ["w storage_stale"], "ha-web-glusterfs-watcher"),
}


@pytest.mark.parametrize("name", FOUND)
def test_findings(cluster, name):
    changes, expected, text = FOUND[name]
    made = of(cluster, **changes)
    assert codes(made) == expected
    assert text in words(made)


def sentences(made):
    return [one["text"] for one in made["single_points"]]


def test_next_loss_of_storage(cluster):
    assert sentences(of(cluster)) == []
    assert sentences(of(cluster, store2=DEAD)) == [
        "store1 has no stand-in left as replicated storage.",
        "store3 has no stand-in left as replicated storage.",
    ]


def test_next_loss_of_the_database_and_of_directors(tmp_path):
    cluster = configured(tmp_path, *MEMBERS)
    assert sentences(told(cluster, nodes(**MEMBERS))) == []
    assert sentences(told(cluster, nodes(**TWO, db2=DEAD, lvs2=DEAD))) == [
        "db1 has no stand-in left as database.",
        "db3 has no stand-in left as database.",
        "lvs1 has no stand-in left as director.",
    ]


def test_single_points_of_the_inventory_are_no_finding(tmp_path):
    made = told(configuration(tmp_path, single_points={"store1": "store1 has no stand-in."}), {})
    assert made["single_points"] == [{"node": "store1", "now": False, "text": "store1 has no stand-in."}]
    assert made["verdict"]["level"] == "ok"
