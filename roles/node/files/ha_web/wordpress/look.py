# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""One look at one WordPress: what is pending, and an attempt to install its minor release.

Only wordpress.org and root's own files decide what is installed. What PHP says is shown, and no more.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import replace
from tempfile import TemporaryFile
from typing import IO

from ansible_collections.lvs.ha_web.plugins.module_utils import _claim
from ansible_collections.lvs.ha_web.plugins.module_utils._application import changes, live, maintenance, turn, wordpress
from ansible_collections.lvs.ha_web.plugins.module_utils._application.commands import Commands
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._application.node import Node
from ansible_collections.lvs.ha_web.plugins.module_utils._application.wordpress import numbers

from ..releases import install
from ..releases.intake import Head
from ..releases.settings import Settings
from .origin import Origin
from .package import repack
from .record import LATEST_S, Record
from .wishes import wishes

EVERY_S, SOONEST_S = 3600, 60
# Each server leaves so much time to the one before it. The first leaves it to a deploy that is ending.
TURN_S = 120
AFTER_ROLLBACK_S = 86400
_BUSY_S, _LIST_S = 600, 60
_MOST_LISTED, _LONGEST_WORDS = 200, 400
_PENDING = re.compile(r"(?am)^PENDING ((?:plugin|theme) [\w.%~-]{1,80}) ([\w.%~-]{1,40})$")


def look(settings: Settings, application: Application, last: Record, heard: Collection[str], now: float) -> Record:
    release = live.release(application)
    version, wished = wordpress.version(application, release), wishes(application, release)
    one = Record(version=version, is_offline=wished.is_offline, due=now + EVERY_S)
    if wished.is_offline or not version:
        return one
    one.others = _others(application, last)
    origin, package = Origin(settings.wordpress_org, version, application.url, wished.proxy), ""
    try:
        one.minor, package, one.newest = origin.offers()
    except ReleaseError as error:
        one.unanswered, one.silence = last.unanswered or now, _words(error)
        one.due = now + min(max(now - one.unanswered, SOONEST_S), EVERY_S)
        if last.version == version:
            one.minor, one.newest, one.failure = last.minor, last.newest, last.failure
    if not one.minor:
        return one
    one.since = min(last.since, now) if last.since and not last.withheld else now
    one.withheld = wished.not_installed or _rolled_back(application, release, one.minor, now)
    if one.withheld or not package:
        return one
    if (own_turn := one.since + TURN_S * (1 + sum(name < settings.host for name in heard))) > now:
        return replace(one, due=own_turn)
    try:
        _refuse_for_now(settings, application, heard)
        with TemporaryFile(dir=application.home) as zipped, TemporaryFile(dir=application.home) as files:
            origin.download(package, zipped)
            head, digests = _change(application, release, one.minor, zipped, files)
            install.make(settings, application, head, files, digests, heard=heard, only_on=release)
    except (ReleaseError, OSError) as error:
        print(f"{application.name}: WordPress {one.minor} is tried again later: {_words(error)}", flush=True)
        latest = _BUSY_S if isinstance(error, turn.BusyError) else LATEST_S
        return replace(one, failure=_words(error), due=now + min(max(now - own_turn, SOONEST_S), latest))
    return Record(version=one.minor, others=one.others)


def _others(application: Application, last: Record) -> dict[str, str]:
    # With a lock of its own, so that no release takes it for one of its commands.
    commands = Commands(replace(application, gate=f"{application.gate}.list", once_timeout=_LIST_S), controlled=False)
    try:
        with live.use(application) as release:
            said = commands.run(application.list_updates, release, _MOST_LISTED) if release else None
    except (ReleaseError, OSError) as error:
        print(f"{application.name}: cannot list the updates of plugins and themes: {_words(error)}", flush=True)
        said = None
    return last.others if said is None else dict(_PENDING.findall(said))


def _rolled_back(application: Application, release: str, minor: str, now: float) -> str:
    """A rollback leaves the release that it has left on the disk, and in no list. It may have broken the site."""
    record = live.record(application, release)
    left = [name for name in Node(application).kept() if name not in (release, *record["before"])]
    served = [name for name in left if 0 < live.record(application, name)["serial"] < record["serial"]]
    had_it = any(numbers(wordpress.version(application, name)) == numbers(minor) for name in served)
    return "a rollback keeps it away for a day" if had_it and now < record["serial"] + AFTER_ROLLBACK_S else ""


def _refuse_for_now(settings: Settings, application: Application, heard: Collection[str]) -> None:
    """What is known without a download."""
    if _claim.is_held(settings.claim) or turn.is_leased(application):
        raise turn.BusyError("a playbook or the weekly update is changing the cluster")
    if maintenance.read(application)["page"]:
        raise turn.BusyError("the application is in maintenance")
    if 2 * (len(heard) + 1) <= len(settings.hosts):
        raise turn.BusyError("it needs more than half of the web servers")


def _change(
    application: Application, release: str, minor: str, zipped: IO[bytes], files: IO[bytes]
) -> tuple[Head, dict[str, str]]:
    """Write its files, and return what a dashboard would say of it, with the digests of its paths."""
    paths, migrates = repack(application, release, minor, zipped, files)
    files.seek(0)
    digests = changes.digests(changes.in_archive(files, paths), paths, application.paths)
    items = dict.fromkeys(paths, wordpress.ITEM)
    return Head(application.name, release, f"wordpress-{minor}", "wordpress.org", migrates, items), digests


def _words(error: Exception) -> str:
    """One line. A command's output may be part of it."""
    printable = "".join(one if one.isprintable() else " " for one in str(error)[:_LONGEST_WORDS])
    return " ".join(printable.split()).rstrip(".")
