# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a deployment, a switchover and a recovery make of the members' states."""

from __future__ import annotations

from itertools import product
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb import engines
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb.operations import recovery, switchover
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb.plan import Cluster

MEMBERS = {"db1": "192.0.2.31", "db2": "192.0.2.32", "db3": "192.0.2.33"}
EMPTY: dict[str, Any] = {
    **dict.fromkeys(("managed", "saved", "running", "serving", "synced", "writer", "last_to_leave"), False),
    **{"cluster": "", "position": -1, "debian": 12, "stopped": True, "address": ""},
    **{"databases": [], "members": [], "allowed": []},
}
HAND_MADE = EMPTY | {"databases": ["crm"], "running": True, "stopped": False}
BROKEN_TRANSFER = EMPTY | {"managed": True, "databases": ["shop"]}
CRASHED = BROKEN_TRANSFER | {"cluster": "aa", "saved": True, "allowed": list(MEMBERS.values())}
STOPPED = CRASHED | {"position": 7}
LAST = STOPPED | {"last_to_leave": True}
SYNCED = STOPPED | {"running": True, "stopped": False, "serving": True, "synced": True, "members": CRASHED["allowed"]}
WRITER = SYNCED | {"writer": True}
NEWER = {"debian": 13}
OTHER = {"cluster": "bb"}


def cluster(*states: Any, limit: str = "db1 db2 db3", **run: Any) -> Cluster:
    """None is a member that does not answer."""
    answers = {host: state for host, state in zip(MEMBERS, states) if state}
    return Cluster(MEMBERS, answers, [host for host in limit.split() if host in answers], **run)


def recovered(*states: Any) -> Cluster:
    return cluster(*(state | {"recovered": True} for state in states))


def said(problems: Any) -> str:
    return "\n".join(f"{one.item}: {one.message} {one.remedy}" for one in problems)


def test_no_cluster_is_founded_where_data_is_or_may_be() -> None:
    for states in product([None, EMPTY, HAND_MADE, BROKEN_TRANSFER, CRASHED, LAST, SYNCED], repeat=3):
        assert bool(cluster(*states).founder) == (states == (EMPTY,) * 3)


@pytest.mark.parametrize(
    ("found", "founder", "first"),
    [
        (cluster(EMPTY, EMPTY, EMPTY), "db1", "db1"),
        (cluster(EMPTY | NEWER, EMPTY, EMPTY | NEWER), "db2", "db2"),
        (cluster(EMPTY, SYNCED, WRITER), "", "db3"),
        (cluster(EMPTY, WRITER, EMPTY), "", "db2"),
        (cluster(EMPTY, WRITER, SYNCED, limit="db1"), "", "db2"),
        (cluster(BROKEN_TRANSFER, WRITER, None), "", "db2"),
        (cluster(STOPPED, EMPTY, LAST), "", "db3"),
        (cluster(STOPPED | {"managed": False}, WRITER, SYNCED), "", "db2"),
        (cluster(WRITER | {"members": ["192.0.2.39"]}, EMPTY, EMPTY, leaving=["192.0.2.39"]), "", "db1"),
    ],
)
def test_a_run_goes_on(found: Cluster, founder: str, first: str) -> None:
    assert (said(found.problems()), found.founder, found.first) == ("", founder, first)


