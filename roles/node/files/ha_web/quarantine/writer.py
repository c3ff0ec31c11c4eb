# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Keeps a member from taking the database's VIP while the writer lives, and only its adverts do not arrive."""

from __future__ import annotations

import socket
from collections.abc import Collection, Sequence
from contextlib import suppress
from math import inf

from ansible_collections.lvs.ha_web.plugins.module_utils._galera.layout import FIGURES, TRACK_FILE

from ..database.vip import holds
from ..files import text

# For so long a writer's word counts. With VRRP's own wait, that is less than Galera needs to go on without it.
CLAIM_S = 1.5
# keepalived waits for more than three.
_MISSED_ADVERTS = 1.6
_VRRP = 112


class Guard:
    """Nothing here asks anybody."""

    def __init__(self, host: str, members: Sequence[str]) -> None:
        self._before = members[: members.index(host)]
        self._due = -inf
        self._alone_at = 0.0

    def hear(self, priority: int, interval_s: float, now: float) -> None:
        """With the priority 0 a writer hands over, while its word may still be going round."""
        self._due = now + (_MISSED_ADVERTS * interval_s if priority else CLAIM_S)

    def holds_back(self, writes: bool, others: Collection[str], now: float) -> bool:
        """Should there be two writers all the same, the later of the members gives way."""
        if not writes or not any(one in self._before for one in others):
            self._alone_at = now
        return now - self._alone_at > CLAIM_S if writes else bool(others) and now > self._due


class Writer:
    def __init__(self, host: str, members: Sequence[str], vip: str) -> None:
        self._vip, self._guard = vip, Guard(host, members)
        self._line = socket.socket(socket.AF_INET, socket.SOCK_RAW | socket.SOCK_NONBLOCK, _VRRP)
        self.writes = False

    def look(self) -> None:
        self.writes = holds(self._vip) and text(TRACK_FILE).strip() == "0"

    def holds_back(self, others: Collection[str], cut_off: bool, now: float) -> bool:
        """Galera takes longer to find that it is cut off. It goes on alone only if the others have left in order."""
        with suppress(OSError):
            for _advert in range(1000):
                advert = self._line.recv(32)[20:]
                if advert[8:] == socket.inet_aton(self._vip):
                    version_3 = advert[0] >> 4 == 3
                    self._guard.hear(
                        advert[2], int.from_bytes(advert[4:6], "big") / 100 if version_3 else advert[5], now
                    )
        outvoted = cut_off and "\nha_web_database_votes 1\n" not in text(FIGURES)
        return self._guard.holds_back(self.writes, others, now) or outvoted
