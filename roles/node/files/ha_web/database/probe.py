# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Writes numbered rows through the VIP, for a rehearsal: ha-web database-probe MEMBER.JSON SECONDS

Each row has a connection of its own, as a page of PHP has. In the end it prints what it has seen, as JSON.
"""

from __future__ import annotations

import json
import socket
import time
from contextlib import suppress
from itertools import count, groupby, pairwise

import pymysql

from .member import Config, read_config

_TABLE = "ha_web.rehearsal"
_PAUSE_S = 0.05
# As on web servers.
_KEEPALIVE_S = 3


def write(config: Config, number: int) -> str:
    """Return the member that has acknowledged the row, if any has."""
    connection = pymysql.connect(**config["login"], autocommit=True, read_timeout=30, defer_connect=True)
    with suppress(OSError, pymysql.MySQLError), socket.create_connection((config["vip"], 3306), 2) as line:
        line.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        line.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, _KEEPALIVE_S)
        line.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPINTVL, _KEEPALIVE_S)
        connection.connect(line)
        with connection, connection.cursor() as cursor:
            cursor.execute(f"INSERT INTO {_TABLE} VALUES (%s) RETURNING @@wsrep_node_name", (number,))
            return str(cursor.fetchall()[0][0])
    return ""


def main(path: str, seconds: str) -> None:
    config, end = read_config(path), time.monotonic() + float(seconds)
    written: dict[int, tuple[float, str]] = {}
    with pymysql.connect(unix_socket=config["socket"], user="mysql", autocommit=True) as own, own.cursor() as cursor:
        cursor.execute(f"CREATE OR REPLACE TABLE {_TABLE} (n INT PRIMARY KEY) ENGINE=InnoDB")
        for number in count():
            if writer := write(config, number):
                written[number] = time.monotonic(), writer
            if time.monotonic() > end:
                break
            time.sleep(_PAUSE_S)
        cursor.execute("SET wsrep_sync_wait = 1")
        cursor.execute(f"SELECT n FROM {_TABLE}")
        lost = written.keys() - {row[0] for row in cursor.fetchall()}
        cursor.execute(f"DROP TABLE {_TABLE}")
    times = [end - float(seconds), *(at for at, _writer in written.values()), time.monotonic()]
    seen = {
        "gap_s": round(max(later - earlier for earlier, later in pairwise(times)), 2),
        "rows": len(written),
        "failed": number + 1 - len(written),
        "lost": len(lost),
        "writers": [writer for writer, _rows in groupby(one for _at, one in written.values())],
    }
    print(json.dumps(seen))
