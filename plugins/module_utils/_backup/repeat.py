# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Starts the scheduled task out of turn while a backup is missing, whatever has become of its planned run."""

from __future__ import annotations

import subprocess
import time

from .._timetable import Timetable
from .catalogue import COMPLETE, PARTIAL, Catalogue
from .model import Settings
from .restic import Restic

# The pause is as long as the backup has been missing, within these bounds: each attempt takes room and time.
_SHORTEST_S, _LONGEST_S = 10 * 60, 4 * 3600
# The scheduler's claim lets one server run it, and none that is unfit.
START = ("systemctl", "start", "--no-block", "ha-web-task@backup.service")


def is_due(settings: Settings, found: Catalogue, now: float) -> bool:
    site = settings.read("site")
    if settings.read("restoring") or not settings.calendars.get("backup"):
        return False
    last = max((one.time for one in found.of(site, COMPLETE)), default=0)
    begun = [one.time for one in (*found.of(site, PARTIAL), *found.unfinished) if one.site == site]
    planned = Timetable(settings.calendars["backup"]).after(last) if last else None
    missed = [at for at in (*begun, int(settings.read("attempt") or 0), planned or 0) if last < at <= now]
    if not missed:
        return not last
    return now - max(missed) >= min(max(max(missed) - min(missed), _SHORTEST_S), _LONGEST_S)


def start_if_due(restic: Restic, found: Catalogue) -> bool:
    """Not while a server works in the repository. The lock of a dead one ends within 30 minutes."""
    if not is_due(restic.settings, found, time.time()) or restic.is_in_use():
        return False
    return subprocess.run(START, check=False).returncode == 0
