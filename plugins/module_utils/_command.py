# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Runs a program whose output matters.

Ansible's run_command drops what a program writes as it ends after a silent second, as happens on a busy host.
"""

from __future__ import annotations

import os
import subprocess
from collections.abc import Sequence
from typing import BinaryIO


def run(command: Sequence[str], **environment: str) -> tuple[int, str, str]:
    """Return its exit code, output and errors, in English. A daemon that it leaves behind is not waited for."""
    # Not pipes, which a daemon keeps open, nor files on a disk that may be full.
    with open(os.memfd_create("output"), "a+b") as output, open(os.memfd_create("errors"), "a+b") as errors:
        settings = {**os.environ, "LC_ALL": "C", **environment}
        done = subprocess.run(
            command, env=settings, stdin=subprocess.DEVNULL, stdout=output, stderr=errors, check=False
        )
        return done.returncode, _text(output), _text(errors)


def output_of(*command: str) -> str:
    """Raise OSError if it fails."""
    code, output, errors = run(command)
    if code:
        raise OSError(f"{' '.join(command)} says: {errors.strip()}")
    return output


def _text(file: BinaryIO) -> str:
    file.seek(0)
    return file.read().decode(errors="surrogateescape")
