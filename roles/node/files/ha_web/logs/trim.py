# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Holds logs to their size: ha-web trim-logs

logrotate goes by days, and knows nothing of applications. This works on a full disk too, and signals no writer.
"""

from __future__ import annotations

import fcntl
import glob
import os
import re
import signal
import stat
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from itertools import islice
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import SHARED_FILES
from ansible_collections.lvs.ha_web.plugins.module_utils._users import acting_as, owner_of

from ..settings import load

# The room of each source of logs: this part of its disk, within these limits.
_PART, _LEAST, _MOST = 0.02, 2**25, 2**30
_SOURCES = (
    ["nginx/*"],
    ["apache2/*"],
    ["php*-fpm.log*", "ha-web-php-*"],
    ["glusterfs/*", "glusterfs/bricks/*"],
    ["mysql/*"],
    ["ha-web-monitor/*"],
    # Where the host has rsyslog, it copies what the cluster's daemons write to the journal.
    ["syslog*", "daemon.log*", "mail.*"],
)
_NAME = re.compile(r"(.+\.log|error_log|php_errorlog|syslog|mail\.(info|warn|err))([.-]\d[\d-]*)?(\.gz)?")
# Nobody writes to these any more, or only until the day ends.
_DATED = re.compile(r".*(\d{4}-\d\d-\d\d.*|[.-]\d+|\.gz)")
# On a share any other file may be an upload, whatever its name ends with.
_LOG_FILES, _LOG_FOLDERS = ("debug.log", "error_log", "php_errorlog"), ("log", "logs", "wc-logs")
# PHP decides how many files and levels there are.
_ENTRIES, _LEVELS = 20000, 4
_CHUNK = 2**20
_ALARM_S = 50

Logs = dict[str, os.stat_result]


def room(folder: str) -> int:
    disk = os.statvfs(folder)
    return min(max(int(disk.f_blocks * disk.f_frsize * _PART), _LEAST), _MOST)


def logs_among(paths: Iterable[str]) -> Logs:
    found = {}
    for path in paths:
        with suppress(OSError):
            if _NAME.fullmatch(os.path.basename(path)) and _is_plain(status := os.lstat(path)):
                found[path] = status
    return found


def _is_plain(status: os.stat_result) -> bool:
    """A file with a second name may be anything."""
    return stat.S_ISREG(status.st_mode) and status.st_nlink == 1


def _below(folder: str) -> Iterator[str]:
    """Yield the upper levels first."""
    level = [folder]
    for _depth in range(_LEVELS):
        folders, level = level, []
        for one in (one for one in folders if not os.path.islink(one)):
            with suppress(OSError), os.scandir(one) as entries:
                for entry in entries:
                    yield entry.path
                    if entry.is_dir(follow_symlinks=False):
                        level.append(entry.path)


def _of_host(folder: str) -> Logs:
    return logs_among(islice(_below(folder), _ENTRIES))


def _of_share(folder: str, name: str) -> Logs:
    if name in (*_LOG_FOLDERS, SHARED_FILES):
        return _of_host(folder)
    found = logs_among(f"{folder}/{one}" for one in _LOG_FILES)
    for one in _LOG_FOLDERS:
        found |= _of_host(f"{folder}/{one}")
    return found


def cut(path: str, keep: int) -> int:
    """Move its last lines to its beginning, and return its size. Writers append, so they go on at its new end."""
    with open(os.open(path, os.O_RDWR | os.O_NOFOLLOW | os.O_NONBLOCK), "rb", buffering=0) as file:
        handle = file.fileno()
        # Of a share all servers try it. PHP takes the same lock, where it takes any.
        fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        status = os.fstat(handle)
        if not _is_plain(status) or status.st_size <= keep:
            return status.st_size
        start, size = status.st_size - keep, 0
        start += os.pread(handle, _CHUNK, start).find(b"\n") + 1
        # With what is written meanwhile, unless that outruns it.
        while size < 2 * keep and (chunk := os.pread(handle, _CHUNK, start + size)):
            size += os.pwrite(handle, chunk, size)
        os.ftruncate(handle, size)
        return size


def trim(logs: Logs, limit: int, keep: int = 0) -> None:
    """A flood loses its own beginning first. Then the oldest files go, and those in use are emptied last."""
    sizes = {path: status.st_size for path, status in logs.items()}
    for path in (one for one in logs if sizes[one] > limit // 2 and not one.endswith(".gz")):
        with suppress(OSError):
            sizes[path] = cut(path, keep or limit // 4)
            print(f"<4>Cut {path!r} to its last {sizes[path]} bytes.")
    total = sum(sizes.values())
    dated = {path for path in logs if _DATED.fullmatch(os.path.basename(path))}
    for path in sorted(logs, key=lambda one: (0, logs[one].st_mtime) if one in dated else (1, -sizes[one])):
        if total <= limit:
            break
        with suppress(OSError):
            if path in dated:
                os.unlink(path)
            else:
                cut(path, 0)
            total -= sizes[path]
            print(f"<4>{'Removed' if path in dated else 'Emptied'} {path!r}, to keep its logs within {limit} bytes.")


def trim_system(top: str) -> None:
    for patterns in _SOURCES:
        if logs := logs_among(path for one in patterns for path in glob.glob(f"{top}/{one}")):
            trim(logs, room(os.path.dirname(next(iter(logs)))))


def trim_folder(path: str, shared: bool) -> None:
    """Root has made the path and its links. What is in the folder is PHP's, so all is done there as its owner."""
    with suppress(OSError):
        folder = os.path.realpath(path)
        if (owner := owner_of(os.stat(folder))).uid:
            with acting_as(owner):
                if shared:
                    # To move more would take too long there.
                    trim(_of_share(folder, os.path.basename(path)), room(folder), _CHUNK)
                else:
                    trim(_of_host(folder), room(folder))


def trim_applications(applications: Iterable[Mapping[str, Any]]) -> None:
    """Shares come last: they may hang."""
    places = [one.get("written", {}) for one in applications]
    for kind in ("local", "shared"):
        for path in (path for one in places for pattern in one.get(kind, ()) for path in glob.glob(pattern)):
            trim_folder(path, kind == "shared")


def main() -> None:
    trim_system("/var/log")
    # It ends the program, and the next run does not have to wait for a share.
    signal.alarm(_ALARM_S)
    trim_applications(load().get("applications", {}).values())
