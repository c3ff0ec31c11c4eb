# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The headers by which a pool learns who asks, and for what. Only nginx and trusted proxies may say that."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from . import uploads
from .fields import block, settings
from .model import Declaration

# X-Forwarded-For is what is known, and not what a client says of itself.
_OWN = {
    "Host": "$named_host",
    "X-Real-IP": "$remote_addr",
    "X-Forwarded-For": "$forwarded_for",
    "X-Forwarded-Proto": "$forwarded_proto",
    "X-Request-ID": "$kept_request_id",
}
PASSED = tuple(f"proxy_set_header {name} {value};" for name, value in _OWN.items())
# Applications make their links of these, or choose the page by them.
_OF_THE_URL = (
    *("X-Forwarded-Host", "X-Forwarded-Server", "X-Forwarded-Port", "X-Forwarded-Prefix", "X-Forwarded-Path"),
    *("X-Forwarded-Uri", "X-Forwarded-Scheme", "X-Forwarded-Protocol", "X-Forwarded-Ssl", "X-Host", "X-Original-Host"),
    *("X-Original-URL", "X-Original-URI", "X-Rewrite-URL", "X-Scheme", "X-Url-Scheme", "Front-End-Https"),
    *("CF-Visitor", "CloudFront-Forwarded-Proto"),
)
_OF_THE_CLIENT = (
    *("Forwarded", "Forwarded-For", "X-Forwarded", "X-Original-Forwarded-For", "Client-IP", "X-Client-IP"),
    *("X-Cluster-Client-IP", "True-Client-IP", "X-Originating-IP", "X-Remote-IP", "X-Remote-Addr", "CF-Connecting-IP"),
    *("CF-Connecting-IPv6", "Fastly-Client-IP", "Incap-Client-IP", "X-Sucuri-ClientIP", "CloudFront-Viewer-Address"),
)
_CLAIMS = (*_OF_THE_URL, *_OF_THE_CLIENT)


def maps(declared: Declaration) -> Iterator[str]:
    """Yield lines of the block http."""
    if declared.trusted:
        for name in _claims(declared):
            yield f"map $from_trusted {value(declared, name)} {{ 1 {_variable('http', name)}; }}"
        # Its first part names the visitor, and the rest the URL.
        rest = '"~*^for=[^;,]*(?<forwarded_rest>.*)" $forwarded_rest;'
        yield from block("map $trusted_forwarded $forwarded_url", rest, "default $trusted_forwarded;")


def checked(declared: Declaration, raw: Sequence[str]) -> list[str]:
    """Return the lines for all further headers, but for those that ``raw`` sets at the same level.

    Of a header that varies a page and comes twice, the pool gets what the cache's key has.
    """
    served = declared.values["applications"].values()
    varying = [name for one in served for name in one.application.vary_headers]
    values = {name: value(declared, name) or '""' for name in (*varying, *_claims(declared))}
    values |= {"Cookie": "$passed_cookies"} if any(one.application.cache for one in served) else {}
    values |= uploads.HEADER if any(one.uploads for one in served) else {}
    taken = {*map(str.lower, _OWN), *set_by(raw)}
    names = {name.lower(): name for name in values}
    return [f"proxy_set_header {name} {values[name]};" for key, name in names.items() if key not in taken]


def set_by(raw: Sequence[str]) -> set[str]:
    """Return the headers that these lines set, in lower case. With one of them, nginx forgets all from above."""
    return {one.partition(" ")[0].lower() for one in settings(raw, "proxy_set_header")}


def value(declared: Declaration, name: str) -> str:
    """Return the variable with what a pool gets as this header; empty where it gets none."""
    if name.lower() in map(str.lower, _claims(declared)):
        return _variable("trusted", name) if declared.trusted else ""
    return {own.lower(): one for own, one in _OWN.items()}.get(name.lower(), _variable("http", name))


def url_claims(declared: Declaration) -> list[str]:
    """Return the variables that belong in a cache's key: a CDN passes on what any visitor has sent."""
    return [*(value(declared, name) for name in _OF_THE_URL), "$forwarded_url"] if declared.trusted else []


def joined(*parts: str) -> str:
    """Return a cache's key. No header holds a line break, so none can pose as the next."""
    return '"' + r"\n".join(parts) + '"'


def _claims(declared: Declaration) -> list[str]:
    names = {name.lower(): name for name in (declared.values["real_ip_header"], *_CLAIMS)}
    return [name for key, name in names.items() if key not in map(str.lower, _OWN)]


def _variable(prefix: str, name: str) -> str:
    return f"${prefix}_{name.lower().replace('-', '_')}"
