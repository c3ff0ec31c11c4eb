# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The live release of an application, and how a migration keeps tasks and workers away from it.

Whatever the scheduler runs for the application shares one lock, which a pause waits for.
A pause ends by itself, whatever becomes of the controller: with the switch, or after the longest migration.
"""

from __future__ import annotations

import fcntl
import json
import os
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import IO, Any

from .._atomic_write import make_folder, replace
from .model import MARK, Application, ReleaseError

# Beyond the commands install and once, for the steps around them.
_PAUSE_MARGIN_S = 120


def release(application: Application) -> str:
    """Return the live release; empty where there is none."""
    current = Path(application.current)
    return current.resolve().name if current.is_symlink() and (current / MARK).exists() else ""


def record(application: Application, name: str) -> dict[str, Any]:
    """Return a release's serial, and which releases were before it."""
    with suppress(OSError, ValueError):
        return dict(json.loads(Path(f"{application.folder(name)}.json").read_bytes()))
    return {"serial": 0, "before": []}


def pause(application: Application) -> None:
    """Let no task start, have the workers stop, and wait until all have ended."""
    with _lock(application) as lock:
        end = time.monotonic() + application.once_timeout
        while True:
            until = time.monotonic() + 2 * application.once_timeout + _PAUSE_MARGIN_S
            replace(_pause(application), json.dumps([release(application), until]), durable=False)
            if _is_free(lock):
                return
            if time.monotonic() > end:
                raise ReleaseError(
                    f"a task or worker still runs after {application.once_timeout} s. Try again when it has ended, or "
                    f"raise once_timeout. See: systemctl list-units 'ha-web-*@{application.name}:*'"
                )
            time.sleep(0.5)


def resume(application: Application) -> None:
    Path(_pause(application)).unlink(missing_ok=True)


def is_paused(application: Application) -> bool:
    with suppress(FileNotFoundError):
        leaving, until = json.loads(Path(_pause(application)).read_bytes())
        return bool(leaving == release(application) and time.monotonic() < until)
    return False


@contextmanager
def use(application: Application) -> Iterator[str]:
    """Yield the live release, which is neither migrated nor removed meanwhile; nothing during a pause."""
    with _lock(application) as lock, ExitStack() as held:
        fcntl.flock(lock, fcntl.LOCK_SH)
        name = "" if is_paused(application) else release(application)
        if name:
            fcntl.flock(held.enter_context(Path(application.folder(name), MARK).open("rb")), fcntl.LOCK_SH)
        yield name


def is_in_use(application: Application, name: str) -> bool:
    with Path(application.folder(name), MARK).open("rb") as mark:
        return not _is_free(mark)


def _pause(application: Application) -> str:
    return f"{application.gate}.paused"


def _lock(application: Application) -> IO[bytes]:
    make_folder(os.path.dirname(application.gate))
    return os.fdopen(os.open(f"{application.gate}.tasks", os.O_RDONLY | os.O_CREAT, 0o600), "rb")


def _is_free(file: IO[bytes]) -> bool:
    try:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True
