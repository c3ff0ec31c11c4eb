# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Shows this host's pending updates. resume lets the weekly update go on after it has stopped here."""

from __future__ import annotations

import argparse
import fcntl
import os
import time
from collections.abc import Iterator

from .. import settings, terminal
from . import apt, reboot, state
from .look import look, refresh
from .window import Window

_LOCK = "/run/ha-web-updates.lock"
_AGAIN_S = 20
# The timer's hours would add up to a little more than a day.
_EARLY = 0.95


def _window(known: settings.Settings) -> Window:
    return Window(**known["updates"]["window"])


def run(known: settings.Settings) -> None:
    """The unit: at a boot, each hour, and when the window opens."""
    own = state.load()
    opened = _window(known).opened(time.time())
    # The first look is the timer's, so that it adds nothing to the boots of a new cluster.
    if own.phase in ("", state.STOPPED) and (opened or own.checked or "TRIGGER_UNIT" in os.environ):
        refresh(own, known["updates"]["lists_valid_s"] * _EARLY)
        look(own, _window(known))
    if own.phase != state.STOPPED and (own.phase or opened not in (0, own.finished)):
        _update(own)


def _update(own: state.State) -> None:
    # Not each hour, and before anything is installed.
    from .turn import NeverError, NotNowError, Turn  # noqa: PLC0415

    while own.phase != state.STOPPED:
        known = settings.load()
        opened = _window(known).opened(time.time())
        try:
            if own.phase:
                Turn(known, own).go_on()
            elif opened in (0, own.finished):
                break
            else:
                Turn(known, own).take(opened)
        except (NotNowError, NeverError) as error:
            if own.problem != str(error):
                print(f"<5>Not now: {error}.", flush=True)
            own.problem, own.finished = str(error), opened if isinstance(error, NeverError) else own.finished
            own.save()
            time.sleep(_AGAIN_S * isinstance(error, NotNowError))
    own.save()


def resume(known: settings.Settings) -> str | None:
    own = state.load()
    if own.phase:
        from .turn import Turn  # noqa: PLC0415

        print("Checking that the host is well.", flush=True)
        if reason := Turn(known, own).resume():
            return f"{known['host']} is not well yet: {reason}."
    show(known)
    return None


def show(known: settings.Settings) -> None:
    own = state.load()
    refresh(own)
    look(own, _window(known))
    _print(own)


def _print(own: state.State) -> None:
    print(terminal.printable("\n".join(_lines(own))))


def _lines(own: state.State) -> Iterator[str]:
    yield f"window    {own.window or 'none: ha_web_update_window is not set'}"
    yield f"pending   {own.pending}" + f", which lead to Debian {own.other_release}" * bool(own.other_release)
    yield f"security  {' '.join(own.security) or 'none'}"
    yield f"reboot    {f'needed, because {own.reboot}' if own.reboot else 'not needed'}"
    if own.refresh_error:
        yield f"lists     not refreshed: {own.refresh_error}"
    if own.phase or own.problem:
        yield f"turn      {': '.join(filter(None, (own.phase, own.problem)))}"


def main(*arguments: str) -> str | None:
    actions = {"show": show, "resume": resume, "run": run}
    parser = argparse.ArgumentParser("ha-web updates", description=__doc__)
    choices = (*actions, "release", "reboot-reasons")
    parser.add_argument("action", nargs="?", default="show", choices=choices, metavar="show|resume")
    action = parser.parse_args(arguments).action
    if os.geteuid():
        return "Run this as root."
    # For rolling_update, also on hosts that site has not seen since an earlier release.
    if action not in actions:
        try:
            print(apt.other_release(apt.pending()) if action == "release" else "\n".join(reboot.reasons()))
        except apt.AptError as error:
            return str(error)
        return None
    if "updates" not in (known := settings.load()):
        return "This host does not know its cluster yet. Run lvs.ha_web.site to its end."
    with open(_LOCK, "w", encoding="ascii") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB * (action != "run"))
        except BlockingIOError:
            _print(state.load())
            busy = action == "resume" and state.load().phase
            return "The unit ha-web-updates is at work here. Try again later." if busy else None
        return actions[action](known)
