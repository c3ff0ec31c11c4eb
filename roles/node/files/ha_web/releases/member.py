# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a server does on one connection, also for itself: it tells, sends, or takes the steps of a release."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any, BinaryIO

from ansible_collections.lvs.ha_web.plugins.module_utils._application import account, changes, store, turn
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._application.node import Node
from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import standing

from .line import STEP_S, Line
from .settings import Settings
from .state import state

Message = dict[str, Any]


def serve(settings: Settings, line: Line) -> None:
    """Until the connection ends. A release that is not live by then is taken back."""
    with ExitStack() as ending:
        member = _Member(settings, line, ending)
        while True:
            try:
                message = line.receive()
            except OSError:
                return
            try:
                answer = member.take(message)
            except (ReleaseError, OSError) as error:
                answer = {"error": str(error)}
            with suppress(OSError):
                line.send(answer)


@contextmanager
def incoming(application: Application) -> Iterator[BinaryIO]:
    """For whoever has the turn. What a power loss leaves is overwritten by the next."""
    path = Path(application.home, "releases/.incoming")
    try:
        with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb", buffering=0) as file:
            yield file
    finally:
        path.unlink(missing_ok=True)


def path_of(file: BinaryIO) -> str:
    return os.readlink(f"/proc/self/fd/{file.fileno()}")


def _refuse_during_a_run(application: Application) -> None:
    unfinished = any(Path(application.home, name).exists() for name in ("moves.json", "restored"))
    if unfinished or turn.is_leased(application) or account.former(application):
        raise turn.BusyError("a run of Ansible is changing the application. Try again when that has ended.")


class _Member:
    _application: Application
    _plan: Message

    def __init__(self, settings: Settings, line: Line, ending: ExitStack) -> None:
        self._settings, self._line, self._ending = settings, line, ending

    def take(self, message: Message) -> Message:
        step = message["step"]
        self._line.connection.settimeout(STEP_S)
        if step == "look":
            return {
                **state(self._settings.application(message["name"])),
                "out": os.path.exists(self._settings.unhealthy),
            }
        if step == "send":
            self._send(self._settings.application(message["name"]), message["release"])
        elif step == "join":
            return self._join(message["name"])
        elif step == "prepare":
            self._prepare(message)
        else:
            node = Node(self._application, controlled=False)
            {"warm": node.warm, "hold": node.hold, "once": node.once, "switch": self._switch}[step](self._plan)
        return {}

    def _send(self, application: Application, release: str) -> None:
        with open(store.whole_archive(application, release), "rb") as archive:
            self._line.send({})
            self._line.send_file(archive.fileno())

    def _join(self, name: str) -> Message:
        if (own := standing()).outdated_disks or "web" in own.tiers:
            return {"absent": "is in quarantine"}
        try:
            _refuse_during_a_run(application := self._settings.application(name))
            self._ending.enter_context(turn.taken(application))
            # The controller may have changed it meanwhile.
            application = self._application = self._settings.application(name)
        except turn.BusyError:
            raise
        except (ReleaseError, OSError) as error:
            return {"absent": f"cannot take part ({error})"}
        _refuse_during_a_run(application)
        return state(application)

    def _prepare(self, message: Message) -> None:
        application, plan = self._application, message["plan"]
        self._plan, node = plan, Node(application, controlled=False)
        self._line.connection.settimeout(2 * STEP_S + application.once_timeout)
        self._ending.callback(self._end, node)
        with incoming(application) as file:
            self._line.receive_file(file.write)
            node.claim(plan)
            made, paths = changes.parse(message["changes"]), message["paths"]
            store.derive(application, plan["release"], plan["former"], made=made, paths=paths, files=path_of(file))
        node.prepare(plan, "", leads=False)

    def _switch(self, plan: Message) -> None:
        node = Node(self._application, controlled=False)
        node.switch(plan, 0)
        node.confirm(plan, 0)

    def _end(self, node: Node) -> None:
        if node.serving() == self._plan["release"]:
            node.finish(self._plan, 0)
        else:
            node.abort(self._plan)
