# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Plays api.wordpress.org and its downloads: update_server.py ADDRESS PORT [CERTIFICATE_AND_KEY]

It offers the zips of its working folder that offers.json lists there.
"""

from __future__ import annotations

import hashlib
import json
import ssl
import sys
import urllib.parse
import zipfile
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

Json = dict[str, Any]


def later(offered: str, installed: str) -> bool:
    return [int(one) for one in offered.split(".")] > [int(one) for one in installed.split(".") if one.isdigit()]


class Api:
    """The answers to one request."""

    def __init__(self, url: str, asked: dict[str, str]) -> None:
        self._asked = asked
        listed = json.loads(Path("offers.json").read_text(encoding="utf-8"))
        self._offers = [one | {"package": f"{url}/{one['name']}"} for one in listed]

    def _of(self, kind: str) -> list[Json]:
        return [one for one in self._offers if one["kind"] == kind]

    def answer(self, path: str) -> Json | None:
        subject, what = [*path.split("/"), ""][1:3]
        if what == "update-check":
            return self._updates(subject.removesuffix("s"))
        if what == "info":
            return self._information(subject.removesuffix("s"))
        if subject == "translations":
            return {"translations": self._languages() if what == "core" else []}
        return self._core() if what == "version-check" else self._checksums() if what == "checksums" else None

    def _updates(self, kind: str) -> Json:
        found: Json = {f"{kind}s": {}, "no_update": {}, "translations": []}
        offers = {one["slug"]: one for one in self._of(kind)}
        for name, installed in (json.loads(self._asked[f"{kind}s"])[f"{kind}s"] or {}).items():
            if one := offers.get(name.split("/")[0]):
                offer = {kind: name, "id": name, "slug": one["slug"], "url": "", "package": one["package"]}
                offer |= {"new_version": one["version"], "autoupdate": one["automatic"]}
                found[f"{kind}s" if later(one["version"], installed["Version"]) else "no_update"][name] = offer
        return found

    def _information(self, kind: str) -> Json:
        described: list[Json] = [
            {"name": one["slug"], "slug": one["slug"], "version": one["version"], "download_link": one["package"]}
            | {"author": "The lab", "short_description": "Of the lab.", "sections": {"description": "Of the lab."}}
            | {"rating": 0, "num_ratings": 0, "active_installs": 0, "last_updated": "2025-01-01 1:00am GMT"}
            | {"icons": {"default": ""}, "requires_plugins": []}
            for one in self._of(kind)
        ]
        if self._asked["action"].endswith("_information"):
            return next((x for x in described if x["slug"] == self._asked["request[slug]"]), {"error": "Not found."})
        if self._asked["action"] == "hot_tags":
            return {}
        # The search for themes would want pictures and previews.
        found = [x for x in described if kind == "plugin" and self._asked.get("request[search]", "") in x["slug"]]
        return {"info": {"page": 1, "pages": 1, "results": len(found)}, f"{kind}s": found}

    def _languages(self) -> list[Json]:
        return [
            {"type": "core", "slug": "default", "package": one["package"], "version": self._asked.get("version", "")}
            | dict.fromkeys(("language", "english_name", "native_name"), one["slug"])
            | {"updated": f"{2000 + int(one['version'])}-01-01 00:00:00", "autoupdate": one["automatic"]}
            | {"iso": {"1": one["slug"][:2]}, "strings": {"continue": "Continue"}}
            for one in self._of("language")
        ]

    def _core(self) -> Json:
        def offer(response: str, version: str, package: str) -> Json:
            packages = dict.fromkeys(("no_content", "new_bundled", "partial", "rollback"), "") | {"full": package}
            return (
                {"response": response, "download": package, "locale": "en_US", "packages": packages}
                | {"current": version, "version": version, "php_version": "7.2.24", "mysql_version": "5.5.5"}
                | {"new_bundled": "6.1", "partial_version": "", "new_files": True}
            )

        version = self._asked["version"]
        offers = [
            offer(response, one["version"], one["package"])
            for one in self._of("core")
            if later(one["version"], version)
            for response in (("upgrade", "autoupdate") if one["automatic"] else ("upgrade",))
        ]
        installed = (json.loads(self._asked.get("translations", "{}")) or {}).get("default", {})
        revisions = {locale: one["PO-Revision-Date"] for locale, one in installed.items()}
        languages = [one for one in self._languages() if one["updated"] > revisions.get(one["language"], "never")]
        return {"offers": offers or [offer("latest", version, "")], "translations": languages}

    def _checksums(self) -> Json:
        for one in self._of("core"):
            if one["version"] == self._asked["version"]:
                with zipfile.ZipFile(one["name"]) as archive:
                    sums = {x.partition("/")[2]: hashlib.md5(archive.read(x)).hexdigest() for x in archive.namelist()}
                return {"checksums": sums}
        return {"checksums": False}


class Handler(SimpleHTTPRequestHandler):
    def do_GET(self) -> None:
        url = urllib.parse.urlsplit(self.path)
        if url.path.endswith(".zip"):
            super().do_GET()
            return
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        asked = dict(urllib.parse.parse_qsl(f"{url.query}&{body}"))
        scheme = "https" if isinstance(self.connection, ssl.SSLSocket) else "http"
        answer = Api(f"{scheme}://{self.headers['Host']}", asked).answer(url.path)
        content = json.dumps(answer).encode()
        self.send_response(404 if answer is None else 200)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def do_POST(self) -> None:
        self.do_GET()


if __name__ == "__main__":
    server = ThreadingHTTPServer((sys.argv[1], int(sys.argv[2])), Handler)
    for certificate in sys.argv[3:]:
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate)
        server.socket = tls.wrap_socket(server.socket, server_side=True)
    server.serve_forever()
