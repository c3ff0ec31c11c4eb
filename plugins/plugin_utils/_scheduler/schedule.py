# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A schedule, as cron or systemd write it, turned into systemd's calendar expressions."""

from __future__ import annotations

import re
from calendar import monthrange
from collections.abc import Iterator, Sequence
from datetime import date
from functools import cache
from itertools import product
from typing import NamedTuple
from zoneinfo import available_timezones

from ...module_utils._timetable import in_zone

_MONTHS = (
    *("january", "february", "march", "april", "may", "june"),
    *("july", "august", "september", "october", "november", "december"),
)
_WEEKDAYS = ("sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday")
_YEARS = range(1970, 2200)
_OF_CRON = {
    "@hourly": "0 * * * *",
    **dict.fromkeys(("@daily", "@midnight"), "0 0 * * *"),
    "@weekly": "0 0 * * 0",
    "@monthly": "0 0 1 * *",
    **dict.fromkeys(("@yearly", "@annually"), "0 0 1 1 *"),
}
_OF_SYSTEMD = ("minutely", "hourly", "daily", "weekly", "monthly", "quarterly", "semiannually", "yearly", "annually")
_CRON_ITEM = re.compile(r"(?a)(?:\*|(\w{1,9})(?:-(\w{1,9}))?)(?:/([0-9]{1,4}))?")
_SYSTEMD_ITEM = re.compile(r"([0-9]{1,4})(?:\.\.([0-9]{1,4}))?(?:/([0-9]{1,2}))?")
_ZONE_FIRST = re.compile(r"(?:cron_)?tz ?= ?[\"']?([^ \"']*)[\"']? ?(.*)")
_LIKE_A_ZONE = re.compile(r"[a-z]+/[a-z_/+-]+[0-9]*|[a-z]{1,2}[sd]t|[cewm]et|gmt|(utc|gmt)?[+-][0-9:]+")
_EXAMPLES = 'Write it in quotes, as cron does, "30 3 * * *", or as systemd does, "Mon..Fri 03:30".'


class ScheduleError(ValueError):
    """What is wrong with a schedule, and the remedy."""

    def __init__(self, reason: str, remedy: str = _EXAMPLES) -> None:
        super().__init__(reason)
        self.remedy = remedy


class _Expression(NamedTuple):
    """One of systemd's, and the days on which it comes. ``fixed``: neither its hour nor its minute is a wildcard."""

    text: str
    fixed: bool
    years: Sequence[int] = _YEARS
    months: Sequence[int] = range(1, 13)
    # Negative ones count from the month's end.
    days: Sequence[int] = range(1, 32)
    weekdays: Sequence[int] = range(7)

    def comes(self, since: date = date.min) -> bool:
        for year, month, day in product([one for one in self.years if one >= since.year], self.months, self.days):
            if abs(day) <= (length := monthrange(year, month)[1]):
                found = date(year, month, day % (length + 1))
                if found >= since and found.isoweekday() % 7 in self.weekdays:
                    return True
        return False


def calendars(schedule: str) -> list[str]:
    """Return one calendar of a timetable, or two whose times add up.

    Raises:
        ScheduleError: it is no schedule.
    """
    expressions, zone = _read(schedule)
    if not any(one.comes() for one in expressions):
        raise ScheduleError("never comes", "Name a day that the month has, and no weekday that contradicts the date.")
    return [in_zone(one.text, zone, one.fixed) for one in expressions]


def is_over(schedule: str, today: date) -> bool:
    """Tell whether a valid schedule has had its last day."""
    return not any(one.comes(today) for one in _read(schedule)[0])


def _read(schedule: str) -> tuple[list[_Expression], str]:
    words, zone = _without_zone(schedule.lower().split())
    if words == ["@reboot"]:
        raise ScheduleError("is no time", "For a command that always runs, declare a worker.")
    words = _OF_CRON.get(" ".join(words), " ".join(words)).split()
    if len(words) > 5:
        raise ScheduleError(
            "has more than cron's five fields",
            'Only a time zone may follow them: "30 3 * * * Europe/Berlin". Leave out seconds and years, and put the'
            " user and the command into their own keys.",
        )
    return list(_of_cron(words)) if len(words) == 5 else [_of_systemd(words)], zone


def _without_zone(words: list[str]) -> tuple[list[str], str]:
    """It stands last, or first as in a crontab."""
    named = []
    if found := _ZONE_FIRST.fullmatch(" ".join(words)):
        named, words = [found[1]], found[2].split()
    elif words[1:] and words[0] in zones():
        named = [words.pop(0)]
    if words[1:] and (words[-1] in zones() or _LIKE_A_ZONE.fullmatch(words[-1])):
        # Cron's last field may be mon/two, or -1.
        named += [words.pop()] if len(words) != 5 or words[-1] in zones() else []
    if not all(one in zones() for one in named):
        raise ScheduleError("has an unknown time zone", "Write UTC, or a place: Europe/Berlin.")
    if len(set(named)) > 1:
        raise ScheduleError("has two time zones", "Remove one.")
    return words, zones()[named[0]] if named else "UTC"


@cache
def zones() -> dict[str, str]:
    """Without abbreviations such as CET, which Debian 13 no longer knows."""
    return {name.lower(): name for name in ("UTC", *(one for one in available_timezones() if "/" in one))}


