# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Makes a release of a dashboard's change or a security release, and has all servers that answer switch to it.

It takes more than half of the servers, one after the other in the order of their names. So two changes take turns,
and each meets a server that has the last.
"""

from __future__ import annotations

import json
import pwd
import socket
import struct
import time
import uuid
from collections.abc import Collection, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, Any

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded
from ansible_collections.lvs.ha_web.plugins.module_utils._application import changes, declared, store, turn
from ansible_collections.lvs.ha_web.plugins.module_utils._application.changes import Change, Changes
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._application.node import Node

from . import intake
from .line import STEP_S, Line, call
from .settings import Settings

# For all that PHP sends.
_PHP_S, _PHP_BYTES = 300, 2 * intake.MOST_BYTES
_CREDENTIALS = struct.Struct("iII")


def user_of(connection: socket.socket) -> int:
    return int(_CREDENTIALS.unpack(connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, _CREDENTIALS.size))[1])


def serve(settings: Settings, connection: socket.socket, heard: Collection[str]) -> None:
    """Answer one request of PHP, with a line of JSON."""
    try:
        with _bounded.stream(connection, _PHP_BYTES, _PHP_S) as stream:
            answer = {"release": _take(settings, stream, user_of(connection), heard)}
    except (ReleaseError, OSError) as error:
        print(f"refused a change from a dashboard: {error}", flush=True)
        answer = {"error": str(error)}
    with suppress(OSError):
        connection.sendall(f"{json.dumps(answer)}\n".encode())


def _take(settings: Settings, stream: IO[bytes], uid: int, heard: Collection[str]) -> str:
    allowed = {one.name: one for one in declared.applications(settings.homes) if one.changeable and _is_its(one, uid)}
    if not allowed or (head := intake.head(stream)).application not in allowed:
        raise ReleaseError("this user may not change the application. It needs dashboard_installs, and its PHP's user.")
    application = allowed[head.application]
    intake.check(application, head.items)
    with TemporaryFile(dir=application.home) as files:
        digests = intake.files(application, stream, head.items, files)
        return make(settings, application, head, files, digests, heard=heard)


def make(
    settings: Settings,
    application: Application,
    head: intake.Head,
    files: IO[bytes],
    digests: dict[str, str],
    *,
    heard: Collection[str],
    only_on: str = "",
) -> str:
    """Return the folder of the live release. ``only_on`` names the one release that the files fit."""
    with closing(_Servers(settings)) as servers:
        live = servers.join(application, heard)
        if only_on not in ("", live["release"]):
            raise turn.BusyError("another release has gone live meanwhile.")
        made = _changed(application, live["release"], head.items, digests)
        if made.paths != changes.read(application.folder(live["release"])).paths:
            live = _plan(application, live, made.name(head.label), head.migrates)
            servers.release(application, live, made, list(digests), files.fileno())
            items = ", ".join(sorted(set(head.items.values())))
            print(f"{application.name}: {live['former']} -> {live['release']}: {items}, by {head.by}", flush=True)
        if head.release != live["release"] and head.release in Node(application).kept():
            with suppress(ReleaseError, OSError):
                store.lend(application, head.release, [path for path in digests if digests[path]], live["release"])
    return application.folder(live["release"])


def _is_its(application: Application, uid: int) -> bool:
    with suppress(KeyError):
        return uid in (0, pwd.getpwnam(application.user).pw_uid)
    return False


def _changed(application: Application, release: str, items: dict[str, str], digests: dict[str, str]) -> Changes:
    folder = Path(application.folder(release))
    live = changes.read(str(folder))
    store.refuse_links(folder, items)
    new = [path for path in items if path not in live.paths]
    was = changes.digests(changes.in_folder(folder, new), new, application.paths)
    was |= {path: one.was for path, one in live.paths.items()}
    paths = {**live.paths, **{path: Change(item, was[path], digests[path]) for path, item in items.items()}}
    for path in (one for one in paths if changes.holder(one.rpartition("/")[0], paths)):
        raise ReleaseError(f"{path} lies in a folder that has changed as a whole.")
    return Changes(live.source, {path: one for path, one in paths.items() if one.was != one.now})


def _plan(application: Application, live: dict[str, Any], release: str, migrates: bool) -> dict[str, Any]:
    return {
        **{"run": uuid.uuid4().hex, "release": release, "former": live["release"], "strict": True, "install": False},
        **{"serial": max(live["serial"] + 1, int(time.time())), "serials": live["serials"]},
        "before": [one for one in (live["release"], *live["before"]) if one != release][: application.keep - 1],
        "command": "once" if migrates and application.once else "",
        "maintenance": live["maintenance"],
    }


class _Servers:
    """Those that take part, this one too. One that is lost on the way catches up when it is back."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._lines: dict[str, Line] = {}
        self._absent = dict.fromkeys(settings.hosts, "does not answer")

    def close(self) -> None:
        for line in self._lines.values():
            line.close()

    def join(self, application: Application, heard: Collection[str]) -> dict[str, Any]:
        """Return the state of the application."""
        states: dict[str, dict[str, Any]] = {}
        for name in sorted({self._settings.host, *heard}):
            with suppress(OSError):
                self._lines[name] = call(self._settings, name)
                states |= self._ask([name], "join", name=application.name)
        for name in [name for name, one in states.items() if "absent" in one]:
            self._drop(name, states.pop(name)["absent"])
        self._require_majority()
        newest = max(states.values(), key=lambda one: one["serial"])
        for name, one in states.items():
            if one["release"] != newest["release"]:
                self._drop(name, "has not caught up with the last release")
            elif one["declared"] != declared.digest(application):
                self._drop(name, "has other settings, until lvs.ha_web.site has run")
        self._require_majority()
        return {**newest, "serials": [one["serial"] for one in states.values()]}

    def release(
        self, application: Application, plan: dict[str, Any], made: Changes, paths: list[str], files: int
    ) -> None:
        own = [self._settings.host]
        self._ask(self._lines, "prepare", file=files, plan=plan, changes=made.plain(), paths=paths)
        self._require_majority()
        # Its first request may migrate the database.
        self._ask(own, "warm")
        self._ask(self._lines.keys() - own, "warm")
        self._ask(self._lines, "hold")
        self._require_majority()
        if plan["command"]:
            self._ask(own, "once", wait_s=STEP_S + application.once_timeout)
            self._require_majority()
        try:
            self._ask(self._lines, "switch")
            self._require_majority()
        except ReleaseError as error:
            raise ReleaseError(f"it may go live even so; look at the dashboard in a minute. {error}") from None

    def _ask(self, hosts: Iterable[str], step: str, **arguments: Any) -> dict[str, dict[str, Any]]:
        with ThreadPoolExecutor(len(self._settings.hosts)) as pool:
            asked = {
                name: pool.submit(self._lines[name].ask, step, **arguments) for name in hosts if name in self._lines
            }
        for name, answer in asked.items():
            if isinstance(error := answer.exception(), ReleaseError):
                raise ReleaseError(f"on {name}, {error}")
            if isinstance(error, OSError):
                self._drop(name, "does not answer")
        return {name: answer.result() for name, answer in asked.items() if name in self._lines}

    def _drop(self, name: str, why: str) -> None:
        self._lines.pop(name).close()
        self._absent[name] = why

    def _require_majority(self) -> None:
        hosts = self._settings.hosts
        if self._settings.host not in self._lines or 2 * len(self._lines) <= len(hosts):
            why = "; ".join(f"{name} {self._absent[name]}" for name in hosts if name not in self._lines)
            raise ReleaseError(f"it needs more than half of the web servers, and this one: {why}. Try again later.")
