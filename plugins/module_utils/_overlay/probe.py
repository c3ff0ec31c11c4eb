# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The round trip to a peer and the largest packet that reaches it, by pings within WireGuard.

Providers filter pings outside, and some drop large packets without a word.
"""

from __future__ import annotations

import os
import select
import socket
import struct
import time
from collections.abc import Iterable
from contextlib import suppress
from typing import Any

from .layout import PACKET_SIZES, WIREGUARD_OVERHEAD

_IP_MTU_DISCOVER, _DO_NOT_FRAGMENT, _IP_MTU = 10, 2, 14
_HEADERS, _SMALL = 28, 64
# WireGuard repeats a lost handshake after 5 s.
_ATTEMPTS, _WAIT_S = 24, 0.5
_ROUND_TRIPS, _ROUNDS = 20, 4


def link(tunnel_address: str, endpoint: str, port: int) -> dict[str, Any]:
    with suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP) as line:
        line.connect((tunnel_address, 0))
        if any(_ping(line, [_SMALL]) for _attempt in range(_ATTEMPTS)):
            times = [one for _trip in range(_ROUND_TRIPS) for one in _ping(line, [_SMALL]).values()]
            size = _SMALL
            for _round in range(_ROUNDS):
                size = max(_ping(line, [one for one in PACKET_SIZES if one > size]), default=size)
            most = _path_mtu(endpoint, port, size + WIREGUARD_OVERHEAD) - WIREGUARD_OVERHEAD
            size = max((one for one in PACKET_SIZES if one <= most), default=0)
            # The quickest tells the distance, the others the load.
            return {"round_trip_ms": round(1000 * min(times, default=_WAIT_S), 2), "size": size}
    return {"round_trip_ms": None, "size": 0}


def _path_mtu(endpoint: str, port: int, most: int) -> int:
    """As routers report it. They would fragment WireGuard's own packets, and the pings would not tell."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as line:
        line.setsockopt(socket.IPPROTO_IP, _IP_MTU_DISCOVER, _DO_NOT_FRAGMENT)
        line.connect((endpoint, port))
        for _round in range(_ROUNDS):
            line.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
            size = min(line.getsockopt(socket.IPPROTO_IP, _IP_MTU), most)
            with suppress(OSError):
                line.send(bytes(size - _HEADERS))
                if not select.select([line], [], [], _WAIT_S)[0]:
                    break
        return min(line.getsockopt(socket.IPPROTO_IP, _IP_MTU), most)


def _ping(line: socket.socket, sizes: Iterable[int]) -> dict[int, float]:
    """Return the seconds of those that were answered, by their sizes."""
    identifier, began, waiting = int.from_bytes(os.urandom(2), "big"), time.monotonic(), set(sizes)
    for size in waiting:
        checksum = -(0x800 + identifier + size) % 0xFFFF
        line.send(struct.pack("!4H", 0x800, checksum, identifier, size) + bytes(size - _HEADERS))
    answered: dict[int, float] = {}
    while waiting - answered.keys() and select.select([line], [], [], max(0, began + _WAIT_S - time.monotonic()))[0]:
        kind, _checksum, echoed, size = struct.unpack_from("!4H", line.recv(2048), 20)
        if (kind, echoed) == (0, identifier):
            answered[size] = time.monotonic() - began
    return answered
