# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A network namespace of the lab, in which all its traffic stays."""

from __future__ import annotations

import os
import signal
import subprocess
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from ..report import LabError, wait_for
from .processes import reap


def exists(name: str) -> bool:
    """Tell whether a namespace is there."""
    return Path("/run/netns", name).exists()


def inside(name: str) -> list[str]:
    """Return the words that run a command in a namespace."""
    return ["ip", "netns", "exec", name]


def make(name: str, network: Iterable[str]) -> None:
    """Make a namespace, and in it a ``network``: arguments of ``ip``, one call each.

    Raises:
        LabError: ip has refused one.
    """
    for call in (f"netns add {name}", *(f"-n {name} {one}" for one in ("link set lo up", *network))):
        done = subprocess.run(["ip", *call.split()], capture_output=True, text=True, check=False)
        if done.returncode:
            raise LabError(f"ip {call}: {done.stderr.strip()}")


def remove(name: str) -> None:
    """Remove a namespace with whatever runs in it, which is ours: a guest's processes, relays half-way."""
    if exists(name):
        wait_for("the end of the namespace's processes", lambda: _emptied(name), 20)
        subprocess.run(["ip", "netns", "delete", name], check=True)


def _emptied(name: str) -> bool:
    done = subprocess.run(["ip", "netns", "pids", name], capture_output=True, text=True, check=False)
    for pid in map(int, done.stdout.split()):
        with suppress(ProcessLookupError):  # it may be on its way out
            os.kill(pid, signal.SIGKILL)
        reap(pid)
    return not done.stdout.split()
