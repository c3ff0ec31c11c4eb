# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Fails if a daemon of this host does not stay up: ha-web steady

To systemd a start has succeeded when the program runs, however soon that ends. This waits only for young processes.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable

from ..exporter.restarts import Daemon, Loops, daemons, printed
from ..exporter.units import glob_of
from ..settings import load

# How long a daemon must have run: after a start, and after a restart by systemd.
_STARTED_S, _RESTARTED_S = 10, 30
_WAIT_S = 60


def unsteady(
    look: Callable[[], Iterable[Daemon]],
    loops: Loops,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> list[str]:
    """Return those that end twice while it waits, or have not settled by its end."""
    first: dict[str, int] = {}
    deadline = clock() + _WAIT_S
    while True:
        found, now = list(look()), clock()
        looping = loops.look(found, now)
        if twice := [one.name for one in found if one.restarts - first.setdefault(one.name, one.restarts) > 1]:
            return twice
        young = [one for one in found if now - one.started < (_RESTARTED_S if one.restarts else _STARTED_S)]
        unsettled = looping | {one.name for one in found if one.waits or one in young}
        if not unsettled or now > deadline:
            return [one.name for one in found if one.name in unsettled and (one.restarts or one.waits)]
        sleep(1)


def main() -> str | None:
    globs = [glob_of(one) for one in load()["units"]]
    faults = [
        f"{name} ends and is started again, time after time. Mend the cause, and run site again. Its journal ends:\n"
        + printed("journalctl", f"--unit={name}", "--lines=12", "--output=cat")
        for name in unsteady(lambda: daemons(globs), Loops())
    ]
    return "\n".join(faults) or None
