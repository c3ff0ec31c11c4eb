# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Requests a page over HTTPS as a browser does, which verifies the chain and the name.

Arguments: ADDRESS ROOTS PATH COUNT NAME... Each request has a new connection, and gets a line of JSON.
"""

from __future__ import annotations

import json
import os
import signal
import socket
import ssl
import sys
import threading
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from itertools import cycle, islice

_PAUSE_S, _TIMEOUT_S = 0.2, 30


def visit(context: ssl.SSLContext, address: str, name: str, path: str) -> dict[str, str]:
    try:
        with closing(HTTPConnection(name)) as connection:
            plain = socket.create_connection((address, 443), _TIMEOUT_S)
            connection.sock = secured = context.wrap_socket(plain, server_hostname=name)
            serial = str((secured.getpeercert() or {})["serialNumber"])
            connection.request("GET", path)
            answer = connection.getresponse()
            answer.read()
            error = "" if answer.status == 200 else f"status {answer.status}"
            return {"server": answer.headers.get("X-Served-By", ""), "serial": serial, "error": error}
    except (OSError, HTTPException) as failure:
        return {"server": "", "serial": "", "error": repr(failure)}


def main(address: str, roots: str, path: str, count: str, *names: str) -> None:
    stop = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    context = ssl.create_default_context(cafile=roots)
    print(json.dumps({"pid": os.getpid()}), flush=True)
    for name in islice(cycle(names), int(count)):
        print(json.dumps({"name": name, **visit(context, address, name, path)}), flush=True)
        if stop.wait(_PAUSE_S):
            break


if __name__ == "__main__":
    main(*sys.argv[1:])
