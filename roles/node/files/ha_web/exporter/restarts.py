# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which daemons end and are started again, time after time. Times are those of the monotonic clock."""

from __future__ import annotations

import json
import subprocess
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from fnmatch import fnmatchcase
from typing import NamedTuple

# So many restarts within this time are a loop. It is over when a run has lasted twice as long as those before it.
LOOP, _WINDOW_S = 5, 900
_SHORTEST_RUN_S = 15
_OURS = ("ha-web-*.service", "prometheus*.service", "nfs*.service")
# A worker may end after each job, and the scheduler says when one fails. An update is repeated until it is through.
_BY_DESIGN = ("ha-web-worker@*", "ha-web-updates")
_RESTARTS = ("journalctl", "--boot", "--output-fields=UNIT", "MESSAGE_ID=5eb03494b6584870a536b337290809b3", "_PID=1")


class Daemon(NamedTuple):
    """``restarts`` are systemd's own, since somebody has last started it. It ``waits`` for the next."""

    name: str
    restarts: int
    started: float
    waits: bool


def printed(*command: str) -> str:
    """Return what a command prints; nothing if it does not answer."""
    try:
        return subprocess.run(command, capture_output=True, text=True, timeout=10, check=False).stdout
    except (OSError, subprocess.TimeoutExpired):
        return ""


def systemctl(*arguments: str) -> str:
    return printed("systemctl", *arguments)


def properties(shown: str) -> Iterator[dict[str, str]]:
    """Yield those of each unit, from what systemctl show prints."""
    for block in shown.split("\n\n"):
        if unit := dict(line.split("=", 1) for line in block.splitlines() if "=" in line):
            yield unit


def daemons(globs: Iterable[str], ask: Callable[..., str] = systemctl) -> Iterator[Daemon]:
    """Yield ours and these, unless they are stopped."""
    wanted = "--property=Id,Restart,NRestarts,ActiveState,SubState,InactiveExitTimestampMonotonic"
    for unit in properties(ask("show", wanted, "--", *_OURS, *(one for one in globs if one.endswith(".service")))):
        name = unit["Id"].removesuffix(".service")
        stopped = unit.get("ActiveState") in ("inactive", "failed")
        if not (stopped or unit.get("Restart") == "no" or any(fnmatchcase(name, one) for one in _BY_DESIGN)):
            started = int(unit.get("InactiveExitTimestampMonotonic", 0)) / 1e6
            yield Daemon(name, int(unit.get("NRestarts", 0)), started, unit.get("SubState") == "auto-restart")


def journal(name: str) -> list[float]:
    """Return when systemd has last restarted a unit."""
    lines = printed(*_RESTARTS, f"UNIT={name}.service", f"--lines={LOOP}", "--output=json")
    with suppress(ValueError, KeyError):
        return sorted(int(json.loads(line)["__MONOTONIC_TIMESTAMP"]) / 1e6 for line in lines.splitlines())
    return []


def any_frequent() -> bool:
    """Tell whether a first look could find a loop. The journal says that for less than systemd takes to show a unit."""
    return max(Counter(printed(*_RESTARTS, "--lines=1000", "--output=cat").split()).values(), default=0) >= LOOP


class Loops:
    """Follows systemd's counts. The journal, which a full disk silences, only says what was before the first look."""

    def __init__(self, past: Callable[[str], list[float]] = journal) -> None:
        self._past = past
        self._looked: float | None = None
        self._known: dict[str, tuple[int, list[float]]] = {}

    def look(self, found: Iterable[Daemon], now: float) -> set[str]:
        """Return the names of those that are in a loop."""
        self._known = {one.name: (one.restarts, self._times(one, now)) for one in found}
        self._looked = now
        return {name for name, (_count, times) in self._known.items() if _is_loop(times, now)}

    def is_calm(self, now: float) -> bool:
        return not any(times and now - times[-1] < _WINDOW_S for _count, times in self._known.values())

    def _times(self, daemon: Daemon, now: float) -> list[float]:
        if self._looked is None:
            return self._past(daemon.name)[-daemon.restarts :] if daemon.restarts else []
        count, times = self._known.get(daemon.name, (0, []))
        if daemon.restarts < count:
            count, times = 0, []
        new = daemon.restarts - count
        # Evenly, from the last look to its last start.
        last = daemon.started if self._looked < daemon.started <= now else now
        return [*times, *(last - (last - self._looked) * step / new for step in range(min(new, LOOP))[::-1])][-LOOP:]


def _is_loop(times: list[float], now: float) -> bool:
    if len(times) < LOOP or times[-1] - times[0] > _WINDOW_S:
        return False
    return now - times[-1] < max(_SHORTEST_RUN_S, 2 * (times[-1] - times[0]) / (LOOP - 1))
