# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of backups, their proofs and their repository."""

from __future__ import annotations

import time
from collections.abc import Iterator

from .model import Finding, Situation, some

# By kind: what it is called, its scheduled task, and the playbook's argument that makes one.
_JOBS = {
    "backup": ("backup", "backup", "backup_now"),
    "proof": ("proof of a restore", "backup-proof", "prove_now"),
}


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    if not (state := situation.state["backups"]):
        return
    subjects = {kind: f"task {task}" for kind, (_noun, task, _argument) in _JOBS.items()}
    for cause, first in {one["cause"]: one for one in reversed(state["repository"])}.items():
        nodes = [one["server"] for one in state["repository"] if one["cause"] == cause]
        text = f"Nothing can be backed up from {some(nodes)}. {first['text']}"
        affects = list(subjects.values())
        yield Finding("warning", "backup_repository", text, first["remedy"], nodes, [{"cause": cause}], affects=affects)
    for gap in state["gaps"]:
        yield Finding("warning", "backup_incomplete", gap["text"], gap["remedy"], [], [{"cause": gap["cause"]}])
    for kind, (noun, _task, argument) in _JOBS.items():
        job, again = state[kind], f"To make one now: lvs.ha_web.backups -e {argument}=true."
        task = [subjects[kind]]
        if failure := job["failure"]:
            text, alerts = f"The last {noun} failed on {failure['server']}. {failure['text']}", [{"kind": kind}]
            remedy, nodes = f"{failure['remedy']} {again}", [failure["server"]]
            # Another trouble with the repository may be over: that server has not looked since.
            suspects = task if any(one["cause"] == failure["cause"] for one in state["repository"]) else nodes
            yield Finding("warning", "backup_failed", text, remedy, nodes, alerts, suspects=suspects, affects=task)
        if job["overdue"]:
            since = time.strftime("since %Y-%m-%d %H:%M UTC", time.gmtime(job["last"])) if job["last"] else "yet"
            text = f"There has been no {noun} {since}, and one is overdue."
            level = "critical" if kind == "backup" else "warning"
            yield Finding(level, f"{kind}_overdue", text, again, [], [{}], suspects=task, affects=task)


def tells_of(situation: Situation, task: str) -> bool:
    """Tell whether a task's failure is found here, with its cause, or has been made up for by hand."""
    state = situation.state["backups"]
    kinds = [kind for kind, (_noun, name, _argument) in _JOBS.items() if state and name == task]
    runs = [one["last"] for one in situation.state["tasks"] if one["name"] == task and one["last"]]
    return any(
        state[kind]["failure"] or all((state[kind]["last"] or 0) > run["started"] for run in runs) for kind in kinds
    )
