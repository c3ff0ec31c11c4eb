# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A host's turn in the window: it leaves, installs, reboots and returns. After a boot it goes on where it was."""

from __future__ import annotations

import math
import signal
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils import _track_files
from ansible_collections.lvs.ha_web.plugins.module_utils._command import run

from ..exporter.notify import addresses
from ..monitor.configuration import build
from ..monitor.state import situation
from ..monitor.view import latest
from ..settings import Settings
from ..status.ask import ask
from . import apt, host, orders, reboot
from .cluster import Cluster
from .look import look, refresh
from .state import INSTALLING, LEAVING, REBOOTING, RETURNING, STOPPED, State
from .window import Window

_ASK_S, _PAUSE_S, _RENEW_S, _LISTS_S = 40, 5, 60, 600
# How long it waits for: its tasks, a change on the directors, its connections, its health, a reboot to begin.
_WORK_S, _OBEYED_S, _DRAIN_S, _BACK_S, _SHUTDOWN_S = 900, 60, 60, 300, 600
# Then people are told, and playbooks may run again, whatever it is at.
_LONGEST_S = 7200
_SAME_BOOT = Path("/run/ha-web-updates.rebooting")


class NotNowError(Exception):
    """Nothing is installed yet, and the host serves."""


class NeverError(Exception):
    """Not in this window."""


class UnwellError(Exception):
    """The update stops."""


