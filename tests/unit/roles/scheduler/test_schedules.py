# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From what users write, through systemd itself, to the planned times."""

from __future__ import annotations

from datetime import datetime, timedelta, timezone

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._timetable import Timetable
from ansible_collections.lvs.ha_web.plugins.plugin_utils._scheduler.schedule import ScheduleError, calendars
from hypothesis import given, settings
from hypothesis import strategies as st

# A Friday, two days before summer time begins in Europe.
START = datetime(2027, 3, 26, 12, 0, tzinfo=timezone.utc)


def times(schedule, number=3):
    timetable, found = Timetable(calendars(schedule)), [int(START.timestamp())]
    while len(found) <= number and (time := timetable.after(found[-1])):
        found.append(time)
    return [datetime.fromtimestamp(one, timezone.utc) for one in found[1:]]


@pytest.mark.parametrize(
    ("schedules", "expected"),
    [
        (["* * * * *", "Minutely", "*:*", " *\t*  * * *\r\n"], "03-26 12:01, 03-26 12:02, 03-26 12:03"),
        (["*/25 * * * *", "*:0/25", "0-59/25 * * * *", "0/25 * * * *"], "03-26 12:25, 03-26 12:50, 03-26 13:00"),
        (
            ["@DAILY", "@midnight", "00:00", "0 0 * * 0-7", "daily utc"],
            "03-27 00:00, 03-28 00:00, 03-29 00:00",
        ),
        (["30 3 * * MON-Fri", "mon..FRI 3:30", "30 03 * * 1-5"], "03-29 03:30, 03-30 03:30, 03-31 03:30"),
        (["0 0 * * 7", "0 0 * * sunday", "@weekly", "Sunday"], "03-28 00:00, 04-04 00:00, 04-11 00:00"),
        (["0 0 * * sat-sun", "Sat,Sun", "0 0 * * 6,0"], "03-27 00:00, 03-28 00:00, 04-03 00:00"),
        (["0 0 1 * mon"], "03-29 00:00, 04-01 00:00, 04-05 00:00"),
        (["0 0 */2 * mon"], "03-29 00:00, 04-05 00:00, 04-19 00:00"),
        (["0 4 1 jan,Jul *", "*-1,7-1 4:00", "01,07-01 04:00:00"], "07-01 04:00, 01-01 04:00, 07-01 04:00"),
        (["*-*~01 12:00"], "03-31 12:00, 04-30 12:00, 05-31 12:00"),
        (["30 3 * * * europe/berlin", "03:30 Europe/Berlin"], "03-27 02:30, 03-28 01:30, 03-29 01:30"),
        (["02:30 Europe/Berlin"], "03-27 01:30, 03-29 00:30, 03-30 00:30"),
        (["2027-04-01 09:00"], "04-01 09:00"),
    ],
)
def test_spellings_give_the_same_times(schedules, expected):
    for schedule in schedules:
        assert ", ".join(f"{one:%m-%d %H:%M}" for one in times(schedule)) == expected, schedule


@pytest.mark.parametrize(
    ("schedule", "words"),
    [
        ("every 5 minutes", "is no schedule"),
        ("* * * *", "is no schedule"),
        ("0 0 * * * root /bin/true", "more than cron's five fields"),
        ("60 * * * *", "has the minute 60"),
        ("0 0 0 * *", "has the day 0"),
        ("0 0 * * fry", "has the day of the week fry"),
        ("0 22-2 * * *", "runs backwards"),
        ("*/90 * * * *", "has the step 90"),
        ("1,,2 * * * *", "has the minute nothing"),
        ("0 0 30 2 *", "never comes"),
        ("@reboot", "is no time"),
        ("25:00", "has the hour 25"),
        ("*:*/5", "which systemd does not take"),
        ("03:00 CET", "unknown time zone"),
        ("0 3 * * * Europe/Berln", "unknown time zone"),
        ("--help", "has the day help"),
    ],
)
def test_mistakes_are_named(schedule, words):
    with pytest.raises(ScheduleError, match=words):
        calendars(schedule)


@settings(derandomize=True, max_examples=500)
@given(st.text("0159*/,-.:~@ monFri٣²", max_size=14))
def test_any_text_gives_a_schedule_or_words(text):
    try:
        assert calendars(text)
    except ScheduleError as error:
        assert error.remedy


def field(least, most, listed_most=None):
    numbers = st.sets(st.integers(least, listed_most or most), min_size=1, max_size=3)
    listed = numbers.map(lambda x: (",".join(map(str, x)), x))
    stepped = st.integers(1, 5).map(lambda x: (f"*/{x}", set(range(least, most + 1, x))))
    return listed | stepped


@settings(derandomize=True, max_examples=25, deadline=None)
@given(field(0, 59), field(0, 23), field(1, 31, 28), field(0, 6))
def test_times_are_those_of_cron(minutes, hours, days, weekdays):
    both = all if "*" in days[0] + weekdays[0] else any
    found = times(f"{minutes[0]} {hours[0]} {days[0]} * {weekdays[0]}", 5)
    dates = (START.replace(hour=0) + timedelta(number) for number in range((found[-1] - START).days + 2))
    dates = [one for one in dates if both([one.day in days[1], one.isoweekday() % 7 in weekdays[1]])]
    every = sorted(one.replace(hour=hour, minute=minute) for one in dates for hour in hours[1] for minute in minutes[1])
    assert found == [one for one in every if one > START][:5]
