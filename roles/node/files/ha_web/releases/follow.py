# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A server that has missed a release, or a switch of maintenance, takes it from one that has it."""

from __future__ import annotations

import os
import time
import uuid
from collections.abc import Iterable
from contextlib import closing
from enum import IntEnum
from pathlib import Path
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded
from ansible_collections.lvs.ha_web.plugins.module_utils._application import declared, maintenance, page_cache, turn
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._application.node import Node
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import make_folder

from .line import Line, call
from .member import incoming, path_of
from .settings import Settings
from .state import STATE, state

# The controller tells one server after the other when to switch.
_GRACE_S = 2


class Outcome(IntEnum):
    """The worst counts."""

    CURRENT = 0
    # Somebody is at work here, or the other server has not answered.
    UNKNOWN = 2
    BEHIND = 3


def follow(settings: Settings, peers: Iterable[str]) -> Outcome:
    found = {(peer, one.name): one for peer in peers for one in declared.applications(settings.homes)}
    outcomes = {key: _compare(settings, key[0], one) for key, one in found.items()}
    return max(outcomes.values(), default=Outcome.CURRENT)


def _compare(settings: Settings, peer: str, application: Application) -> Outcome:
    try:
        with closing(call(settings, peer)) as line:
            if not _bounded.fits(other := line.ask("look", name=application.name), {**STATE, "out": bool}):
                return Outcome.UNKNOWN
            return _follow(settings, peer, line, application, other)
    except ReleaseError:
        # It has no such application.
        return Outcome.CURRENT
    except OSError:
        return Outcome.UNKNOWN


def _follow(settings: Settings, peer: str, line: Line, application: Application, other: dict[str, Any]) -> Outcome:
    own = state(application)
    if not own["release"]:
        return Outcome.CURRENT
    try:
        if other["maintenance"]["serial"] > own["maintenance"]["serial"]:
            page_cache.clear(application, own["release"])
            maintenance.follow(application, other["maintenance"])
        if other["serial"] > own["serial"]:
            time.sleep(_GRACE_S if turn.is_leased(application) else 0)
            with turn.taken(application, wait_s=0):
                _catch_up(settings, peer, line, settings.application(application.name), other)
    except turn.BusyError:
        return Outcome.UNKNOWN
    except (ReleaseError, OSError) as error:
        print(f"{application.name}: cannot take {other['release']} from {peer}: {error}", flush=True)
        # Of two that wait for each other, one serves.
        yields = not other["out"] or settings.host > peer
        return Outcome.BEHIND if yields and other["release"] != state(application)["release"] else Outcome.CURRENT
    return Outcome.CURRENT


def _catch_up(settings: Settings, peer: str, line: Line, application: Application, other: dict[str, Any]) -> None:
    own, node, release = state(application), Node(application, controlled=False), other["release"]
    if own["serial"] >= other["serial"]:
        return
    if release != own["release"] and (not other["out"] or settings.host > peer):
        make_folder(os.path.dirname(settings.unhealthy))
        Path(settings.unhealthy).touch()
    if other["declared"] != own["declared"]:
        raise ReleaseError("the two have other settings for it. Run lvs.ha_web.site --tags application.")
    # A controller that comes late may still take its steps.
    run = node.claimant() if turn.is_leased(application) else uuid.uuid4().hex
    plan = {**other, "run": run, "former": own["release"], "serials": [own["serial"]]}
    plan |= {"command": "", "install": False, "strict": False}
    with incoming(application) as file:
        if lacks := release not in node.kept():
            line.ask("send", name=application.name, release=release)
            line.receive_file(file.write)
            line.receive()
        try:
            node.prepare(plan, path_of(file) if lacks else "", leads=False)
            node.warm(plan)
            node.hold(plan)
        except (ReleaseError, OSError):
            node.abort(plan)
            raise
    node.switch(plan, 0)
    node.finish(plan, 0)
    print(f"{application.name}: {own['release']} -> {release}, from {peer}", flush=True)
