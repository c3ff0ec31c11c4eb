# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a cluster would not survive."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.topology_inventories import long, service, short

THREE = {f"host{number}": f"192.0.2.1{number}" for number in (1, 2, 3)}
ONE = {"host1": "192.0.2.11"}
DATABASE = {"ha_web_database_vip": "192.0.2.110"}
STORES = {"store1": "192.0.2.31", "store2": "192.0.2.32"}

CASES = {
    "the short form": (short(), []),
    "three hosts that do everything": (
        short(directors=THREE, web=THREE, groups={"database": [*THREE], "replicated_storage": [*THREE]}, **DATABASE),
        [],
    ),
    "one host that does everything": (
        short(directors=ONE, web=ONE, groups={"database": [*ONE]}, **DATABASE),
        ["host1 has no stand-in as director, as server of web, as database."],
    ),
    "storage hosts are no copies of each other": (
        short(storage=STORES, ha_web_shares=[{"name": "a"}, {"name": "b", "server": "store2"}]),
        ["store1 has no stand-in as storage of a.", "store2 has no stand-in as storage of b."],
    ),
    "a storage host without a share": (short(storage=STORES, ha_web_shares=[]), []),
    "a filer": (
        short(ha_web_shares=[{"name": "a", "server": "192.0.2.60", "path": "/a"}]),
        ["192.0.2.60 has no stand-in as storage of a, unless its address moves to another machine."],
    ),
    "a spare of weight 0": (
        long(service(real_servers=["web1", {"name": "web2", "weight": 0}])),
        ["web1 has no stand-in as server of api."],
    ),
    "a quorum of all": (
        long(service(quorum=2)),
        ["web1 has no stand-in as server of api.", "web2 has no stand-in as server of api."],
    ),
}


@pytest.mark.parametrize("name", CASES)
def test_each_is_named_in_a_line(name):
    declared, sentences = CASES[name]
    topology = build(declared)
    assert list(topology.single_points.values()) == sentences
    assert [line for line in topology.summary if "stand-in" in line] == [
        f"single point of failure: {one}" for one in sentences
    ]
