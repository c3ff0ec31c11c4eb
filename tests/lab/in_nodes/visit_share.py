# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Three visitors, each once a second: one uploads, one downloads the last upload, one counts in a session.

    python3 visit_share.py ADDRESS

Prints its process, then a line for each request, until SIGTERM or for 20 minutes. The result of a request is the number
of the file or the count, or null where it has failed.
"""

from __future__ import annotations

import json
import os
import signal
import sys
import threading
import time
import urllib.request
from collections.abc import Callable

BROWSER = urllib.request.build_opener(urllib.request.HTTPCookieProcessor())
ENDED = threading.Event()
uploaded: list[int] = []


def ask(path: str, body: bytes | None = None) -> str:
    with BROWSER.open(f"http://{sys.argv[1]}{path}", body, timeout=60) as answer:
        return str(answer.read().decode())


def upload() -> int:
    number = time.time_ns()
    ask(f"/file.php?n={number}", b"%d\n" % number)
    uploaded.append(number)
    return number


def download() -> int | None:
    number = uploaded[-1]
    return number if ask(f"/file.php?n={number}") == f"{number}\n" else None


def session() -> int:
    return int(ask("/count.php?in=session"))


def visit(what: Callable[[], int | None]) -> None:
    while not ENDED.wait(1):
        at = time.time()
        try:
            result = what()
        except (OSError, ValueError):
            result = None
        said = {"what": what.__name__, "at": at, "took": time.time() - at, "result": result}
        os.write(1, f"{json.dumps(said)}\n".encode())


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_signal: ENDED.set())
    print(json.dumps({"pid": os.getpid()}), flush=True)
    upload()
    for what in (upload, download, session):
        threading.Thread(target=visit, args=(what,)).start()
    ENDED.wait(1200)
    ENDED.set()


if __name__ == "__main__":
    main()
