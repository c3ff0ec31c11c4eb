# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From what schedulers write to the rows of tasks and workers, and their findings."""

from __future__ import annotations

import pytest
from ha_web.scheduler import STILL_RUNNING, metrics
from ha_web.scheduler.metrics import Report
from ha_web.scheduler.settings import Settings, Task
from ha_web.scheduler.store import Result, Row
from ha_web.scheduler.worker import Status
from unit.roles.monitor.service.cluster import DEAD, NOW, WEB, configuration, seen
from unit.roles.monitor.service.test_monitor_sites import WITHOUT_WEB2, tree
from unit.roles.monitor.service.test_monitor_state import codes, told

AT = int(NOW)
OUTPUT = '<img src=x onerror="alert(1)">\n\\ 100% } Zwölf'
DONE = Row(AT - 60, "web2", last=Result("web2", AT - 60, 1.5, "", OUTPUT))
FAILED = DONE._replace(last=DONE.last._replace(problem="ended with status 1"))
WELL, UNKNOWN = Report(DONE, AT + 60), Report(reason="only web2 runs it")
FAILING = Status("failing", "ended with status 7", OUTPUT)


def web(name, report, worker=None, servers="one", outdated=0):
    task = Task("cron", "blog", "", "* * * * *", [], 1, False, 1, "skip", servers, "")
    known = Settings(name, [], "", 0, "", None, {}, {}, {"blog:cron": task}, {})
    reports, workers = {"blog:cron": report}, {"blog:queue:1": worker or Status("running")}
    text = metrics.figures(known, reports, workers).replace("outdated 0", f"outdated {outdated}")
    return {
        (name, "node"): seen(f"{WEB}ha_web_scheduler_timestamp_seconds {NOW}\n{text}"),
        (name, "output"): seen(metrics.outputs(reports, workers)),
    }


def both(report, **more):
    return web("web1", report, **more) | web("web2", report, **more)


LATE = Report(DONE, AT - 200, True, "blog is being migrated")
SITUATIONS = {
    "all is well": (both(WELL), "ok", []),
    "failed": (both(Report(FAILED)), "failed", ["w task_failed"]),
    "late": (both(LATE), "late", ["w task_late"]),
    "lost": (both(Report(DONE._replace(lost=True))), "lost", ["w task_failed"]),
    "one has read it earlier": (both(LATE) | web("web2", Report(DONE._replace(planned=AT))), "ok", []),
    "one runs it": (both(WELL) | web("web1", UNKNOWN), "ok", []),
    "nobody runs it": (both(UNKNOWN), "stalled", ["w tasks_stalled"]),
    "one is outdated": (both(WELL) | web("web1", LATE, outdated=1), "ok", ["w tasks_outdated"]),
    "a worker fails": (both(WELL) | web("web1", WELL, FAILING), "ok", ["w worker_down"]),
    "a worker waits": (both(WELL, worker=Status("waiting", "blog is being migrated")), "ok", []),
    "one is silent": (web("web1", WELL), "ok", ["w scheduler_stale"]),
}


@pytest.mark.parametrize("name", SITUATIONS)
def test_states(tmp_path, name):
    scrapes, state, found = SITUATIONS[name]
    made = told(configuration(tmp_path, scheduler=True), scrapes)
    assert ([one["state"] for one in made["tasks"]], codes(made)) == ([state], found)
    assert made["tasks"][0]["last"] is None or made["tasks"][0]["last"]["output"] == OUTPUT
    assert "Zwölf" not in str(made["findings"])


def test_task_of_all_servers_has_a_row_for_each(tmp_path):
    made = told(configuration(tmp_path), web("web1", LATE, servers="all") | web("web2", WELL, servers="all"))
    assert [(one["only"], one["state"]) for one in made["tasks"]] == [("web1", "late"), ("web2", "ok")]
    assert made["findings"][0]["text"] == (
        "The task blog:cron is late on web1: it has not started at 2025-11-24 15:56 UTC,"
        " because blog is being migrated."
    )


def test_run_that_does_not_end_is_named_with_its_server(tmp_path):
    report = Report(DONE._replace(running=True), AT - 500, True, f"{STILL_RUNNING} on web2")
    [finding] = told(configuration(tmp_path), both(report))["findings"]
    assert finding["text"] == (
        "The task blog:cron has lost its planned times since 2025-11-24 15:51 UTC,"
        " because its last run has not ended on web2."
    )
    assert "declare that as a worker" in finding["remedy"]


def test_dead_server_is_why_its_task_is_lost_or_cannot_start(tmp_path):
    for report, code in ((UNKNOWN, "tasks_stalled"), (Report(DONE._replace(lost=True)), "task_failed")):
        made = told(configuration(tmp_path), {**WITHOUT_WEB2, **web("web1", report), ("web2", "node"): DEAD})
        assert tree(made) == [f"web_down last_server server_down {code}"]
