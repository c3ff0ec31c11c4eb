# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The database's VIP in this host's kernel, by netlink."""

from __future__ import annotations

import socket
import struct
from collections.abc import Iterator
from contextlib import contextmanager

_GET_ADDRESSES, _NEW_ROUTE, _DELETE_ROUTE, _DONE = 22, 24, 25, 3
_REQUEST, _DUMP, _CREATE = 0x1, 0x300, 0x400
# The header of an IPv4 address as attribute IFA_ADDRESS or RTA_DST.
_ADDRESS = struct.pack("=HH", 8, 1)
# A route to one address: table local, protocol static, scope host, type local.
_LOCAL_ROUTE = struct.pack("=8BI", socket.AF_INET, 32, 0, 0, 255, 4, 254, 2, 0)
# The attribute RTA_OIF.
_ON_LOOPBACK = struct.pack("=HHI", 8, 4, 1)


def _send(kind: int, flags: int, body: bytes) -> socket.socket:
    kernel = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE)
    kernel.send(struct.pack("=LHHLL", 16 + len(body), kind, _REQUEST | flags, 0, 0) + body)
    return kernel


def holds(vip: str) -> bool:
    with _send(_GET_ADDRESSES, _DUMP, struct.pack("=B7x", socket.AF_INET)) as kernel:
        while True:
            answer = kernel.recv(65536)
            if _ADDRESS + socket.inet_aton(vip) in answer:
                return True
            # The last message has 20 bytes.
            if struct.unpack_from("=LH", answer, len(answer) - 20) == (20, _DONE):
                return False


@contextmanager
def usable_as_source(vip: str) -> Iterator[None]:
    """Linux sends nothing from an address that it no longer has, not even the end of a connection."""
    route = _LOCAL_ROUTE + _ADDRESS + socket.inet_aton(vip) + _ON_LOOPBACK
    _send(_NEW_ROUTE, _CREATE, route).close()
    try:
        yield
    finally:
        _send(_DELETE_ROUTE, 0, route).close()
