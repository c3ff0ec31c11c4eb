# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Resets the connections to a server that keepalived has taken out of the table, so that their clients ask again.

A reset must carry the number that the client expects next. Nobody but the client and the dead server knows it, and a
client that waits for an answer sends nothing. So the client is asked: to an answer out of turn it replies with that
number (RFC 5961, 4.2), and netfilter makes the reset of its reply.
"""

from __future__ import annotations

import socket
import struct
import subprocess
import time
from collections.abc import Iterable
from contextlib import suppress
from ipaddress import IPv4Address, IPv6Address
from itertools import groupby
from typing import NamedTuple

from ..systemd import Notifier

TABLE, CONNECTIONS = "/proc/net/ip_vs", "/proc/net/ip_vs_conn"
EVERY_S = 0.25
# The kernel forgets the connections together with the server (expire_nodest_conn), so they are listed beforehand: every
# second, and on a busy director as seldom as keeps the cost below a fiftieth of a core.
LISTED_EVERY_S, LISTED_SHARE = 1.0, 0.02
# Who is back so soon keeps its connections.
GRACE_S = 1.0
# In which clients reply; they are asked twice.
REPLY_S = 1.0

# A service, and one of its servers, in the kernel's words. With an empty one: that there is such a service.
Place = tuple[str, str]
_MARKED = "FWM"

_NO_RULES = "table inet ha_web_reset; delete table inet ha_web_reset\n"
_RULES = """
table inet ha_web_reset {
    set ipv4 { type ipv4_addr . inet_service . ipv4_addr . inet_service; }
    set ipv6 { type ipv6_addr . inet_service . ipv6_addr . inet_service; }
    chain replies {
        type filter hook prerouting priority -310;
        tcp flags & (syn | rst) != 0 accept
        ip saddr . tcp sport . ip daddr . tcp dport @ipv4 reject with tcp reset
        ip6 saddr . tcp sport . ip6 daddr . tcp dport @ipv6 reject with tcp reset
    }
}
"""


class Connection(NamedTuple):
    """From a client to a VIP."""

    vip: str
    vip_port: int
    client: str
    client_port: int

    def __str__(self) -> str:
        """Return the words of nftables."""
        return f"{self.client} . {self.client_port} . {self.vip} . {self.vip_port}"


def places(lines: Iterable[str]) -> set[Place]:
    """Return the TCP services and those of firewall marks, with their servers, of the kernel's table."""
    found: set[Place] = set()
    service = ""
    for line in lines:
        first, second = [*line.replace("[", "").replace("]", "").split(), "", ""][:2]
        if first == "->":
            found |= {(service, second)} if service else set()
        else:
            service = {"TCP": second, _MARKED: _MARKED}.get(first, "")
            found |= {(service, "")} if service else set()
    return found


def left(before: set[Place], now: set[Place]) -> set[Place]:
    """Return the servers that services have lost. One that has gone itself may be on its way to another director."""
    return {(service, server) for service, server in before - now if (service, "") in now}


def connections(lines: Iterable[str], table: set[Place], lost: set[Place]) -> list[Connection]:
    """Return the established connections to the lost servers, of the kernel's list."""
    found = []
    for line in lines:
        words = line.split()
        if words[0] != "TCP" or words[7] != "ESTABLISHED":
            continue
        client, client_port, vip, vip_port, server, port = words[1:7]
        # The list does not tell which service a connection is of: one port, all ports, or a mark.
        of = next((name for name in (f"{vip}:{vip_port}", f"{vip}:0000") if (name, "") in table), _MARKED)
        if lost & {(of, f"{server}:{port}"), (of, f"{server}:0000")}:
            ends = _address(vip), int(vip_port, 16), _address(client), int(client_port, 16)
            found.append(Connection(*ends))
    return found


def _address(text: str) -> str:
    return str(IPv6Address(text) if ":" in text else IPv4Address(int(text, 16)))


def answer_out_of_turn(connection: Connection) -> bytes:
    """Return a TCP segment to the client with SYN and ACK, which a connection that stands takes for a mistake."""
    ports = connection.vip_port, connection.client_port
    ends = b"".join(_packed(address) for address in (connection.vip, connection.client))
    without = struct.pack("!HHIIBBHHH", *ports, 0, 0, 5 << 4, 0x12, 0, 0, 0)
    total = sum(struct.unpack(f"!{(len(ends) + 24) // 2}H", ends + struct.pack("!HH", 6, len(without)) + without))
    total = (total & 0xFFFF) + (total >> 16)
    total = (total & 0xFFFF) + (total >> 16)
    return without[:16] + struct.pack("!H", ~total & 0xFFFF) + without[18:]


def _packed(address: str) -> bytes:
    return (IPv6Address if ":" in address else IPv4Address)(address).packed


def reset(lost: list[Connection]) -> int:
    """Reset connections to VIPs that this host holds; return how many there were."""
    asking: dict[Connection, socket.socket] = {}
    for vip, those in groupby(sorted(lost), key=lambda one: one.vip):
        raw = socket.socket(socket.AF_INET6 if ":" in vip else socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_TCP)
        try:
            raw.bind((vip, 0))
        except OSError:  # another director holds it
            raw.close()
            continue
        asking |= dict.fromkeys(those, raw)
    if asking:
        sets = {
            family: ", ".join(str(one) for one in asking if (":" in one.vip) == (family == "ipv6"))
            for family in ("ipv4", "ipv6")
        }
        elements = [f"add element inet ha_web_reset {name} {{ {those} }}\n" for name, those in sets.items() if those]
        _nft(_NO_RULES + _RULES + "".join(elements))
        for _try in range(2):
            for connection, raw in asking.items():
                with suppress(OSError):  # no way to this client: the others are asked all the same
                    raw.sendto(answer_out_of_turn(connection), (connection.client, 0))
            time.sleep(REPLY_S)
        _nft(_NO_RULES)
    for raw in set(asking.values()):
        raw.close()
    return len(asking)


def _nft(words: str) -> None:
    subprocess.run(["nft", "--file", "-"], input=words, text=True, check=True)


def _read(path: str) -> str:
    with open(path, encoding="ascii") as file:
        return file.read()


def main() -> None:
    """Watch the table for ever."""
    systemd = Notifier()
    before = places(_read(TABLE).splitlines())
    listed, next_list = "", 0.0
    remembered: dict[Place, tuple[float, list[Connection]]] = {}
    while True:
        now = places(_read(TABLE).splitlines())
        for one in left(before, now):
            remembered[one] = time.monotonic(), connections(listed.splitlines(), now, {one})
        before = now
        remembered = {one: kept for one, kept in remembered.items() if one not in now}
        due = [one for one, (since, _connections) in remembered.items() if time.monotonic() - since >= GRACE_S]
        number = reset([each for one in due for each in remembered.pop(one)[1]])
        if number:
            print(f"{number} connections reset: their server has left", flush=True)
        began = time.monotonic()
        if began >= next_list:
            listed = _read(CONNECTIONS)
            ended = time.monotonic()
            next_list = ended + max(LISTED_EVERY_S, (ended - began) / LISTED_SHARE)
        systemd.alive()
        time.sleep(EVERY_S)
