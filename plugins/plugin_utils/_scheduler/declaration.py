# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Scheduled tasks and workers, read key by key."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any

from ...module_utils._users import WEB_USER
from .._fields import Entry, Problems, entries, quote
from .schedule import ScheduleError, calendars

VARIABLE = "ha_web_tasks"
_TASK_KEYS = ("name", "command", "schedule", "timeout", "overlap", "start_within", "missed", "servers", "enabled")
_WORKER_KEYS = ("name", "command", "processes", "stop_timeout", "enabled")
_USER = re.compile(r"[A-Za-z_][A-Za-z0-9_.-]{0,31}")
_LONGEST_NAME = 64
_WEEK = 7 * 86400
_TIMES = ("minute", "hour", "day", "month", "weekday", "special_time", "cron", "time", "when", "on_calendar")
# For the keys that Ansible's cron and Supervisor have.
_REMEDIES = {
    **dict.fromkeys(("job", "cmd"), "Write command."),
    **dict.fromkeys(("state", "disabled"), "Remove the entry, or write enabled: false."),
    "user": "Remove it: what an application runs has the user of its PHP.",
}
_TASK_REMEDIES = {**_REMEDIES, **dict.fromkeys(_TIMES, 'Write schedule: "30 3 * * *".')}
_WORKER_REMEDIES = {**_REMEDIES, "numprocs": "Write processes.", "stopwaitsecs": "Write stop_timeout."}


def tasks(problems: Problems, item: str, value: Any, *, with_user: bool = False) -> list[dict[str, Any]]:
    """Return those that are enabled. An application's have no user of their own."""
    keys = (*_TASK_KEYS, "user") if with_user else _TASK_KEYS
    example = '{name: report, command: php report.php, schedule: "30 3 * * *"}'
    return [
        {
            "name": name,
            "command": _command(entry),
            **_schedule(entry),
            "timeout": entry.integer("timeout", (1, _WEEK), 3600),
            "overlap": entry.boolean("overlap", False),
            "start_within": entry.integer("start_within", (10, _WEEK), 300),
            "missed": entry.choice("missed", ("skip", "run"), "skip"),
            "servers": entry.choice("servers", ("one", "all"), "one"),
            "user": entry.match("user", _USER, "a user's name", "Write root, or another.", WEB_USER)
            if with_user
            else "",
        }
        for name, entry in _enabled(problems, item, value, keys, example, _TASK_REMEDIES)
    ]


def workers(problems: Problems, item: str, value: Any) -> list[dict[str, Any]]:
    """Return those that are enabled."""
    example = "{name: queue, command: php artisan queue:work}"
    return [
        {
            "name": name,
            "command": _command(entry),
            "processes": entry.integer("processes", (1, 64), 1),
            "stop_timeout": entry.integer("stop_timeout", (1, 3600), 90),
        }
        for name, entry in _enabled(problems, item, value, _WORKER_KEYS, example, _WORKER_REMEDIES)
    ]


def _enabled(  # noqa: PLR0917
    problems: Problems, item: str, value: Any, keys: Sequence[str], example: str, remedies: dict[str, str]
) -> Iterator[tuple[str, Entry]]:
    seen = set()
    for name, entry in entries(problems, item, value, keys, example, remedies=remedies):
        if len(name) > _LONGEST_NAME:
            entry.problem(f"its name has more than {_LONGEST_NAME} characters.", "Shorten it.")
        elif name in seen:
            entry.problem("another has the same name.", "Give each a name of its own.")
        elif name and entry.boolean("enabled", True):
            yield name, entry
        seen |= {name} - {""}


def _command(entry: Entry) -> str:
    """No message repeats it: it may hold a password."""
    value = entry.get("command")
    if isinstance(value, str) and value.strip() and "\0" not in value:
        return value.replace("\r\n", "\n")
    if "job" not in entry and "cmd" not in entry:
        entry.problem("has no command, or one that is not text.", "Write it as one string, for the shell.")
    return ""


def _schedule(entry: Entry) -> dict[str, Any]:
    value = entry.get("schedule", "")
    try:
        if not isinstance(value, str):
            # YAML reads 3:30 as the number 210.
            raise ScheduleError("is not text")
        return {"schedule": " ".join(value.split()), "calendars": calendars(value)}
    except ScheduleError as error:
        if value != "":
            entry.problem(f"schedule {quote(value)} {error}.", error.remedy)
        elif not any(key in entry for key in _TIMES):
            entry.problem("no schedule.", error.remedy)
        return {}