def _of_cron(words: Sequence[str]) -> Iterator[_Expression]:
    minutes, hours = _cron_field("minute", words[0], 0, 59), _cron_field("hour", words[1], 0, 23)
    days, months = _cron_field("day", words[2], 1, 31), _cron_field("month", words[3], 1, 12, _MONTHS)
    weekdays = sorted({one % 7 for one in _cron_field("day of the week", words[4], 0, 7, _WEEKDAYS)})
    named = "" if len(weekdays) == 7 else ",".join(_WEEKDAYS[one][:3].title() for one in weekdays)
    month, day, time = _listed(months, 12), _listed(days, 31), f"{_listed(hours, 24)}:{_listed(minutes, 60)}:00"
    fixed = "*" not in words[0][0] + words[1][0]
    if words[2].startswith("*") or words[4].startswith("*"):
        yield _Expression(f"{named} *-{month}-{day} {time}".strip(), fixed, _YEARS, months, days, weekdays)
    else:
        # Where both are given, cron wants either day, and systemd both.
        yield _Expression(f"*-{month}-{day} {time}", fixed, months=months, days=days)
        yield _Expression(f"{named} *-{month}-* {time}".strip(), fixed, months=months, weekdays=weekdays)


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
        step, period = int(found[3] or 1), 7 if names is _WEEKDAYS else most - least + 1
        if not 0 < step <= period:
            raise ScheduleError(f"has the step {step} for the {what}", _step_remedy(what, step, period))
        if first > last:
            around = [(one - least) % period + least for one in range(first, last + period + 1, step)]
            listed = ",".join(names[one - least][:3] if names else str(one) for one in around)
            remedy = f"Write {listed}." if names or step > 1 else f"Write {first}-{most},{least}-{last}."
            raise ScheduleError(f"has the range {item}, which runs backwards", remedy)
        values.update(range(first, last + 1, step))
    return sorted(values)


def _step_remedy(what: str, step: int, period: int) -> str:
    hours, minutes = divmod(step, 60)
    if what == "minute" and not minutes and 0 < hours <= 24:
        return f'For every {hours} hours, write "0 */{hours} * * *".'
    return f"Write one from 1 to {period}: the count begins anew after so many."


def _listed(values: Sequence[int], possible: int) -> str:
    return "*" if len(values) == possible else ",".join(f"{one:02}" for one in values)


def _of_systemd(words: Sequence[str]) -> _Expression:
    """The host's own systemd checks it again."""
    if " ".join(words) in _OF_SYSTEMD:
        return _Expression(words[0], words[0] not in ("minutely", "hourly"))
    left = list(words)
    weekdays = _systemd_weekdays(left.pop(0).rstrip(",")) if left and left[0][0].isalpha() else range(7)
    time = left.pop().split(":") if left and ":" in left[-1] else ["0", "0"]
    written = left.pop() if left else "*-*"
    parts = re.split("[-~]", written)
    if not words or left or len(time) > 3 or len(parts) not in (2, 3) or re.search("~.*[-~]", written):
        raise ScheduleError("is no schedule")
    year, month, day = ["*", *parts][-3:]
    days = _systemd_last_days(day) if "~" in written else _systemd_field(day, "day", 1, 31)
    months, years = _systemd_field(month, "month", 1, 12), _systemd_field(year, "year", _YEARS[0], _YEARS[-1])
    for text, limit in zip(time, [("hour", 0, 23), ("minute", 0, 59), ("second", 0, 59)]):
        _systemd_field(text, *limit)
    # 0/2 is what cron writes */2.
    fixed = not any(re.match(r"\*|0+/", one) for one in time[:2])
    return _Expression(" ".join(words).title(), fixed, years, months, days, weekdays)


def _systemd_weekdays(text: str) -> list[int]:
    """Its week begins on Monday."""
    numbers = {word: number or 7 for number, name in enumerate(_WEEKDAYS) for word in (name, name[:3])}
    found: list[int] = []
    for item in text.split(","):
        ends = [numbers.get(one, 0) for one in re.split(r"\.\.|-", item)]
        if not all(ends) or ends[2:]:
            raise ScheduleError("is no schedule")
        first, last = ends[0], ends[-1]
        if first > last:
            listed = ",".join(_WEEKDAYS[one % 7][:3].title() for one in range(first, last + 8))
            raise ScheduleError(f"has {item.title()}, and systemd's week ends on Sunday", f"Write {listed}.")
        found += [one % 7 for one in range(first, last + 1)]
    return found


def _systemd_last_days(text: str) -> list[int]:
    """~07/1 are the last seven."""
    found: list[int] = []
    for item in text.split(","):
        if repeated := re.fullmatch(r"([0-9]{1,2})/([0-9]{1,2})", item):
            [first] = _systemd_field(repeated[1], "day from the end", 1, 28)
            if not 0 < int(repeated[2]) < first:
                raise ScheduleError(f"has the step {repeated[2]} for the day", "Write a smaller one, from 1.")
            found += range(first, 0, -int(repeated[2]))
        else:
            found += _systemd_field(item, "day from the end", 1, 28)
    return [-one for one in found]


def _systemd_field(text: str, what: str, least: int, most: int) -> Sequence[int]:
    if text == "*":
        return range(least, most + 1)
    values: list[int] = []
    for item in text.split(","):
        if item.startswith("*/"):
            step = item[2:] if re.fullmatch(r"[0-9]{1,2}", item[2:]) and int(item[2:]) <= most - least else ""
            remedy = f"Write {least}/{step}." if step else f"Write {least}/STEP, with a step up to {most - least}."
            raise ScheduleError(f"has {item}, which systemd does not take", remedy)
        found = _SYSTEMD_ITEM.fullmatch(item)
        if not found or not least <= int(found[1]) <= int(found[2] or found[1]) <= most:
            raise ScheduleError(f"has the {what} {item or 'nothing'}", f"Write one from {least} to {most}.")
        if found[3] and not 0 < int(found[3]) <= most - int(found[1]):
            raise ScheduleError(f"has the step {found[3]} for the {what}", "Write a smaller one, from 1, or none.")
        values += range(int(found[1]), int(found[2] or (most if found[3] else found[1])) + 1, int(found[3] or 1))
    return values
