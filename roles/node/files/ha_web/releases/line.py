# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A connection between two web servers. Each frame is signed with their key; none is encrypted."""

from __future__ import annotations

import hmac
import json
import os
import socket
import struct
from typing import Any, Callable

from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import ReleaseError

from .settings import Settings

CHUNK = 1 << 20
STEP_S = 240
_CONNECT_S, _GREETING_S, _DEAD_S = 3, 15, 8
_NONCE = 16
_HEAD = struct.Struct(">I32s")
_LONGEST = 16 << 20


class Line:
    """Each method raises OSError where the other server is lost, or is none."""

    def __init__(self, connection: socket.socket, key: str, calls: bool) -> None:
        self.connection = connection
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        options = {socket.TCP_NODELAY: 1, socket.TCP_KEEPIDLE: 2, socket.TCP_KEEPINTVL: 1}
        for option, value in {**options, socket.TCP_USER_TIMEOUT: _DEAD_S * 1000}.items():
            connection.setsockopt(socket.IPPROTO_TCP, option, value)
        connection.settimeout(_GREETING_S)
        connection.sendall(own := os.urandom(_NONCE))
        other = self._read(_NONCE)
        # A frame fits one place in one direction of one connection.
        ways = (bytes([calls]) + own + other, bytes([not calls]) + other + own)
        self._keys = [hmac.digest(key.encode(), one, "sha256") for one in ways]
        self._counts = [0, 0]

    def close(self) -> None:
        self.connection.close()

    def ask(self, step: str, file: int | None = None, wait_s: float = STEP_S, **arguments: Any) -> dict[str, Any]:
        """Raises ReleaseError where the other server does."""
        self.connection.settimeout(wait_s)
        self.send({"step": step, **arguments})
        if file is not None:
            self.send_file(file)
        answer = self.receive()
        if "error" in answer:
            raise ReleaseError(answer["error"])
        return answer

    def send(self, message: dict[str, Any]) -> None:
        self._send(json.dumps(message).encode())

    def receive(self) -> dict[str, Any]:
        return dict(json.loads(self._receive()))

    def send_file(self, file: int) -> None:
        """Several lines may send one file at once."""
        for offset in range(0, os.fstat(file).st_size, CHUNK):
            self._send(os.pread(file, CHUNK, offset))
        self._send(b"")

    def receive_file(self, write: Callable[[bytes], object]) -> None:
        """Raises ReleaseError where it cannot be written; the line is of use even so."""
        failure = None
        while chunk := self._receive():
            try:
                failure or write(chunk)
            except OSError as error:
                failure = error
        if failure:
            raise ReleaseError(f"it cannot be stored: {failure.strerror}. Free disk space.")

    def _send(self, data: bytes) -> None:
        self.connection.sendall(_HEAD.pack(len(data), self._signature(0, data)) + data)

    def _receive(self) -> bytes:
        size, signature = _HEAD.unpack(self._read(_HEAD.size))
        if size > _LONGEST or not hmac.compare_digest(signature, self._signature(1, data := self._read(size))):
            raise ConnectionError("it has another key. Run lvs.ha_web.site.")
        return data

    def _signature(self, direction: int, data: bytes) -> bytes:
        self._counts[direction] += 1
        return hmac.digest(self._keys[direction], struct.pack(">Q", self._counts[direction]) + data, "sha256")

    def _read(self, size: int) -> bytes:
        data = bytearray()
        while len(data) < size:
            if not (more := self.connection.recv(size - len(data))):
                raise ConnectionError("it has closed the connection")
            data += more
        return bytes(data)


def call(settings: Settings, host: str) -> Line:
    own = (settings.hosts[settings.host], 0)
    connection = socket.create_connection((settings.hosts[host], settings.port), _CONNECT_S, own)
    try:
        return Line(connection, settings.key, calls=True)
    except OSError:
        connection.close()
        raise