class Turn:
    def __init__(self, settings: Settings, state: State) -> None:
        self._settings, self._state, self._host = settings, state, settings["host"]
        self._configuration = build(settings["cluster"], "")
        self._window = Window(**settings["updates"]["window"])
        self._services = list(orders.track_files(settings, self._host).values())
        routers = [one for one in self._configuration.routers if self._host in one.priorities]
        self._vips = [vip for one in routers if len(one.priorities) > 1 for vip in one.vips]

    def take(self, opened: int) -> None:
        """Raises NotNowError or NeverError."""
        self._check_predecessor(opened)
        # Playbooks find no claim of a host that only waits.
        if reason := (cluster := self._cluster()).not_whole():
            raise NotNowError(reason)
        if not self._prepare(opened):
            self._state.finished, self._state.problem = opened, ""
            return
        if reason := cluster.cannot_rejoin():
            raise NeverError(reason)
        if "glusterfs" in self._settings["roles"] and (reason := host.unhealed()):
            raise NotNowError(reason)
        excused = host.ailments()
        if reason := next(filter(None, orders.give(self._settings, "claim")), "") or self._cluster().not_whole():
            self._order("end")
            raise NotNowError(reason)
        self._state.opened, self._state.began, self._state.excused = opened, time.time(), excused
        self._enter(LEAVING)
        self.go_on()

    def go_on(self) -> None:
        """Raises NotNowError."""
        steps = {LEAVING: self._leave, INSTALLING: self._install, REBOOTING: self._reboot, RETURNING: self._return}
        try:
            with self._claimed():
                while self._state.phase:
                    steps[self._state.phase]()
        except NotNowError:
            self._serve()
            self._order("end")
            raise
        except (UnwellError, apt.AptError, OSError, _track_files.TrackFileError) as error:
            print(f"<3>The update has stopped: {error}", flush=True)
            self._state.phase, self._state.problem = STOPPED, str(error)
            look(self._state, self._window)
            self._order("stop")
        else:
            self._order("end")

    def resume(self) -> str:
        """After a stop. Return what is still wrong."""
        if apt.is_unfinished():
            return "dpkg has unfinished work: run apt-get --fix-broken install"
        if reason := self._wait(lambda: self._unwell(self._cluster()), _OBEYED_S):
            return reason
        self._state.finished = self._state.opened
        self._serve()
        return self._order("end")

    def _check_predecessor(self, opened: int) -> None:
        """Only that one is asked: all hosts may be waiting."""
        order = self._settings["updates"]["order"]
        for name in order[: order.index(self._host)][-1:]:
            nodes = [one for one in self._settings["cluster"]["nodes"] if one["name"] == name]
            seen = ask({**self._settings, "cluster": {"nodes": nodes}}, _ASK_S)[name, "node"]
            if latest(seen).one("ha_web_updates_finished_timestamp_seconds") != opened:
                raise NotNowError(f"{name} comes first, and has not finished")

    def _prepare(self, opened: int) -> bool:
        """Download while the host serves. Return whether there is anything to do."""
        refresh(self._state, min(time.time() - opened, _LISTS_S))
        look(self._state, self._window)
        if self._state.other_release:
            raise NeverError(f"its sources lead to Debian {self._state.other_release}")
        try:
            if found := apt.installable():
                apt.download()
        except apt.AptError as error:
            # The others get their turns while its mirror is away, or somebody holds dpkg's lock.
            raise (NotNowError if time.time() < opened + self._window.seconds / 4 else NeverError)(error) from None
        return bool(found or self._state.reboot)

    def _leave(self) -> None:
        """The scheduler starts nothing here from now on."""
        reason = (
            self._wait(lambda: self._order("leave"), _OBEYED_S)
            or self._wait(lambda: self._cluster().still_in_pool(self._services), _OBEYED_S)
            or self._give_up_vips()
            or self._wait(host.work, _WORK_S)
        )
        if not reason and self._services:
            # Its old workers close the connections that are at rest.
            run(["systemctl", "try-reload-or-restart", "nginx"])
            self._wait(lambda: self._cluster().still_serves(self._services), _DRAIN_S)
        if reason := reason or self._wait(lambda: self._cluster().others_not_whole(), _OBEYED_S):
            raise NotNowError(reason)
        self._enter(INSTALLING)

    def _give_up_vips(self) -> str:
        if not self._vips:
            return ""
        _track_files.write(self._configuration.standby_file, 1)
        if reason := self._wait(lambda: "it keeps its VIPs" * any(map(addresses().get, self._vips)), _OBEYED_S):
            return reason
        if "floating_address" in self._settings["roles"]:
            code, _output, errors = run(["/usr/local/bin/ha-web", "floating-address", "depart"])
            if code:
                return f"the floating address stays: {errors.strip().rstrip('.')}"
        # Without preemption the VIPs stay where they are, and a standby would be a fault.
        if not self._settings["updates"]["preempts"]:
            _track_files.write(self._configuration.standby_file, 0)
        return ""

    def _install(self) -> None:
        # Somebody may have changed the sources since the download.
        if not apt.is_unfinished() and (release := apt.other_release(apt.pending())):
            raise UnwellError(f"its sources lead to Debian {release}")
        with _to_its_end():
            apt.install()
        self._state.installed = time.time()
        if not (reasons := reboot.reasons()):
            self._enter(RETURNING)
        elif reason := self._wait(lambda: self._cluster().others_not_whole(), _OBEYED_S):
            self._enter(RETURNING, f"it was needed, and has not rebooted: {reason}")
        else:
            print(f"It reboots because {', and '.join(reasons)}.", flush=True)
            _SAME_BOOT.touch()
            self._enter(REBOOTING)

    def _reboot(self) -> None:
        if _SAME_BOOT.exists():
            self._order("claim")
            run(["systemctl", "reboot"])
            time.sleep(_SHUTDOWN_S)
            raise UnwellError("it does not reboot")
        self._enter(RETURNING)

    def _return(self) -> None:
        """It must stay well for as long as health checks take to notice that it is not."""
        steady_s = self._settings["updates"]["steady_s"]
        well_since, end = math.inf, time.monotonic() + _BACK_S
        while True:
            now, cluster = time.monotonic(), self._cluster()
            reason = self._unwell(cluster)
            well_since = math.inf if reason else min(well_since, now)
            if now >= well_since + steady_s:
                break
            # A transfer of the database takes as long as it takes.
            if cluster.is_joining() and time.time() < self._state.began + _LONGEST_S:
                end = now + _BACK_S
            if reason and now > end:
                raise UnwellError(reason)
            time.sleep(_PAUSE_S)
        self._state.finished = self._state.opened
        with suppress(apt.AptError), _to_its_end():
            apt.tidy()
        self._serve()

    def _unwell(self, cluster: Cluster) -> str:
        if reason := cluster.not_back():
            return reason
        return next((one for one in host.ailments() if one not in self._state.excused), "")

    def _serve(self) -> None:
        """A director that misses it has a finding of its own."""
        self._wait(lambda: self._order("return"), _OBEYED_S)
        if self._vips:
            _track_files.write(self._configuration.standby_file, 0)
        print("It serves again.", flush=True)
        self._state.problem = "" if self._state.phase == STOPPED else self._state.problem
        self._state.phase = ""
        look(self._state, self._window)

    def _enter(self, phase: str, problem: str = "") -> None:
        print(f"It is {phase}." + f" {problem}." * bool(problem), flush=True)
        self._state.phase, self._state.problem = phase, problem
        self._state.save()

    def _cluster(self) -> Cluster:
        return Cluster(situation(self._configuration, ask(self._settings, _ASK_S), time.time()), self._host)

    def _order(self, order: str) -> str:
        """To all directors, whatever the first says."""
        return max(orders.give(self._settings, order))

    @staticmethod
    def _wait(problem: Callable[[], str], seconds: float) -> str:
        """Wait until there is none; return the last."""
        end = time.monotonic() + seconds
        while (left := problem()) and time.monotonic() < end:
            time.sleep(_PAUSE_S)
        return left

    @contextmanager
    def _claimed(self) -> Iterator[None]:
        """After a long boot a playbook may have the claim. One director's is enough to keep the next one out."""
        self._wait(lambda: min(orders.give(self._settings, "claim")), _BACK_S)
        over = threading.Event()

        def renew() -> None:
            while not over.wait(_RENEW_S) and time.time() < self._state.began + _LONGEST_S:
                self._order("claim")

        thread = threading.Thread(target=renew, daemon=True)
        thread.start()
        try:
            yield
        finally:
            over.set()
            thread.join()


@contextmanager
def _to_its_end() -> Iterator[None]:
    """Who stops the unit waits for dpkg."""
    asked = []
    former = signal.signal(signal.SIGTERM, lambda *_signal: asked.append(True))
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, former)
        if asked:
            sys.exit()
