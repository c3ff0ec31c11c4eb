# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Any other provider, by two shell scripts of the user."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from contextlib import suppress

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded

from ..election import NOBODY
from .base import MOVE_S, ApiError, Provider

# The shell's, for a syntax error and for a command that it cannot run.
_BROKEN = (2, 126, 127)


class Api(Provider):
    def _run(self, hook: str, seconds: float = 0) -> str:
        """The script is on no command line, and its errors go to the journal alone: both may hold secrets."""
        variables = {
            "HA_WEB_HOOK": self.api[hook],
            "HA_WEB_FLOATING_ADDRESS": self.address,
            "HA_WEB_HOST": self.host,
            "HA_WEB_PUBLIC_ADDRESS": self.own["public_address"],
            "HA_WEB_TOKEN": self.api.get("token", ""),
        }
        shell = ["/bin/bash", "-o", "pipefail", "-ec", 'eval "$HA_WEB_HOOK"', hook]
        with (
            self.call(seconds),
            subprocess.Popen(
                shell,
                env={**os.environ, **variables},
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                start_new_session=True,
            ) as process,
        ):
            try:
                output, errors = _bounded.tails(process, process.stdout, process.stderr)
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGKILL)
        if code := process.returncode:
            print(self.masked(errors)[-2000:], end="", file=sys.stderr, flush=True)
            raise ApiError(f"the hook {hook} exits with {code}", lasting=code in _BROKEN)
        return output.strip().strip('"')

    def where(self) -> str:
        if (said := self._run("where")).lower() in ("", "null", "none"):
            return NOBODY
        return next((str(one) for one in self.directors if one.lower() == said.lower()), self.director_with(said))

    def identity(self) -> str:
        return str(self.host)

    def assign(self) -> None:
        self._run("assign", MOVE_S)
