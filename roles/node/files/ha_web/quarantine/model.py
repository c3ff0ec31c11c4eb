# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the hosts tell each other."""

from __future__ import annotations

from collections import deque
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._bounded import fits

SETTINGS = "/etc/ha-web/quarantine.json"
Settings = Mapping[str, Any]
DIRECTORS, WEB, DATABASE, STORAGE = EVERY_TIER = "directors", "web", "database", "replicated_storage"
# A dead or cut-off host is fenced, so that it cannot return by halves. That is no quarantine.
ABSENT = "absent"
# The tiers that each kind of sickness harms. A kind stands above those that can follow from it.
HARMS: Mapping[str, Sequence[str]] = {
    "link": EVERY_TIER,
    "memory": EVERY_TIER,
    "stalled": EVERY_TIER,
    "system_disk": EVERY_TIER,
    # nginx reads uploads from the brick.
    "brick_disk": (WEB, STORAGE),
    "database_disk": (DATABASE,),
    "mount": (WEB,),
    "php": (WEB,),
    ABSENT: (DATABASE, STORAGE),
}
# Levels of a reading. At the last nothing works at all.
UNWELL, SICK, BROKEN = 0.5, 1.0, 10.0
_WINDOW_S = 5


class Reading(NamedTuple):
    """``words`` read on after "because". A host that is slow because it is ``busy`` is not accused."""

    level: float = 0
    words: str = ""
    busy: bool = False


class Symptom(NamedTuple):
    """A host is accused by the level that has lasted, and others are excused by its recent ``peak``."""

    level: float = 0
    peak: float = 0
    words: str = ""


class Case(NamedTuple):
    host: str
    kind: str
    words: str = ""


class Report(NamedTuple):
    """A heartbeat."""

    symptoms: Mapping[str, Symptom] = {}
    links: Mapping[str, Symptom] = {}
    # The hosts that answer none of its pings.
    silent: Sequence[str] = ()
    # The tiers in which it works, and on a director the web servers that get requests.
    serves: Sequence[str] = ()
    pool: Sequence[str] = ()
    # By tier, who should be out of it.
    votes: Mapping[str, Case] = {}
    # The tiers that it has left.
    left: Sequence[str] = ()
    outdated: bool = False
    # The database's writers that it is, or hears.
    writers: Sequence[str] = ()
    # After a boot its links come up one by one.
    starting: bool = False
    stopping: bool = False


_SYMPTOMS = {str: [float, float, str]}
_SHAPE = {
    **{"symptoms": _SYMPTOMS, "links": _SYMPTOMS, "votes": {str: [str, str, str]}},
    **{name: [str] for name in ("silent", "serves", "pool", "left", "writers")},
    **dict.fromkeys(("outdated", "starting", "stopping"), bool),
}


def parse(fields: Mapping[str, Any]) -> Report:
    """A later release may know more fields and kinds. Raises ValueError."""
    known = {name: value for name, value in fields.items() if name in Report._fields}
    if not fits(known, {name: _SHAPE[name] for name in known}):
        raise ValueError("no report")
    report = Report(**known)
    return report._replace(
        symptoms={kind: Symptom(*one) for kind, one in report.symptoms.items()},
        links={peer: Symptom(*one) for peer, one in report.links.items()},
        votes={tier: case for tier, one in report.votes.items() if (case := Case(*one)).kind in HARMS},
    )


class Gauge:
    """Makes a symptom of readings. Its level is that which three quarters of the last five seconds have reached."""

    def __init__(self, now: float) -> None:
        self._full_at = now + _WINDOW_S
        self._readings: deque[tuple[float, Reading]] = deque()

    def add(self, reading: Reading, now: float) -> Symptom:
        self._readings.append((now, reading))
        while self._readings[0][0] < now - _WINDOW_S:
            self._readings.popleft()
        ranked = sorted(one for _at, one in self._readings)
        level = sorted(0 if one.busy else one.level for one in ranked)[len(ranked) // 4] if now >= self._full_at else 0
        peak = max(reading, ranked[len(ranked) * 3 // 4])
        words = next(one.words for one in reversed(ranked) if not one.busy) if level >= UNWELL else ""
        return Symptom(round(level, 2), round(peak.level, 2), words)
