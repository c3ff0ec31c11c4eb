# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Somebody who writes on a WordPress, with a browser's requests:

    python3 editor.py URL PASSWORD post TITLE       prints the post's address
    python3 editor.py URL PASSWORD upload NAME MIB  prints the file's address
    python3 editor.py URL PASSWORD write SECONDS    logs in once and writes a post every 5 s, until SIGTERM ends it;
                                                    prints its pid, then for each post the address and the seconds
    python3 editor.py URL PASSWORD read SECONDS     the same with the list of posts and the first page, in turn; prints
                                                    for each the versions of WordPress that it names

What does not succeed ends it, with the answer's words.
"""

from __future__ import annotations

import http.cookiejar
import itertools
import json
import os
import re
import signal
import ssl
import sys
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Callable

USER = "editor"


class Editor:
    """One browser with its cookies."""

    def __init__(self, url: str, password: str) -> None:
        self._url, self._password = url.rstrip("/"), password
        # The certificate is seen to by tests of TLS.
        https = urllib.request.HTTPSHandler(context=ssl._create_unverified_context())
        jar = urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar())
        self._browser = urllib.request.build_opener(https, jar)

    def login(self) -> None:
        self.get("/wp-login.php")
        where = f"{self._url}/wp-admin/"
        page = self._send("/wp-login.php", ("log", USER), ("pwd", self._password), ("redirect_to", where))
        assert 'id="wpadminbar"' in page, page
        self._nonce = self.get("/wp-admin/admin-ajax.php?action=rest-nonce")

    def post(self, title: str) -> str:
        content = json.dumps({"title": title, "content": f"All about {title}.", "status": "publish"}).encode()
        return str(self._rest("posts", content, {"Content-Type": "application/json"})["link"])

    def upload(self, name: str, mebibytes: int) -> str:
        kind = {"Content-Type": "application/pdf", "Content-Disposition": f"attachment; filename={name}"}
        return str(self._rest("media", b"%PDF-1.4\n" + os.urandom(mebibytes << 20), kind)["source_url"])

    def read(self, path: str) -> dict[str, object]:
        page = self.get(path)
        assert 'id="wpadminbar"' in page and "</html>" in page, page[:2000]
        return {
            "versions": sorted(
                set(re.findall(r"(?:admin-bar[^'\"]*ver=|content=.WordPress |\tVersion )([0-9.]+)", page))
            )
        }

    def get(self, path: str) -> str:
        with self._browser.open(self._url + path, timeout=60) as answer:
            return str(answer.read().decode())

    def _send(self, path: str, *fields: tuple[str, str]) -> str:
        with self._browser.open(self._url + path, urllib.parse.urlencode(fields).encode(), timeout=60) as answer:
            return str(answer.read().decode())

    def _rest(self, what: str, content: bytes, headers: dict[str, str]) -> dict[str, object]:
        url = f"{self._url}/?rest_route=/wp/v2/{what}"
        request = urllib.request.Request(url, content, {"X-WP-Nonce": self._nonce, **headers})
        with self._browser.open(request, timeout=60) as answer:
            made: dict[str, object] = json.load(answer)
        return made


def main() -> None:
    """Do what the arguments say."""
    url, password, what, *more = sys.argv[1:]
    editor = Editor(url, password)
    editor.login()
    if what == "post":
        print(editor.post(more[0]))
    if what == "upload":
        print(editor.upload(more[0], int(more[1])))
    if what == "write":
        repeat(lambda number: {"post": editor.post(f"note {number}")}, 5, float(more[0]))
    if what == "read":
        repeat(lambda number: editor.read("/wp-admin/edit.php" if number % 2 else "/"), 3, float(more[0]))


def repeat(act: Callable[[int], dict[str, object]], every: float, seconds: float) -> None:
    """Go on until the time is over, or somebody ends it."""
    ended = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: ended.set())
    print(json.dumps({"pid": os.getpid()}), flush=True)
    end = time.monotonic() + seconds
    for number in itertools.count(1):
        began = time.monotonic()
        print(json.dumps({**act(number), "took": time.monotonic() - began}), flush=True)
        if ended.wait(max(0.0, began + every - time.monotonic())) or time.monotonic() > end:
            return


if __name__ == "__main__":
    try:
        main()
    except urllib.error.HTTPError as error:
        sys.exit(f"{error.url}: {error.code} {error.read().decode(errors='replace')[:2000]}")
