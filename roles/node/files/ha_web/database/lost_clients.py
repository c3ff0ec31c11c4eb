# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Ends clients that have not acknowledged their last answer.

TCP sends no keepalives while it repeats that answer, for a quarter of an hour. So long their locks would stay.
"""

from __future__ import annotations

import re
import subprocess
from contextlib import suppress
from typing import Any

import pymysql
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.layout import CLIENT_PORT

_SILENT_S, _REPEATS = 10, 3


def end(connection: pymysql.Connection[Any]) -> None:
    with connection.cursor() as cursor:
        cursor.execute("SHOW PROCESSLIST")
        idle = {x[2]: x[0] for x in cursor.fetchall() if ":" in x[2] and x[4] == "Sleep" and x[5] >= _SILENT_S}
        for client in idle.keys() & _repeated_to() if idle else ():
            print(f"<5>Ending the connection of {client}, which has not acknowledged its answer.", flush=True)
            # It may have ended.
            with suppress(pymysql.MySQLError):
                cursor.execute("KILL CONNECTION %s", (idle[client],))


def _repeated_to() -> set[str]:
    ask = ["ss", "--tcp", "--numeric", "--options", f"sport = :{CLIENT_PORT}"]
    said = subprocess.run(ask, capture_output=True, text=True, check=False).stdout
    return {to for to, count in re.findall(r"(\S+) +timer:\(on,[^,]*,(\d+)\)", said) if int(count) >= _REPEATS}
