# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The unit ha-web-scheduler: claims the planned times that are due, and starts workers."""

from __future__ import annotations

import json
import subprocess
import time
from contextlib import suppress
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._copy import is_copy
from ansible_collections.lvs.ha_web.plugins.module_utils._timetable import Timetable

from ..systemd import Notifier
from . import STILL_RUNNING, fitness, metrics, settings, task, worker
from .metrics import Report
from .process import termination
from .settings import Settings
from .store import Result, Row, Store, StoreError

_TICK_S = 2
# A server on which a task has failed, or that lacks a share, gives the others so long to take it.
_YIELD_S = 5
_LATE_S = 120
_CLOCK_S = 30
# As for cron, a clock that is put back by more was wrong. After a smaller step no time comes twice.
_CORRECTION_S = 3 * 3600


def main() -> None:
    """Run until systemd says stop. A claim that is made is also started."""
    systemd = Notifier()
    scheduler, writer = Scheduler(settings.load()), metrics.Writer()
    with termination() as stopping:
        while not stopping.at:
            systemd.alive()
            reports = scheduler.tick()
            writer.write(scheduler.known, reports)
            now = time.time()
            time.sleep(min([_TICK_S, *(one.due - now for one in reports.values() if one.due and one.due > now)]))


class Scheduler:
    """It remembers nothing that a restart may not lose."""

    def __init__(self, known: Settings) -> None:
        self.known = known
        self._shared = Store(known.host, known.database) if known.database else None
        self._local = Store(known.host, None)
        self._timetables = {key: Timetable(one.calendars) for key, one in known.tasks.items()}
        self._copy, self._since = is_copy(), _since(known)
        # By task: the last claim that has started nothing, and when it was sent. One that timed out may yet succeed.
        self._unanswered: dict[str, tuple[int, float]] = {}
        self._workers_started = False
        self._said = ""

    def tick(self) -> dict[str, Report]:
        """Start what is due, and return how each task stands."""
        known = self.known
        if self._copy != is_copy():
            self._copy, self._since = is_copy(), _since(known)
        reports = {key: Report(reason=f"only {known.server} runs it") for key in known.tasks}
        mine = [key for key, one in known.tasks.items() if known.runs_here(one)]
        shared = [key for key in mine if known.is_claimed_in_database(known.tasks[key])]
        said = ""
        try:
            if self._shared:
                self._compare(self._shared)
                reports |= self._serve(self._shared, shared, fitness.outdated(known))
            self._start_workers()
        except StoreError as error:
            said = f"{known.host} cannot use the database: {error}"
            reports |= dict.fromkeys(shared, Report(reason=said))
        local = [key for key in mine if key not in shared]
        try:
            reports |= self._serve(self._local, local, "")
        except StoreError as error:
            said = f"{known.host} cannot write to {settings.STATE}: {error}"
            reports |= dict.fromkeys(local, Report(reason=said))
        if said != self._said:
            print(f"<4>{said}" if said else "Tasks can be claimed again.", flush=True)
            self._said = said
        return reports

    def _compare(self, store: Store) -> None:
        own, published = fitness.own_versions(self.known), store.versions()
        for subject, version in own.items():
            if version.paused or published.get(subject, {}).get(self.known.host) != version:
                store.publish(subject, version)
        fitness.compare(self.known, own, published)
        if abs(offset := store.clock() - time.time()) > _CLOCK_S:
            self._start_workers()
            raise StoreError(f"their clocks are {round(abs(offset), -1):.0f} s apart")

    def _start_workers(self) -> None:
        """Not before the server knows whether it has missed a release."""
        if self.known.workers and not self._workers_started:
            for instance in self.known.workers:
                if (said := worker.status(instance)).state == "stopped" or not said.until:
                    worker.tell(instance, worker.Status())
            units = [f"ha-web-worker@{instance}.service" for instance in self.known.workers]
            self._workers_started = (
                subprocess.run(["systemctl", "start", "--no-block", *units], check=False).returncode == 0
            )

    def _serve(self, store: Store, keys: list[str], refusal: str) -> dict[str, Report]:
        rows = store.rows() if keys else {}
        return {key: self._serve_one(store, key, rows.get(key, Row()), refusal) for key in keys}

    def _serve_one(self, store: Store, key: str, row: Row, refusal: str) -> Report:
        one, timetable, now = self.known.tasks[key], self._timetables[key], int(time.time())
        if row.running and row.host == self.known.host and self._unanswered.get(key, (0,))[0] == row.planned:
            self._start(store, key)
        done = max((moment for moment in (row.planned, self._since[key]) if moment < now + _CORRECTION_S), default=0)
        self._since[key] = min(self._since[key], now)
        due = timetable.after(done or now)
        reason = refusal or fitness.task_hindrance(self.known, one)
        busy = row.running and not one.overlap
        if due and due <= now and not reason and not busy and (planned := self._choose(key, done, now)):
            self._unanswered[key] = planned, time.monotonic()
            if store.claim(key, row, planned, one.overlap):
                self._start(store, key)
                return Report(
                    row._replace(planned=planned, host=self.known.host, running=True), timetable.after(planned)
                )
        # A time may wait for the last run. After start_within it is lost.
        late = bool(due and now - due > _LATE_S + busy * one.start_within and reason not in fitness.INTENDED)
        return Report(row, due, late, reason or (f"{STILL_RUNNING} on {row.host}" if late and busy else ""))

    def _choose(self, key: str, done: int, now: int) -> int | None:
        """Return the planned time to claim now: the oldest that may still start."""
        one, timetable = self.known.tasks[key], self._timetables[key]
        planned = timetable.after(max(done, now - one.start_within - 1))
        if not planned or planned > now:
            return timetable.last(done, now) if one.missed == "run" else None
        doubtful = task.failure_mark(key).exists() or fitness.missing_share(self.known, self.known.shares)
        return None if doubtful and self.known.is_claimed_in_database(one) and now < planned + _YIELD_S else planned

    def _start(self, store: Store, key: str) -> None:
        planned, claimed = self._unanswered.pop(key)
        if not task.start(key, planned, claimed):
            store.finish(key, planned, Result(self.known.host, planned, 0, "could not be started by systemd", ""))


def _since(known: Settings) -> dict[str, int]:
    """Return since when this server has had each task with its schedule. No earlier time is its to start."""
    file, before = settings.STATE / "since.json", {}
    with suppress(OSError, ValueError):
        before = json.loads(file.read_bytes())
    now = int(time.time())
    found: dict[str, list[Any]] = {}
    for key, one in known.tasks.items():
        # A successor begins anew: the times that it has spent as a copy were the original's.
        plan = [one.calendars, one.servers, known.server, *["copy"] * is_copy()]
        old_plan, since = before.get(key, (None, 0))
        found[key] = [plan, min(since, now) if old_plan == plan else now]
    if found != before:
        with suppress(OSError):
            replace(str(file), json.dumps(found), 0o600)
    return {key: since for key, (_plan, since) in found.items()}
