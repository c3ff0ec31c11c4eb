# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a restore takes, what it replaces and what newer data that drops, in words. It changes nothing."""

from __future__ import annotations

import json
import os
import stat
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, suppress

from .._application.model import is_below
from .._galera.sql import GaleraError, literal
from .._users import acting_as
from . import database, shares
from .catalogue import BEFORE_RESTORE, COMPLETE, Backup, Catalogue, Snapshot, words
from .model import count
from .restic import Restic

_NAMED = 5


def source(backup: Backup, own: str) -> str:
    whose = "this cluster" if backup.site == own else "ANOTHER SITE" if own else "the site"
    return f"From the backup {backup.title}, {_age(backup)} old, of {whose} ({backup.site}):"


def doubts(found: Catalogue, backup: Backup, part: str) -> Iterator[str]:
    """Of a part; without one, of the whole site."""
    if backup.kind == BEFORE_RESTORE:
        yield "WARNING: this backup was made before a restore, of what that replaced."
    elif backup.kind != COMPLETE:
        yield f"WARNING: this backup is {backup.kind}. Its dumps are whole, but it may lack files."
    if later := [one for one in found.later(backup) if one.kind != BEFORE_RESTORE]:
        lacking = f", which has no {words(part)}" if part and part not in later[-1].parts else ""
        yield f"WARNING: it is not the newest. That is {later[-1].title}{lacking}."


def of_database(restic: Restic, dump: Snapshot, target: str) -> str:
    """MariaDB knows when it has written to a table, until it restarts."""
    if not (tables := database.tables(restic, target)):
        return f"  the database {target}"
    written: list[str] = []
    with suppress(GaleraError):
        since = f"UNIX_TIMESTAMP(COALESCE(update_time, create_time)) >= {dump.time}"
        query = f"SELECT table_name FROM information_schema.tables WHERE table_schema = {literal(target)} AND {since}"
        written = sorted(name for [name] in database.writer(restic).query(query))
    dropped = f"DROPS all that was written to it since {dump.date} UTC{f', as to {_some(written)}' if written else ''}"
    return f"  the database {target}, in place of its {count(tables, 'table')}. That {dropped}."


def of_folder(restic: Restic, snapshot: Snapshot, path: str, target: str) -> str:
    """Of one that is overwritten."""
    newer = list(_newer_files(restic, snapshot, path, target))
    dropped = f" That DROPS later changes to {count(len(newer), 'file')}: {_some(newer)}." if newer else ""
    return f"  the files that {target} lacks, and those that differ.{dropped} Files that the backup lacks stay."


def _newer_files(restic: Restic, snapshot: Snapshot, path: str, target: str) -> Iterator[str]:
    mount = next((one for one in restic.settings.shares.values() if is_below(target, one)), "")
    with restic.stream("ls", "--json", "--recursive", snapshot.id, path) as lines, ExitStack() as stack:
        if mount and (user := shares.user_of(mount)):
            stack.enter_context(acting_as(user))
        for node in (one for one in map(json.loads, lines) if one.get("type") == "file"):
            below = node["path"][len(path) :] or f"/{node['name']}" * os.path.isdir(target)
            with suppress(OSError):
                there = os.lstat(target + below)
                if stat.S_ISREG(there.st_mode) and (
                    there.st_size != node.get("size", 0) or there.st_mtime >= snapshot.time
                ):
                    yield ascii(below[1:] or node["name"])[1:-1]


def _age(backup: Backup) -> str:
    minutes = max(int(time.time()) - backup.time, 0) // 60
    if minutes < 120:
        return count(minutes, "minute")
    return count(minutes // 60, "hour") if minutes < 48 * 60 else count(minutes // (24 * 60), "day")


def _some(names: Sequence[str]) -> str:
    return ", ".join(names[:_NAMED]) + (f" and {len(names) - _NAMED:,} more" if names[_NAMED:] else "")
