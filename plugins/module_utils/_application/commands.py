# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Shell commands of an application: in a release's folder, with the user and the environment of its PHP."""

from __future__ import annotations

import fcntl
import hashlib
import os
import pwd
from contextlib import suppress
from pathlib import Path

from .._atomic_write import replace
from .disk import run
from .folders import Folders
from .model import SHELL_ENVIRONMENT, Application, ReleaseError
from .shell import environment

# For timeout, which the command can stop: they have one user.
_GRACE_S = 15
_BUSY = "a command of an earlier run is still running. Try again when it has ended."


class Commands:
    """Each method may raise ReleaseError or OSError."""

    def __init__(self, application: Application, controlled: bool = True) -> None:
        """Those of the controller have a lock of their own."""
        self._application = application
        self._lock = Path(f"{application.gate}.{'lock' if controlled else 'service-lock'}")

    def refuse_busy(self) -> None:
        """Stop at a command that has outlived its run."""
        with suppress(FileNotFoundError), self._lock.open() as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
            except BlockingIOError:
                raise ReleaseError(_BUSY) from None

    def hook(self, key: str, release: str) -> str:
        """Run the command of this key, and return its last lines."""
        try:
            said = self.run(getattr(self._application, key), release, installs=key == "install")
        except ReleaseError as error:
            stays = "" if key == "each" else " What it has done to the database is not undone."
            raise ReleaseError(f"the command {key} has failed.{stays} Output: {error}") from None
        if key == "each":
            os.makedirs(self._application.state(release), exist_ok=True)
            replace(f"{self._application.state(release)}/each", self._inputs(release), 0o600)
        return said

    def each_is_due(self, release: str) -> bool:
        """It caches the configuration, so it runs again when that has changed."""
        if not self._application.each:
            return False
        with suppress(OSError):
            return Path(self._application.state(release), "each").read_text("utf-8") != self._inputs(release)
        return True

    def run(self, command: str, release: str, lines: int = 20, installs: bool = False) -> str:
        application, user = self._application, Folders(self._application).user()
        # The first shell holds the lock as its input: also when the run dies, and not for what the command leaves.
        shell = ["sh", "-c", '"$@" </dev/null; exit', "-", "timeout", "--verbose", "--kill-after=5"]
        known = {**SHELL_ENVIRONMENT, "HOME": pwd.getpwuid(user.uid).pw_dir}
        known |= environment(application, release, user.gid)
        self._lock.parent.mkdir(exist_ok=True)
        self._lock.touch(0o600)
        with self._lock.open() as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            try:
                said = run(
                    [*shell, str(application.once_timeout), "sh", "-ec", command],
                    lines,
                    application.once_timeout + _GRACE_S,
                    stdin=lock,
                    start_new_session=True,
                    cwd=application.folder(release),
                    env={**(application.install_env if installs else {}), **known},
                    user=user.uid,
                    group=user.gid,
                    extra_groups=user.groups if user.uid != os.getuid() else None,
                )
            except ReleaseError as error:
                raise ReleaseError(application.masked(str(error))) from None
        return application.masked(said)

    def _inputs(self, release: str) -> str:
        application = self._application
        files = [Path(application.folder(release), path).read_bytes() for path in sorted(application.files)]
        given = [sorted(one.items()) for one in (application.env, application.links_in(release))]
        return hashlib.sha256(ascii((application.each, files, given)).encode()).hexdigest()
