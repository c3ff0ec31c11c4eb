# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What is found of updates, what a turn hides, and what holds one up."""

import pytest
from ha_web.monitor.state import situation
from ha_web.updates.cluster import Cluster
from ha_web.updates.state import State
from unit.roles.monitor.service.cluster import BACKUP, DEAD, MASTER, NOW, WEB, WEB_1, WEB_2, configuration, seen, well
from unit.roles.monitor.service.test_monitor_database import nodes, words
from unit.roles.monitor.service.test_monitor_state import DRAINED, UPDATING, both, codes, told

DAY, WINDOW = 86400, "Sun 03:00-05:00 UTC"
PENDING = {"pending": 9, "security": list("abcdef"), "reboot": "old code runs in nginx"}


def web1(**state):
    return nodes(web1=seen(WEB + "".join(State(**{"checked": NOW, **state}).figures())))


def turn(left, **changes):
    """The directors have drained web1, and wait for it for so many seconds more."""
    note = f'ha_web_updates_turn_timestamp_seconds{{host="web1"}} {NOW + left}\n'
    changes = {"tracks": {"web1": UPDATING, "web2": 0}, "weights": {WEB_1: 0, WEB_2: 1}, **changes}
    return nodes(lvs1=seen(MASTER.but(**changes).text() + note), lvs2=seen(BACKUP.but(**changes).text() + note))


GONE = {"checks": {"web1": 0, "web2": 1}, "weights": {WEB_2: 1}}
OVERDUE = ["w security_updates", "w reboot_needed"]
FOUND = {
    "nothing": (web1(pending=3), [], "All is well"),
    "pending": (web1(**PENDING), OVERDUE, "pending on web1: a, b, c, d and 2 more. Run lvs.ha_web.rolling_update"),
    "a window comes": (web1(**PENDING, window=WINDOW, security_due=NOW + 1, reboot_due=NOW + 1), [], "All is well"),
    "passed over": (web1(**PENDING, window=WINDOW, problem="web2 is drained"), OVERDUE, "web1 over: web2 is drained."),
    "on hold": (web1(**PENDING, window=WINDOW), OVERDUE, "may be on hold"),
    "next release": (web1(**PENDING, other_release="13"), ["w update_sources"], "lead to Debian 13"),
    "a mirror's outage": (web1(refresh_error="it failed", refreshed=NOW - DAY), [], "All is well"),
    "no mirror": (web1(refresh_error="it failed", refreshed=NOW - 4 * DAY), ["w updates_unknown"], "known: it failed."),
    "no timer": (web1(checked=NOW - 4 * DAY), ["w updates_unknown"], "has not looked"),
    "installing": (web1(phase="installing") | turn(60), ["w update_running"], "it is installing"),
    "rebooting": (nodes(web1=DEAD) | turn(60, **GONE), ["w update_running"], "it is rebooting"),
    "hangs": (web1(phase="installing") | turn(-1), ["w last_server", "w update_stopped"], "installing for too long"),
    "stopped": (web1(phase="stopped", problem="dpkg failed"), ["w update_stopped"], "stopped at web1: dpkg failed."),
    "lost": (
        nodes(web1=DEAD) | turn(-1, **GONE),
        ["w last_server", "w server_down", "w web_down", "w update_stopped"],
        "stopped at web1: it has not come back.",
    ),
    "a note that was left": (web1() | turn(-1, tracks=MASTER.tracks, weights=MASTER.weights), [], "All is well"),
}


@pytest.mark.parametrize("name", FOUND)
def test_findings(tmp_path, name):
    changes, expected, text = FOUND[name]
    made = told(configuration(tmp_path), changes)
    assert codes(made) == expected
    assert text in words(made)


def test_turn_hides_no_fault_of_another_host_or_of_the_site(tmp_path):
    changes = nodes(web1=DEAD, web2=DEAD) | turn(60, checks={"web1": 0, "web2": 0}, weights={})
    found = told(configuration(tmp_path), changes)["findings"]
    assert {(one["code"], *one["nodes"]) for one in found} >= {("all_down", "web1", "web2"), ("web_down", "web2")}


def seen_by(folder, host, changes):
    return Cluster(situation(configuration(folder), {**well(), **changes}, NOW), host)


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({}, ""),
        (web1(**PENDING), ""),
        (nodes(store1=DEAD), "store1 does not answer"),
        (both(tracks={"web1": DRAINED, "web2": 0}), "web1 is drained"),
        *((FOUND[name][0], "the update of web1 has not ended") for name in ("rebooting", "stopped", "lost")),
    ],
)
def test_what_holds_up_a_turn(tmp_path, changes, reason):
    assert seen_by(tmp_path, "web2", changes).not_whole().partition(":")[0] == reason


def test_host_is_back_by_its_own_health_and_reboots_by_that_of_the_others(tmp_path):
    returning = web1(phase="returning")
    sick = seen_by(tmp_path, "web1", returning | turn(60, **GONE))
    assert "health checks" in sick.not_back() and not sick.others_not_whole()
    needed = seen_by(tmp_path, "web1", returning | turn(60) | nodes(web2=DEAD))
    assert not needed.not_back() and "web2 does not answer" in needed.others_not_whole()
