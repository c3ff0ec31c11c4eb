# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A brick whose disk hangs still answers pings, and would stall all three hosts. The soak sick has its like."""

from lab.faults.hosts import wait_until_whole
from lab.faults.sickness import BOUND_S, sick, wait_until_out
from lab.measure import status
from lab.measure.people import UPLOADS, People
from lab.measure.storage import Storage

FINDING = "host3 is in quarantine: the disk of its bricks hangs."


def test_host_is_taken_out_and_returns(cluster, upload):
    wait_until_whole(cluster)
    with People(cluster, upload) as people, sick(cluster, "brick-disk-hangs", "host3") as at:
        wait_until_out(cluster, "brick-disk-hangs", "host3")
        people.wait_until_served(at + BOUND_S)
        status.wait_until(cluster, "host1", "the cause", lambda seen: FINDING in [x["text"] for x in seen["faults"]])
    wait_until_whole(cluster)
    assert people.failed(at + BOUND_S) == []
    assert (
        people.losses({one: Storage(cluster).digests(one, UPLOADS) for one in cluster.web}, people.interruptions())
        == []
    )
