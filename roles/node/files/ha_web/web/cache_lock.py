# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Of the visitors who miss a page in the cache, one fetches it and the others wait.

nginx's own lock does not cover expired pages, and lines up all visitors of a page that is never stored. This one sees
no page. It gets the key, and only chooses when to send nginx on; nginx then logs how that request has ended.
"""

from __future__ import annotations

import asyncio
import hashlib
import re
import socket
import uuid
from contextlib import suppress

from ..systemd import Notifier

# The fetch may be a download or a stream, and a line of the log can be lost.
LONGEST_S = 10
_REMEMBERED = 10000
_LOGGED = re.compile(rb"([0-9a-f.]+):(\w*):(\S*)\s*$")
_GO = "HTTP/1.1 204 No Content\r\nX-Accel-Redirect: @page\r\nX-Cache-Ticket: {}\r\nConnection: close\r\n\r\n"


class Locks:
    def __init__(self) -> None:
        # By page: the holder's ticket, and in the end whether it has got an answer.
        self._held: dict[str, tuple[str, asyncio.Future[bool]]] = {}
        # Pages whose last answer was not stored, the oldest first. Nobody waits for these.
        self._uncacheable: dict[str, None] = {}

    async def acquire(self, page: str) -> str:
        """Return a ticket when the visitor may go on."""
        ticket, loop = f"{page}.{uuid.uuid4().hex}", asyncio.get_running_loop()
        while page in self._held:
            if await self._held[page][1]:
                return ""
        if page not in self._uncacheable:
            self._held[page] = ticket, loop.create_future()
            loop.call_later(LONGEST_S, self._expire, ticket)
        return ticket

    def release(self, ticket: str, answered: bool, cacheable: bool) -> None:
        page = ticket.partition(".")[0]
        self._uncacheable.pop(page, None)
        if not cacheable:
            self._uncacheable[page] = None
        if len(self._uncacheable) > _REMEMBERED:
            del self._uncacheable[next(iter(self._uncacheable))]
        if self._holds(ticket):
            self._held.pop(page)[1].set_result(answered)

    def _holds(self, ticket: str) -> bool:
        return self._held.get(ticket.partition(".")[0], ("",))[0] == ticket

    def _expire(self, ticket: str) -> None:
        if self._holds(ticket):
            self.release(ticket, answered=True, cacheable=False)


def feed_watchdog(systemd: Notifier) -> None:
    systemd.alive()
    asyncio.get_running_loop().call_later(LONGEST_S, feed_watchdog, systemd)


async def _page(reader: asyncio.StreamReader) -> str:
    if not (length := re.search(rb"Content-Length: (\d{1,6})\r", await reader.readuntil(b"\r\n\r\n"))):
        raise ValueError("no key")
    return hashlib.sha256(await reader.readexactly(int(length[1]))).hexdigest()


async def serve(ask_socket: str, log_socket: str) -> None:
    feed_watchdog(Notifier())
    locks = Locks()

    async def ask(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with suppress(OSError, EOFError, ValueError, asyncio.LimitOverrunError, asyncio.TimeoutError):
            ticket = await locks.acquire(await asyncio.wait_for(_page(reader), LONGEST_S))
            writer.write(_GO.format(ticket).encode())
            # Its visitor has left, so nginx will not report.
            if writer.is_closing():
                locks.release(ticket, answered=False, cacheable=True)
        writer.close()

    await asyncio.start_unix_server(ask, ask_socket, backlog=4096)
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK) as log:
        log.bind(log_socket)
        while True:
            if told := _LOGGED.search(await asyncio.get_running_loop().sock_recv(log, 1024)):
                answered = told[2] == b"OK"
                locks.release(told[1].decode(), answered, cacheable=told[3] == b"1" or not answered)


def main(*arguments: str) -> None:
    asyncio.run(serve(*arguments))
