# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a run does to replicated storage, and what it refuses."""

from __future__ import annotations

from types import MappingProxyType

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs.membership import peer_id
from ansible_collections.lvs.ha_web.plugins.plugin_utils._glusterfs.plan import Plan, options

HOSTS = MappingProxyType({"a": "10.0.0.1", "b": "10.0.0.2", "c": "10.0.0.3"})
REPLACED = {"a": "10.0.0.1", "b": "10.0.0.2", "d": "10.0.0.4"}
WEB = "10.0.0.9"
SHARE = {"share": "shared", "clients": [WEB], "owner": "www-data", "group": "www-data", "mode": "0750"}
PATH = "/bricks/ha-web-shared"
FOLDER = {"id": "one", "empty": False, "owner": ["33", "www-data"], "group": ["33", "www-data"], "mode": "0750"}
BLANK = {
    **{"uuid": "", "peers": [], "rejected": [], "volumes": {}, "bricks": {}},
    **{"root": "/bricks", "uninstalled": False, "outdated": False},
}


def member(host, pool=HOSTS, version=4, more_options=(), **changes):
    volume = {
        **{"id": "one", "version": version, "started": True, "bricks": [f"{one}:{PATH}" for one in pool.values()]},
        "options": options(5, [*pool.values(), WEB]) | dict(more_options),
    }
    return {
        **BLANK,
        "uuid": peer_id(pool[host]),
        "peers": [address for name, address in pool.items() if name != host],
        "volumes": {"ha-web-shared": volume},
        "bricks": {PATH: FOLDER},
        **changes,
    }


def planned(hosts=HOSTS, shares=(SHARE,), **states):
    """Hosts are members unless they are given; None is absent."""
    whole = {host: states[host] if host in states else member(host) for host in hosts}
    return Plan(hosts, shares, 5, {host: one for host, one in whole.items() if one}).result()


def commands(plan):
    assert not plan["errors"]
    return [" ".join(words) for key in ("probing", "replacing", "changing", "closing") for words in plan[key]]


def test_new_pool():
    plan = planned(a=BLANK, b=BLANK, c=BLANK)
    create, configure, start = commands(plan)
    assert create == f"volume create ha-web-shared replica 3 10.0.0.1:{PATH} 10.0.0.2:{PATH} 10.0.0.3:{PATH} force"
    assert f"auth.allow 10.0.0.1,10.0.0.2,10.0.0.3,{WEB} " in configure
    assert start == "volume start ha-web-shared"
    assert (plan["newcomers"], plan["restart"], len(plan["permissions"])) == ([*HOSTS], True, 1)


@pytest.mark.parametrize("states", [{}, {"a": None}])
def test_nothing_is_left_to_do(states):
    plan = planned(**states)
    assert (commands(plan), plan["newcomers"], plan["restart"], plan["permissions"]) == ([], [], False, [])


def test_former_client_is_shut_out_last():
    plan = planned(shares=[{**SHARE, "clients": ["10.0.0.8"]}])
    assert commands(plan) == [
        f"volume set ha-web-shared auth.allow 10.0.0.1,10.0.0.2,10.0.0.3,10.0.0.8,{WEB}",
        "volume set ha-web-shared auth.allow 10.0.0.1,10.0.0.2,10.0.0.3,10.0.0.8",
    ]
    assert WEB in plan["allowed"]


def test_volume_of_a_removed_share_stays():
    assert commands(planned(shares=[])) == ["volume set ha-web-shared auth.allow 10.0.0.1,10.0.0.2,10.0.0.3"]


def test_host_is_replaced():
    plan = planned(REPLACED, d=BLANK)
    assert commands(plan)[:3] == [
        "peer probe 10.0.0.4",
        f"volume replace-brick ha-web-shared 10.0.0.3:{PATH} 10.0.0.4:{PATH} commit force",
        "peer detach 10.0.0.3 force",
    ]
    assert (plan["leader"], plan["newcomers"], plan["replaced"]) == ("a", ["d"], [f"10.0.0.3:{PATH}"])


@pytest.mark.parametrize(("state", "newcomers"), [(BLANK, ["a"]), (member("a", bricks={}), [])])
def test_lost_disk_is_filled_again(state, newcomers):
    plan = planned(a=state)
    assert commands(plan) == [f"volume reset-brick ha-web-shared 10.0.0.1:{PATH} 10.0.0.1:{PATH} commit force"]
    assert plan["newcomers"] == newcomers


