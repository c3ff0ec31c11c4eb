# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A director's note of the one run that may change the cluster.

It lies in memory, and ends by itself: no run that has died keeps others out for long.
"""

from __future__ import annotations

import fcntl
import json
import os
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import IO, Any

FILE = "/run/ha-web-claim"
LEASE_S = 600
Run = Mapping[str, Any]


def take(path: str, run: Run, seconds: float, ended: str = "") -> dict[str, Any]:
    """Claim or renew for ``run``, unless another than ``ended`` holds the claim; return that one, with what is left."""
    with _locked(path) as (file, held):
        left = held.get("until", 0) - time.monotonic()
        if left > 0 and held["id"] not in (run["id"], ended):
            return {**held, "left": left}
        file.truncate(0)
        json.dump({**run, "until": time.monotonic() + seconds}, file)
        return {}


def is_held(path: str) -> bool:
    """Never on a host that is no director."""
    if not os.path.exists(path):
        return False
    with _locked(path) as (_file, held):
        return bool(held.get("until", 0) > time.monotonic())


def give_up(path: str, run: Run) -> None:
    with _locked(path) as (file, held):
        if held.get("id") == run["id"]:
            file.truncate(0)


@contextmanager
def _locked(path: str) -> Iterator[tuple[IO[str], dict[str, Any]]]:
    with open(os.open(path, os.O_RDWR | os.O_CREAT | os.O_APPEND, 0o600), "a+", encoding="utf-8") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        file.seek(0)
        yield file, json.loads(file.read() or "{}")
