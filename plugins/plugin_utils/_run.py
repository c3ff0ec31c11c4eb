# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""This run of ansible-playbook as others know it, and whether another one has ended."""

from __future__ import annotations

import getpass
import multiprocessing
import os
import socket
import uuid
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any


def this_run(unique: str) -> dict[str, Any]:
    """``unique`` is the same for all tasks of a run, and differs between runs."""
    pid = (multiprocessing.parent_process() or multiprocessing.current_process()).pid or 0
    user = "somebody"
    with suppress(KeyError, OSError):
        user = getpass.getuser()
    host = socket.gethostname()
    return {"id": f"{host} {unique}", "who": f"{user}@{host}", "machine": _machine(), "pid": pid, "born": _born(pid)}


def has_ended(run: Mapping[str, Any]) -> bool:
    """Tell whether it is known to have: only processes of this machine can be looked at."""
    return bool(run["machine"] == _machine()) and not _lives(run["pid"], run["born"])


def _machine() -> str:
    """Where the number of a process means the same. Containers have their own."""
    with suppress(OSError):
        boot = Path("/proc/sys/kernel/random/boot_id").read_text(encoding="ascii").strip()
        return f"{boot} {os.readlink('/proc/self/ns/pid')}"
    return f"{socket.gethostname()} {uuid.getnode()}"


def _born(pid: int) -> str:
    """When the process has begun, which tells it from a later one of its number; empty where nobody says."""
    with suppress(OSError):
        state, *fields = Path(f"/proc/{pid}/stat").read_text(encoding="utf-8").rpartition(") ")[2].split()
        return "ended" if state == "Z" else fields[18]
    return ""


def _lives(pid: int, born: str) -> bool:
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    except PermissionError:
        pass
    return _born(pid) in (born, "")
