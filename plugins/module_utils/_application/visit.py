# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Requests an application's pages at the VIP, as a visitor without a login would."""

from __future__ import annotations

import socket
import ssl
import time
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from urllib.parse import quote, urljoin, urlsplit

from .model import UNCACHED_COOKIE, is_below

_CONNECT_S, _PAGE_S = 4, 120
# A server or a database that has just changed gets this long.
_PATIENCE_S = 10
_REDIRECTS = 5


class UnreachableError(Exception):
    """This host cannot connect to the VIP. Another one may."""


@dataclass(frozen=True)
class Visit:
    """``guarded`` are the paths behind a password or a list of addresses."""

    name: str
    url: str
    address: str
    port: int
    tls: bool
    pages: list[str]
    guarded: list[str]
    installer: str
    page_s: float = _PAGE_S
    # Whether the cluster can install it.
    installs: bool = True


def attempts() -> Iterator[None]:
    end = time.monotonic() + _PATIENCE_S
    yield
    while time.monotonic() < end:
        time.sleep(1)
        yield


def judge(visit: Visit, page: str) -> tuple[str, str]:
    """Return ok, warning or error, and what has happened. Raises UnreachableError."""
    level = words = ""
    for _attempt in attempts():
        level, words = look(visit, page)
        if level != "error":
            break
    return level, f"{visit.name}: {visit.url}{words}"


def look(visit: Visit, page: str) -> tuple[str, str]:
    """The same, at once and without the application's name and URL."""
    try:
        return _verdict(visit, *_follow(visit, page))
    except (OSError, HTTPException, ValueError) as error:
        # It may have asked for a client's certificate.
        return "warning" if isinstance(error, ssl.SSLError) else "error", f"{page} does not answer: {error}"


def _verdict(visit: Visit, page: str, status: int) -> tuple[str, str]:
    path, words = urlsplit(page).path, f"{page} answers with status {status}"
    if visit.installer and is_below(path, visit.installer):
        if status < 400:
            return "warning", f"{page} lets any visitor install it. Open it at once"
        if not visit.installs:
            remedy = f"Import its data, or list {visit.installer} in published while you install it in a browser"
            return "warning", f" is not installed, and its installer is closed. {remedy}"
        return "error", f" is not installed. Run lvs.ha_web.run -e application={visit.name} -e install=true"
    if status < 400 or (status in (401, 403) and any(is_below(path, one.rstrip("/")) for one in visit.guarded)):
        return "ok", words
    return ("error", words) if status >= 500 else ("warning", f"{words}. If that is right, name another page in warm")


def _follow(visit: Visit, page: str) -> tuple[str, int]:
    """Follow redirects within the application; return the last page, and its status."""
    status, location = _request(visit, page)
    for _redirect in range(_REDIRECTS):
        target = urljoin(visit.url + page, location)
        if status // 100 != 3 or not target.startswith(f"{visit.url}/"):
            break
        page = quote(target.removeprefix(visit.url), safe="/?&=%:+,;@", encoding="latin-1")
        status, location = _request(visit, page)
    return page, status


def _request(visit: Visit, page: str) -> tuple[int, str]:
    site = urlsplit(visit.url)
    with closing(HTTPConnection(visit.address, visit.port)) as connection:
        try:
            connection.sock = socket.create_connection((visit.address, visit.port), _CONNECT_S)
        except OSError as error:
            raise UnreachableError(f"{visit.address} port {visit.port}: {error.strerror or error}") from error
        connection.sock.settimeout(visit.page_s)
        if visit.tls:
            # The role nginx has checked the certificate, whose authority this host need not know.
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
            connection.sock = context.wrap_socket(connection.sock, server_hostname=site.hostname)
        headers = {"Host": site.netloc, "User-Agent": "lvs.ha_web", "Accept": "*/*", "Cookie": f"{UNCACHED_COOKIE}=1"}
        connection.request("GET", page, headers=headers)
        with connection.getresponse() as answer:
            return answer.status, answer.headers.get("Location", "")