@pytest.mark.parametrize(
    ("found", "words"),
    [
        (cluster(HAND_MADE, EMPTY, EMPTY), "db1: has databases that a member would lose: crm"),
        (cluster(WRITER, SYNCED, HAND_MADE | {"running": False}), "db3: has databases"),
        (cluster(EMPTY, EMPTY, None), "db3: cannot be reached"),
        (cluster(LAST, STOPPED, None), "If it is gone for good"),
        (cluster(EMPTY, EMPTY, EMPTY, limit="db1"), "--limit: leaves out members"),
        (cluster(EMPTY, EMPTY, EMPTY, clients=["web1"]), "web1 used one before"),
        (cluster(EMPTY, EMPTY, EMPTY, leaving=["192.0.2.39"]), "add these first"),
        (cluster(EMPTY | {"vip_taken": True}, EMPTY, EMPTY), "Choose a free VIP"),
        (cluster(CRASHED, CRASHED, BROKEN_TRANSFER), "database_recover"),
        (cluster(WRITER, SYNCED, STOPPED | OTHER), "db3: has the data of another cluster"),
        (cluster(WRITER, SYNCED, SYNCED | OTHER), "db3: has the data of another cluster"),
        (cluster(WRITER | {"members": ["192.0.2.39"]}, EMPTY, EMPTY), "192.0.2.39: is still a member"),
        (cluster(WRITER | {"members": ["192.0.2.31"]}, SYNCED | {"members": ["192.0.2.32"]}, None), "serves apart"),
        (cluster(EMPTY, EMPTY | {"own_directory": "/data"}, EMPTY), "db2: has a MariaDB of its own"),
        (cluster(STOPPED, EMPTY, EMPTY, leaving=["192.0.2.39"]), "no member that stays is synced"),
        (cluster(LAST, STOPPED | {"position": 99}, STOPPED), "database_recover"),
        (cluster(LAST, STOPPED | OTHER, STOPPED | OTHER), "database_recover"),
        (cluster(WRITER | {"vip_taken": True}, SYNCED, SYNCED), "another host has its VIP"),
        (cluster(WRITER | {"allowed": []}, SYNCED, EMPTY, limit="db3"), "db3: is new to db1"),
        (cluster(WRITER | NEWER, SYNCED | NEWER, EMPTY), "db3: has an older Debian"),
        (cluster(WRITER | NEWER, SYNCED | NEWER, STOPPED), "db3: has an older Debian"),
    ],
)
def test_a_run_is_refused(found: Cluster, words: str) -> None:
    assert len(found.problems()) == 1
    assert words in said(found.problems())


def test_the_writer_restarts_last() -> None:
    assert cluster(SYNCED, WRITER, SYNCED).order == ["db3", "db1", "db2"]
    assert not cluster(SYNCED, STOPPED | {"writer": True}, SYNCED).writer


@pytest.mark.parametrize(
    ("found", "wanted", "target"),
    [
        (cluster(WRITER, SYNCED, SYNCED), "", "db2"),
        (cluster(WRITER, SYNCED | NEWER, SYNCED), "", "db3"),
        (cluster(WRITER, None, SYNCED), "", "db3"),
        (cluster(WRITER, SYNCED, SYNCED), "db3", "db3"),
        (cluster(WRITER, SYNCED, SYNCED), "db1", "db1"),
    ],
)
def test_the_writer_moves(found: Cluster, wanted: str, target: str) -> None:
    assert switchover(found, wanted) == ({"target": target}, [])


@pytest.mark.parametrize(
    ("found", "wanted", "words"),
    [
        (cluster(WRITER, SYNCED, SYNCED), "DB2", "Name one of db1, db2 and db3"),
        (cluster(None, SYNCED, SYNCED), "", "has no writer"),
        (cluster(WRITER, SYNCED, SYNCED, limit="db1 db2"), "db2", "leaves out db3"),
        (cluster(WRITER, SYNCED | {"synced": False}, SYNCED), "db2", "db2: is not synced"),
        (cluster(WRITER, STOPPED, None), "", "no other synced member"),
    ],
)
def test_the_writer_stays(found: Cluster, wanted: str, words: str) -> None:
    assert words in said(switchover(found, wanted)[1])


