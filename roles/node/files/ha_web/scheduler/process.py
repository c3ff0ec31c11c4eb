# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A user's command with all that it starts. Its output goes to the journal, and the end of it is kept."""

from __future__ import annotations

import grp
import os
import pwd
import re
import signal
import subprocess
import sys
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import IO

from ansible_collections.lvs.ha_web.plugins.module_utils._application import secret, shell
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import SHELL_ENVIRONMENT, Application

_LINES, _CHARACTERS = 20, 2000
_POLL_S = 0.1
# The journal takes it for the line's level, and writes an emergency to all terminals.
_LEVEL = re.compile(r"^(?:[ \t\r]*<[0-9]+>)+")


class Process:
    """It starts at once, or raises OSError."""

    def __init__(
        self,
        command: str,
        user: str,
        told: Mapping[str, str],
        application: Application | None = None,
        release: str = "",
    ) -> None:
        try:
            account = pwd.getpwnam(application.user if application else user)
            gid = grp.getgrnam(application.group).gr_gid if application else account.pw_gid
        except KeyError as error:
            raise OSError(error.args[0]) from None
        environment = {**SHELL_ENVIRONMENT, "HOME": account.pw_dir, **told}
        if account.pw_uid == 0:
            environment["PATH"] = f"/usr/local/sbin:/usr/sbin:/sbin:{environment['PATH']}"
        self._shell = subprocess.Popen(
            ["sh", "-ec", command],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            start_new_session=True,
            cwd=application.folder(release) if application else "/",
            env=environment | (shell.environment(application, release, gid) if application else {}),
            user=account.pw_uid,
            group=gid,
            extra_groups=os.getgrouplist(account.pw_name, gid) if account.pw_uid != os.getuid() else None,
        )
        self._lines: deque[str] = deque(maxlen=_LINES)
        masked = secret.filled(application).masked if application else str
        self._reader = threading.Thread(target=self._read, args=(self._shell.stdout, masked), daemon=True)
        self._reader.start()

    def has_ended(self, seconds: float) -> bool:
        """Wait so long at most, also for what it has put into the background."""
        end = time.monotonic() + seconds
        while self._shell.poll() is None or self._signal(0):
            if time.monotonic() >= end:
                return False
            time.sleep(_POLL_S)
        return True

    def stop(self, seconds: float) -> None:
        """Ask it to end, and kill it after so long. One that hangs in its storage may outlast even that."""
        self._signal(signal.SIGTERM)
        if not self.has_ended(seconds):
            self._signal(signal.SIGKILL)
            self.has_ended(5)
        self._reader.join(2)

    def problem(self) -> str:
        """Return how it has failed; nothing where it has not."""
        status = self._shell.returncode or 0
        return f"was killed by signal {-status}" if status < 0 else f"ended with status {status}" if status else ""

    def output(self) -> str:
        """Return its last lines, when it has ended."""
        self._reader.join(2)
        return "".join(self._lines.copy()).strip()[-_CHARACTERS:]

    def _signal(self, number: int) -> bool:
        with suppress(ProcessLookupError):
            os.killpg(self._shell.pid, number)
            return True
        return False

    def _read(self, pipe: IO[bytes], masked: Callable[[str], str]) -> None:
        while line := pipe.readline(1 << 16):
            text = masked(line.decode(errors="replace").replace("\0", ""))
            self._lines.append(text)
            with suppress(OSError):
                os.write(sys.stdout.fileno(), _LEVEL.sub("", text).encode())


class Termination:
    """When systemd has asked this program to stop, by the monotonic clock; None until then."""

    at: float | None = None


@contextmanager
def termination() -> Iterator[Termination]:
    """Let SIGTERM be noted, and end nothing."""
    noted = Termination()
    before = signal.signal(signal.SIGTERM, lambda *_signal: setattr(noted, "at", noted.at or time.monotonic()))
    try:
        yield noted
    finally:
        signal.signal(signal.SIGTERM, before)
