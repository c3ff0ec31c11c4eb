# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""When a member starts, and with which options."""

from __future__ import annotations

from itertools import product
from pathlib import Path

import pytest
from ha_web.database.start import FOUND, Peer, State, Wait, join, out_of_reach, read_state, release, without_cluster

OLD, NEW = (10, 11), (11, 8)
STOPPED, LAST = State("aa", clean=True), State("aa", clean=True, last_to_leave=True)


def saved(uuid: str, seqno: int, safe: int) -> dict[str, str]:
    text = f"# GALERA saved state\nversion: 2.1\nuuid:    {uuid}\nseqno:   {seqno}\nsafe_to_bootstrap: {safe}\n"
    return {"grastate.dat": text}


@pytest.mark.parametrize(
    ("files", "state"),
    [
        ({}, State()),
        ({"grastate.dat": "", "gvwstate.dat": ""}, State(former_cluster="cc")),
        (saved("00000000-0000-0000-0000-000000000000", -1, 1), State(former_cluster="cc")),
        (saved("aa", 7, 1) | {"sst_in_progress": ""}, State()),
        (saved("aa", 7, 0), STOPPED),
        (saved("aa", 7, 1), LAST),
        (saved("aa", -1, 0) | {"gvwstate.dat": ""}, State("aa", remembers_members=True)),
    ],
)
def test_only_whole_data_belongs_to_a_cluster(files: dict[str, str], state: State, tmp_path: Path) -> None:
    for name, text in files.items():
        (tmp_path / name).write_text(text)
    assert read_state(tmp_path, lambda: "cc") == state


@pytest.mark.parametrize(
    ("text", "version"),
    [
        ("5.5.5-10.11.6-MariaDB-0+deb12u1", OLD),
        ("/usr/sbin/mariadbd  Ver 11.8.3-MariaDB-0+deb13u1 from Debian for debian-linux-gnu on x86_64", NEW),
    ],
)
def test_the_release_is_read(text: str, version: tuple[int, ...]) -> None:
    assert release(text) == version


@pytest.mark.parametrize(
    ("state", "versions", "own", "donors"),
    [
        (State(), [OLD, OLD], OLD, "db2"),
        (State(), [OLD], NEW, "db1"),
        (State(former_cluster="aa"), [OLD], OLD, "db1"),
        (State(), [OLD, NEW], OLD, "db1"),
        (STOPPED, [OLD, OLD, OLD], OLD, "db2,db3,"),
        (STOPPED, [OLD, NEW], OLD, "db1,"),
    ],
)
def test_the_writer_is_the_last_donor(
    state: State, versions: list[tuple[int, ...]], own: tuple[int, ...], donors: str
) -> None:
    serving = [Peer(f"db{number}", "serving", "aa", one) for number, one in enumerate(versions, 1)]
    assert join(state, serving, "db1", own) == [f"--wsrep-sst-donor={donors}"]


@pytest.mark.parametrize(
    ("state", "words"),
    [
        (State("bb"), "may be newer"),
        (State(former_cluster="bb"), "may be newer"),
        (State(), "Upgrade this one"),
        (STOPPED, "Upgrade this one"),
    ],
)
def test_a_member_waits_where_a_transfer_would_do_harm(state: State, words: str) -> None:
    found = join(state, [Peer("db1", "serving", "aa", NEW)], "db1", OLD)
    assert isinstance(found, Wait)
    assert words in found.reason


@pytest.mark.parametrize(
    ("answers", "founds"),
    [
        ([], True),
        (["stopped"], True),
        (["silent"], False),
        (["stopped", "outside"], True),
        (["stopped", "silent"], True),
        (["silent", "silent"], False),
        (["stopped", "catching up"], False),
        (["stopped", "(1045, 'Access denied')"], False),
        (["stopped", "silent", "silent"], False),
        (["stopped", "stopped", "silent", "silent"], True),
    ],
)
def test_the_last_to_leave_founds_if_a_majority_has_no_cluster(answers: list[str], founds: bool) -> None:
    found = without_cluster(LAST, [Peer("db", one) for one in answers])
    assert found == [FOUND] if founds else isinstance(found, Wait)


@pytest.mark.parametrize("state", [State(), State("aa"), STOPPED])
def test_no_other_founds(state: State) -> None:
    for answers in product(["stopped", "outside", "silent"], repeat=2):
        assert isinstance(without_cluster(state, [Peer("db", one) for one in answers]), Wait)
    assert isinstance(without_cluster(state, []), Wait)


def test_after_a_power_loss_galera_waits_for_the_others() -> None:
    assert without_cluster(State("aa", remembers_members=True), [Peer("db2", "stopped"), Peer("db3", "outside")]) == []


@pytest.mark.parametrize("state", [LAST, State("aa", remembers_members=True)])
@pytest.mark.parametrize("peer", [Peer("db2", "silent"), Peer("db2", "outside", "bb")])
def test_one_that_may_have_been_left_out_waits(state: State, peer: Peer) -> None:
    assert isinstance(without_cluster(state, [peer, peer]), Wait)


def test_an_arbitrator_lets_galera_decide_and_nobody_found() -> None:
    assert without_cluster(State("aa", remembers_members=True), [Peer("db2", "silent")], arbitrator=True) == []
    assert isinstance(without_cluster(LAST, [Peer("db2", "silent")], arbitrator=True), Wait)


@pytest.mark.parametrize(("cluster", "missed"), [(("2",), []), (("2", "3"), ["db3"]), (("2", ""), ["9"])])
def test_member_must_reach_all_that_are_in_the_cluster(cluster: tuple[str, ...], missed: list[str]) -> None:
    config = {"peers": {"db2": "2", "db3": "3"}, "arbitrators": ["9"]}
    assert out_of_reach(config, Peer("db2", "serving", members=cluster), lambda one: one == "2") == missed


def test_last_member_does_not_wait_for_those_that_a_full_disk_kept_in_its_list() -> None:
    state = State("aa", last_to_leave=True, remembers_members=True)
    assert without_cluster(state, [Peer("db2", "stopped"), Peer("db3", "stopped")]) == [FOUND]
