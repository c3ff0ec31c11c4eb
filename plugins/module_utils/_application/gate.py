# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Has requests wait: Apache opens a file for each, and whoever opens a named pipe waits for its other end.

The gate opens by itself, whatever becomes of the controller; and it lies in memory, so that no boot finds it closed.
"""

from __future__ import annotations

import os
import subprocess
import sys
import time
from pathlib import Path

# Less than nginx waits for Apache.
LONGEST_S = 45
_LATE_S = 30
# A file takes the pipe's place, for Apache fails where a gate has gone that it has just seen. Who has found the pipe a
# moment before still needs its other end.
_OPEN = """
import os, signal, sys, time
when, gate, since, *link = sys.argv[1:]
signal.signal(signal.SIGTERM, signal.SIG_IGN)
signal.signal(signal.SIGHUP, signal.SIG_IGN)
time.sleep(max(0, float(when) - time.monotonic()))
if link:
    os.replace(*link)
if int(since) and os.stat(gate).st_mtime_ns == int(since):
    os.open(gate, os.O_RDWR)
    os.replace(gate + ".open", gate)
    time.sleep(5)
"""


def close(path: str, longer_s: float = 0) -> None:
    pipe = Path(f"{path}.closed")
    pipe.parent.mkdir(exist_ok=True)
    Path(f"{path}.open").touch(0o644)
    pipe.unlink(missing_ok=True)
    os.mkfifo(pipe, 0o644)
    _detach(LONGEST_S + longer_s, path, pipe.stat().st_mtime_ns)
    pipe.replace(path)


def is_kept(path: str) -> bool:
    """Tell whether it is closed, and not for longer than anybody would keep it so."""
    return abs(time.time() - _since(path) / 1e9) < LONGEST_S


def open_later(delay: float, path: str, *link: str) -> None:
    """Open it if it is closed, right after the first path of ``link`` has replaced the second."""
    _detach(delay, path, _since(path), *link)


def reopen(path: str) -> None:
    end = time.monotonic() + _LATE_S
    if _since(path):
        open_later(0, path)
    while _since(path) and time.monotonic() < end:
        time.sleep(0.05)


def _since(path: str) -> int:
    return os.stat(path).st_mtime_ns if Path(path).is_fifo() else 0


def _detach(delay: float, *arguments: object) -> None:
    """It outlives the module and its connection."""
    command = [sys.executable, "-I", "-S", "-c", _OPEN, *map(str, (time.monotonic() + delay, *arguments))]
    nowhere = subprocess.DEVNULL
    subprocess.run(["setsid", "--fork", *command], stdin=nowhere, stdout=nowhere, stderr=nowhere, cwd="/", check=True)
