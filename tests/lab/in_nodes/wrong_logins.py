# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Sends wrong passwords to the lab's WordPress while a visitor reads pages that are not cached:

    wrong_logins.py ADDRESS SECONDS AT-ONCE SOURCE...

It ends sooner when 500 were refused. It prints how often each got which status, and how long the pages took.
"""

from __future__ import annotations

import http.client
import itertools
import json
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

HEADERS = {"Host": "blog.example.test", "Content-Type": "application/x-www-form-urlencoded"}
REFUSALS = 500


def ask(address: str, path: str, body: str | None = None, source: str = "") -> str:
    with closing(http.client.HTTPConnection(address, timeout=120, source_address=(source, 0))) as connection:
        try:
            connection.request("POST" if body else "GET", path, body, {**HEADERS, "Cookie": "ha_web_uncached=1"})
            answer = connection.getresponse()
            answer.read()
        except (OSError, http.client.HTTPException) as error:
            return type(error).__name__
        return str(answer.status)


def main(address: str, seconds: str, at_once: str, *sources: str) -> None:
    deadline = time.monotonic() + int(seconds)
    logins: list[str] = []
    pages, times = [], []

    def goes_on() -> bool:
        return time.monotonic() < deadline and logins.count("429") < REFUSALS

    def guess(source: str) -> None:
        while goes_on():
            logins.append(ask(address, "/wp-login.php", "log=editor&pwd=wrong", source))
            time.sleep(0.5)

    with ThreadPoolExecutor(int(at_once)) as pool:
        pool.map(guess, itertools.islice(itertools.cycle(sources), int(at_once)))
        while goes_on():
            began = time.monotonic()
            pages.append(ask(address, "/"))
            times.append(round(time.monotonic() - began, 1))
            time.sleep(0.5)
    print(json.dumps({"logins": Counter(logins), "pages": Counter(pages), "page_seconds": sorted(times)}))


if __name__ == "__main__":
    main(*sys.argv[1:])
