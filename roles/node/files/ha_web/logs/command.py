# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Shows this host's logs, merged by time. The playbook lvs.ha_web.logs shows those of all hosts."""

from __future__ import annotations

import argparse
import json
import os
import re
import sys
import threading
import time
from collections.abc import Callable
from datetime import datetime, timezone
from functools import partial
from itertools import islice
from typing import NoReturn

from .. import settings, terminal
from . import files, journal
from .entry import Entry
from .sources import TIERS, Sources, sources

_UNITS = {"seconds": 1, "minutes": 60, "hours": 3600, "days": 86400, "weeks": 604800}
_PAUSE_S = 0.25


def moment(text: str, now: float) -> float:
    """Return the time that is so long ago, or that of a date or of a time of day, in UTC."""
    if found := re.fullmatch(r"-?(\d{1,9}) ?([a-z]+?)s?( ago)?", text.strip().lower()):
        for name, seconds in _UNITS.items():
            if name.startswith(found[2]):
                return max(now - int(found[1]) * seconds, 0)
    today = time.strftime("%Y-%m-%d ", time.gmtime(now)) if re.match(r"\d\d:", text) else ""
    try:
        given = datetime.fromisoformat(today + text.strip())
    except ValueError:
        raise argparse.ArgumentTypeError(f"{text!r} is no time. Write 30m, 2h, 3d, 14:30 or 2030-01-31T14:30") from None
    at = given.replace(tzinfo=given.tzinfo or timezone.utc).timestamp()
    return max(at - _UNITS["days"] if today and at > now else at, 0)


def last(chosen: Sources, since: float, number: int) -> list[Entry]:
    logs = [files.newest(file, path, since) for file in chosen.files for path in files.paths(file)]
    logs += [journal.newest(chosen.units, since)] if chosen.units else []
    found = [entry for log in logs for entry in islice(log, number)]
    return sorted(found, key=lambda one: -one.at)[:number][::-1]


def _show(host: str, as_json: bool, entry: Entry) -> None:
    at = datetime.fromtimestamp(entry.at, timezone.utc).isoformat(timespec="milliseconds").replace("+00:00", "Z")
    source, text = terminal.printable(entry.source), terminal.printable(entry.text).replace("\n", "\n    ")
    line = (
        json.dumps({"time": at, "host": host, "source": source, "text": text}) if as_json else f"{at} {source}: {text}"
    )
    sys.stdout.write(f"{line}\n")


def _follow(chosen: Sources, follower: files.Follower, since: float, show: Callable[[Entry], None]) -> NoReturn:
    def follow_journal() -> None:
        for entry in journal.follow(chosen.units, since):
            show(entry)

    threading.Thread(target=follow_journal, daemon=True).start()
    while True:
        for entry in sorted(follower.entries(), key=lambda one: one.at):
            show(entry)
        time.sleep(_PAUSE_S)


def main(*arguments: str) -> None:
    parser, now = argparse.ArgumentParser("ha-web logs", description=__doc__), time.time()
    parser.add_argument("name", nargs="?", default="", help=f"an application, or a tier: {', '.join(TIERS)}")
    parser.add_argument("-n", "--lines", type=int, default=50, help="how many of the last entries; 50 by default")
    parser.add_argument(
        "-S", "--since", type=partial(moment, now=now), default="1d", help="30m, 2h, or a time in UTC; 1d by default"
    )
    parser.add_argument("-f", "--follow", action="store_true", help="go on with new entries")
    parser.add_argument("--requests", action="store_true", help="with nginx's line for each request")
    parser.add_argument("--json", action="store_true", help="one object in each line")
    given, known = parser.parse_args(arguments), settings.load()
    if not 0 <= given.lines <= 10**6:
        parser.error("--lines must be from 0 to 1000000")
    try:
        chosen = sources(given.name, known.get("applications", {}), given.requests)
    except LookupError as error:
        parser.error(str(error))
    if os.geteuid():
        parser.exit(2, "Only root can read the logs. Run it with sudo.\n")
    terminal.prepare()
    show = partial(_show, known.get("host", os.uname().nodename), given.json)
    follower = files.Follower(chosen.files if given.follow else ())
    for entry in (entries := last(chosen, given.since, given.lines)):
        show(entry)
    if given.follow:
        _follow(chosen, follower, now, show)
    if not entries and not given.json:
        print("No entries. For older ones use --since, for requests --requests.", file=sys.stderr)
