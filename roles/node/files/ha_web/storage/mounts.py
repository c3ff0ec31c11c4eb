# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Asks, mounts and unmounts a share. Each call ends in time, whatever its server does."""

from __future__ import annotations

import errno
import os
import socket
import subprocess
import threading
from collections.abc import Callable
from contextlib import suppress
from queue import Empty, SimpleQueue

from .decisions import SILENT, THERE, Share

_TYPES = (b"nfs", b"fuse.glusterfs ", b"ceph ")
_MOUNT_S = 12
_BUSY = 32  # umount's exit code


def mount_id(share: Share) -> bytes:
    """Return the kernel's number of its mount; nothing where it has none."""
    with open("/proc/self/mountinfo", "rb", buffering=0) as file:
        lines = file.read().splitlines()
    path = os.fsencode(share.path)
    own = (line for line in reversed(lines) if path in line and line.split()[4] == path)
    return next((line.split()[0] for line in own if line.partition(b" - ")[2].startswith(_TYPES)), b"")


def reach(share: Share) -> int:
    """Ask its server, whatever is cached, and return its owner. This alone may wait for ever. Raises OSError."""
    owner = 0
    # A refusal is an answer.
    with suppress(PermissionError):
        owner = os.stat(share.path).st_uid if share.replicated or share.uid else 0
    if share.replicated:
        # One brick would tell the file system's size; to enter a folder takes a quorum.
        os.chdir(share.path)
        os.chdir("/")
    else:
        os.statvfs(share.path)
    return owner


class Probe:
    """Asks in a thread, and not again before it has the answer."""

    def __init__(self, question: Callable[[], object]) -> None:
        self._orders: SimpleQueue[bool] = SimpleQueue()
        self._answers: SimpleQueue[int] = SimpleQueue()
        self._waiting = False
        threading.Thread(target=self._work, args=(question,), daemon=True).start()

    def ask(self, seconds: float) -> int:
        if not self._waiting:
            self._orders.put(True)
        try:
            answer = self._answers.get(timeout=seconds)
        except Empty:
            answer = SILENT
        self._waiting = answer == SILENT
        return answer

    def close(self) -> None:
        self._orders.put(False)

    def _work(self, question: Callable[[], object]) -> None:
        while self._orders.get():
            try:
                question()
                self._answers.put(THERE)
            except OSError as error:
                self._answers.put(error.errno or errno.EIO)


def port_state(server: str, port: int, seconds: float) -> str:
    """Return open, closed or silent."""
    try:
        socket.create_connection((server, port), seconds).close()
    except OSError as error:
        return "closed" if isinstance(error, ConnectionRefusedError) else "silent"
    return "open"


def client_runs(share: Share) -> bool:
    """Of a replicated share."""
    return _run(_MOUNT_S, "pgrep", "--full", "--", f"--volfile-id=[/]ha-web-{share.name.replace('.', '_')} ") != 1


def mount(share: Share) -> bool:
    """A slow one goes on by itself. The unit's journal says why one fails."""
    return not _run(_MOUNT_S, "systemctl", "start", share.unit) and bool(mount_id(share))


def unmount(share: Share, seconds: float, *options: str) -> int:
    return _run(seconds, "umount", "--internal-only", "--no-canonicalize", *options, share.path)


def detach(share: Share, seconds: float) -> None:
    """--force ends only the calls under way, and nothing reaches a share after --lazy. Closing a file takes several."""
    for _attempt in range(10):
        if unmount(share, seconds, "--force") != _BUSY:
            break
    if mount_id(share):
        unmount(share, seconds, "--force", "--lazy")


def _run(seconds: float, *command: str) -> int:
    """Python's own time-out would wait for a process that cannot be killed."""
    limited = ["timeout", "--kill-after=1", str(seconds), *command]
    return subprocess.call(limited, cwd="/", stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
