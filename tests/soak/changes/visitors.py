# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Visitors who follow redirects: they read the shop and the blog, upload a file, and download an old upload.

    python3 visitors.py ADDRESS [BLOG]

Prints its process, then a line for each request, until SIGTERM or for 20 minutes.
"""

from __future__ import annotations

import json
import os
import signal
import ssl
import sys
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Callable

ENDED = threading.Event()
VISIT = threading.local()
ANY_CERTIFICATE = ssl.create_default_context()
ANY_CERTIFICATE.check_hostname, ANY_CERTIFICATE.verify_mode = False, ssl.CERT_NONE


class SendsAgain(urllib.request.HTTPRedirectHandler):
    """A browser would send its form to where the page came from."""

    def redirect_request(self, req, fp, code, msg, headers, newurl):  # noqa: PLR0917
        VISIT.tls = True
        path = newurl.split("/", 3)[3]
        return urllib.request.Request(f"https://{sys.argv[1]}/{path}", req.data, req.headers)


BROWSER = urllib.request.build_opener(SendsAgain, urllib.request.HTTPSHandler(context=ANY_CERTIFICATE))


def expect(wanted: str, path: str, body: bytes | None = None, host: str = "") -> None:
    request = urllib.request.Request(f"http://{sys.argv[1]}{path}", body, {"Host": host or sys.argv[1]})
    with BROWSER.open(request, timeout=20) as answer:
        if not (said := answer.read().decode()).startswith(wanted):
            raise urllib.error.URLError(f"{answer.url} says {said[:80]!r}")


def shop(_number: int) -> None:
    expect("shop", "/")


def blog(_number: int) -> None:
    expect("blog", "/", host=sys.argv[2])


def upload(number: int) -> None:
    expect("shop", f"/index.php?n={number}", b"%d\n" % number)


def download(_number: int) -> None:
    expect("0\n", "/files/uploads/0")


def visit(what: Callable[[int], None], every: float) -> None:
    while not ENDED.wait(every):
        number, error, VISIT.tls = time.time_ns(), "", False
        try:
            what(number)
        except OSError as failure:
            error = repr(failure)
        said = {"what": what.__name__, "number": number, "tls": VISIT.tls, "error": error}
        os.write(1, f"{json.dumps(said)}\n".encode())


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_signal: ENDED.set())
    print(json.dumps({"pid": os.getpid()}), flush=True)
    for what, every in ((shop, 0.4), (download, 0.5), (upload, 2), *[(blog, 0.7)] * len(sys.argv[2:])):
        threading.Thread(target=visit, args=(what, every)).start()
    ENDED.wait(1200)
    ENDED.set()


if __name__ == "__main__":
    main()
