# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether a member may be the writer, by Galera's status."""

from __future__ import annotations

import pytest
from ha_web.database.watch import is_disconnected, judge, stalls_others

SYNCED = {
    **{"cluster_status": "Primary", "local_state_comment": "Synced", "local_state": "4", "ready": "ON"},
    **{"evs_state": "OPERATIONAL", "cluster_size": "3", "cluster_weight": "3", "local_index": "2"},
}


@pytest.mark.parametrize(
    ("status", "disconnected_s", "full_s", "fit", "action"),
    [
        ({}, 0, None, True, ""),
        ({"cluster_status": "non-Primary"}, 0, None, False, ""),
        ({"cluster_status": "Disconnected"}, 5, None, False, ""),
        ({"cluster_status": "Disconnected"}, 11, None, False, "restart"),
        ({}, 0, 0.5, True, ""),
        ({}, 0, 1, True, "abstain"),
        ({"cluster_weight": "2"}, 0, 9, True, ""),
    ],
    ids=["synced", "minority", "shutting down", "broken transfer", "full, others go first", "full", "another leaves"],
)
def test_verdict(status, disconnected_s, full_s, fit, action):
    verdict = judge({**SYNCED, **status}, disconnected_s=disconnected_s, full_s=full_s, reserve_mib=64)
    assert (not verdict.reason, verdict.action) == (fit, action)


@pytest.mark.parametrize(
    ("weight", "full_s", "action"), [(2, 0, "leave"), (1, 0, "vote"), (2, None, "vote")], ids=["alone", "met", "room"]
)
def test_member_leaves_only_while_it_alone_abstains(weight, full_s, action):
    found = {**SYNCED, "cluster_weight": str(weight)}
    assert judge(found, disconnected_s=0, full_s=full_s, reserve_mib=64, abstains=True).action == action


@pytest.mark.parametrize(("lacked_room", "action"), [(True, "restart"), (False, "")])
def test_member_that_was_voted_out_for_its_full_disk_joins_anew(lacked_room, action):
    found = {**SYNCED, "cluster_status": "Disconnected", "local_state_comment": "Inconsistent"}
    assert judge(found, disconnected_s=0, full_s=None, reserve_mib=64, lacked_room=lacked_room).action == action


def test_member_that_was_voted_out_is_not_restarted():
    assert is_disconnected({"local_state_comment": "Joining: receiving State Transfer"})
    assert not is_disconnected({"local_state_comment": "Inconsistent"})


def test_full_disk_leaves_two_votes():
    assert stalls_others(SYNCED, -1)
    assert not stalls_others({**SYNCED, "cluster_size": "2"}, -1)
