# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a host knows of its own updates. It outlasts a reboot and a power loss, and the others read it as metrics."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import asdict, dataclass, field, fields
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import make_folder, replace_anyway
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import TEXTFILES, gauge, metric, publish

FILE = "/var/lib/ha-web/updates/state.json"
# The phases of a host's turn, in their order, and where it ends if that goes wrong.
LEAVING, INSTALLING, REBOOTING, RETURNING, STOPPED = "leaving", "installing", "rebooting", "returning", "stopped"
_TIMES = {
    "checked": "When the host last looked for updates.",
    "refreshed": "When its package lists were last refreshed.",
    "security_due": "From when its pending security updates are overdue.",
    "reboot_due": "From when its reboot is overdue.",
    "finished": "The start of the last window in which it has had its turn.",
    "installed": "When a window has last changed it.",
}


@dataclass
class State:
    checked: float = 0
    refreshed: float = 0
    refresh_error: str = ""
    debian: str = ""
    other_release: str = ""
    pending: int = 0
    security: list[str] = field(default_factory=list)
    security_due: float = 0
    reboot: str = ""
    reboot_due: float = 0
    window: str = ""
    finished: float = 0
    installed: float = 0
    phase: str = ""
    # Why it has stopped, waits, or has passed its turn.
    problem: str = ""
    # Of the turn: its window, its start, and what was wrong before it.
    opened: float = 0
    began: float = 0
    excused: list[str] = field(default_factory=list)

    def save(self) -> None:
        make_folder(os.path.dirname(FILE))
        replace_anyway(FILE, json.dumps(asdict(self)))
        publish(f"{TEXTFILES}/ha_web_updates.prom", "".join(self.figures()))

    def figures(self) -> Iterator[str]:
        texts = ("window", "phase", "problem", "reboot", "refresh_error", "debian", "other_release")
        labels = {**{name: getattr(self, name) for name in texts}, "security": " ".join(self.security[:4])}
        yield metric("ha_web_updates_info", "gauge", "The state of this host's updates.", [(labels, 1)])
        yield gauge("ha_web_updates_pending", "Packages that have a newer version.", self.pending)
        yield gauge("ha_web_updates_security", "Those of them that are security updates.", len(self.security))
        for name, meaning in _TIMES.items():
            yield gauge(f"ha_web_updates_{name}_timestamp_seconds", meaning, int(getattr(self, name)))


def load() -> State:
    known = {one.name for one in fields(State)}
    with suppress(FileNotFoundError):
        return State(**{key: one for key, one in json.loads(Path(FILE).read_bytes()).items() if key in known})
    return State()