def test_new_system_goes_on_with_the_old_disk():
    plan = planned(a={**BLANK, "bricks": {PATH: FOLDER}})
    assert (commands(plan), plan["newcomers"], plan["source"]) == ([], ["a"], "b")


def test_uninstalled_pool_returns():
    plan = planned(**{host: member(host, uninstalled=True) for host in HOSTS})
    assert (commands(plan), plan["newcomers"]) == ([], [*HOSTS])


def test_interrupted_creation_is_finished():
    assert planned(a=member("a", more_options={"nfs.disable": "on"}))["restart"]


ONE = {"a": HOSTS["a"]}


def test_one_host_has_one_copy():
    create, configure, _start = commands(planned(ONE, a=BLANK))
    assert create == f"volume create ha-web-shared 10.0.0.1:{PATH} force"
    assert "cluster." not in configure
    assert commands(planned(ONE, a=member("a", ONE))) == []


def test_one_host_grows_to_three_wherever_it_is_listed():
    plan = planned(dict(reversed(HOSTS.items())), a=member("a", ONE), b=BLANK, c=BLANK)
    assert [stage[0][3:6] for stage in plan["growing"]] == [
        ["replica", "2", f"10.0.0.3:{PATH}"],
        ["replica", "3", f"10.0.0.2:{PATH}"],
    ]
    assert (plan["leader"], plan["replaced"]) == ("a", [])


def test_interrupted_growth_is_finished():
    two = {**ONE, "b": HOSTS["b"]}
    [[command]] = planned(a=member("a", two), b=member("b", two), c=BLANK)["growing"]
    assert " ".join(command) == f"volume add-brick ha-web-shared replica 3 10.0.0.3:{PATH} force"


REFUSED = {
    "three shrink to one": (lambda: planned(ONE), "a: has one of three copies"),
    "the only disk is missing": (lambda: planned(ONE, a=member("a", ONE, bricks={})), "lacks the brick"),
    "the same as it grows": (lambda: planned(a=member("a", ONE, bricks={}), b=BLANK, c=BLANK), "lacks the brick"),
    "it grows with a host away": (lambda: planned(a=member("a", ONE), b=BLANK, c=None), "c: takes no part"),
    "two new hosts": (lambda: planned(b=BLANK, c=BLANK), "b and c: have no copy of ha-web-shared"),
    "disks that are not mounted": (lambda: planned(**{x: member(x, bricks={}) for x in HOSTS}), "Mount a disk"),
    "a former host with its old copy": (
        lambda: planned(a=member("a", REPLACED, 5), b=member("b", REPLACED, 5)),
        f"c: {PATH} has files, and is no brick of the pool",
    ),
    "the same while a third is away": (lambda: planned(a=member("a", REPLACED, 5), b=None), f"c: {PATH} has files"),
    "another address": (lambda: planned(REPLACED, d=member("c")), f"d: {PATH} has files"),
    "bricks without a pool": (
        lambda: planned(**dict.fromkeys(HOSTS, BLANK | {"bricks": {PATH: FOLDER}})),
        "The share then begins empty",
    ),
    "a new pool without its third host": (lambda: planned(a=BLANK, b=BLANK, c=None), "only with all three hosts"),
    "a new share without it": (lambda: planned(shares=[{**SHARE, "share": "x"}], c=None), "only with all three hosts"),
    "volumes of others": (
        lambda: planned(a=BLANK | {"volumes": {"gv0": member("a")["volumes"]["ha-web-shared"]}}),
        "a: has the volume gv0",
    ),
    "a pool of others": (lambda: planned(a=BLANK | {"uuid": "x", "peers": ["far"]}), "a: is in a pool with far"),
}


@pytest.mark.parametrize("name", REFUSED)
def test_refused(name):
    plan, words = REFUSED[name]
    assert list(plan()) == ["errors"]
    assert words in plan()["errors"]


def test_brick_from_a_snapshot_is_replaced_only_beside_both_others():
    a, b = (member(host, bricks={PATH: FOLDER | {"id": "", "restored": True}}) for host in "ab")
    assert planned(a=a)["restored"] == {"a": [PATH], "b": [], "c": []}
    assert commands(planned(a=a)) == [f"volume reset-brick ha-web-shared 10.0.0.1:{PATH} 10.0.0.1:{PATH} commit force"]
    assert planned(a=a, b=b)["errors"] and planned(a=a, b=None)["errors"]
