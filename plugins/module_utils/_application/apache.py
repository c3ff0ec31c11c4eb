# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Apache takes its new configuration, and ends what it did by the old one."""

from __future__ import annotations

import time
from contextlib import suppress
from pathlib import Path

from .disk import run

# A request that takes longer must not keep all others waiting.
_LONGEST_S = 8


def reload() -> None:
    """Return when it has only new workers."""
    master = run(["systemctl", "show", "--value", "--property=MainPID", "apache2"]).strip()
    old = _children(master)
    run(["systemctl", "reload", "apache2"])
    end = time.monotonic() + _LONGEST_S
    while time.monotonic() < end and (not (now := _children(master)) or now & old):
        time.sleep(0.2)


def _children(parent: str) -> set[str]:
    found = set()
    for file in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError, IndexError):
            state, its_parent = file.read_bytes().rpartition(b")")[2].decode().split()[:2]
            if its_parent == parent and state != "Z":
                found.add(file.parent.name)
    return found
