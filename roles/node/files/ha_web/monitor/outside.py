# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Requests to services outside the cluster. Their URLs are secrets, so no error names any part of one."""

from __future__ import annotations

import socket
import ssl
from base64 import b64encode
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from http.client import HTTPException
from urllib import request
from urllib.error import URLError
from urllib.parse import unquote, urlencode, urlsplit

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded

PATIENCE = 10.0  # seconds for each answer
IN_ALL = 6 * PATIENCE
# OpenSSL's codes for a certificate of another name or address. Python's words for them name the host.
_OTHER_NAME = (62, 64)


class UndeliveredError(Exception):
    """``refused`` if the other side has said no."""

    def __init__(self, words: str, refused: bool = False) -> None:
        super().__init__(" ".join(words.split())[:200].rstrip("."))
        self.refused = refused


def trust(ca: str = "") -> ssl.SSLContext:
    """Return a context that checks certificates by these CAs or the host's, alike with each release's Python."""
    context = ssl.create_default_context(cadata=ca or None)
    context.verify_flags = ssl.VERIFY_X509_TRUSTED_FIRST | ssl.VERIFY_X509_PARTIAL_CHAIN
    return context


def cause(error: BaseException) -> str:
    """Return why a connection has failed."""
    if isinstance(error, URLError) and isinstance(error.reason, OSError):
        error = error.reason
    if isinstance(error, ssl.SSLCertVerificationError):
        why = "it is for another name" if error.verify_code in _OTHER_NAME else error.verify_message
        return f"its certificate is not trusted: {why}"
    if isinstance(error, ssl.SSLError):
        return f"no TLS connection ({error.reason})"
    if isinstance(error, socket.timeout):
        return f"no answer within {PATIENCE:g} s"
    if isinstance(error, socket.gaierror):
        return f"its name is not found ({error.strerror})"
    return getattr(error, "strerror", "") or "no proper answer"


@contextmanager
def _explained() -> Iterator[None]:
    try:
        with _bounded.within(IN_ALL):
            yield
    except (OSError, HTTPException, ValueError) as error:
        raise UndeliveredError(cause(error)) from None


@dataclass(frozen=True, repr=False)
class Receiver:
    """Its methods raise UndeliveredError. The URL may hold a login."""

    url: str
    token: str = ""

    def probe(self) -> None:
        """Connect, and check its certificate. A proxy shows neither without a request."""
        parts = urlsplit(self.url)
        host, tls = parts.hostname or "", parts.scheme == "https"
        if parts.scheme in request.getproxies() and not request.proxy_bypass(host):
            return
        with _explained(), socket.create_connection((host, parts.port or (443 if tls else 80)), PATIENCE) as plain:
            if tls:
                trust().wrap_socket(plain, server_hostname=host).close()

    def ask(self, body: bytes | None = None, kind: str = "", query: Mapping[str, str] | None = None) -> bytes:
        """GET, or POST a body of a media type. Return the beginning of the answer."""
        parts = urlsplit(self.url)
        login, _at, host = parts.netloc.rpartition("@")
        url = parts._replace(netloc=host, query="&".join(filter(None, (parts.query, urlencode(query or {})))))
        # Discord's CDN refuses Python's own name.
        headers = {"User-Agent": "lvs.ha_web", **({"Content-Type": kind} if kind else {})}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        elif login:
            pair = f"{unquote(parts.username or '')}:{unquote(parts.password or '')}"
            headers["Authorization"] = f"Basic {b64encode(pair.encode()).decode()}"
        # Without the handler of redirects, which would turn a POST into a GET and take a login page for a success.
        opener = request.OpenerDirector()
        tls = request.HTTPSHandler(context=trust())
        for handler in (request.ProxyHandler(), request.HTTPHandler(), tls):
            opener.add_handler(handler)
        with _explained(), opener.open(request.Request(url.geturl(), body, headers), timeout=PATIENCE) as answer:
            if answer.status // 100 != 2:
                redirect = ", a redirect, which is not followed" * (answer.status // 100 == 3)
                raise UndeliveredError(f"it answers with status {answer.status}{redirect}", refused=True)
            return bytes(answer.read(100))
