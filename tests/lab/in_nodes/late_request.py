# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A client that uses a connection after the server has closed it; runs in the client node, on the standard library:

    python3 late_request.py ADDRESS SERVER SECONDS

Prints ``{"pid"}`` when it has an idle connection to SERVER, and sends a request SECONDS after that has closed it. The
server answers with a reset, so the client sends no FIN: with DR, the director counts the connection as active.
"""

from __future__ import annotations

import http.client
import json
import os
import select
import socket
import sys
import time

_MOST_CONNECTIONS = 100


def connection_to(address: str, server: str) -> socket.socket:
    """Return an idle connection to the server. Others stay open meanwhile, so that the scheduler moves on."""
    others: list[http.client.HTTPConnection] = []
    while len(others) < _MOST_CONNECTIONS:
        connection = http.client.HTTPConnection(address, timeout=120)
        connection.request("GET", "/static.txt")
        answer = connection.getresponse()
        answer.read()
        if answer.headers["X-Served-By"] == server:
            found: socket.socket = connection.sock
            return found
        others.append(connection)
    sys.exit(f"no connection has reached {server}")


def main() -> None:
    """Run with the command line's arguments."""
    address, server, seconds = sys.argv[1:]
    with connection_to(address, server) as connection:
        print(json.dumps({"pid": os.getpid()}), flush=True)
        connection.recv(1)
        time.sleep(float(seconds))
        connection.sendall(b"GET /static.txt HTTP/1.1\r\n")
        reset = select.poll()
        reset.register(connection, select.POLLERR)
        if not reset.poll(10_000):
            sys.exit(f"{server} has not reset the connection")


if __name__ == "__main__":
    main()
