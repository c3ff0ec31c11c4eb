# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What an operator reads after a drain."""

from __future__ import annotations

from ansible_collections.lvs.ha_web.plugins.plugin_utils._drain import drain_report


def result(director, counts=(0,), seconds=0.2, silent=0):
    """lvs1 holds the VIP."""
    server = {"weight_before": 2, "weight": 0, "silent_connections": silent, "comes_here": director == "lvs1"}
    return {"item": director, "counts": counts, "seconds": seconds, "drained": not counts[-1], "servers": [server]}


def report(*done, late=()):
    return drain_report("web1", before=done, done=done, late=late, idle=30.0, directors=["lvs1", "lvs2"])


def test_drained():
    assert report(result("lvs1", [7, 2, 0], 3.5), result("lvs2", silent=7)) == (
        "web1  weight 2 -> 0 on lvs1, lvs2   active connections 7 ... 2 ... 0   drained in 4 s"
    )


def test_idle_connections_are_counted_once():
    said = report(result("lvs1", [3, 1], 60, silent=1), result("lvs2"), late=[result("lvs1", silent=2)])
    assert said.endswith("   drained in 60 s, except 2 idle for 30 s or more")


def test_connection_outlasts_the_drain():
    said = report(result("lvs1", [3, 1], 60), result("lvs2"), late=[result("lvs1", [1])])
    assert said.endswith("3 ... 1   NOT drained after 60 s: remaining connections will break when it stops")


def test_unreachable_director_is_named():
    assert report(result("lvs1")).endswith("drained in 0 s   lvs2 does not answer: drain again when it is back")
