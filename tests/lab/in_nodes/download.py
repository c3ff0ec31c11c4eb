# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Runs in the client node: download on one connection, slowly until SIGTERM, and then to the end.

    python3 download.py ADDRESS PORT PATH [SERVER]

Prints three JSON objects: ``{"pid"}`` and ``{"client": "address:port"}`` once the answer has begun, and at its end
``{"sha256", "outlasted"}``, which tells whether it was still under way at the signal. The receive buffer is small, so
that the server has to send until the end.
"""

from __future__ import annotations

import hashlib
import http.client
import json
import os
import signal
import socket
import sys
import threading
import time
from contextlib import ExitStack, closing

_PIECE = 16384  # bytes
_SLOW_S, _FAST_S = 1, 0.005  # between two pieces
_TIMEOUT_S = 10  # without a byte
_MOST_CONNECTIONS = 100


def connect(address: str, port: int, path: str, server: str) -> http.client.HTTPConnection:
    """Return a connection to the server, or to any where none is named.

    Connections to other servers stay open until then: a scheduler that counts them comes to each server in the end.
    """
    with ExitStack() as others:
        for _number in range(_MOST_CONNECTIONS):
            connection = http.client.HTTPConnection(address, port, timeout=_TIMEOUT_S)
            connection.connect()
            connection.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, _PIECE)
            connection.request("HEAD", path)
            with connection.getresponse() as head:
                if server in ("", head.headers["X-Served-By"]):
                    break
            others.enter_context(closing(connection))
        else:
            sys.exit(f"none of {_MOST_CONNECTIONS} connections went to {server}")
    connection.auto_open = 0
    return connection


def main() -> None:
    """Run with the command line's arguments."""
    address, port, path, *server = sys.argv[1:]
    hurry = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: hurry.set())
    connection = connect(address, int(port), path, "".join(server))
    client = "{}:{}".format(*connection.sock.getsockname())
    connection.request("GET", path)
    answer = connection.getresponse()
    print(json.dumps({"pid": os.getpid()}), json.dumps({"client": client}), sep="\n", flush=True)
    digest = hashlib.sha256()
    while piece := answer.read(_PIECE):
        digest.update(piece)
        time.sleep(_FAST_S if hurry.is_set() else _SLOW_S)
    print(json.dumps({"sha256": digest.hexdigest(), "outlasted": hurry.is_set()}))


if __name__ == "__main__":
    main()
