# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A connection between two web servers. Each frame is signed with their key; none is encrypted."""

from __future__ import annotations

import hmac
import json
import os
import socket
import struct
import time
from typing import Any, Callable

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import ReleaseError

from .settings import Settings

CHUNK = 1 << 20
STEP_S = 240
_CONNECT_S, _GREETING_S, _DEAD_S, _FILE_S = 3, 15, 8, 3600
_NONCE = 16
_HEAD = struct.Struct(">I32s")
_LONGEST, _LONGEST_FIRST = 16 << 20, 4096


class Line:
    """Each method raises OSError where the other server is lost, or is none. A timeout is that of a whole frame."""

    def __init__(self, connection: socket.socket, key: str, calls: bool) -> None:
        self.connection = connection
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        options = {socket.TCP_NODELAY: 1, socket.TCP_KEEPIDLE: 2, socket.TCP_KEEPINTVL: 1}
        for option, value in {**options, socket.TCP_USER_TIMEOUT: _DEAD_S * 1000}.items():
            connection.setsockopt(socket.IPPROTO_TCP, option, value)
        connection.settimeout(_GREETING_S)
        self._key, self._calls, self._own = key.encode(), calls, os.urandom(_NONCE)
        self._keys: list[bytes] = []
        self._counts = [0, 0]
        self._received = bytearray()
        connection.sendall(self._own)
        if calls:
            self._greet(_GREETING_S)

    def has_key(self) -> bool:
        """Tell, without waiting, whether the caller's first frame is here. It is small, and stays to be received."""
        try:
            self._greet(0)
            self._frame(_LONGEST_FIRST, 0)
        except BlockingIOError:
            return False
        finally:
            self.connection.settimeout(_GREETING_S)
        return True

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
            raise ReleaseError(str(answer["error"]))
        return answer

    def send(self, message: dict[str, Any]) -> None:
        self._send(json.dumps(message).encode())

    def receive(self) -> dict[str, Any]:
        try:
            return dict(_bounded.message(self._receive(), dict))
        except ValueError as error:
            raise ConnectionError(f"its message cannot be read: {error}") from None

    def send_file(self, file: int) -> None:
        """Several lines may send one file at once."""
        for offset in range(0, os.fstat(file).st_size, CHUNK):
            self._send(os.pread(file, CHUNK, offset))
        self._send(b"")

    def receive_file(self, write: Callable[[bytes], object]) -> None:
        """Raises ReleaseError where it cannot be written; the line is of use even so."""
        failure, end = None, time.monotonic() + _FILE_S
        while chunk := self._receive():
            if time.monotonic() > end:
                raise ConnectionError("its file does not end")
            try:
                failure or write(chunk)
            except OSError as error:
                failure = error
        if failure:
            raise ReleaseError(f"it cannot be stored: {failure.strerror}. Free disk space.")

    def _greet(self, seconds: float) -> None:
        if not self._keys:
            other = self._read(_NONCE, time.monotonic() + seconds if seconds else None)
            del self._received[:_NONCE]
            # A frame fits one place in one direction of one connection.
            ways = (bytes([self._calls]) + self._own + other, bytes([not self._calls]) + other + self._own)
            self._keys = [hmac.digest(self._key, one, "sha256") for one in ways]

    def _send(self, data: bytes) -> None:
        self.connection.sendall(_HEAD.pack(len(data), self._signature(0, data)) + data)
        self._counts[0] += 1

    def _receive(self) -> bytes:
        seconds = self.connection.gettimeout() or STEP_S
        try:
            self._greet(seconds)
            data = self._frame(_LONGEST, seconds)
        finally:
            self.connection.settimeout(seconds)
        self._received.clear()
        self._counts[1] += 1
        return data

    def _frame(self, longest: int, seconds: float) -> bytes:
        end = time.monotonic() + seconds if seconds else None
        size, signature = _HEAD.unpack(self._read(_HEAD.size, end))
        if size <= longest:
            data = self._read(_HEAD.size + size, end)[_HEAD.size :]
            if hmac.compare_digest(signature, self._signature(1, data)):
                return data
        raise ConnectionError("it has another key. Run lvs.ha_web.site.")

    def _signature(self, direction: int, data: bytes) -> bytes:
        return hmac.digest(self._keys[direction], struct.pack(">Q", self._counts[direction] + 1) + data, "sha256")

    def _read(self, size: int, end: float | None) -> bytes:
        """Return the first bytes, and keep them. Without an end it raises BlockingIOError rather than wait."""
        while len(self._received) < size:
            if end and time.monotonic() >= end:
                raise socket.timeout("timed out")
            self.connection.settimeout(max(end - time.monotonic(), 0.001) if end else 0)
            if not (more := self.connection.recv(min(size - len(self._received), CHUNK))):
                raise ConnectionError("it has closed the connection")
            self._received += more
        return bytes(self._received[:size])


def call(settings: Settings, host: str) -> Line:
    own = (settings.hosts[settings.host], 0)
    connection = socket.create_connection((settings.hosts[host], settings.port), _CONNECT_S, own)
    try:
        return Line(connection, settings.key, calls=True)
    except OSError:
        connection.close()
        raise
