# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Visitors and an editor of a WordPress, each request on a new connection and without a retry:

    people.py install ADDRESS            makes the site, and prints the path of a first upload
    people.py first ADDRESS SITE         prints the path of a first upload to a site that is installed
    people.py use ADDRESS UPLOAD NAME HABITS    until SIGTERM; prints its pid, then each request's start and end
    people.py count ADDRESS NAME TIMES   raises both counters of count.php so often, from six threads; prints the values
    people.py queue ADDRESS TIMES        so many requests at once hold a session for 1 s each; prints the values
    people.py fill ADDRESS TIMES         so many posts and uploads; prints the editor's cookies and the uploads
    people.py login ADDRESS              prints the editor's cookies and nonce
    people.py uploads ADDRESS LOGIN TIMES AT-ONCE   with what login has printed; prints the uploads
    people.py large ADDRESS BYTES        uploads so many, downloads them, and prints the upload
    people.py again ADDRESS PRINTED      with what fill has printed: is still logged in, and gets all uploads

ADDRESS may begin with https://. The editor logs in once. Requests do not wait for each other.
"""

from __future__ import annotations

import hashlib
import http.client
import itertools
import json
import os
import re
import signal
import socket
import ssl
import sys
import threading
import time
import urllib.parse
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

SITE, USER, PASSWORD = "blog.example.test", "editor", "the lab's editor"
ROOTS = "/root/pebble/roots.pem"
PATIENCE_S = 60
# So many seconds' worth of requests may wait at once. More would bury a site whose hosts share one processor.
WAITING_S = 10
TICKS = 4  # in a second
PRINTING = threading.Lock()


class RefusedError(Exception):
    """An answer, and not the wanted one."""


class Browser:
    """Somebody with cookies."""

    def __init__(self, address: str, site: str = SITE, patience: float = PATIENCE_S) -> None:
        self._address, self._site, self._patience = address, site, patience
        self.cookies: dict[str, str] = {}
        self.nonce = ""

    def ask(self, path: str, body: bytes | None = None, headers: dict[str, str] | None = None) -> bytes:
        connection = http.client.HTTPConnection(self._address.removeprefix("https://"), timeout=self._patience)
        cookies = "; ".join(f"{name}={value}" for name, value in dict(self.cookies).items())
        try:
            if self._address.startswith("https://"):
                plain = socket.create_connection((connection.host, 443), self._patience)
                connection.sock = ssl.create_default_context(cafile=ROOTS).wrap_socket(
                    plain, server_hostname=self._site
                )
            connection.request(
                "POST" if body else "GET", path, body, {"Host": self._site, "Cookie": cookies, **(headers or {})}
            )
            answer = connection.getresponse()
            content = answer.read()
        finally:
            connection.close()
        self.cookies.update(one.split(";")[0].partition("=")[::2] for one in answer.headers.get_all("Set-Cookie", []))
        if answer.status >= 400 or (answer.status >= 300 and not body):
            words = " ".join(re.sub(r"(?s)<style.*</style>|<.*?>", " ", content.decode(errors="replace")).split())
            raise RefusedError(f"{answer.status} of {answer.getheader('X-Served-By')}: {words[:160]}")
        return content

    def send(self, path: str, **fields: str) -> None:
        self.ask(path, urllib.parse.urlencode(fields).encode(), {"Content-Type": "application/x-www-form-urlencoded"})

    def log_in(self) -> None:
        self.send("/wp-login.php", log=USER, pwd=PASSWORD)
        self.nonce = self.ask("/wp-admin/admin-ajax.php?action=rest-nonce").decode()

    def read(self, headers: dict[str, str] | None = None) -> str:
        if b"</html>" not in self.ask("/", headers=headers):
            raise RefusedError("half a page")
        return ""

    def post(self, title: str, status: str = "private") -> str:
        content = json.dumps({"title": title, "status": status}).encode()
        self._rest("posts", content, {"Content-Type": "application/json"})
        return title

    def upload(self, name: str, size: int = 200_000) -> str:
        """Return its path and its digest. It is an archive: a thumbnail would double the work."""
        content = b"PK\5\6" + bytes(18) + os.urandom(size)
        kind = {"Content-Type": "application/zip", "Content-Disposition": f"attachment; filename={name}.zip"}
        path = urllib.parse.urlsplit(self._rest("media", content, kind)["source_url"]).path
        return f"{path} {hashlib.sha256(content).hexdigest()}"

    def photo(self, content: bytes) -> list[str]:
        """Return the sizes that WordPress has made of it."""
        kind = {"Content-Type": "image/jpeg", "Content-Disposition": "attachment; filename=photo.jpg"}
        return list(self._rest("media", content, kind)["media_details"]["sizes"])

    def download(self, upload: str) -> str:
        path, digest = upload.split()
        if hashlib.sha256(self.ask(path)).hexdigest() != digest:
            raise RefusedError("another content")
        return ""

    def count(self, query: str) -> str:
        return str(int(self.ask(f"/count.php?{query}")))

    def _rest(self, what: str, content: bytes, headers: dict[str, str]) -> dict[str, Any]:
        return dict(json.loads(self.ask(f"/?rest_route=/wp/v2/{what}", content, {"X-WP-Nonce": self.nonce, **headers})))


def install(address: str) -> None:
    editor = Browser(address)
    fields = {"weblog_title": "Lab", "user_name": USER, "admin_email": "editor@example.test", "pw_weak": "on"}
    editor.send("/wp-admin/install.php?step=2", **fields, admin_password=PASSWORD, admin_password2=PASSWORD)
    first(address, SITE)


def first(address: str, site: str) -> None:
    editor = Browser(address, site)
    editor.log_in()
    print(editor.upload("first"))


def tell(**fields: object) -> None:
    with PRINTING:
        print(json.dumps(fields), flush=True)


def record(kind: str, act: Callable[[int], str], number: int) -> None:
    began, result, error = time.time(), "", ""
    tell(at=began)
    try:
        result = act(number)
    except (RefusedError, OSError, http.client.HTTPException, ValueError) as failure:
        error = f"{type(failure).__name__}: {failure}"
    tell(kind=kind, at=began, end=time.time(), result=result, error=error)


def use(address: str, upload: str, name: str, habits: str) -> None:
    site, status, seconds, patience = json.loads(habits)
    ended = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: ended.set())
    tell(pid=os.getpid())
    editor, visitor = Browser(address, site, patience), Browser(address, site)
    editor.log_in()
    if "session" in seconds:
        visitor.count("in=session")
    acts: dict[str, Callable[[int], str]] = {
        "download": lambda _number: visitor.download(upload),
        "session": lambda _number: visitor.count("in=session"),
        "flock": lambda _number: visitor.count(f"in=flock&name={name}"),
        "page": lambda _number: visitor.read(),
        "uncached": lambda _number: visitor.read({"Cookie": "ha_web_uncached=1"}),
        "post": lambda number: editor.post(f"{name}-{number}", status),
        "upload": lambda number: editor.upload(f"{name}-{number}"),
    }
    for tick in itertools.count():
        for place, kind in enumerate(seconds):
            every = seconds[kind] * TICKS
            waiting = sum(one.name == kind for one in threading.enumerate())
            if (tick + 11 * place) % every == 0 and waiting * every < WAITING_S * TICKS:
                threading.Thread(target=record, args=(kind, acts[kind], tick), name=kind).start()
        if ended.wait(1 / TICKS):
            return


def count(address: str, name: str, times: str) -> None:
    visitor = Browser(address, address)
    with ThreadPoolExecutor(6) as pool:
        for query in ("in=session", f"in=flock&name={name}"):
            print(visitor.count(query), *pool.map(visitor.count, [query] * (int(times) - 1)))


def queue(address: str, times: str) -> None:
    visitor = Browser(address, address)
    with ThreadPoolExecutor(int(times)) as pool:
        print(visitor.count("in=session"), *pool.map(visitor.count, ["in=session&hold=1"] * int(times)))


def fill(address: str, times: str) -> None:
    editor = Browser(address)
    editor.log_in()
    uploads = [editor.upload(editor.post(f"number-{number}")) for number in range(int(times))]
    print(json.dumps({"cookies": editor.cookies, "uploads": uploads}))


def login(address: str) -> None:
    editor = Browser(address)
    editor.log_in()
    print(json.dumps([editor.cookies, editor.nonce]))


def uploads(address: str, printed: str, times: str, at_once: str) -> None:
    editor = Browser(address)
    editor.cookies, editor.nonce = json.loads(printed)
    with ThreadPoolExecutor(int(at_once)) as pool:
        print(*pool.map(editor.upload, [os.urandom(8).hex() for _one in range(int(times))]), sep="\n")


def large(address: str, size: str) -> None:
    """WordPress reads a new file four times in pieces of 8 KiB, and FUSE is slow on the lab's kernel."""
    editor = Browser(address, patience=3 * PATIENCE_S)
    editor.log_in()
    editor.download(upload := editor.upload("large", int(size)))
    print(upload)


def photo(address: str, path: str) -> None:
    editor, began = Browser(address, patience=3 * PATIENCE_S), time.monotonic()
    editor.log_in()
    with open(path, "rb") as file:
        if "thumbnail" not in editor.photo(file.read()):
            raise RefusedError("no thumbnail")
    print(f"{time.monotonic() - began:.0f} s")


def again(address: str, printed: str) -> None:
    editor, known = Browser(address), json.loads(printed)
    editor.cookies = known["cookies"]
    editor.ask("/wp-admin/admin-ajax.php?action=rest-nonce")
    for upload in known["uploads"]:
        editor.download(upload)


if __name__ == "__main__":
    commands: tuple[Callable[..., None], ...] = (
        *(install, first, use, count, queue, fill),
        *(login, uploads, large, photo, again),
    )
    {one.__name__: one for one in commands}[sys.argv[1]](*sys.argv[2:])
