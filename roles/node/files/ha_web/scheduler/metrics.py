# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the monitor is told. Output has a file of its own: the node exporter would show it to anybody."""

from __future__ import annotations

import grp
import time
from collections.abc import Mapping
from contextlib import suppress
from typing import NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import TEXTFILES, Sample, metric, publish

from . import fitness, settings, worker
from .settings import Settings
from .store import Row

TEXTFILE = f"{TEXTFILES}/ha_web_scheduler.prom"
_EVERY_S = 10


class Report(NamedTuple):
    """How a task stands. Without a row this server does not know; ``due`` is the first time that has not started."""

    row: Row | None = None
    due: int | None = None
    late: bool = False
    # Why this server would not start it.
    reason: str = ""

    @property
    def state(self) -> str:
        """A failure stays one while the next run lasts."""
        if not self.row:
            return "unknown"
        if self.reason in fitness.INTENDED:
            return fitness.INTENDED[self.reason]
        states = {
            "late": self.late,
            "lost": self.row.lost and not self.row.running,
            "failed": self.row.last and self.row.last.problem,
            "running": self.row.running,
            "ok": self.row.last,
        }
        return next((state for state, holds in states.items() if holds), "new")


class Writer:
    """Writes at once what has changed."""

    def __init__(self) -> None:
        self._written: tuple[str, str] = ("", "")
        self._again = 0.0

    def write(self, known: Settings, reports: Mapping[str, Report]) -> None:
        """Write both files."""
        workers = {instance: worker.status(instance) for instance in known.workers}
        texts = figures(known, reports, workers), outputs(reports, workers)
        if texts == self._written and time.monotonic() < self._again:
            return
        self._written, self._again = texts, time.monotonic() + _EVERY_S
        now = metric("ha_web_scheduler_timestamp_seconds", "gauge", "When this was written.", [({}, int(time.time()))])
        with suppress(OSError, LookupError):
            nginx = (-1, grp.getgrnam("ha-web-nginx").gr_gid)
            replace(str(settings.RUN / "output"), texts[1], 0o640, durable=False, owner=nginx)
        publish(TEXTFILE, now + texts[0])


def figures(known: Settings, reports: Mapping[str, Report], workers: Mapping[str, worker.Status]) -> str:
    rows = {key: one.row for key, one in reports.items() if one.row}
    ended = {key: row.last for key, row in rows.items() if row.last}
    declared = {
        key: {"task": key, "schedule": one.schedule, "servers": one.servers} for key, one in known.tasks.items()
    }
    gauges: dict[tuple[str, str], list[Sample]] = {
        ("scheduler_outdated", "Whether another server has newer tasks."): [({}, int(bool(fitness.outdated(known))))],
        ("task_state", "How a scheduled task stands, and why this server would not start it."): [
            ({**declared[key], "state": one.state, "reason": one.reason}, 1) for key, one in reports.items()
        ],
        ("task_due_timestamp_seconds", "The first planned time that has not started."): [
            ({"task": key}, one.due) for key, one in reports.items() if one.due
        ],
        ("task_planned_timestamp_seconds", "The last planned time that has started."): [
            ({"task": key, "server": row.host}, row.planned) for key, row in rows.items() if row.planned
        ],
        ("task_last_timestamp_seconds", "The start of the last run that has ended."): [
            ({"task": key, "server": one.host, "problem": one.problem}, one.started) for key, one in ended.items()
        ],
        ("task_last_duration_seconds", "How long that run took."): [
            ({"task": key}, one.seconds) for key, one in ended.items()
        ],
        ("worker_state", "How a process of a worker stands."): [
            ({"worker": instance, "state": one.state, "reason": one.words}, 1) for instance, one in workers.items()
        ],
    }
    return "".join(metric(f"ha_web_{name}", "gauge", meaning, samples) for (name, meaning), samples in gauges.items())


def outputs(reports: Mapping[str, Report], workers: Mapping[str, worker.Status]) -> str:
    ended = {key: one.row.last for key, one in reports.items() if one.row and one.row.last}
    samples = [({"task": key, "output": one.output}, one.started) for key, one in ended.items()]
    samples += [({"worker": key, "output": one.output}, 0) for key, one in workers.items() if one.state == "failing"]
    return metric("ha_web_output", "gauge", "The last lines of the run that has started then.", samples)
