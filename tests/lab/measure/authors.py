# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The administrator of each kind of application, with a browser's requests."""

from __future__ import annotations

import json
import shlex
import uuid
from abc import ABC, abstractmethod
from typing import Any

from ..report import LabError
from .visitor import Visitor

# Noise does not compress: a PNG of 3 MB.
_PHOTO = """
import os, struct, sys, zlib
def chunk(data): return struct.pack(">I", len(data) - 4) + data + struct.pack(">I", zlib.crc32(data))
rows = zlib.compress(b"".join(bytes(1) + os.urandom(3000) for row in range(1000)), 0)
parts = b"IHDR" + struct.pack(">IIBB3x", 1000, 1000, 8, 2), b"IDAT" + rows, b"IEND"
open(sys.argv[1], "wb").write(bytes.fromhex("89504e470d0a1a0a") + b"".join(map(chunk, parts)))
"""


class Author(Visitor, ABC):
    """``OWN_PAGE`` has ``GREETING`` only for somebody who has logged in."""

    OWN_PAGE, GREETING = "", ""

    @abstractmethod
    def log_in(self, name: str, password: str) -> None:
        """By the application's form."""

    @abstractmethod
    def save(self, text: str) -> str:
        """Write a page, and return its address."""

    @abstractmethod
    def upload(self, file: str) -> str:
        """Send a file of the client, and return its address."""

    def is_known_everywhere(self) -> bool:
        """Tell whether all servers know of the login."""
        return all(self.GREETING in one.text for one in self.everywhere(self.OWN_PAGE))

    def upload_photo(self) -> str:
        """Return its address, when all servers have served it whole."""
        file = f"/tmp/photo{uuid.uuid4().hex[:8]}.png"
        self.cluster.run(self.cluster.client, shlex.join(["python3", "-c", _PHOTO, file]))
        size, address = self.cluster.run(self.cluster.client, f"stat --format=%s {file}").strip(), self.upload(file)
        answers = self.everywhere(address, "--output", "/dev/null", "--write-out", "%{size_download}")
        if {(one.status, one.text) for one in answers} != {(200, size)}:
            raise LabError(f"{address} has {size} bytes, and is served as {answers}")
        return address


class WordPress(Author):
    """``core`` is the URL path of WordPress' own files."""

    OWN_PAGE, GREETING = "/", 'id="wpadminbar"'
    core = ""

    def log_in(self, name: str, password: str) -> None:
        self.post(f"{self.core}/wp-login.php", {"log": name, "pwd": password})

    def rest(self, route: str, *options: str) -> Any:
        nonce = self.ask(f"{self.core}/wp-admin/admin-ajax.php?action=rest-nonce").text
        return json.loads(self.ask(f"/wp-json/{route}", "--header", f"X-WP-Nonce: {nonce}", *options).text)

    def save(self, text: str) -> str:
        return str(self.rest("wp/v2/posts", "--json", json.dumps({"title": text, "status": "publish"}))["link"])

    def upload(self, file: str) -> str:
        return str(self.rest("wp/v2/media", "--form", f"file=@{file}")["source_url"])


class MediaWiki(Author):
    OWN_PAGE, GREETING = "/wiki/Main_Page", "pt-logout"

    def log_in(self, name: str, password: str) -> None:
        form = "/index.php?title=Special:UserLogin"
        token = self.ask(form).find(r'name="wpLoginToken"[^>]* value="([^"]+)"')
        self.post(form, {"wpName": name, "wpPassword": password, "wpLoginToken": token, "authAction": "login"})

    def act(self, action: str, *options: str, **fields: str) -> Any:
        token = json.loads(self.ask("/api.php?action=query&meta=tokens&format=json").text)["query"]["tokens"]
        answer = self.post("/api.php?format=json", {"action": action, **fields, "token": token["csrftoken"]}, *options)
        answer.find(f'("{action}":)')
        return json.loads(answer.text)[action]

    def save(self, text: str) -> str:
        self.act("edit", title="Notes/Today", text=text)
        return "/rest.php/v1/page/Notes%2FToday"

    def upload(self, file: str) -> str:
        return str(self.act("upload", "--form", f"file=@{file}", filename=file.rpartition("/")[2])["imageinfo"]["url"])


class DokuWiki(Author):
    OWN_PAGE, GREETING = "/doku.php", "do=logout"

    def log_in(self, name: str, password: str) -> None:
        self.post("/doku.php", {"do": "login", "u": name, "p": password})

    def token(self) -> str:
        return self.ask("/doku.php").find(r"sectok=(\w+)")

    def save(self, text: str) -> str:
        self.post("/doku.php", {"id": "notes", "do": "save", "wikitext": text, "sectok": self.token()})
        return "/doku.php?id=notes"

    def upload(self, file: str) -> str:
        self.post("/lib/exe/ajax.php", {"call": "mediaupload", "sectok": self.token()}, "--form", f"qqfile=@{file}")
        return f"/lib/exe/fetch.php?media={file.rpartition('/')[2]}"


class Skeleton(Author):
    """Of the lab's own applications on Laravel and on Symfony: tests/soak/kinds."""

    OWN_PAGE, GREETING = "/me", "hello"

    def send(self, path: str, *options: str, **fields: str) -> str:
        return self.post(path, {**fields, "_token": self.ask("/token").text}, *options).find(r"^(/\S*)$")

    def log_in(self, name: str, password: str) -> None:
        self.send("/login", name=name, password=password)

    def save(self, text: str) -> str:
        return self.send("/notes", text=text)

    def upload(self, file: str) -> str:
        return self.send("/files", "--form", f"file=@{file}")
