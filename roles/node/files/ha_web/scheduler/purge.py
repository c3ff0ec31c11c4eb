# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The unit ha-web-purge: purges this server's page cache when an application has touched its file on a share."""

from __future__ import annotations

import ctypes
import os
import pwd
import threading
import time
from contextlib import suppress

from ansible_collections.lvs.ha_web.plugins.module_utils._application import live, page_cache
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application

from . import settings

_PAUSE_S = 1
_LIBC = ctypes.CDLL(None)


def main() -> None:
    """One thread for each application: a share may hang."""
    for application in settings.load().applications.values():
        if application.cache and application.purge_file:
            threading.Thread(target=_watch, args=(application,)).start()


def _watch(application: Application) -> None:
    """A server that was away catches up. No error purges: the cached pages are needed most in an outage."""
    record, seen = settings.STATE / f"purged-{application.name}", ""
    with suppress(OSError, ValueError):
        seen = record.read_text(encoding="utf-8")
    while True:
        with suppress(OSError, KeyError):
            if (stamp := _stamp(application)) != seen and (release := live.release(application)):
                page_cache.clear(application, release)
                seen = stamp
                record.write_text(stamp, encoding="utf-8")
        time.sleep(_PAUSE_S)


def _stamp(application: Application) -> str:
    """As the application's user, for this thread alone: storage may squash root."""
    user = pwd.getpwnam(application.user)
    group, owner = _LIBC.setfsgid(user.pw_gid), _LIBC.setfsuid(user.pw_uid)
    try:
        found = os.lstat(application.purge_file)
    finally:
        _LIBC.setfsuid(owner)
        _LIBC.setfsgid(group)
    return f"{found.st_mtime_ns} {found.st_ctime_ns}"
