# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which releases a dump fits. A migration runs before its release goes live, and a later release removes older ones."""

from __future__ import annotations

import fcntl
import os
import time
from collections.abc import Mapping
from contextlib import ExitStack, suppress
from typing import NamedTuple

from .._application import live
from .._application.model import MARK, Application
from .model import Settings

# A switch that has been prepared for longer is of a run that has died.
_SWITCH_S = 15 * 60
_POLL_S = 0.5


class Release(NamedTuple):
    """Its serial tells it from itself after a rollback."""

    name: str
    serial: int


def hold(settings: Settings, held: ExitStack) -> dict[str, Release]:
    """Wait for migrations under way, and return the live releases by application. None is removed while ``held``."""
    while any(_is_migrated(settings, name) for name in settings.applications):
        time.sleep(_POLL_S)
    found = {name: _live(settings, name) for name in settings.applications}
    for name, release in found.items():
        with suppress(FileNotFoundError):
            mark = f"{_application(settings, name).folder(release.name)}/{MARK}"
            fcntl.flock(held.enter_context(open(mark, "rb")), fcntl.LOCK_SH)  # noqa: SIM115
    return found


def changed(settings: Settings, before: Mapping[str, Release]) -> list[str]:
    """Return the applications that have another release by now, or are about to."""
    return [name for name, one in before.items() if _is_migrated(settings, name) or _live(settings, name) != one]


def _application(settings: Settings, name: str) -> Application:
    return Application(name, settings.applications[name], gate="")


def _live(settings: Settings, name: str) -> Release:
    release = settings.live_release(name)
    return Release(release, live.record(_application(settings, name), release)["serial"])


def _is_migrated(settings: Settings, name: str) -> bool:
    """From before the command once until the switch, each server has this link."""
    application = _application(settings, name)
    with suppress(FileNotFoundError):
        age = time.time() - os.lstat(f"{application.home}/next").st_mtime
        return abs(age) < _SWITCH_S
    return False
