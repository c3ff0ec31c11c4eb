# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Takes webhooks and heartbeats by HTTPS, and prints a line of JSON for each: receiver.py PORT CERTIFICATE KEY."""

from __future__ import annotations

import json
import ssl
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        got = {"at": time.time(), "from": self.client_address[0], "path": self.path, **json.loads(body or "{}")}
        sys.stdout.write(f"{json.dumps(got)}\n")
        sys.stdout.flush()
        self.send_response(204)
        self.end_headers()

    def do_POST(self) -> None:
        self.do_GET()


def main(port: str, certificate: str, key: str) -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    server = ThreadingHTTPServer(("", int(port)), Handler)
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()


if __name__ == "__main__":
    main(*sys.argv[1:])
