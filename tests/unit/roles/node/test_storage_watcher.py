# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the storage watcher makes of a share's answers."""

from __future__ import annotations

import os
import threading
from errno import EIO, ENOENT, ENOTCONN, ESTALE

import pytest
from ha_web.storage import decisions
from ha_web.storage.decisions import SILENT, THERE, UNMOUNTED, Policy, Share, State
from ha_web.storage.mounts import Probe, reach
from ha_web.storage.watch import mark

NFS = Share("files", "/srv/files", "srv-files.mount", ("192.0.2.31",), 2049, False, False, "/run/away")
FOREIGN = NFS._replace(distributed=True)
REPLICATED = FOREIGN._replace(replicated=True)
POLICY = Policy(check_timeout=3, detach_after=10, storage_counts=False, replicated_storage_counts=True)


def after(*answers, state=None):
    """One answer a second, from 0."""
    state = state or State()
    for second, answer in enumerate(answers):
        state = decisions.answered(state, answer, second)
    return state


def test_share_that_refuses_to_name_its_owner_is_there(tmp_path, monkeypatch):
    """The soak kinds has the NFS server that does so."""

    def refused(_path):
        raise PermissionError

    with monkeypatch.context() as patch:
        patch.setattr(os, "stat", refused)
        assert reach(NFS._replace(path=str(tmp_path), uid=61000)) == 0


def test_wait_for_a_lost_brick_does_not_empty_the_pool():
    assert not decisions.is_unhealthy({REPLICATED: after(SILENT, SILENT)}, POLICY)


def test_host_without_a_quorum_leaves_the_pool_and_silence_does_not_bring_it_back():
    assert decisions.is_unhealthy({REPLICATED: after(ENOTCONN, SILENT)}, POLICY)
    assert decisions.is_unhealthy({REPLICATED: UNMOUNTED}, POLICY)
    assert not decisions.is_unhealthy({REPLICATED: after(ENOTCONN, THERE)}, POLICY)


def test_lost_nfs_server_empties_the_pool_only_where_that_is_asked_for():
    assert not decisions.is_unhealthy({NFS: UNMOUNTED}, POLICY)
    assert decisions.is_unhealthy({NFS: after(SILENT)}, POLICY._replace(storage_counts=True))


@pytest.mark.parametrize(
    ("share", "answers", "client_runs", "remounted"),
    [
        (NFS, [ESTALE], False, True),
        (NFS, [EIO, EIO], False, False),
        (FOREIGN, [ENOTCONN], False, False),
        (FOREIGN, [ENOTCONN, ENOTCONN], False, True),
        (REPLICATED, [ENOTCONN, ENOTCONN], True, False),
        (REPLICATED, [ENOTCONN, ENOTCONN], False, True),
    ],
    ids=["replaced export", "I/O error", "reconnecting", "dead client", "lost quorum", "own dead client"],
)
def test_remount(share, answers, client_runs, remounted):
    assert decisions.must_remount(share, after(*answers), lambda: client_runs) == remounted


@pytest.mark.parametrize(
    ("share", "host_answers", "seconds"),
    [(NFS, False, 10), (NFS, True, 25), (REPLICATED, False, 70)],
    ids=["dead host", "restarting server", "takeover"],
)
def test_forced_unmount_waits(share, host_answers, seconds):
    state = after(SILENT, EIO, SILENT)
    due = [now for now in range(100) if decisions.must_detach(share, state, POLICY, now, lambda: host_answers)]
    assert due == list(range(seconds, 100))


def test_no_forced_unmount_where_it_is_off_or_after_an_answer():
    assert not decisions.must_detach(NFS, after(SILENT), POLICY._replace(detach_after=0), 1000, bool)
    assert not decisions.must_detach(NFS, after(SILENT, THERE, SILENT), POLICY, 11, bool)
    assert not decisions.must_detach(NFS, decisions.answered(UNMOUNTED, SILENT, 999), POLICY, 1000, bool)


@pytest.mark.parametrize(("name", "answer"), [("", THERE), ("gone", ENOENT)])
def test_late_answer_is_not_lost_and_questions_do_not_pile_up(tmp_path, name, answer):
    ready, asked = threading.Event(), []
    probe = Probe(lambda: (asked.append(1), ready.wait(), (tmp_path / name).stat()))
    assert [probe.ask(0.01) for _round in range(3)] == [SILENT] * 3
    ready.set()
    assert [probe.ask(30) for _round in range(2)] == [answer] * 2
    assert len(asked) == 2
    probe.close()


def test_host_leaves_the_pool_although_the_folder_of_the_mark_is_gone(tmp_path):
    mark(str(file := tmp_path / "ha-web/storage-unhealthy"), True)
    assert file.read_text() == "1\n"
