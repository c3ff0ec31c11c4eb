# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Mounts what is missing as soon as its server answers, and says what does not: ha-web storage SETTINGS

Each share has a thread, so that a lost server holds up no other.
"""

from __future__ import annotations

import json
import os
import threading
import time
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import NoReturn

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import make_folder, replace
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import TEXTFILES, gauge, metric, publish
from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import STORAGE_SILENT

from ..systemd import Notifier
from . import decisions, mounts
from .decisions import Policy, Share, State

_PAUSE_S = 1
# Between failed mounts, which must not fill the journal.
_RETRY_S = 5
_REPORT_S = 5
# nginx starts after the first report.
_FIRST_REPORT_S = 40


class Watcher(threading.Thread):
    """Of one share. It is ``settled`` after its first round."""

    def __init__(self, share: Share, policy: Policy, changed: threading.Event) -> None:
        super().__init__(daemon=True)
        self.share, self.state, self.settled = share, State(), False
        # Whether it belongs to another user than that of its application.
        self.foreign = False
        self._policy, self._changed = policy, changed
        self.asked_at = self._round_at = self._retry_at = self._client_until = time.monotonic()

    def hangs(self) -> bool:
        """The longest round is a detach in which each command times out."""
        return not self.is_alive() or time.monotonic() - self._round_at > 60 + 15 * self._policy.check_timeout

    def run(self) -> NoReturn:
        while True:
            if mount := mounts.mount_id(self.share):
                # One for each mount: a late answer is that of the last.
                probe = mounts.Probe(self._reach)
                while mounts.mount_id(self.share) == mount:
                    self._check(probe, mount)
                    self._rest()
                probe.close()
                self.state = self.state._replace(failing_since=None)
            else:
                self._mount()
                self._rest()

    def _reach(self) -> None:
        self.foreign = self.share.uid not in (mounts.reach(self.share), 0)

    def _check(self, probe: mounts.Probe, mount: bytes) -> None:
        share, seconds = self.share, self._policy.check_timeout
        if not (waits := self.state.answer == decisions.SILENT):
            self.asked_at = time.monotonic()
        answer = probe.ask(_PAUSE_S / 2 if waits else seconds)
        self._set(decisions.answered(self.state, answer, self._round_at))
        if self.state.there or mounts.mount_id(share) != mount:
            return
        if decisions.must_remount(share, self.state, self._client_runs):
            print(f"<4>Unmounting {share.path}: {os.strerror(self.state.answer)}.", flush=True)
            mounts.unmount(share, seconds, "--lazy")
        elif decisions.must_detach(share, self.state, self._policy, time.monotonic(), self._host_answers):
            print(f"<4>Unmounting {share.path} by force.", flush=True)
            mark(share.away_file, True)
            mounts.detach(share, seconds)

    def _client_runs(self) -> bool:
        """To look reads all processes, and a host in quarantine would do that each second."""
        if time.monotonic() > self._client_until:
            if not mounts.client_runs(self.share):
                return False
            self._client_until = time.monotonic() + _RETRY_S
        return True

    def _host_answers(self) -> bool:
        return mounts.port_state(self.share.servers[0], self.share.port, 1) != "silent"

    def _mount(self) -> None:
        # At once, since mounting may take long.
        self._set(decisions.UNMOUNTED)
        ports = (mounts.port_state(one, self.share.port, self._policy.check_timeout) for one in self.share.servers)
        if time.monotonic() >= self._retry_at and "open" in ports:
            if mounts.mount(self.share):
                self._set(State())
            else:
                self._retry_at = time.monotonic() + _RETRY_S

    def _set(self, state: State) -> None:
        if state.there or state.missing:
            mark(self.share.away_file, state.missing)
        if state != self.state:
            self.state = state
            self._changed.set()

    def _rest(self) -> None:
        if not self.settled:
            self.settled = True
            self._changed.set()
        # Silence has taken its time already.
        if self.state.answer != decisions.SILENT:
            time.sleep(_PAUSE_S)
        self._round_at = time.monotonic()


def mark(path: str, present: bool) -> None:
    """For nginx, and for keepalived, which must never read it empty."""
    with suppress(OSError):
        if not present:
            os.unlink(path)
        elif not os.path.exists(path):
            # The uninstall of any role removes it while it is empty.
            make_folder(os.path.dirname(path))
            replace(path, "1\n", durable=False)


def publish_silence(since: Mapping[str, float]) -> None:
    """For the quarantine."""
    with suppress(OSError):
        if since:
            replace(STORAGE_SILENT, json.dumps(since), durable=False)
        else:
            os.unlink(STORAGE_SILENT)


def metrics(states: Mapping[Share, State], foreign: Iterable[Share]) -> str:
    samples = [({"path": share.path}, int(state.there)) for share, state in states.items()]
    written = gauge("ha_web_storage_timestamp_seconds", "When this was written.", int(time.time()))
    owned = [({"path": share.path}, 1) for share in foreign]
    written += metric("ha_web_storage_foreign", "gauge", "A share that is not of its application's user.", owned)
    return f"{written}{metric('ha_web_storage_mounted', 'gauge', 'Whether a share is mounted and answers.', samples)}"


def main(path: str) -> NoReturn:
    with open(path, encoding="utf-8") as file:
        settings = json.load(file)
    systemd, policy, changed = Notifier(), Policy(**settings["policy"]), threading.Event()
    shares = [Share(**{**one, "servers": tuple(one["servers"])}) for one in settings["shares"]]
    watchers = [Watcher(share, policy, changed) for share in shares]
    for one in watchers:
        one.start()
    told, due = "", time.monotonic() + _FIRST_REPORT_S
    while True:
        changed.wait(_REPORT_S)
        changed.clear()
        ready = all(one.settled for one in watchers) or time.monotonic() > due
        states = {one.share: one.state for one in watchers}
        publish_silence({one.share.path: one.asked_at for one in watchers if one.state.answer == decisions.SILENT})
        # After a restart the last verdict holds until there is a new one.
        if ready:
            mark(settings["unhealthy_file"], decisions.is_unhealthy(states, policy))
            if (words := decisions.summary(states)) != told:
                print(f"<{5 if words == decisions.ALL_THERE else 4}>{words}", flush=True)
                told = words
            publish(f"{TEXTFILES}/ha_web_storage.prom", metrics(states, (one.share for one in watchers if one.foreign)))
            systemd.ready(words)
        elif decisions.is_unhealthy(states, policy._replace(storage_counts=False)):
            mark(settings["unhealthy_file"], True)
        if not any(one.hangs() for one in watchers):
            systemd.alive()
