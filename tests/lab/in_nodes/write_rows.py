# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Writes numbered rows to the database, as a PHP site does and as a daemon does:

    python3 write_rows.py ADDRESS USER PASSWORD CONNECT_TIMEOUT NAME RATE SECONDS

NAME-new connects for each row, without waiting for the one before; NAME-kept connects only after an error. None writes
a row twice. Prints ``{"pid"}``, and then an object for each row: its ``server`` if acknowledged, else its ``error``.
"""

from __future__ import annotations

import itertools
import json
import os
import signal
import socket
import sys
import threading
import time
from contextlib import suppress
from typing import Any

import pymysql

_INSERT = "INSERT INTO lab.numbered (client, n, server) VALUES (%s, %s, @@wsrep_node_name) RETURNING server"
# As the role php sets it on web servers.
_KEEPALIVE_S = 3


def _connect(address: str, user: str, password: str, timeout: str) -> Any:
    connection = pymysql.connect(user=user, password=password, autocommit=True, read_timeout=30, defer_connect=True)
    line = socket.create_connection((address, 3306), float(timeout))
    line.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    line.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, _KEEPALIVE_S)
    line.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPINTVL, _KEEPALIVE_S)
    line.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    connection.connect(line)
    return connection


def _write(login: list[str], client: str, n: int, connection: Any = None) -> Any:
    """Return the connection, unless it has failed."""
    row = {"client": client, "n": n, "at": time.time(), "server": "", "error": ""}
    try:
        connection = connection or _connect(*login)
        cursor = connection.cursor()
        row["at"] = time.time()
        cursor.execute(_INSERT, (client, n))
        row["server"] = cursor.fetchone()[0]
    except (OSError, pymysql.MySQLError) as error:
        row["error"] = repr(error)
    os.write(1, f"{json.dumps({**row, 'end': time.time()})}\n".encode())
    if connection and (row["error"] or client.endswith("-new")):
        with suppress(pymysql.MySQLError):
            connection.close()
        return None
    return connection


def _site(login: list[str], name: str, rate: float) -> None:
    for n in itertools.count():
        threading.Thread(target=_write, args=(login, f"{name}-new", n)).start()
        time.sleep(1 / rate)


def _daemon(login: list[str], name: str, rate: float) -> None:
    connection = None
    for n in itertools.count():
        connection = _write(login, f"{name}-kept", n, connection)
        time.sleep(1 / rate)


def main() -> None:
    """Run the command line."""
    *login, name, rate, seconds = sys.argv[1:]
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    print(json.dumps({"pid": os.getpid()}), flush=True)
    for client in (_site, _daemon):
        threading.Thread(target=client, args=(login, name, float(rate))).start()
    signal.sigtimedwait([signal.SIGTERM], float(seconds))
    # A row that still waits for its answer is not acknowledged, and counts for nothing.
    os._exit(0)


if __name__ == "__main__":
    main()
