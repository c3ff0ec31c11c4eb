# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""One process of a worker, from its start to its end. The unit ha-web-worker@APPLICATION:WORKER:NUMBER repeats that."""

from __future__ import annotations

import json
import os
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._application import live
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace

from . import fitness, settings
from .process import Process, Termination, termination
from .settings import Settings

# The unit does not restart after it.
UNDECLARED = 78
# It is failing when it has ended with an error so often in a row, each time sooner than this.
_FAILURES, _SETTLED_S = 3, 60
_SILENT_S = 30


class Status(NamedTuple):
    """``state`` is running, waiting, failing or stopped; ``words`` say why."""

    state: str = "waiting"
    words: str = ""
    output: str = ""
    failures: int = 0
    # By the monotonic clock: after that its program is gone.
    until: float = 0


def status(instance: str) -> Status:
    """Return what a process has last said of itself."""
    with suppress(FileNotFoundError):
        said = Status(*json.loads(_file(instance).read_bytes()))
        return said if time.monotonic() < said.until else Status("stopped")
    return Status()


def tell(instance: str, said: Status, seconds: float = 0) -> None:
    """It will say more within some seconds."""
    until = time.monotonic() + seconds + _SILENT_S
    replace(str(_file(instance)), json.dumps(said._replace(until=until)), 0o600, durable=False)


def main(instance: str) -> int:
    """Return when the process has ended, or when it must start anew."""
    known = settings.load()
    if instance not in known.workers:
        _file(instance).unlink(missing_ok=True)
        return UNDECLARED
    with termination() as stopping:
        Supervisor(known, instance, stopping).run()
    return 0


def _file(instance: str) -> Path:
    return settings.RUN / f"worker-{instance}"


class Supervisor:
    """Stops the process when its release, its files or its settings have changed, and while a migration runs."""

    def __init__(self, known: Settings, instance: str, stopping: Termination) -> None:
        self._known, self._instance, self._stopping = known, instance, stopping
        self._worker = known.workers[instance]
        self._application = known.applications[self._worker.application]
        self._before = status(instance)

    def run(self) -> None:
        """Wait until it may start, and then until it has ended."""
        while not self._is_over():
            if not (reason := fitness.hindrance(self._known, self._application.name)):
                with live.use(self._application) as release:
                    if release:
                        return self._supervise(release)
            tell(self._instance, Status("waiting", reason))
            time.sleep(1)
        return None

    def _supervise(self, release: str) -> None:
        began, files = time.monotonic(), self._files()
        try:
            process = Process(
                self._worker.command, "", {"HA_WEB_WORKER": self._worker.name}, self._application, release
            )
        except OSError as error:
            return self._ended("could not be started", str(error))
        while not process.has_ended(1):
            if time.monotonic() - began > _SETTLED_S:
                self._before = Status()
            tell(
                self._instance, self._before._replace(state="failing" if self._before.state == "failing" else "running")
            )
            over = self._is_over()
            reason = "" if over else fitness.hindrance(self._known, self._application.name)
            if over or reason or (live.release(self._application), self._files()) != (release, files):
                tell(self._instance, Status("waiting", reason or "it restarts"), self._worker.stop_timeout)
                process.stop(self._worker.stop_timeout)
                return tell(self._instance, Status("waiting", reason or "it restarts"))
        return self._ended(process.problem(), process.output())

    def _ended(self, problem: str, output: str) -> None:
        failures = self._before.failures + 1 if problem else 0
        tell(self._instance, Status("failing" if failures >= _FAILURES else "running", problem, output, failures))
        if problem:
            print(f"The worker {problem}.", file=sys.stderr)

    def _is_over(self) -> bool:
        if int(settings.FILE.stat().st_mtime) != self._known.written:
            self._known = settings.load()
        now = self._known.workers.get(self._instance), self._known.applications.get(self._application.name)
        return bool(self._stopping.at) or now != (self._worker, self._application)

    def _files(self) -> list[int]:
        """When the inventory has last written its files, and the command each has cached them."""
        application = self._application
        paths = [f"{application.current}/{path}" for path in application.files]
        paths.append(f"{application.state(live.release(application))}/each")
        return [os.lstat(path).st_mtime_ns for path in paths if os.path.lexists(path)]
