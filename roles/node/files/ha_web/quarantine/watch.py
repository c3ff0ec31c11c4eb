# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The unit ha-web-quarantine. Its loop touches no disk, and its memory is locked."""

from __future__ import annotations

import ctypes
import json
import os
import signal
import sys
import threading
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from itertools import count

from ansible_collections.lvs.ha_web.plugins.module_utils import _quarantine as layout
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.layout import DATA
from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import STORAGE_UNHEALTHY

from ..systemd import Notifier
from . import fence, metrics, web_server
from .background import repeat
from .disks import Disk
from .duties import Duties
from .heartbeats import Heartbeats
from .links import Links
from .memory import Memory
from .model import ABSENT, DATABASE, DIRECTORS, SETTINGS, STORAGE, WEB, Case, Gauge, Reading, Report, Settings
from .snapshots import Snapshots
from .voting import Voter
from .writer import CLAIM_S, Writer

_TICK_S, _TICKS_IN_A_BEAT = 0.1, 3
# Clients need so long to find a host that has returned.
_RECONNECT_S = 5
# A server mutes itself before it loses shares and database: its error pages could replace the cookies of sessions.
_MUTING_S = 1
# So does one that is cut off, until it has ejected itself. It may be the last one, and so not for ever.
_EJECTION_S = 15
_UNHEARD_S, _STARTING_S = 30, 20
_SYSTEM_FOLDERS = ("/var/lib", "/var/log")
_MCL_CURRENT, _MCL_FUTURE_ON_FAULT = 1, 6


def _start_checks(settings: Settings) -> dict[str, Callable[[], Reading]]:
    probed: dict[str, Disk | web_server.Pools] = {"system_disk": Disk("its system disk", _SYSTEM_FOLDERS)}
    checks: dict[str, Callable[[], Reading]] = {"memory": Memory().read}
    if settings["bricks"]:
        probed["brick_disk"] = Disk("the disk of its bricks", [settings["bricks"]], _SYSTEM_FOLDERS)
    if settings["host"] in settings["members"]:
        probed["database_disk"] = Disk("the disk of its database", [DATA], _SYSTEM_FOLDERS)
    if settings["host"] in settings["tiers"][WEB]:
        probed["php"], checks["mount"] = web_server.Pools(), web_server.Mounts().read
    for one in probed.values():
        repeat(one.probe)
    return checks | {kind: one.read for kind, one in probed.items()}


