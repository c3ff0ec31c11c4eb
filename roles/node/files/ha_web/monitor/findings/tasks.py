# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of scheduled tasks and workers. They hold no output, which would go into mail and alerts."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping
from typing import Any

from ...scheduler import STILL_RUNNING
from .. import tasks
from ..view import reach
from .backups import tells_of
from .model import Finding, Situation, some

_UNIT = "ha-web-scheduler"


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    web = [node.name for node in situation.configuration.group("web")]
    for one in situation.state["tasks"]:
        if not (one["state"] == "failed" and tells_of(situation, one["name"])):
            yield from _task(one, web)
    if stalled := [one for one in situation.state["tasks"] if one["state"] == "stalled"]:
        yield Finding(
            "warning",
            "tasks_stalled",
            f"No server can start {some([one['name'] for one in stalled])}{_because(stalled[0])}.",
            "Bring the database back. In a cluster without one, start that server, or set ha_web_task_server to"
            " another and run site.",
            web,
            [{"task": one["name"]} for one in stalled],
        )
    for one in situation.state["workers"]:
        yield from _worker(one)
    servers = tasks.servers(situation.configuration, situation.scrapes)
    if outdated := [one.name for one in servers if one.outdated]:
        yield Finding(
            "warning",
            "tasks_outdated",
            f"The scheduled tasks on {some(outdated)} are older than on other servers, so none starts there.",
            "Run site.",
            outdated,
            [{"node": name} for name in outdated],
        )
    telling = [one.name for one in servers]
    silent = [name for name in web if name not in telling and reach(situation.seen(name)) == "ok"]
    if silent and situation.configuration.scheduler:
        yield Finding(
            "warning",
            "scheduler_stale",
            f"Tasks and workers of {some(silent)} are not known: the metrics are stale or missing.",
            f"Look at the unit {_UNIT} there.",
            silent,
            [{"code": "stale", "node": name, "unit": _UNIT} for name in silent],
        )


def _because(task: Mapping[str, Any]) -> str:
    return f", because {task['reasons'][0]}" if task["reasons"] else ""


def _task(task: Mapping[str, Any], web: list[str]) -> Iterator[Finding]:
    name, state = task["name"], task["state"]
    alerts = [{"task": name, "node": task["only"]}]
    again = f"To run it now, as root on {task['only'] or 'a web server'}: systemctl start ha-web-task@{name}"
    due = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(task["due"] or 0))
    if state == "late" and any(one.startswith(STILL_RUNNING) for one in task["reasons"]):
        text = f"The task {name} has lost its planned times since {due}, because {STILL_RUNNING} on {task['server']}."
        remedy = (
            "What a command leaves in the background is part of its run: declare that as a worker. A long task needs"
            f" a slower schedule, or overlap. To end this run, there: systemctl stop 'ha-web-task@{name}:*'"
        )
        yield Finding("warning", "task_late", text, remedy, [task["server"]], alerts)
    elif state == "late":
        text = f"The task {name} is late{task['only'] and ' on '}{task['only']}: it has not started at {due}"
        yield Finding(
            "warning", "task_late", f"{text}{_because(task)}.", again, [task["only"]] if task["only"] else web, alerts
        )
    elif state == "lost":
        text = f"The task {name} has not ended: {task['server']} fell silent while it ran."
        yield Finding("warning", "task_failed", text, again, [task["server"]], alerts)
    elif state == "failed" and (last := task["last"]):
        journal = f"Its output is in the table of tasks, and there in journalctl -u 'ha-web-task@{name}*'."
        text = f"On {last['server']}, the task {name} {last['problem']}."
        yield Finding("warning", "task_failed", text, f"{journal} {again}", [last["server"]], alerts)


def _worker(worker: Mapping[str, Any]) -> Iterator[Finding]:
    for state, words in (("failing", "fails again and again"), ("stopped", "is stopped")):
        if found := [one for one in worker["processes"] if one["state"] == state]:
            nodes, unit = list(dict.fromkeys(one["server"] for one in found)), f"ha-web-worker@{found[0]['instance']}"
            yield Finding(
                "warning",
                "worker_down",
                f"The worker {worker['name']} {words} on {some(nodes)}.",
                f"On {nodes[0]}: {'journalctl -u' if state == 'failing' else 'systemctl start'} {unit}",
                nodes,
                [{"worker": worker["name"], "node": name} for name in nodes],
            )
