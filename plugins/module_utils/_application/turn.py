# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Who may change an application's releases on this server: the controller, or the service ha-web-releases.

Each step has a lock. Between the steps of a controller, a lease keeps the dashboard out. It ends by itself.
"""

from __future__ import annotations

import fcntl
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from .._atomic_write import make_folder, replace
from .model import Application, ReleaseError

WAIT_S = 180
_LEASE_MARGIN_S = 300


class BusyError(ReleaseError):
    """It is another's turn."""


@contextmanager
def taken(application: Application, wait_s: float = WAIT_S) -> Iterator[None]:
    make_folder(os.path.dirname(application.gate))
    end = time.monotonic() + wait_s
    with os.fdopen(os.open(f"{application.gate}.turn", os.O_RDONLY | os.O_CREAT, 0o600), "rb") as lock:
        while True:
            with suppress(BlockingIOError):
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
                break
            if time.monotonic() >= end:
                raise BusyError("another release is being installed. Try again when that has ended.")
            time.sleep(0.1)
        yield


def lease(application: Application) -> None:
    make_folder(os.path.dirname(application.gate))
    replace(_lease(application), str(time.monotonic() + application.once_timeout + _LEASE_MARGIN_S), durable=False)


def end_lease(application: Application) -> None:
    Path(_lease(application)).unlink(missing_ok=True)


def is_leased(application: Application) -> bool:
    with suppress(FileNotFoundError):
        return time.monotonic() < float(Path(_lease(application)).read_bytes())
    return False


def _lease(application: Application) -> str:
    return f"{application.gate}.lease"
