# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""When a run is green, and what it says of the applications."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application.verdict import application_verdict

LIVE = {"name": "blog", "state": "live", "errors": []}
OFF = {"item": "db1", "unreachable": True, "failed": True, "msg": "no route"}
CUT_OFF = {"item": "lvs1", "no_connection": "timed out"}
CRASHED = {"item": "client", "failed": True, "msg": "no Python"}
GOOD = {"item": "lvs2", "answers": ["blog: 200"], "errors": []}


@pytest.mark.parametrize(
    ("results", "whole_run", "passed", "first_line"),
    [
        ([CRASHED, OFF, CUT_OFF, GOOD], True, True, "blog: 200, asked from lvs2"),
        ([{**GOOD, "errors": ["blog: 500"]}], False, False, "blog: 500."),
        ([OFF, CUT_OFF, CUT_OFF], True, False, "No host reaches the VIP: timed out."),
        ([OFF, CUT_OFF], False, True, "NOT VERIFIED. No host reaches the VIP: timed out."),
        ([OFF], True, False, "No host reaches the VIP: none could be asked."),
        ([CUT_OFF, CRASHED], False, False, "The check itself has failed on client: no Python"),
    ],
)
def test_visits(results: list[dict], whole_run: bool, passed: bool, first_line: str) -> None:
    verdict = application_verdict({"web1": [LIVE]}, ["blog"], results, whole_run)
    assert (verdict["passed"], verdict["report"].splitlines()[0]) == (passed, first_line)


def test_good_visit_hides_no_broken_server() -> None:
    states = {"web1": [LIVE], "web2": [{**LIVE, "errors": ["answers / with status 500"]}]}
    verdict = application_verdict(states, ["blog"], [GOOD], True)
    assert not verdict["passed"]
    assert verdict["report"].startswith("blog: on web2, PHP answers / with status 500.\n")


def test_what_was_not_visited_is_named_once() -> None:
    inner = {**LIVE, "name": "inner"}
    states = {"web1": [LIVE, inner], "web2": [{**LIVE, "state": "in maintenance"}, inner]}
    assert application_verdict(states, [], [], True) == {
        "passed": True,
        "report": "NOT VERIFIED: blog is in maintenance\nNOT VERIFIED: no virtual service leads to inner\n",
    }