class Watcher:
    def __init__(self, settings: Settings) -> None:
        host, hosts, members = settings["host"], settings["hosts"], settings["members"]
        self._settings, self._host = settings, host
        self._peers = {name: address for name, address in hosts.items() if name != host}
        self._fence = fence.Fence()
        _lock_memory()
        self._heartbeats, self._links = Heartbeats(host, hosts[host], self._peers), Links(self._peers)
        self._voter = Voter(list(hosts), settings["tiers"], settings["probation"])
        self._writer = Writer(host, members, settings["vip"]) if host in members else None
        self._checks = {kind: (check, Gauge(0)) for kind, check in _start_checks(settings).items()}
        self._duties = Duties(settings)
        self._snapshots = Snapshots(settings["bricks"], self._peers, self._heartbeats.letters)
        for work in (self._duties.probe, self._snapshots.advance_system, self._snapshots.advance_bricks):
            repeat(work)
        repeat(self._snapshots.witness.save, 5)
        self._report = Report()
        self._out_at: dict[str, float] = {}
        self._accounted_at = dict.fromkeys(self._peers, 0.0)
        self._clients_until = self._connected_at = 0.0
        self._files: dict[str, str] = {}
        self._said: list[str] = []

    def tick(self, number: int, now: float) -> None:
        self._heartbeats.receive(now)
        self._links.ping(now)
        if not number % _TICKS_IN_A_BEAT:
            self._beat(now)
        if self._writer:
            held = self._writer.holds_back(self._other_writers(now), self._is_cut_off(now), now)
            self._write(layout.WRITER_FILE, f"{held or DATABASE in self._report.left:d}\n")

    def stop(self, now: float) -> None:
        self._heartbeats.send_report(Report(stopping=True), now)
        with suppress(OSError):
            self._snapshots.witness.save()

    def _is_cut_off(self, now: float) -> bool:
        """Heartbeats that pass both ways show that only pings are filtered."""
        return self._links.lost_all_at_once() and not self._heartbeats.is_heard(now)

    def _other_writers(self, now: float) -> set[str]:
        """A host's own word goes before hearsay."""
        recent, out = self._heartbeats.reports(now, CLAIM_S), self._voter.out.get(DATABASE)
        named = {name for one in recent.values() for name in one.writers} - {self._host, out.host if out else ""}
        return {name for name in named if name not in recent or name in recent[name].writers}

    def _beat(self, now: float) -> None:
        reports = self._heartbeats.reports(now)
        self._snapshots.verify(self._links.answering(), now)
        outdated = self._snapshots.outdated()
        reports[self._host] = self._examine(reports, now)._replace(outdated=bool(outdated))
        votes = self._voter.vote(reports, now)
        left = [tier for tier, one in self._voter.out.items() if one.host == self._host]
        self._report = reports[self._host]._replace(votes=votes, left=left)
        self._heartbeats.send_report(self._report, now)
        for peer in self._peers:
            self._heartbeats.send_letter(peer, self._snapshots.answer(peer))
        self._enforce(now)
        self._publish(reports, outdated, now)

    def _examine(self, reports: Mapping[str, Report], now: float) -> Report:
        writers = [name for name, one in self._heartbeats.reports(now, CLAIM_S).items() if name in one.writers]
        if self._writer:
            self._writer.look()
            writers += [self._host] * self._writer.writes
        return self._report._replace(
            symptoms={kind: gauge.add(check(), now) for kind, (check, gauge) in self._checks.items()},
            links=self._links.symptoms(reports, now),
            silent=self._links.silent(),
            serves=[x for x in self._duties.serves if x not in self._out_at or now - self._out_at[x] > _RECONNECT_S],
            pool=self._duties.pool,
            writers=writers,
            starting=now < _STARTING_S,
        )

    def _enforce(self, now: float) -> None:
        """A host needs no majority to stay away with old data, or from a VIP behind which it has no server."""
        outdated, settings = self._report.outdated, self._settings
        away = {
            STORAGE: settings["bricks"] and not self._snapshots.bricks_may_serve(),
            WEB: not self._snapshots.verified or (outdated and not os.path.exists(layout.UPDATING)),
            DIRECTORS: outdated or (self._is_cut_off(now) and os.path.exists(STORAGE_UNHEALTHY)),
        }
        own = [*self._report.left, *filter(away.get, away)]
        self._out_at |= dict.fromkeys(own, now)
        if self._host in settings["tiers"][DIRECTORS]:
            self._write(layout.DIRECTOR_FILE, f"{DIRECTORS in own:d}\n")
        out = {(tier, one.host) for tier, one in self._voter.out.items()} | {(tier, self._host) for tier in own}
        # Its brick does not keep a server from finishing its requests.
        if not (server := self._voter.out.get(WEB)) or server.kind == "brick_disk":
            self._clients_until = now + _MUTING_S
        elif now > self._clients_until or server.host == self._host:
            out.add((fence.CLIENTS, server.host))
        if not self._is_cut_off(now):
            self._connected_at = now
        muted = (fence.CLIENTS, self._host) in out or _MUTING_S < now - self._connected_at < _EJECTION_S
        with suppress(OSError):
            self._fence.apply(rules := fence.ruleset(settings, out, muted))
            self._write(layout.FENCE, rules)

    def _publish(self, reports: Mapping[str, Report], outdated: list[str], now: float) -> None:
        out = {tier: one for tier, one in self._voter.out.items() if one.kind != ABSENT}
        own = {tier: one.words for tier, one in out.items() if one.host == self._host}
        restored = sorted(name for name, one in reports.items() if one.outdated)
        standing = layout.Standing(self._snapshots.verified, min(own.values(), default=""), [*own], outdated, restored)
        self._write(layout.STANDING, json.dumps(standing._asdict()))
        self._accounted_at |= dict.fromkeys(self._peers.keys() - (self._links.answering() - reports.keys()), now)
        unheard = [name for name, at in self._accounted_at.items() if now - at > _UNHEARD_S]
        self._write(layout.FIGURES, metrics.figures(out, reports, unheard))
        self._log(out, restored)

    def _log(self, out: Mapping[str, Case], restored: list[str]) -> None:
        lines = [f"<4>{one.host} is out of the tier {tier}: {one.words}." for tier, one in out.items()]
        lines += [f"<3>{name} was restored from a snapshot." for name in restored]
        if lines != self._said:
            self._said = lines
            # The journal's disk may hang.
            with suppress(OSError):
                os.write(1, "\n".join([*(lines or ["<5>No host is in quarantine."]), ""]).encode())

    def _write(self, path: str, text: str) -> None:
        if self._files.get(path) != text:
            with suppress(OSError):
                replace(path, text, durable=False)
                self._files[path] = text


def _lock_memory() -> None:
    """All code, also what has not run yet. Of later stacks and heaps, what is used."""
    for flags in (_MCL_CURRENT, _MCL_FUTURE_ON_FAULT):
        ctypes.CDLL(None).mlockall(flags)


def main() -> None:
    with open(SETTINGS, encoding="utf-8") as file:
        settings = json.load(file)
    systemd, stopping = Notifier(), threading.Event()
    signal.signal(signal.SIGTERM, lambda *_signal: stopping.set())
    os.set_blocking(1, False)
    watcher, now = Watcher(settings), 0.0
    threads = threading.active_count()
    for number in count():
        began = time.monotonic()
        watcher.tick(number, now)
        systemd.ready("Watching")
        systemd.alive()
        if threading.active_count() != threads:
            sys.exit("A check has crashed.")
        if stopping.is_set():
            watcher.stop(now)
            return
        time.sleep(_TICK_S)
        # A host that has stood still itself must not blame the others for that time.
        now += min(time.monotonic() - began, 3 * _TICK_S)
