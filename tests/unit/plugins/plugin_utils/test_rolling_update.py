# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The roles and the order of a rolling update."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._rolling_update import update_order, update_roles

TIERS = {"directors": ["keepalived"], "web": ["php", "nginx"], "database": ["mariadb"]}
HOLDS = {"ha_web_vips_held": ["192.0.2.100"]}
# The writer is the last.
MEMBERS = {"__mariadb_plan": {"order": ["c", "a", "b"]}}


def order(tier, single_points=(), **more):
    roles = TIERS.get(tier, ["keepalived"])
    hosts = [{"inventory_hostname": name, "__update_roles": roles, **more.get(name, {})} for name in "abc"]
    return "".join(update_order(hosts, tier, single_points))


def test_roles_of_a_tier():
    assert update_roles(TIERS, "web", None) == ["php", "nginx"]


def test_roles_of_a_whole_host_begin_with_its_data():
    node = {"tiers": ["directors", "database"], "roles": ["firewall", "keepalived", "mail", "mariadb", "monitor"]}
    assert update_roles(TIERS, "all", node) == ["mariadb", "keepalived", "mail", "monitor"]
    assert update_roles(TIERS, "all", None) == []


@pytest.mark.parametrize(
    ("tier", "more", "expected"),
    [
        ("web", {}, "abc"),
        ("directors", {}, "cba"),
        ("directors", {"c": HOLDS}, "bac"),
        ("database", {"a": MEMBERS}, "cab"),
        ("all", {"a": MEMBERS, "c": HOLDS}, "acb"),
        ("all", {"a": MEMBERS, "c": HOLDS, "single_points": {"a": "NFS", "elsewhere": "NFS"}}, "cba"),
        ("web", {"single_points": ["a"]}, "abc"),
        (
            "all",
            {"a": {"__next_debian": "stopped"}, "b": {"__next_debian": "due"}, "c": {"__next_debian": "done"}},
            "ab",
        ),
    ],
)
def test_order(tier, more, expected):
    assert order(tier, **more) == expected
