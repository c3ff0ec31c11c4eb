# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether a member may be the writer, by Galera's status."""

from __future__ import annotations

import pytest
from ha_web.database.watch import is_disconnected, judge, stalls_others

SYNCED = {
    **{"cluster_status": "Primary", "local_state_comment": "Synced", "local_state": "4", "ready": "ON"},
    **{"evs_state": "OPERATIONAL", "cluster_size": "3", "local_index": "2"},
}


@pytest.mark.parametrize(
    ("status", "disconnected_s", "full_s", "fit", "action"),
    [
        ({}, 0, None, True, ""),
        ({"cluster_status": "non-Primary"}, 0, None, False, ""),
        ({"cluster_status": "Disconnected"}, 5, None, False, ""),
        ({"cluster_status": "Disconnected"}, 11, None, False, "restart"),
        ({}, 0, 1, True, ""),
        ({}, 0, 2, False, "leave"),
    ],
    ids=["synced", "minority", "shutting down", "broken transfer", "full, others go first", "full"],
)
def test_verdict(status, disconnected_s, full_s, fit, action):
    verdict = judge({**SYNCED, **status}, disconnected_s=disconnected_s, full_s=full_s, reserve_mib=64)
    assert (not verdict.reason, verdict.action) == (fit, action)


def test_member_that_was_voted_out_is_not_restarted():
    assert is_disconnected({"local_state_comment": "Joining: receiving State Transfer"})
    assert not is_disconnected({"local_state_comment": "Inconsistent"})


def test_full_disk_leaves_two_votes():
    assert stalls_others(SYNCED, -1)
    assert not stalls_others({**SYNCED, "cluster_size": "2"}, -1)
