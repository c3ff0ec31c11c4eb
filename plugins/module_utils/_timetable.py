# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The planned times of a task, in seconds since 1970. systemd computes them, but for changes of clocks."""

from __future__ import annotations

import re
import subprocess
from collections import defaultdict, deque
from collections.abc import Sequence
from datetime import datetime, timedelta, timezone
from zoneinfo import ZoneInfo

_AT_ONCE = 200
_LONGEST_CHANGE_S = 3 * 3600
_TIME = re.compile(r"^ *(?:Next elapse|Iter.*#\d+): \w+ ([0-9-]+ [0-9:]+) UTC$", re.MULTILINE)


def in_zone(expression: str, zone: str, fixed: bool) -> str:
    """Return the calendar of one of systemd's expressions that names no zone.

    As with cron(8), a ``fixed`` time comes once in a night in which the clocks change. Others go by the clock.
    """
    return f"{expression} UTC" + ("" if zone == "UTC" else f";{zone};{'fixed' if fixed else 'wildcard'}")


class Timetable:
    """Each method may raise CalledProcessError or ZoneInfoNotFoundError.

    A zone within an expression is left to systemd. Settings of 0.5.0 have it there, and all servers with the same
    settings must agree on the times, whatever their program.
    """

    def __init__(self, calendars: Sequence[str]) -> None:
        self._calendars = [one.split(";") for one in calendars]
        # Of each expression: some moments, and the times that follow them.
        self._known: dict[str, deque[tuple[int, list[int]]]] = defaultdict(lambda: deque(maxlen=4))

    def after(self, moment: int) -> int | None:
        """Return the first time after a moment; None where none comes."""
        times = (self._in_zone(moment, *one) if one[1:] else self._after(one[0], moment) for one in self._calendars)
        return min(filter(None, times), default=None)

    def last(self, after: int, until: int) -> int | None:
        """Return the last time after one moment and not after another."""
        found = None
        while (time := self.after(found or after)) and time <= until:
            found = time
        return found

    def _in_zone(self, moment: int, expression: str, name: str, kind: str) -> int | None:
        """systemd gives what the zone's clocks show, as if that were UTC."""
        zone, found = ZoneInfo(name), []
        shown: int | None = moment + min(_offset(zone, moment), _offset(zone, moment + _LONGEST_CHANGE_S))
        while shown and (shown := self._after(expression, shown)):
            moments = _moments(zone, shown, fixed=kind == "fixed")
            found += [one for one in moments if one > moment]
            if moments and moments[0] > moment:
                break
        return min(found, default=None)

    def _after(self, calendar: str, moment: int) -> int | None:
        known = self._known[calendar]
        for start, times in known:
            if start <= moment and (len(times) < _AT_ONCE or moment < times[-1]):
                return next((one for one in times if one > moment), None)
        command = ["systemd-analyze", "calendar", f"--base-time=@{moment}", f"--iterations={_AT_ONCE}", "--", calendar]
        said = subprocess.check_output(command, text=True, env={"TZ": "UTC", "PATH": "/usr/bin:/bin"})
        times = [int(datetime.fromisoformat(f"{one}+00:00").timestamp()) for one in _TIME.findall(said)]
        known.append((moment, times))
        return next(iter(times), None)


def _offset(zone: ZoneInfo, moment: int) -> int:
    return int((datetime.fromtimestamp(moment, zone).utcoffset() or timedelta()).total_seconds())


def _moments(zone: ZoneInfo, shown: int, fixed: bool) -> list[int]:
    """Return when a time of the clock comes: once, twice or never. A fixed one that is skipped comes at the change."""
    clock = datetime.fromtimestamp(shown, timezone.utc)
    before, after = (int(clock.replace(tzinfo=zone, fold=fold).timestamp()) for fold in (0, 1))
    if before <= after:
        return [before] if fixed else [before, after]
    # In a gap, the reading by the new offset lies before the change.
    old = _offset(zone, after)
    return (
        [next(one for one in range(after - after % 60, before + 60, 60) if _offset(zone, one) != old)] if fixed else []
    )
