# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""wordpress.org, by verified HTTPS alone, and within bounds of size and time."""

from __future__ import annotations

import json
import re
import urllib.request
from http.client import HTTPException
from io import BytesIO
from typing import IO, Any, NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._application.wordpress import numbers
from ansible_collections.lvs.ha_web.plugins.module_utils._bounded import within

# Bytes, and seconds in all.
ANSWER, PACKAGE = (1 << 20, 60), (128 << 20, 600)
_CHUNK, _SILENT_S = 1 << 16, 20
_RELEASE = re.compile(r"[0-9]{1,4}(\.[0-9]{1,4}){1,2}")


class Offers(NamedTuple):
    """The minor release that sites shall install unasked, its address, and the newest of all. Each may be empty."""

    minor: str
    package: str
    newest: str


class _OnlyHttps(urllib.request.BaseHandler):
    """It sees each request, also that after a redirect."""

    def default_open(self, request: urllib.request.Request) -> None:
        if not request.full_url.startswith("https://"):
            raise ReleaseError("it leads to an address without HTTPS")


class _Redirects(urllib.request.HTTPRedirectHandler):
    def redirect_request(self, req: urllib.request.Request, fp: IO[bytes], *more: Any) -> Any:
        # Else the body of the redirect would be read, however long it is.
        fp.close()
        return super().redirect_request(req, fp, *more)


class Origin:
    """For one site, in the main thread. Each method may raise ReleaseError."""

    def __init__(self, api: str, version: str, url: str, proxy: str) -> None:
        self._api, self._version = api, version
        self._opener = urllib.request.OpenerDirector()
        for handler in (
            urllib.request.ProxyHandler({"https": proxy} if proxy else None),
            urllib.request.HTTPSHandler(),
            _Redirects(),
            urllib.request.HTTPErrorProcessor(),
            urllib.request.HTTPDefaultErrorHandler(),
            _OnlyHttps(),
        ):
            self._opener.add_handler(handler)
        # As WordPress does: a release is offered to more and more sites, by their addresses.
        self._opener.addheaders = [("User-Agent", f"WordPress/{version}; {url}/"), ("wp_blog", f"{url}/")]

    def offers(self) -> Offers:
        said, live = BytesIO(), numbers(self._version)
        self._fetch(f"{self._api}/core/version-check/1.7/?version={self._version}&locale=en_US", said, *ANSWER)
        try:
            listed = [one for one in json.loads(said.getvalue())["offers"] if _RELEASE.fullmatch(one["version"])]
            later = sorted((x for x in listed if numbers(x["version"]) > live), key=lambda x: numbers(x["version"]))
            minor = [x for x in later if x["response"] == "autoupdate" and numbers(x["version"])[:2] == live[:2]]
            newest = later[-1]["version"] if later else ""
            if not minor:
                return Offers("", "", newest)
            packages = minor[-1]["packages"]
            return Offers(minor[-1]["version"], str(packages.get("no_content") or packages["full"]), newest)
        except (AttributeError, KeyError, TypeError, ValueError, RecursionError):
            raise ReleaseError("its answer is no list of releases") from None

    def download(self, address: str, file: IO[bytes]) -> None:
        try:
            self._fetch(address, file, *PACKAGE)
        except ReleaseError as error:
            raise ReleaseError(f"the download has failed: {error}") from None

    def _fetch(self, address: str, file: IO[bytes], most: int, seconds: float) -> None:
        late = ReleaseError(f"it has taken more than {seconds} s")
        try:
            with within(seconds, late), self._opener.open(address, timeout=_SILENT_S) as answer:
                while chunk := answer.read(_CHUNK):
                    if file.tell() + len(chunk) > most:
                        raise ReleaseError(f"it has more than {most >> 20} MiB")
                    file.write(chunk)
        except (OSError, HTTPException, ValueError) as error:
            raise ReleaseError(str(getattr(error, "reason", error)) or type(error).__name__) from None
