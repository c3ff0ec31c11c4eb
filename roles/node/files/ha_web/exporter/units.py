# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether the systemd units of a node's tiers run."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from fnmatch import fnmatchcase

from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import metric

from .restarts import Loops, daemons, properties, systemctl

GRACE_S = 15.0  # a restart is no fault
_CALM_S = 60  # between two looks at the counts of restarts, which are costly, while none has risen
_SUFFIXES = (".service", ".socket", ".target", ".timer", ".mount", ".path")


def glob_of(pattern: str) -> str:
    return pattern if pattern.endswith(_SUFFIXES) else f"{pattern}.service"


def looping_in(metrics: str) -> set[str]:
    return set(re.findall(r'ha_web_unit_restarting\{unit="(.*)"\}', metrics))


class Units:
    """Watches units by their patterns. Of several units that match a pattern, one must run."""

    def __init__(self, patterns: Sequence[str], ask: Callable[..., str] = systemctl) -> None:
        self._globs = {one: glob_of(one) for one in patterns}
        self._ask = ask
        self.inactive_since: dict[str, float] = {}
        self._loops, self._due = Loops(), float("-inf")

    def metrics(self, now: float, grace_s: float = GRACE_S, looping: set[str] | None = None) -> str:
        """Return the state of each unit that is in use. It looks for loops unless it is told which are ``looping``."""
        found = self._in_use()
        inactive = [pattern for pattern, (_name, active, _activating) in found.items() if not active]
        booting = (
            grace_s and inactive and self._ask("is-system-running").strip() in ("initializing", "starting", "stopping")
        )
        self.inactive_since = {one: now if booting else self.inactive_since.get(one, now) for one in inactive}
        if looping is None:
            looping = set() if booting else self._looping(now, bool(inactive))
        samples = []
        for pattern, (name, active, _activating) in found.items():
            state = "running" if active else "starting" if now - self.inactive_since[pattern] < grace_s else "stopped"
            state = "restarting" if name in looping and state != "stopped" else state
            samples.append(({"pattern": pattern, "unit": name, "state": state}, 1))
        states = metric("ha_web_unit_state", "gauge", "The state of a unit that the node's tiers need.", samples)
        loops = [({"unit": name}, 1) for name in sorted(looping)]
        states += metric("ha_web_unit_restarting", "gauge", "A daemon that ends time after time.", loops)
        busy = [({"unit": name}, 1) for name, _active, activating in found.values() if activating]
        return states + metric("ha_web_unit_activating", "gauge", "A unit whose program runs and is not ready.", busy)

    def _looping(self, now: float, suspect: bool) -> set[str]:
        if not suspect and now < self._due and self._loops.is_calm(now):
            return set()
        self._due = now + _CALM_S
        return self._loops.look(daemons(self._globs.values(), self._ask), now)

    def _in_use(self) -> dict[str, tuple[str, bool, bool]]:
        if not self._globs:
            return {}
        # To show a unit costs systemd as much as to list them all.
        listed = self._ask("list-units", "--state=active", "--plain", "--no-legend", "--", *self._globs.values())
        found = {
            pattern: (name.removesuffix(".service"), True, False)
            for name, *_states in map(str.split, listed.splitlines())
            for pattern, glob in self._globs.items()
            if fnmatchcase(name, glob)
        }
        if not (others := [glob for pattern, glob in self._globs.items() if pattern not in found]):
            return found
        shown = self._ask("show", "--property=Id,Names,UnitFileState,ActiveState,SubState", "--", *others)
        for unit in properties(shown):
            active = unit.get("ActiveState") in ("active", "reloading", "refreshing")
            # A role that has no work on a node does not install its unit, or disables it.
            if not active and unit.get("UnitFileState", "") in ("", "disabled"):
                continue
            for pattern, glob in self._globs.items():
                if any(fnmatchcase(name, glob) for name in unit["Names"].split()) and (active or pattern not in found):
                    found[pattern] = (unit["Id"].removesuffix(".service"), active, unit.get("SubState") == "start")
        return found
