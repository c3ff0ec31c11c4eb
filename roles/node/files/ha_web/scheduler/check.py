# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Checks new settings before they replace those in use."""

from __future__ import annotations

import pwd
import subprocess
import time
from pathlib import Path
from zoneinfo import ZoneInfoNotFoundError

from ansible_collections.lvs.ha_web.plugins.module_utils._timetable import Timetable

from . import settings


def main(file: str) -> str | None:
    """Return what is wrong."""
    for key, task in settings.load(Path(file)).tasks.items():
        try:
            Timetable(task.calendars).after(int(time.time()))
            if task.user:
                pwd.getpwnam(task.user)
        except subprocess.CalledProcessError:
            return f'Task {key}: systemd does not take the schedule "{task.schedule}". See man systemd.time.'
        except ZoneInfoNotFoundError:
            return f'Task {key}: this host does not know the time zone of "{task.schedule}". Write its present name.'
        except KeyError:
            return f"Task {key}: there is no user {task.user}. Create it on all web servers, or name another."
    return None
