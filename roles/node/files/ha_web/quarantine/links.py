# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Measures the links to the other hosts by pings, which a kernel answers however busy its host is."""

from __future__ import annotations

import os
import socket
import struct
import time
from collections import deque
from collections.abc import Collection, Mapping
from contextlib import suppress
from math import inf

from .model import BROKEN, Gauge, Reading, Symptom

# In pings: the time for an answer, how many are judged together, and how many make a host silent.
_PATIENCE, _WINDOW, _SILENT = 4, 20, 15
# Every tenth is as large as the link allows.
_LARGE_EVERY, _LARGEST = 10, 1500
_LOSS, _DELAY_S = 0.1, 0.05
_FLAPPING_S = 20
# So many pings lost in a row are a pause, as virtual machines make them, unless the last one is more recent than this.
_PAUSE, _PAUSES_APART_S = range(8, 35), 5
_ECHO = struct.Struct("!BBHHH")
_SO_TIMESTAMP, _IP_MTU, _SOL_RAW, _ICMP_FILTER = 29, 14, 255, 1


class Link:
    """Nothing here asks anybody. One that has never worked may be filtered, and is not judged."""

    def __init__(self) -> None:
        self._trips: deque[float] = deque(maxlen=_WINDOW)
        self._gauge = Gauge(0)
        self._best_s, self._large_worked = inf, False
        self.lost = self._large_lost = 0
        self._returned_at, self._flapped_at, self._paused_at = (-inf, -inf), -inf, -inf

    @property
    def known(self) -> bool:
        return self._best_s < inf

    @property
    def silent(self) -> bool:
        return self.lost >= _SILENT

    def add(self, trip_s: float, large: bool, now: float) -> None:
        """The round trip of a lost ping is infinite."""
        if large:
            self._large_worked |= trip_s < inf
            self._large_lost = self._large_lost + 1 if trip_s == inf and self._large_worked and not self.lost else 0
            return
        if self.silent and self.known and trip_s < inf:
            self._flapped_at = now if now - self._returned_at[0] < 2 * _FLAPPING_S else self._flapped_at
            self._returned_at = self._returned_at[1], now
        if self.lost in _PAUSE and trip_s < inf:
            self._end_pause(now)
        self._best_s = min(self._best_s, trip_s)
        self.lost = self.lost + 1 if trip_s == inf else 0
        self._trips.append(trip_s)

    def symptom(self, heard: bool, now: float) -> Symptom:
        """What was lost while the other end was dead says nothing of the link."""
        if not heard or not self.known:
            self._trips.clear()
            self._gauge = self._gauge if self._flaps(now) else Gauge(now)
        return self._gauge.add(self._reading(now), now)

    def _end_pause(self, now: float) -> None:
        """In the window its pings would count as loss for two seconds more, which is long enough for a quarantine."""
        while now - self._paused_at > _PAUSES_APART_S and self._trips and self._trips[-1] == inf:
            self._trips.pop()
        self._paused_at = now

    def _flaps(self, now: float) -> bool:
        return now - self._flapped_at < _FLAPPING_S

    def _reading(self, now: float) -> Reading:
        answered = [one for one in self._trips if one < inf]
        loss = (len(self._trips) - len(answered)) / _WINDOW
        return max(
            Reading(loss / _LOSS, "loses packets" if answered else "is cut, in one direction or both"),
            Reading((min(answered) - self._best_s) / _DELAY_S if answered else 0, "delays packets"),
            Reading(BROKEN * (self._large_lost > 2 and not loss), "loses large packets"),
            Reading(2 * BROKEN * self._flaps(now), "comes and goes"),
        )


class Links:
    def __init__(self, peers: Mapping[str, str]) -> None:
        self._peers, self._links = peers, {name: Link() for name in peers}
        self._line = socket.socket(socket.AF_INET, socket.SOCK_RAW | socket.SOCK_NONBLOCK, socket.IPPROTO_ICMP)
        self._line.setsockopt(socket.SOL_SOCKET, _SO_TIMESTAMP, 1)
        # Only replies.
        self._line.setsockopt(_SOL_RAW, _ICMP_FILTER, ~1)
        self._id, self._number = int.from_bytes(os.urandom(2), "big"), 0
        self._rounds: deque[tuple[int, dict[str, float]]] = deque()
        self._answered_at: dict[tuple[str, int], float] = {}

    def ping(self, now: float) -> None:
        self._receive()
        if len(self._rounds) == _PATIENCE:
            number, sent = self._rounds.popleft()
            for name, at in sent.items():
                trip_s = max(self._answered_at.pop((self._peers[name], number)) - at, 0)
                self._links[name].add(trip_s, not number % _LARGE_EVERY, now)
        self._number = (self._number + 1) % 60000
        self._rounds.append((self._number, {name: self._send(address) for name, address in self._peers.items()}))

    def symptoms(self, heard: Collection[str], now: float) -> dict[str, Symptom]:
        found = {name: one.symptom(name in heard, now) for name, one in self._links.items()}
        return {name: one for name, one in found.items() if self._links[name].known}

    def silent(self) -> list[str]:
        return [name for name, one in self._links.items() if one.silent and one.known]

    def answering(self) -> list[str]:
        return [name for name, one in self._links.items() if one.known and not one.silent]

    def lost_all_at_once(self) -> bool:
        """Then this host is probably the one that is cut off."""
        lost = [one.lost for one in self._links.values()]
        return len(self.silent()) == len(lost) and max(lost) - min(lost) < _WINDOW

    def _send(self, address: str) -> float:
        self._answered_at[address, self._number] = inf
        header = _ECHO.pack(8, 0, 0xFFFF - (0x800 + self._id + self._number) % 0xFFFF, self._id, self._number)
        with suppress(OSError):
            padding = 0 if self._number % _LARGE_EVERY else min(_mtu(address), _LARGEST) - 28
            self._line.sendto(header + bytes(padding), (address, 0))
        return time.time()

    def _receive(self) -> None:
        with suppress(OSError, struct.error):
            for _reply in range(1000):
                packet, stamps, _flags, (address, _port) = self._line.recvmsg(68, 64)
                *_header, sender, number = _ECHO.unpack_from(packet, 4 * (packet[0] & 15))
                if sender == self._id and (address, number) in self._answered_at:
                    seconds, microseconds = struct.unpack("ll", stamps[0][2])
                    self._answered_at[address, number] = seconds + microseconds / 1e6


def _mtu(address: str) -> int:
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as line:
        line.connect((address, 9))
        return line.getsockopt(socket.IPPROTO_IP, _IP_MTU)
