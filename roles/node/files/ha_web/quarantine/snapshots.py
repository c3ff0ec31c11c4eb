# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether this host's system disk or bricks have been restored from a snapshot."""

from __future__ import annotations

import os
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs.layout import PREFIX
from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import GENERATION, STANDING, standing

from ..storage.bricks import brick_pids
from .generations import Counter, Generation, Letter, Witness

SYSTEM, SYSTEM_COUNTER = "system", "/var/lib/ha-web-quarantine/generation"
_REMEMBERED = "/var/lib/ha-web-quarantine/others.json"
# After a boot: the wait for a host that is off, and for one that is on and says nothing.
_OFF_S, _MUTE_S = 3, 30


def brick_counters(root: str) -> dict[str, str]:
    """Return their paths by volume."""
    bricks = [one.parent for one in Path(root).glob(f"{PREFIX}*/.glusterfs")] if root else []
    return {brick.name: str(brick / GENERATION) for brick in bricks}


class Snapshots:
    """``letters`` are the last of each host. The methods that advance and save run in threads."""

    def __init__(self, root: str, peers: Mapping[str, str], letters: Mapping[str, Letter]) -> None:
        self._root, self._peers, self._letters = root, peers, letters
        self.witness = Witness(_REMEMBERED, list(peers.values()))
        self._system, self._bricks = Counter(SYSTEM_COUNTER), dict[str, Counter]()
        # After a restart of this service its last word holds until the disks have been read.
        before = standing()
        self._unread = {SYSTEM, PREFIX}
        self._outdated_before = before.outdated_disks
        self.verified = before.verified if os.path.exists(STANDING) else not os.path.exists(SYSTEM_COUNTER)
        self._vouched, self._alone_at = self.verified, 0.0
        self._bricks_run = self.verified and bool(brick_pids())

    def advance_system(self) -> None:
        with suppress(OSError):
            self._system.advance(self._remembered(SYSTEM))
        self._unread.discard(SYSTEM)

    def advance_bricks(self) -> None:
        """Their disk may be mounted or exchanged at any time while none runs."""
        run = bool(brick_pids())
        self._bricks_run &= run
        found = {name: self._bricks.get(name) or Counter(path) for name, path in brick_counters(self._root).items()}
        for name, counter in found.items():
            with suppress(OSError):
                counter.advance(self._remembered(name))
        self._bricks, self._bricks_run = found, run
        self._unread.discard(PREFIX)

    def outdated(self) -> list[str]:
        before = [one for one in self._outdated_before if one.startswith(tuple(self._unread))]
        return sorted({*before, *(x for x, one in self._counters().items() if one.is_outdated(self._remembered(x)))})

    def verify(self, answering: Collection[str], now: float) -> None:
        """A host alone may serve pages in the end. Its bricks can wait: they have no quorum."""
        self._alone_at = self._alone_at if answering else now
        awaited = self._peers if now - self._alone_at < _OFF_S else answering
        self._vouched |= self._letters.keys() >= set(awaited) or now - self._alone_at > _MUTE_S
        self._vouched |= bool(self._letters) and now > _MUTE_S
        self.verified |= (self._vouched and SYSTEM not in self._unread) or (now > _MUTE_S and not answering)

    def bricks_may_serve(self) -> bool:
        return self._vouched and self._bricks_run and set(self.outdated()) <= {SYSTEM}

    def answer(self, peer: str) -> Letter:
        """Nobody hears of a new generation before that has been compared with what they remember."""
        address, letter = self._peers[peer], self._letters.get(peer)
        own = {name: one.durable for name, one in self._counters().items() if one.durable}
        self.witness.hear(address, letter.own if letter else {})
        return Letter(own if letter and not self.outdated() else {}, self.witness.remembered[address])

    def _counters(self) -> dict[str, Counter]:
        return {SYSTEM: self._system, **self._bricks}

    def _remembered(self, disk: str) -> list[Generation]:
        return [one.remembered[disk] for one in list(self._letters.values()) if disk in one.remembered]
