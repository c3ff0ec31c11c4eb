# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The service: ha-web releases. Its loop only listens. All work is done by children, each of which ends with it."""

from __future__ import annotations

import os
import select
import socket
import sys
import time
import traceback
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Callable, NoReturn

from ansible_collections.lvs.ha_web.plugins.module_utils._application.service import SETTINGS

from ..systemd import Notifier
from ..wordpress.watch import watch
from . import install, member
from .follow import Outcome, follow
from .heartbeats import Heartbeats
from .line import Line
from .lobby import Lobby
from .settings import Settings, load

_EVERY_S, _AGAIN_S, _WORDPRESS_S = 1, 15, 60
# After a boot: how long it waits for the last server, and for the one that makes a majority.
_ALL_S, _MAJORITY_S = 3, 15
# At once, for the other servers, and for each user of this one.
_MOST_CHILDREN = 16
_SERVERS, _WORDPRESS = -1, -2
# From the priority of its unit to that of PHP's workers.
_NICER = 10
_IP_FREEBIND = 15


def _bound(settings: Settings, kind: int) -> socket.socket:
    address = settings.hosts[settings.host]
    line = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, kind | socket.SOCK_NONBLOCK)
    line.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, kind == socket.SOCK_STREAM)
    line.setsockopt(socket.IPPROTO_IP, _IP_FREEBIND, 1)
    line.bind((address, settings.port))
    return line


class Daemon:
    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._udp, self._servers = _bound(settings, socket.SOCK_DGRAM), _bound(settings, socket.SOCK_STREAM)
        self._dashboards = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM | socket.SOCK_NONBLOCK)
        Path(settings.socket).unlink(missing_ok=True)
        self._dashboards.bind(settings.socket)
        # Who calls is checked by user.
        os.chmod(settings.socket, 0o666)
        self._servers.listen()
        self._dashboards.listen()
        self._heartbeats = Heartbeats(settings, self._udp)
        self._lobby = Lobby(settings.key)
        # For whom each works.
        self._children: dict[int, int] = {}
        self._follower, self._outcome = 0, Outcome.CURRENT
        self._is_behind = False
        self._compared: object = None
        self._watched: object = None
        self._due = self._beat = self._watch_due = 0.0
        # At a boot its unit has taken the server out of the pool.
        self._boot = time.monotonic() if os.path.exists(settings.unhealthy) else None

    def turn(self) -> None:
        if time.monotonic() >= self._beat:
            self._beat = time.monotonic() + _EVERY_S
            self._heartbeats.send()
        self._reap()
        if not self._follower:
            self._follow()
        self._watch()
        callers = [self._servers, *self._lobby.waiting()] if self._has_room(_SERVERS) else []
        wait_s = max(self._beat - time.monotonic(), 0)
        for ready in select.select([self._udp, self._dashboards, *callers], [], [], wait_s)[0]:
            with suppress(OSError):
                self._attend(ready)

    def _attend(self, ready: socket.socket) -> None:
        settings = self._settings
        if ready is self._udp:
            self._heartbeats.receive()
        elif ready is self._dashboards:
            with ready.accept()[0] as connection:
                if self._has_room(uid := install.user_of(connection)):
                    work = partial(install.serve, settings, connection, self._heartbeats.heard())
                    self._children[self._fork(work)] = uid
                else:
                    connection.send(b'{"error": "too many changes are under way. Try again later."}\n')
        elif ready is self._servers:
            connection, source = ready.accept()
            if source[0] in settings.hosts.values():
                self._lobby.enter(connection, source[0])
            else:
                connection.close()
        elif self._has_room(_SERVERS) and (line := self._lobby.admit(ready)):
            with ready:
                self._children[self._fork(partial(_serve, settings, line))] = _SERVERS

    def _has_room(self, caller: int) -> bool:
        return sum(one == caller for one in self._children.values()) < _MOST_CHILDREN

    def _follow(self) -> None:
        heard, now = self._heartbeats.heard(), time.monotonic()
        differing = {name: one for name, one in heard.items() if one != self._heartbeats.own}
        if not differing:
            self._outcome, self._is_behind = Outcome.CURRENT, False
        elif (differing, self._heartbeats.own) != self._compared or now >= self._due:
            self._compared = (differing, self._heartbeats.own)
            self._follower = self._fork(partial(follow, self._settings, differing))
            return
        if self._boot is not None:
            hosts, waited = len(self._settings.hosts), now - self._boot
            enough = len(heard) + 1 == hosts or (2 * (len(heard) + 1) > hosts and waited > _ALL_S)
            if not (enough and self._outcome != Outcome.UNKNOWN) and waited < _MAJORITY_S:
                return
            self._boot = None
        if not self._is_behind:
            Path(self._settings.unhealthy).unlink(missing_ok=True)

    def _watch(self) -> None:
        """Soon after each change, when it has heard the others; not while this server may lack a release."""
        if self._heartbeats.own != self._watched:
            self._watched, self._watch_due = self._heartbeats.own, time.monotonic() + _ALL_S
        busy = self._boot is not None or self._follower or _WORDPRESS in self._children.values()
        if not busy and time.monotonic() >= self._watch_due:
            self._watch_due = time.monotonic() + _WORDPRESS_S
            with suppress(OSError):
                work = partial(watch, self._settings, self._heartbeats.heard(), time.time())
                self._children[self._fork(work)] = _WORDPRESS

    def _reap(self) -> None:
        with suppress(ChildProcessError):
            while (ended := os.waitpid(-1, os.WNOHANG))[0]:
                self._children.pop(ended[0], None)
                if ended[0] == self._follower:
                    status = os.waitstatus_to_exitcode(ended[1])
                    self._follower, self._outcome = 0, next((x for x in Outcome if x == status), Outcome.BEHIND)
                    if self._outcome != Outcome.UNKNOWN:
                        self._is_behind = self._outcome == Outcome.BEHIND
                    self._due = time.monotonic() + (_EVERY_S if self._outcome == Outcome.UNKNOWN else _AGAIN_S)

    def _fork(self, work: Callable[[], int | None]) -> int:
        if child := os.fork():
            return child
        status = 1
        try:
            os.nice(_NICER)
            for one in (self._udp, self._servers, self._dashboards, self._lobby):
                one.close()
            status = work() or 0
        except Exception:
            traceback.print_exc()
        finally:
            sys.stderr.flush()
            os._exit(status)


def _serve(settings: Settings, line: Line) -> None:
    with suppress(ConnectionError, socket.timeout):
        member.serve(settings, line)


def main(file: str = SETTINGS) -> NoReturn:
    os.umask(0o022)
    notifier, daemon = Notifier(), Daemon(load(file))
    while True:
        notifier.alive()
        daemon.turn()
