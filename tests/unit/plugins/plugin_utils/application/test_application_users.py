# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The key user of an application: what it refuses, and the pool, shares and virtual host that follow."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import declaration, derived, users
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._php.role import php_pools
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.role_variables import role
from unit.support.topology_inventories import report_of, short


def read(*keys: dict[str, Any]) -> tuple[list[Application], str]:
    problems = Problems()
    listed = [{"name": f"a{n}", "source": "x", "server_names": [f"{n}.test"], **one} for n, one in enumerate(keys)]
    return declaration.read(problems, listed), str(problems.found or "")


def test_the_number_depends_on_the_name_alone() -> None:
    shop, blog = {"name": "shop", "user": True}, {"name": "blog", "user": "Yes"}
    found = [{one.user: one.uid for one in read(*order)[0]} for order in ([shop, blog], [blog, shop])]
    # Files on users' storage have these numbers.
    assert found == [{"app-shop": 62149, "app-blog": 62116}] * 2


@pytest.mark.parametrize(
    ("host", "pools", "own"),
    [
        ({}, [{"name": "www"}], True),
        ({}, [{"name": "www", "user": "deploy"}], True),
        ({"php_pool": "big"}, [{"name": "big", "max_children": 32}], True),
        ({"php_pool": "big"}, [{"name": "big", "user": "lara"}], False),
        ({"php_socket": "/run/other.sock"}, [], False),
    ],
)
def test_it_has_its_own_user_unless_the_inventory_gives_it_one(host, pools, own) -> None:
    variables = {"apache_virtual_hosts": [{"name": "shop", **host}], "php_pools": pools}
    variables["ha_web_applications"] = [{"name": "shop", "source": "x"}]
    assert [one.user for one in role("php", **variables).applications] == ["app-shop" if own else ""]
    assert build(short(**variables)).users_of_pools == ([] if own else ["shop"])


def test_names_that_fit_no_account_stay_apart() -> None:
    found, errors = read(*({"name": name, "user": True} for name in ("a.b", "a-b", "A-b", "x" * 40, "x" * 41)))
    assert not errors
    assert len({one.user for one in found if len(one.user) <= 32}) == 5


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ([{"user": "www-data"}], "would not be its own"),
        ([{"user": "root"}], "would not be its own"),
        ([{"user": "Shop Ltd"}], "neither true nor a name"),
        ([{"user": {"name": "shop"}}], "neither true nor a name"),
        ([{"uid": 2001, "user": False}], "uid without a user"),
        ([{"user": True, "uid": 33}], "uid"),
        ([{"user": "a", "uid": 2001}, {"user": "b", "uid": 2001}], "uid: 2002"),
        ([{"user": "a", "uid": 2001}, {"user": "a"}], "another uid"),
    ],
)
def test_refused(keys: list[dict[str, Any]], words: str) -> None:
    assert words in read(*keys)[1]


def test_the_pool_keeps_the_settings_and_has_its_own_sessions_in_redis() -> None:
    applications = read({"user": "shop", "uid": 2001}, {"user": "shop", "uid": 2001}, {"user": False})[0]
    declared = [
        {"name": "www", "max_requests": 7, "socket": "/run/x", "env": {"A": "b"}},
        {"name": "shop", "pm": "static"},
    ]
    values = {"pools": users.pools(declared, [], applications), "sessions": {"store": "redis", "server": "r"}}
    usual, own = (one["directives"] for one in php_pools(values))
    assert [own[key] for key in ("user", "pm", "pm.max_requests", "env[A]")] == ["shop", "static", "7", '"b"']
    assert own["listen"] == "/run/php/ha-web-shop.sock"
    assert own["php_value[session.save_path]"] != usual["php_value[session.save_path]"]
    assert [one.get("php_pool") for one in derived.virtual_hosts([], applications)] == ["shop", "shop", None]


def test_a_pool_of_that_name_with_another_user_is_refused() -> None:
    [problem] = users.conflicts([{"name": "shop", "user": "lara"}], [], read({"user": "shop"})[0])
    assert "php_pools says lara" in str(problem)


def test_storage_knows_the_user_by_its_number() -> None:
    shop = {"name": "shop", "source": "x", "user": True, "uid": 2001, "shared": ["up"]}
    variables = {"storage": {"store1": "192.0.2.31"}, "ha_web_applications": [shop]}
    exports = build(short(**variables)).nodes["store1"].exports
    assert {one.name: (one.owner, one.group, one.mode) for one in exports} == {
        "shared": ("www-data", "www-data", "0751"),
        "shop-up": ("2001", "60999", "2750"),
    }
    assert "Remove owner," in report_of(short(**variables, ha_web_shares=[{"name": "shop-up", "owner": "ed"}]))
