# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Order these names at once by ha-web-acme's code and uacme, and print what has become of each. Inside ``chroot``.

The CA is pebble behind a proxy that goes by a name's first label. For unknown-N it lists a challenge without a token
first, N times; for slow-N the order stays in processing for N seconds.
"""

from __future__ import annotations

import http.client
import json
import os
import socket
import ssl
import subprocess
import sys
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from ha_web.acme import authority, pairs
from ha_web.acme.configuration import Configuration, Keys, Wanted

PEBBLE, PROXY = 14000, 14001
CERTIFICATE, KEY = "/tmp/https.pem", "/tmp/https.key"
asked: Counter[str] = Counter()
issued: dict[str, float] = {}


def changed(answer: dict[str, Any]) -> dict[str, Any]:
    name = answer.get("identifier", answer.get("identifiers", [{}])[0]).get("value", "")
    oddity, _hyphen, number = name.partition(".")[0].partition("-")
    if oddity == "unknown" and "challenges" in answer:
        asked[name] += 1
        place = 0 if asked[name] <= int(number) else len(answer["challenges"])
        answer["challenges"].insert(place, {"type": "dns-persist-01", "status": "pending", "url": "https://localhost/"})
    if oddity == "slow" and "certificate" in answer:
        waited = time.monotonic() - issued.setdefault(name, time.monotonic())
        return answer if waited > int(number) else {**answer, "status": "processing", "certificate": None}
    return answer


class Proxy(BaseHTTPRequestHandler):
    def relay(self) -> None:
        pebble = http.client.HTTPSConnection("127.0.0.1", PEBBLE)
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        pebble.request(self.command, self.path, sent, dict(self.headers))
        answer = pebble.getresponse()
        body = answer.read()
        body = json.dumps(changed(json.loads(body))).encode() if body.startswith(b"{") else body
        self.send_response_only(answer.status)
        for name in ("Content-Type", "Location", "Replay-Nonce"):
            if name in answer.headers:
                self.send_header(name, answer.headers[name])
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_HEAD = do_POST = relay  # noqa: N815


def start() -> None:
    """Both end with the chroot."""
    own = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -noenc -subj /CN=ca"
    pairs.openssl(*own.split(), "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", KEY, "-out", CERTIFICATE)
    with Path("/etc/ssl/certs/ca-certificates.crt").open("a", encoding="ascii") as trusted:
        trusted.write(Path(CERTIFICATE).read_text("ascii"))
    settings = {"listenAddress": f"127.0.0.1:{PEBBLE}", "certificate": CERTIFICATE, "privateKey": KEY}
    Path("/tmp/pebble.json").write_text(json.dumps({"pebble": settings}), "ascii")
    told = {"PEBBLE_VA_ALWAYS_VALID": "1", "PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0"}
    command = ["pebble", "-config", "/tmp/pebble.json"]
    pebble = subprocess.Popen(command, env={**os.environ, **told}, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    while pebble.poll() is None:
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", PEBBLE)) == 0:
                break
        time.sleep(0.1)
    server, context = ThreadingHTTPServer(("127.0.0.1", PROXY), Proxy), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(CERTIFICATE, KEY)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()


def order(name: str) -> str:
    account, server = (pairs.openssl("ecparam", "-genkey", "-noout", "-name", "prime256v1") for _key in range(2))
    values: dict[str, Any] = dict.fromkeys(Keys.__annotations__, "")
    values.update(directory=f"https://127.0.0.1:{PROXY}/dir", account=account, server=server)
    keys = Keys(**values)
    configuration = Configuration([], ["127.0.0.1"], 0, 900, 0, "", {}, "", {})
    try:
        pair = pairs.join(authority.order(Wanted(name, 443, "http-01"), configuration, keys, Path("/tmp")), server)
    except authority.OrderError as error:
        return str(error)
    return "issued" if pair and name in pair.names else "not its certificate"


if __name__ == "__main__":
    start()
    with ThreadPoolExecutor(len(sys.argv)) as beside:
        print(json.dumps(dict(zip(sys.argv[1:], beside.map(order, sys.argv[1:])))))
