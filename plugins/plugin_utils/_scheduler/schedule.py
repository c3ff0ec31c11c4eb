# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A schedule, as cron or systemd write it, turned into systemd's calendar expressions."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import cache
from zoneinfo import available_timezones

_MONTHS = (
    *("january", "february", "march", "april", "may", "june"),
    *("july", "august", "september", "october", "november", "december"),
)
_WEEKDAYS = ("sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday")
_LONGEST_MONTHS = (31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31)
_OF_CRON = {
    "@hourly": "0 * * * *",
    **dict.fromkeys(("@daily", "@midnight"), "0 0 * * *"),
    "@weekly": "0 0 * * 0",
    "@monthly": "0 0 1 * *",
    **dict.fromkeys(("@yearly", "@annually"), "0 0 1 1 *"),
}
_OF_SYSTEMD = ("minutely", "hourly", "daily", "weekly", "monthly", "quarterly", "semiannually", "yearly", "annually")
_CRON_ITEM = re.compile(r"(?a)(?:\*|(\w{1,9})(?:-(\w{1,9}))?)(?:/([0-9]{1,2}))?")
_SYSTEMD_ITEM = re.compile(r"([0-9]{1,4})(?:\.\.([0-9]{1,4}))?(?:/([0-9]{1,2}))?")
_EXAMPLES = 'Write it in quotes, as cron does, "30 3 * * *", or as systemd does, "Mon..Fri 03:30".'


class ScheduleError(ValueError):
    """What is wrong with a schedule, and the remedy."""

    def __init__(self, reason: str, remedy: str = _EXAMPLES) -> None:
        super().__init__(reason)
        self.remedy = remedy


def calendars(schedule: str) -> list[str]:
    """Return one expression, or two whose times add up. Each names its time zone.

    Raises:
        ScheduleError: it is no schedule.
    """
    words = schedule.lower().split()
    zone = "UTC"
    if words[1:] and words[-1] in _zones():
        zone = _zones()[words.pop()]
    elif words[1:] and re.fullmatch(r"[a-z]+/[a-z_/+-]+|[a-z]{1,2}[sd]t|[cewm]et|gmt", words[-1]):
        raise ScheduleError("has an unknown time zone", "Write UTC, or a place: Europe/Berlin.")
    if words == ["@reboot"]:
        raise ScheduleError("is no time", "For a command that always runs, declare a worker.")
    words = _OF_CRON.get(" ".join(words), " ".join(words)).split()
    if len(words) > 5:
        raise ScheduleError("has more than cron's five fields", "Put the user and the command into their own keys.")
    return [f"{one} {zone}" for one in (_of_cron(words) if len(words) == 5 else [_of_systemd(words)])]


@cache
def _zones() -> dict[str, str]:
    """Without abbreviations such as CET, which Debian 13 no longer knows."""
    return {name.lower(): name for name in ("UTC", *(one for one in available_timezones() if "/" in one))}


def _of_cron(words: Sequence[str]) -> Iterator[str]:
    minutes, hours = _cron_field("minute", words[0], 0, 59), _cron_field("hour", words[1], 0, 23)
    days, months = _cron_field("day", words[2], 1, 31), _cron_field("month", words[3], 1, 12, _MONTHS)
    weekdays = sorted({one % 7 for one in _cron_field("day of the week", words[4], 0, 7, _WEEKDAYS)})
    named = "" if len(weekdays) == 7 else ",".join(_WEEKDAYS[one][:3].title() for one in weekdays)
    month, day, time = _listed(months, 12), _listed(days, 31), f"{_listed(hours, 24)}:{_listed(minutes, 60)}:00"
    if words[2].startswith("*") or words[4].startswith("*"):
        if days[0] > max(_LONGEST_MONTHS[one - 1] for one in months):
            raise ScheduleError("never comes", "Name a day that the month has.")
        yield f"{named} *-{month}-{day} {time}".strip()
    else:
        # Where both are given, cron wants either day, and systemd both.
        yield f"*-{month}-{day} {time}"
        yield f"{named} *-{month}-* {time}".strip()


def _cron_field(what: str, text: str, least: int, most: int, names: Sequence[str] = ()) -> list[int]:
    def number(word: str) -> int:
        named = (value for value, name in enumerate(names, least) if word in (name, name[:3]))
        value = int(word) if word.isdigit() else next(named, -1)
        if not least <= value <= most:
            raise ScheduleError(f"has the {what} {word}", f"Write one from {least} to {most}.")
        return value

    values: set[int] = set()
    for item in text.split(","):
        if not (found := _CRON_ITEM.fullmatch(item)):
            raise ScheduleError(f"has the {what} {item or 'nothing'}")
        first = number(found[1]) if found[1] else least
        last = number(found[2]) if found[2] else most if found[3] or not found[1] else first
        # Sunday also ends the week.
        last = 7 if names is _WEEKDAYS and first > last == 0 else last
        step = int(found[3] or 1)
        if first > last:
            raise ScheduleError(f"has the range {item}, which runs backwards", "Write two: 22-23,0-2.")
        if not 0 < step <= most:
            raise ScheduleError(f"has the step {step} for the {what}", f"Write one from 1 to {most}.")
        values.update(range(first, last + 1, step))
    return sorted(values)


def _listed(values: Sequence[int], possible: int) -> str:
    return "*" if len(values) == possible else ",".join(f"{one:02}" for one in values)


def _of_systemd(words: Sequence[str]) -> str:
    """The host's own systemd checks it again."""
    if " ".join(words) in _OF_SYSTEMD:
        return words[0]
    left = list(words)
    weekdays = re.split(r",|\.\.|-", left.pop(0).rstrip(",")) if left and left[0][0].isalpha() else []
    time = left.pop().split(":") if left and ":" in left[-1] else ["0", "0"]
    date = re.split("[-~]", left.pop()) if left else ["*", "*"]
    known = all(any(one in (name, name[:3]) for name in _WEEKDAYS) for one in weekdays)
    if not words or left or not known or len(time) > 3 or len(date) not in (2, 3):
        raise ScheduleError("is no schedule")
    limits = [("day", 1, 31), ("month", 1, 12), ("year", 1970, 2199)]
    for text, limit in [*zip(date[::-1], limits), *zip(time, [("hour", 0, 23), ("minute", 0, 59), ("second", 0, 59)])]:
        _systemd_field(text, *limit)
    return " ".join(words).title()


def _systemd_field(text: str, what: str, least: int, most: int) -> None:
    for item in text.split(",") if text != "*" else ():
        if item.startswith("*/"):
            raise ScheduleError(f"has {item}, which systemd does not take", f"Write {least}{item[1:]}.")
        found = _SYSTEMD_ITEM.fullmatch(item)
        if not found or not least <= int(found[1]) <= int(found[2] or found[1]) <= most:
            raise ScheduleError(f"has the {what} {item or 'nothing'}", f"Write one from {least} to {most}.")
        if found[3] and not 0 < int(found[3]) <= most - int(found[1]):
            raise ScheduleError(f"has the step {found[3]} for the {what}", "Write a smaller one, from 1.")
