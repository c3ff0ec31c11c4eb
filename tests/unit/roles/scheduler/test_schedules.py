# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From what users write, through systemd itself, to the planned times."""

from __future__ import annotations

from datetime import date, datetime, timedelta, timezone
from itertools import product
from zoneinfo import ZoneInfo

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._timetable import Timetable
from ansible_collections.lvs.ha_web.plugins.plugin_utils._scheduler.schedule import ScheduleError, calendars, is_over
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
        (
            ["CRON_TZ=Europe/Berlin 30 2 * * *", 'TZ="europe/berlin"\n30 2 * * *', "Europe/Berlin 02:30"],
            "03-27 01:30, 03-28 01:00, 03-29 00:30",
        ),
        (["*/60 * * * *", "hourly", "CRON_TZ=UTC @hourly"], "03-26 13:00, 03-26 14:00, 03-26 15:00"),
        (["0 */24 * * */7", "0 0 * * sun-sun", "Sun..Sun"], "03-28 00:00, 04-04 00:00, 04-11 00:00"),
        (["Mon *-05~07/1"], "05-31 00:00, 05-29 00:00, 05-28 00:00"),
        (["0 0 29 2 *", "*-02-29..31"], "02-29 00:00, 02-29 00:00, 02-29 00:00"),
        (["0 0 30 2 mon"], "02-07 00:00, 02-14 00:00, 02-21 00:00"),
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
        *((one, "never comes") for one in ("0 0 30 2 *", "0 0 31 4,6 */2", "*-02-30 03:00", "2,4-31", "2027-02-29")),
        *((one, "never comes") for one in ("Mon 2027-01-05", "Mon..Fri 2027-01~01", "*-2/7-31", "2100-02-29")),
        ("*-*~29", "has the day from the end 29"),
        ("*~02-03", "is no schedule"),
        ("Mon..Wed..Fri", "is no schedule"),
        ("CRON_TZ=CET 0 3 * * *", "unknown time zone"),
        ("0 3 * * * +02:00", "unknown time zone"),
        ("TZ=UTC 0 3 * * * Europe/Berlin", "two time zones"),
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


@pytest.mark.parametrize(
    ("template", "wrong", "right"),
    [
        ("{} 03:00", "Sun..Thu", "Sun,Mon,Tue,Wed,Thu"),
        ("{}", "friday-monday", "Fri,Sat,Sun,Mon"),
        ("0 3 * * {}", "fri-mon", "fri,sat,sun,mon"),
        ("0 3 * * {}", "7-2", "sun,mon,tue"),
        ("0 3 1 {} *", "11-2", "nov,dec,jan,feb"),
        ("0 {} * * *", "22-2", "22-23,0-2"),
        ("0 {} * * *", "21-4/2", "21,23,1,3"),
        ("*:{}", "*/5", "0/5"),
        ("{}", "*/120 * * * *", "0 */2 * * *"),
    ],
)
def test_remedy_is_what_was_meant(template, wrong, right):
    with pytest.raises(ScheduleError) as refused:
        calendars(template.format(wrong))
    assert refused.value.remedy.replace('"', "").endswith(f"rite {right}.")
    assert times(template.format(right))


def test_schedule_of_one_day_is_over_after_it():
    assert [is_over("2027-04-01 09:00", date(2027, 4, day)) for day in (1, 2)] == [False, True]
    assert not is_over("0 0 29 2 *", date(2027, 4, 2))


def as_cron(zone, start, end, hours, minutes, fixed):  # noqa: PLR0917
    """Look at the clock each minute. A fixed time is due when the clock has passed it for the first time."""
    reached = datetime.fromtimestamp(start, zone).replace(tzinfo=None)
    for moment in range(start + 60, end, 60):
        shown = datetime.fromtimestamp(moment, zone).replace(tzinfo=None)
        passed = [reached + timedelta(minutes=one + 1) for one in range((shown - reached) // timedelta(minutes=1))]
        if any(one.hour in hours and one.minute in minutes for one in (passed if fixed else [shown])):
            yield moment
        reached = max(reached, shown)


@pytest.mark.parametrize(
    ("zone", "days"),
    [
        ("Europe/Berlin", ["2027-03-28", "2027-10-31"]),
        ("Europe/Dublin", ["2027-03-28", "2027-10-31"]),
        ("America/New_York", ["2027-03-14", "2027-11-07"]),
        ("America/Santiago", ["2027-04-04", "2027-09-05"]),
        ("Australia/Lord_Howe", ["2027-04-03", "2027-10-02"]),
        ("Antarctica/Troll", ["2027-03-28", "2027-10-31"]),
    ],
)
@pytest.mark.parametrize(
    ("schedules", "hours", "minutes", "fixed"),
    [
        (["*/20 * * * *", "*:0/20"], range(24), [0, 20, 40], False),
        (["15 */2 * * *", "0/2:15"], range(0, 24, 2), [15], False),
        (["@hourly", "hourly"], range(24), [0], False),
        (["15,45 0-2,23 * * *", "0..2,23:15,45"], [0, 1, 2, 23], [15, 45], True),
        (["@daily", "daily"], [0], [0], True),
    ],
)
def test_changes_of_clocks_are_those_of_cron(zone, days, schedules, hours, minutes, fixed):  # noqa: PLR0917
    for day, schedule in product(days, schedules):
        start = int(datetime.fromisoformat(f"{day}T00:00+00:00").timestamp()) - 6 * 3600
        end, place = start + 36 * 3600, ZoneInfo(zone)
        assert len({datetime.fromtimestamp(one, place).utcoffset() for one in (start, end)}) == 2
        expected = list(as_cron(place, start, end, hours, minutes, fixed))
        timetable = Timetable(calendars(f"{schedule} {zone}"))
        # Servers ask at different moments, and must agree.
        for moment in {*range(start, expected[-1], 900), *expected[:-1], *(one - 1 for one in expected)}:
            assert timetable.after(moment) == next(one for one in expected if one > moment), (schedule, moment)


def test_servers_with_the_settings_of_0_5_0_keep_its_times():
    """They may run beside its program. Settings with a zone differ from those, so the older servers stand back."""
    stored = "*-*-* 02:30:00 Europe/Berlin"
    assert (
        Timetable([stored]).after(int(START.timestamp()) + 86400)
        == datetime(2027, 3, 29, 0, 30, tzinfo=timezone.utc).timestamp()
    )
    assert calendars("30 2 * * * Europe/Berlin") != [stored]
    assert calendars("30 2 * * *") == ["*-*-* 02:30:00 UTC"]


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
