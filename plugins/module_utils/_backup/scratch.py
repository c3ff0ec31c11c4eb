# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Room on the server's own disk for what is on its way into or out of the repository."""

from __future__ import annotations

import fcntl
import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress

from .._trees import remove
from .model import BackupError, Settings

# The server's own work must not run out of room.
SPARE = 512 << 20


def room(place: str) -> int:
    """Return how many bytes may be taken."""
    return shutil.disk_usage(place).free - SPARE


def need_room(place: str, size: int, what: str) -> None:
    if (left := room(place)) < size:
        text = f"{what} needs {(size + SPARE) >> 20:,} MiB in {place}, and {(left + SPARE) >> 20:,} MiB are free."
        raise BackupError(text, "Free space on the web servers, or mount a disk there.")


@contextmanager
def folder(settings: Settings) -> Iterator[str]:
    """Yield an empty one that only root can enter. Those of processes that were killed go first."""
    above = settings.path("tmp")
    with ExitStack() as stack:
        with _locked(str(above), fcntl.LOCK_EX):
            for left in above.glob("scratch-*"):
                with suppress(OSError), _locked(str(left), fcntl.LOCK_EX | fcntl.LOCK_NB):
                    remove(left)
            made = tempfile.mkdtemp(dir=above, prefix="scratch-")
            stack.enter_context(_locked(made, fcntl.LOCK_EX))
        stack.callback(_remove_if_possible, made)
        yield made


def _remove_if_possible(path: str) -> None:
    with suppress(OSError):
        remove(path)


@contextmanager
def _locked(path: str, how: int) -> Iterator[None]:
    handle = os.open(path, os.O_RDONLY)
    try:
        fcntl.flock(handle, how)
        yield
    finally:
        os.close(handle)
