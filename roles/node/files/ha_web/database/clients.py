# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Finds and ends a member's connections over TCP."""

from __future__ import annotations

import re
import subprocess
from contextlib import suppress
from typing import Any, NamedTuple

import pymysql
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.layout import CLIENT_PORT

_SILENT_S, _REPEATS = 10, 3


class Client(NamedTuple):
    number: int
    address: str
    silent: bool


def connected(connection: pymysql.Connection[Any]) -> list[Client]:
    with connection.cursor() as cursor:
        cursor.execute("SHOW PROCESSLIST")
        return [Client(x[0], x[2], x[4] == "Sleep" and x[5] >= _SILENT_S) for x in cursor.fetchall() if ":" in x[2]]


def end(connection: pymysql.Connection[Any], client: Client) -> None:
    # It may have ended, or be committing.
    with suppress(pymysql.MySQLError):
        connection.query(f"KILL CONNECTION {client.number}")


def end_lost(connection: pymysql.Connection[Any]) -> None:
    """End those that have not acknowledged their last answer.

    TCP sends no keepalives while it repeats that answer, for a quarter of an hour. So long their locks would stay.
    """
    silent = {one.address: one for one in connected(connection) if one.silent}
    for address, repeats in re.findall(r"(\S+) +timer:\(on,[^,]*,(\d+)\)", _sockets("*") if silent else ""):
        if address in silent and int(repeats) >= _REPEATS:
            print(f"<5>Ending the connection of {address}, which has not acknowledged its answer.", flush=True)
            end(connection, silent[address])


def any_at(vip: str) -> bool:
    return bool(_sockets(vip))


def _sockets(address: str) -> str:
    ask = ["ss", "--tcp", "--numeric", "--options", "--no-header", "state", "established"]
    return subprocess.run([*ask, f"src {address}:{CLIENT_PORT}"], stdout=subprocess.PIPE, text=True, check=False).stdout
