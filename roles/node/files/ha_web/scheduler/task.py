# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""One run of a task: the unit ha-web-task@TASK:PLANNED by the scheduler, ha-web-task@TASK by hand."""

from __future__ import annotations

import json
import subprocess
import sys
import time
from contextlib import ExitStack, suppress
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils._application import live

from . import fitness, settings
from .process import Process, Termination, termination
from .settings import Settings
from .store import LEASE_S, Result, Row, Store, StoreError

_RENEW_S = 10
# So long after its last renewal a run is stopped: it has ended before another server may start the next.
_GIVE_UP_S = LEASE_S - 20
_KILL_S = 5
# For a run to end by itself when its unit is stopped, as at a reboot.
_FINISH_S = 30
_REPORT_S = 300


def start(key: str, planned: int, claimed: float) -> bool:
    """Have systemd start a run. Its ticket holds when it was claimed, and keeps a restart from repeating it."""
    instance = f"{key}:{planned}"
    _ticket(instance).write_text(json.dumps(claimed), encoding="utf-8")
    command = ["systemctl", "start", "--no-block", f"ha-web-task@{instance}.service"]
    return subprocess.run(command, check=False).returncode == 0


def failure_mark(key: str) -> Path:
    """Return the file that exists while the last run on this server has failed."""
    return settings.RUN / f"failed-{key}"


def main(instance: str) -> str | None:
    """Return what has gone wrong."""
    known = settings.load()
    by_hand = instance in known.tasks
    key, _colon, planned = (instance, "", str(int(time.time()))) if by_hand else instance.rpartition(":")
    if key not in known.tasks or not (by_hand or _ticket(instance).exists()):
        return f"There is no task {instance} to start. Declared are: {', '.join(known.tasks)}."
    with termination() as stopping:
        run = Run(known, key, int(planned), stopping)
        if not by_hand:
            run.renewed = json.loads(_ticket(instance).read_bytes())
            _ticket(instance).unlink()
        elif reason := run.claim():
            return f"{key} was not started, because {reason}."
        problem = run.carry_out()
    return f"{key} {problem}." if problem else None


def _ticket(instance: str) -> Path:
    return settings.RUN / f"ticket-{instance}"


class Run:
    """Keeps its lease while it lasts."""

    def __init__(self, known: Settings, key: str, planned: int, stopping: Termination) -> None:
        self._known, self._key, self._planned, self._stopping = known, key, planned, stopping
        self._task = known.tasks[key]
        self._shared = known.is_claimed_in_database(self._task)
        self._store = Store(known.host, known.database if self._shared else None)
        self._tried = self.renewed = time.monotonic()

    def claim(self) -> str:
        """Return why it may not start."""
        if not self._known.runs_here(self._task):
            return f"only {self._known.server} runs it"
        if reason := fitness.task_hindrance(self._known, self._task):
            return reason
        try:
            row = self._store.rows().get(self._key, Row())
            claimed = row.planned < self._planned and self._store.claim(
                self._key, row, self._planned, self._task.overlap
            )
        except StoreError as error:
            return f"it cannot be claimed: {error}"
        return "" if claimed else "it is running"

    def carry_out(self) -> str:
        """Return its problem."""
        started, began = int(time.time()), time.monotonic()
        try:
            problem, output = self._execute(began + self._task.timeout)
        except OSError as error:
            problem, output = "could not be started", str(error)
            print(output, file=sys.stderr)
        if problem:
            failure_mark(self._key).touch()
        else:
            failure_mark(self._key).unlink(missing_ok=True)
        self._report(Result(self._known.host, started, round(time.monotonic() - began, 1), problem, output))
        return problem

    def _execute(self, end: float) -> tuple[str, str]:
        application = self._known.applications.get(self._task.application)
        told = {"HA_WEB_TASK": self._task.name, "HA_WEB_PLANNED": str(self._planned)}
        with ExitStack() as held:
            release = ""
            # A migration may have begun since the claim.
            while not (reason := self._reason_to_stop(end)) and application:
                if release := held.enter_context(live.use(application)):
                    break
                held.close()
                time.sleep(1)
            if reason:
                return f"was not started: {reason}", ""
            process = Process(self._task.command, self._task.user, told, application, release)
            while not process.has_ended(0.5):
                if reason := self._reason_to_stop(end):
                    process.stop(_KILL_S)
                    return f"was stopped: {reason}", process.output()
            return process.problem(), process.output()

    def _reason_to_stop(self, end: float) -> str:
        now = time.monotonic()
        if now - self.renewed > _RENEW_S and (now - self._tried > 2 or now - self.renewed > _GIVE_UP_S):
            self._tried = now
            with suppress(StoreError):
                if self._store.renew(self._key, self._planned) or self._task.overlap:
                    self.renewed = now
        if self._shared and not self._task.overlap and time.monotonic() - self.renewed > _GIVE_UP_S:
            return "its server has lost the database, and another may take over"
        if self._stopping.at and now - self._stopping.at > _FINISH_S:
            return "its unit or its server was stopped"
        return f"it had not ended after {self._task.timeout} s" if now > end else ""

    def _report(self, result: Result) -> None:
        end = time.monotonic() + _REPORT_S
        while True:
            try:
                return self._store.finish(self._key, self._planned, result)
            except StoreError as error:
                if self._stopping.at or time.monotonic() > end:
                    return print(f"The end of this run could not be recorded: {error}", file=sys.stderr)
                time.sleep(2)
