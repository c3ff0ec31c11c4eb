# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The weekly window in which the hosts update themselves."""

from __future__ import annotations

import re
from typing import Any

from .._fields import quote
from .._scheduler.schedule import zones
from .declared.declaration import Declaration
from .declared.inventory import Reader
from .model import Topology

VARIABLE = "ha_web_update_window"
_EXAMPLE = 'Write a day, two times and a time zone: "Sun 03:00-05:00 Europe/Berlin".'
_DAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
_TIME = r"(\d{1,2})(?:[:.](\d\d)(?::00)?)? ?([ap]m)?"
_FORM = re.compile(rf"(?:every )?([a-z]+)[.,:]? ?(?:from )?{_TIME} ?(?:[-\u2010-\u2015]|\.\.|to) ?{_TIME},?(?: (\S+))?")
_SHORTEST_MIN, _DAY_MIN = 30, 24 * 60


class WindowError(ValueError):
    """What is wrong with it, and the remedy."""


def window(written: str) -> dict[str, Any]:
    """Return its text, its start as systemd reads it, and its length."""
    if not (found := _FORM.fullmatch(" ".join(written.lower().split()))):
        raise WindowError("is no weekly window", _EXAMPLE)
    days = [one for one in _DAYS if found[1][1:] and f"{one}s".startswith(found[1])]
    if not days:
        raise WindowError("has no day of the week", "Write one of Mon, Tue, Wed, Thu, Fri, Sat and Sun.")
    if not (zone := zones().get(found[8] or "utc")):
        raise WindowError("has an unknown time zone", "Write UTC, or a place: Europe/Berlin.")
    if found[7] and not found[4]:
        raise WindowError("has am or pm for only its end", "Write it for both times, or for neither.")
    start, end = _minute(*found.group(2, 3, 4)), _minute(*found.group(5, 6, 7))
    if start == _DAY_MIN:
        raise WindowError("begins when its day is over", "Write 00:00 of the next day.")
    if (minutes := (end - start) % _DAY_MIN or end - start) < _SHORTEST_MIN:
        raise WindowError(f"is shorter than {_SHORTEST_MIN} minutes", "Allow about 15 minutes for each host.")
    day, (first, last) = days[0][:3].title(), (f"{one // 60:02}:{one % 60:02}" for one in (start, end))
    return {"text": f"{day} {first}-{last} {zone}", "calendar": f"{day} {first} {zone}", "seconds": minutes * 60}


def _minute(hour: str, minute: str | None, half: str | None) -> int:
    found = (int(hour) % 12 + 12 * (half == "pm") if half else int(hour)) * 60 + int(minute or 0)
    if found > _DAY_MIN or int(minute or 0) > 59 or (half and int(hour) > 12):
        raise WindowError("has a time that no day has", "Write times from 00:00 to 24:00.")
    return found


def read(reader: Reader, declared: Declaration) -> None:
    written = reader.shared(VARIABLE)
    if written is None or str(written).strip().lower() in ("", "false", "no", "off"):
        return
    try:
        declared.update_window = window(written if isinstance(written, str) else "")
    except WindowError as error:
        reader.found.add(VARIABLE, f"{quote(written)} {error.args[0]}.", error.args[1])
    if declared.status_port == 0:
        reader.found.add(
            VARIABLE, "the hosts take turns by ha-web status, which is off.", "Remove ha_web_status_port: 0."
        )


def derive(topology: Topology, declared: Declaration) -> None:
    """After the single points of failure."""
    if declared.update_window:
        topology.update_window.update(declared.update_window)
        alone = [name for name in topology.single_points if name in topology.nodes]
        pause = f"; the site pauses while {' or '.join(alone)} restarts" if alone else ""
        topology.summary.append(f"updates: {declared.update_window['text']}, one host at a time{pause}")
