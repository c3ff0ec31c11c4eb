# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The weekly window."""

from __future__ import annotations

from typing import NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._timetable import Timetable, in_zone


class Window(NamedTuple):
    """Empty where the cluster has none."""

    text: str = ""
    calendar: str = ""
    seconds: int = 0

    @property
    def _starts(self) -> Timetable:
        """Also in a night in which the clocks skip it. The timer misses that one, and its hourly run makes up."""
        start, _blank, zone = self.calendar.rpartition(" ")
        return Timetable([in_zone(start, zone, fixed=True)] if start else [])

    def opened(self, now: float) -> int:
        """Return since when it is open; 0 while it is not."""
        return self._starts.last(int(now) - self.seconds, int(now)) or 0

    def due(self, now: float) -> float:
        """Return by when something that turns up now will have been installed, if all goes well."""
        start = self._starts.after(int(now))
        return start + self.seconds if start else now
