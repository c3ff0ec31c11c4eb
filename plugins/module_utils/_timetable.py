# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The planned times of a task, in seconds since 1970. systemd computes them."""

from __future__ import annotations

import re
import subprocess
from collections import deque
from collections.abc import Sequence
from datetime import datetime

_AT_ONCE = 200
_TIME = re.compile(r"^ *(?:Next elapse|Iter.*#\d+): \w+ ([0-9-]+ [0-9:]+) UTC$", re.MULTILINE)


class Timetable:
    """Each method may raise CalledProcessError."""

    def __init__(self, calendars: Sequence[str]) -> None:
        # Of each expression: some moments, and the times that follow them.
        self._known: dict[str, deque[tuple[int, list[int]]]] = {one: deque(maxlen=4) for one in calendars}

    def after(self, moment: int) -> int | None:
        """Return the first time after a moment; None where none comes."""
        return min(filter(None, (self._after(one, moment) for one in self._known)), default=None)

    def last(self, after: int, until: int) -> int | None:
        """Return the last time after one moment and not after another."""
        found = None
        while (time := self.after(found or after)) and time <= until:
            found = time
        return found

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
