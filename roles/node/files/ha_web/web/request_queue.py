# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Holds the requests for which Apache has no worker, and passes them on in order. nginx would answer them with 502.

    ha-web queue SOURCE PORT TLS-PORT PLACES...

systemd starts it with one socket for each number of PLACES. It relays bytes, and ends when it is idle.
"""

from __future__ import annotations

import asyncio
import select
import socket
from contextlib import suppress
from typing import NamedTuple

from ..systemd import Notifier

_FIRST_SOCKET = 3
_IDLE_S = 10
_CHUNK = 1 << 16
_TLS_HANDSHAKE = b"\x16"


class Apache(NamedTuple):
    """It closes connections from ``source`` after one request."""

    source: str
    port: int
    tls_port: int


def is_abandoned(client: socket.socket) -> bool:
    """nginx hangs up when its visitor has left, or has waited too long."""
    poll = select.poll()
    poll.register(client, select.POLLRDHUP)
    return bool(poll.poll(0))


async def copy(source: socket.socket, target: socket.socket) -> None:
    loop = asyncio.get_running_loop()
    with suppress(OSError):
        while data := await loop.sock_recv(source, _CHUNK):
            await loop.sock_sendall(target, data)
    with suppress(OSError):
        target.shutdown(socket.SHUT_WR)


async def relay(client: socket.socket, apache: Apache) -> None:
    loop = asyncio.get_running_loop()
    first = await loop.sock_recv(client, _CHUNK)
    with socket.socket() as server:
        server.setblocking(False)
        server.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        server.bind((apache.source, 0))
        await loop.sock_connect(server, ("127.0.0.1", apache.tls_port if first[:1] == _TLS_HANDSHAKE else apache.port))
        await loop.sock_sendall(server, first)
        request = asyncio.create_task(copy(client, server))
        await copy(server, client)
        request.cancel()
        await asyncio.wait([request])


async def wait_and_relay(client: socket.socket, places: asyncio.Semaphore, apache: Apache) -> None:
    with suppress(OSError), client:
        client.setblocking(False)
        async with places:
            if not is_abandoned(client):
                await relay(client, apache)


async def serve(source: str, port: str, tls_port: str, *numbers: str) -> None:
    systemd = Notifier()
    apache, loop = Apache(source, int(port), int(tls_port)), asyncio.get_running_loop()
    requests: set[asyncio.Task[None]] = set()
    used = asyncio.Event()

    def accept(listener: socket.socket, places: asyncio.Semaphore) -> None:
        request = loop.create_task(wait_and_relay(listener.accept()[0], places, apache))
        requests.add(request)
        request.add_done_callback(requests.discard)
        used.set()

    for descriptor, number in enumerate(numbers, _FIRST_SOCKET):
        loop.add_reader(descriptor, accept, socket.socket(fileno=descriptor), asyncio.Semaphore(int(number)))
    used.set()
    while requests or used.is_set():
        used.clear()
        systemd.alive()
        await asyncio.sleep(_IDLE_S)
    # Who comes from now on is left to the next start.
    for descriptor, _number in enumerate(numbers, _FIRST_SOCKET):
        loop.remove_reader(descriptor)


def main(*arguments: str) -> None:
    asyncio.run(serve(*arguments))
