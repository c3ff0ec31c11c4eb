# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a daemon tells systemd: sd_notify(3)."""

from __future__ import annotations

import os
import socket
import time
from contextlib import suppress


class Notifier:
    """Does nothing outside a unit. It takes its variables out of the environment, or systemctl would report too."""

    def __init__(self) -> None:
        self.environment = dict(os.environ)
        self._socket = os.environ.pop("NOTIFY_SOCKET", "")
        # Each message wakes systemd.
        self._every_s = min(int(os.environ.pop("WATCHDOG_USEC", "0")) / 3e6, 60)
        self._due, self._status = 0.0, ""

    def ready(self, status: str) -> None:
        """systemd drops a message of more than 4096 bytes."""
        if status != self._status and self._send(f"READY=1\nSTATUS={status[:2000]}"):
            self._status = status

    def alive(self) -> None:
        """Feed the watchdog. Call it from the loop that does the work, as often as that turns."""
        if self._every_s and (now := time.monotonic()) >= self._due and self._send("WATCHDOG=1"):
            self._due = now + self._every_s

    def _send(self, message: str) -> bool:
        """A busy systemd holds nobody up: the next call tries again."""
        with suppress(OSError), socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK) as line:
            return bool(line.sendto(message.encode(), self._socket))
        return False
