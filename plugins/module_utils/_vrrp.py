# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""VRRP adverts as bytes (RFC 3768, RFC 5798): reading them, and hearing them on a network."""

from __future__ import annotations

import select
import socket
import struct
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from ipaddress import ip_address
from typing import Any, NamedTuple

PROTOCOL = 112
GROUPS = {"ipv4": "224.0.0.18", "ipv6": "ff02::12"}
_ADVERTISEMENT = 1
_LARGEST = 65535


class MalformedError(ValueError):
    """The bytes are no advert."""


class Advert(NamedTuple):
    """One advert; the interval in seconds."""

    version: int
    vrid: int
    priority: int
    advert_interval: float
    addresses: tuple[str, ...]
    password: bytes = b""


class Heard(NamedTuple):
    """An advert as it has arrived."""

    family: str
    source: str
    multicast: bool
    advert: Advert


class Speaker(NamedTuple):
    """Who was heard, by what it said last."""

    source: str
    family: str
    advert: Advert
    adverts: int

    def as_dict(self) -> dict[str, Any]:
        """Return it as plain data."""
        content = {"source": self.source, "family": self.family, "adverts": self.adverts, **self.advert._asdict()}
        del content["password"]
        return {**content, "addresses": list(self.advert.addresses)}


def parse(payload: bytes, family: str) -> Advert:
    """Return the advert that an IP packet of protocol 112 carries.

    Raises:
        MalformedError: it carries none.
    """
    if len(payload) < 8:
        raise MalformedError(f"{len(payload)} bytes are no advert")
    head, vrid, priority, count, fifth, sixth = struct.unpack("!6B", payload[:6])
    version, kind = head >> 4, head & 15
    if version not in (2, 3) or kind != _ADVERTISEMENT:
        raise MalformedError(f"version {version}, type {kind}")
    # Version 2: a kind of authentication, and seconds. Version 3: hundredths, in twelve bits.
    interval = float(sixth) if version == 2 else ((fifth & 15) << 8 | sixth) / 100
    domain, size = (socket.AF_INET, 4) if family == "ipv4" else (socket.AF_INET6, 16)
    if len(payload) < 8 + count * size:
        raise MalformedError(f"{count} addresses in {len(payload)} bytes")
    places = range(8, 8 + count * size, size)
    addresses = tuple(socket.inet_ntop(domain, payload[place : place + size]) for place in places)
    password = payload[-8:].rstrip(b"\0") if version == 2 and fifth else b""
    return Advert(version, vrid, priority, interval, addresses, password)


def listen(interface: str, seconds: float) -> list[Speaker]:
    """Return who speaks VRRP on an interface, by multicast or to this host.

    Raises:
        OSError: the interface does not exist, or the caller may not listen.
    """
    index, end = socket.if_nametoindex(interface), time.monotonic() + seconds
    heard: dict[tuple[str, str, int], Speaker] = {}
    with sockets(interface) as ears:
        join(ears, index)
        while (left := end - time.monotonic()) > 0:
            for family, source, _multicast, advert in receive(ears, left):
                key = (family, source, advert.vrid)
                heard[key] = Speaker(source, family, advert, heard[key].adverts + 1 if key in heard else 1)
    return [heard[key] for key in sorted(heard)]


@contextmanager
def sockets(interface: str = "") -> Iterator[list[socket.socket]]:
    """Yield one for each family, on an interface or on all."""
    with ExitStack() as stack:
        ears = [stack.enter_context(socket.socket(socket.AF_INET, socket.SOCK_RAW, PROTOCOL))]
        with suppress(OSError):  # a host without IPv6
            ears.append(stack.enter_context(socket.socket(socket.AF_INET6, socket.SOCK_RAW, PROTOCOL)))
            ears[1].setsockopt(socket.IPPROTO_IPV6, socket.IPV6_RECVPKTINFO, 1)
        for ear in ears if interface else ():
            ear.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, interface.encode() + b"\0")
        yield ears


def join(ears: list[socket.socket], index: int) -> None:
    """Hear multicast on an interface, as far as it has any."""
    for ear in ears:
        with suppress(OSError):
            if ear.family == socket.AF_INET:
                group = struct.pack("@4s4si", socket.inet_aton(GROUPS["ipv4"]), bytes(4), index)
                ear.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, group)
            else:
                group = struct.pack("@16si", socket.inet_pton(socket.AF_INET6, GROUPS["ipv6"]), index)
                ear.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_JOIN_GROUP, group)


def receive(ears: list[socket.socket], seconds: float) -> Iterator[Heard]:
    """Yield the next adverts, if any arrive in time."""
    for ear in select.select(ears, [], [], seconds)[0]:
        packet, told, _flags, sender = ear.recvmsg(_LARGEST, 64)
        if ear.family == socket.AF_INET:
            # The kernel leaves IPv4's header on; its length is in words.
            family, destination, packet = "ipv4", packet[16:20], packet[(packet[0] & 15) * 4 :]
        else:
            family, destination = "ipv6", told[0][2][:16]
        with suppress(MalformedError):
            yield Heard(
                family, sender[0].partition("%")[0], ip_address(destination).is_multicast, parse(packet, family)
            )
