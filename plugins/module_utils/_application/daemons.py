# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Apache and PHP-FPM take their new configuration, and end what they did by the old one."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path

from .._fastcgi import FastCgiError, ask
from .disk import run

# PHP-FPM gives its workers 30 s.
_LONGEST_S = 35


def reload(unit: str, *, until_all_end: bool = False) -> None:
    """Return when it has a new worker; ``until_all_end``: and no old one."""
    master = run(["systemctl", "show", "--value", "--property=MainPID", unit]).strip()
    old = _children(master)
    run(["systemctl", "reload", unit])
    _await(lambda: bool((now := _children(master)) - old) and not (until_all_end and now & old))


def drain(sockets: Iterable[str]) -> None:
    """Return when pools have begun all requests that were waiting: they take them in turn."""
    for socket in filter(None, sockets):
        with suppress(FastCgiError):
            ask(socket, {"REQUEST_METHOD": "GET", "SCRIPT_NAME": "/health", "SCRIPT_FILENAME": "/health"}, 10)


def _await(condition: Callable[[], bool]) -> None:
    end = time.monotonic() + _LONGEST_S
    while not condition() and time.monotonic() < end:
        time.sleep(0.1)


def _children(parent: str) -> set[str]:
    found = set()
    for file in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError, IndexError):
            if file.read_bytes().rpartition(b")")[2].split()[1] == parent.encode():
                found.add(file.parent.name)
    return found
