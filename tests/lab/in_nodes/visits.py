# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Requests to a WordPress with seeded pictures. Each client keeps its connection for a visit, and never retries.

visits.py ADDRESS FOLDER PICTURES series KIND TIMES SEED    one client; fails with the first wrong answer
visits.py ADDRESS FOLDER PICTURES crowd KIND CLIENTS PAUSE  until SIGTERM; prints its pid, then each request
"""

from __future__ import annotations

import http.client
import json
import os
import random
import signal
import socket
import ssl
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import closing

SITE, IN_A_VISIT, PATIENCE_S, LONGEST_S = "blog.example.test", 30, 220, 2400
ROOTS = "/root/pebble/roots.pem"
PAST_THE_CACHE = {"Cookie": "ha_web_uncached=1"}
Request = tuple[str, dict[str, str]]
PRINTING = threading.Lock()


class Client:
    def __init__(self, address: str, folder: str, pictures: int, seed: int) -> None:
        self._connection = http.client.HTTPConnection(address.removeprefix("https://"), timeout=PATIENCE_S)
        self._tls = ssl.create_default_context(cafile=ROOTS) if address.startswith("https://") else None
        self._folder, self._pictures, self._seed = folder, pictures, seed
        self._random = random.Random(seed)
        self._etag = self._cookie = ""

    def requests(self, kind: str, number: int) -> Iterator[Request]:
        """First requests are for the rarest pictures, and for others with each seed."""
        if kind in ("visit", "page", "cached visit"):
            yield "/", {} if kind == "cached visit" else PAST_THE_CACHE
        if kind in ("visit", "cached visit"):
            # Zipf's law: the chance of a picture is one over its rank.
            yield from ((self._picture(self._pictures ** self._random.random()), {}) for _one in range(IN_A_VISIT))
        elif kind in ("popular", "unchanged"):
            yield self._picture(0), {"If-None-Match": self._etag} if kind == "unchanged" and self._etag else {}
        elif kind == "rare":
            yield self._picture(self._random.randrange(self._pictures)), {}
        elif kind == "first":
            yield self._picture(self._pictures - 1 - self._seed - number), {}
        elif kind == "session":
            yield "/count.php?in=session", {"Cookie": self._cookie}

    def _picture(self, rank: float) -> str:
        return f"{self._folder}/picture{int(rank)}.gif"

    def ask(self, path: str, headers: dict[str, str]) -> str:
        """Return the server's name. Raises OSError and HTTPException."""
        if self._tls and not self._connection.sock:
            plain = socket.create_connection((self._connection.host, 443), PATIENCE_S)
            self._connection.sock = self._tls.wrap_socket(plain, server_hostname=SITE)
        self._connection.request("GET", path, headers={"Host": SITE, **headers})
        answer = self._connection.getresponse()
        content, server = answer.read(), answer.getheader("X-Served-By", "")
        self._etag = answer.getheader("ETag", "")
        self._cookie = answer.getheader("Set-Cookie", self._cookie).partition(";")[0]
        wanted = os.path.basename(path) if path.endswith(".gif") else "</html>" if path == "/" else ""
        right = (
            answer.status == 304 if "If-None-Match" in headers else answer.status == 200 and wanted.encode() in content
        )
        if not right:
            raise OSError(f"{answer.status} of {server} for {path}: {content[:60]!r}")
        return server

    def close(self) -> None:
        self._connection.close()


def series(client: Client, kind: str, times: int) -> None:
    for number in range(times):
        for request in client.requests(kind, number):
            client.ask(*request)
        if "visit" in kind or number % IN_A_VISIT == IN_A_VISIT - 1:
            client.close()


def browse(client: Client, kind: str, pause: float, ended: threading.Event) -> None:
    """A visit begins ``pause`` seconds after the beginning of the last, or at its end."""
    due = time.time() + random.random() * pause
    while not ended.wait(due - time.time()):
        due, seen, error = time.time() + pause, [], ""
        with closing(client):
            for path, headers in client.requests(kind, 0):
                began, server = time.time(), ""
                try:
                    server = client.ask(path, headers)
                except (OSError, http.client.HTTPException) as failure:
                    error, due = repr(failure), max(due, time.time() + 1)
                seen.append((path, began, time.time(), server, error))
                if error or ended.is_set():
                    break
        with PRINTING:
            print(json.dumps(seen), flush=True)


def main() -> None:
    address, folder, pictures, command, kind, number, last = sys.argv[1:]
    if command == "series":
        series(Client(address, folder, int(pictures), int(last)), kind, int(number))
        return
    ended = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: ended.set())
    print(json.dumps({"pid": os.getpid()}), flush=True)
    for seed in range(int(number)):
        client = Client(address, folder, int(pictures), seed)
        threading.Thread(target=browse, args=(client, kind, float(last), ended)).start()
    ended.wait(LONGEST_S)
    ended.set()


if __name__ == "__main__":
    main()