@pytest.mark.parametrize(
    ("found", "without", "founder", "new_identity"),
    [
        (cluster(STOPPED, STOPPED | {"position": 10}, LAST), [], "db2", False),
        (cluster(STOPPED | NEWER, STOPPED, STOPPED | NEWER), "", "db2", False),
        (recovered(STOPPED, STOPPED, STOPPED | {"position": 8}), [], "db3", False),
        (cluster(STOPPED | {"saved": False, "position": 8}, STOPPED, STOPPED), [], "db1", True),
        (cluster(None, STOPPED, None), "db1, db3", "db2", True),
        (cluster(STOPPED | OTHER | {"position": 99}, STOPPED, STOPPED), ["db1"], "db2", True),
    ],
)
def test_the_furthest_founds_the_cluster_again(found: Cluster, without: Any, founder: str, new_identity: bool) -> None:
    plan, problems = recovery(found, without)
    assert (said(problems), plan["founder"], plan["new_identity"]) == ("", founder, new_identity)
    assert plan["others"] == [host for host in MEMBERS if host != founder and host not in without]


@pytest.mark.parametrize(("without", "too_old"), [("", ["db1", "db3"]), ("db3", ["db1"])])
def test_older_member_cannot_join_the_furthest(without: str, too_old: list[str]) -> None:
    plan, _problems = recovery(cluster(STOPPED, STOPPED | NEWER | {"position": 8}, STOPPED), without)
    assert plan["too_old"] == too_old
    assert "db1 has an older Debian" in plan["report"]


@pytest.mark.parametrize(
    ("found", "without", "words"),
    [
        (cluster(STOPPED, STOPPED, None), [], "-e without=db3"),
        (cluster(STOPPED, STOPPED, None), "db4", "db4 is no member"),
        (cluster(STOPPED, STOPPED, STOPPED, limit="db1 db2"), [], "leaves out db3"),
        (cluster(STOPPED, STOPPED, EMPTY), [], "db3: is not deployed"),
        (cluster(None, None, EMPTY | {"managed": True}), "db1,db2", "no member that is compared has data"),
        (cluster(STOPPED, STOPPED, STOPPED), "db1 db2 db3", "no member that is compared has data"),
        (recovered(BROKEN_TRANSFER, BROKEN_TRANSFER, BROKEN_TRANSFER), [], "Restore a backup"),
        (recovered(BROKEN_TRANSFER, STOPPED, STOPPED), [], "-e without=db1"),
        (recovered(STOPPED, CRASHED, STOPPED), [], "-e without=db2"),
        (recovered(STOPPED, SYNCED, STOPPED), [], "serves on db2"),
        (cluster(STOPPED, STOPPED, STOPPED | OTHER), [], "different clusters"),
    ],
)
def test_a_recovery_in_doubt_is_refused(found: Cluster, without: Any, words: str) -> None:
    assert words in said(recovery(found, without)[1])


def with_table(state: dict[str, Any], checksum: str) -> dict[str, Any]:
    table = {"database": "shop", "table": "t", "engine": "MyISAM", "obstacle": ""}
    return state | {"engines": [{**table, "rows": len(checksum), "checksum": checksum}]}


def test_conversion_drops_no_rows_that_differ_from_those_it_keeps() -> None:
    for checksums in product(["", "a", "b"], repeat=3):
        found, held = cluster(*map(with_table, (SYNCED, WRITER, SYNCED), checksums)), set(checksums) - {""}
        assert bool(engines.problems(found)) == (len(held) > 1)
        [conversion] = engines.conversions(found)
        assert dict(zip(MEMBERS, checksums))[conversion["source"]] in (held or {""})
        assert conversion["source"] == "db2" or not checksums[1]


def test_conversion_waits_for_a_member_that_may_have_rows() -> None:
    serving = with_table(WRITER, ""), with_table(SYNCED, "")
    assert "db3: is not in this run" in said(engines.problems(cluster(*serving, None)))
    assert "t.MYD" in said(engines.problems(cluster(*serving, STOPPED | {"own_rows": ["shop/t.MYD"]})))
    assert not engines.problems(cluster(*serving, STOPPED))
    assert not engines.problems(cluster(WRITER, SYNCED, None))
