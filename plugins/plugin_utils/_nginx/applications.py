# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What nginx does for the site of an application: its maintenance page, its .htaccess files and its page cache."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from zlib import crc32

from ...module_utils._application.model import PAGES, UNCACHED_COOKIE, Application
from .._apache.access import expression
from . import headers
from .fields import block, text
from .model import Declaration

_MAINTENANCE = "/.ha-web-maintenance"
# Scripts in the browser set these, and no page depends on them.
_ANALYTICS = "_ga|_gid|_gcl_|_fbp|_pk_|__utm"
# Set for a request below a folder with an .htaccess. In front of a path, it makes one that no file has.
BELOW_HTACCESS = "$below_htaccess"
# The folders on a request's way that are looked into. What lies deeper is left to Apache unseen.
_LEVELS = 9


@dataclass(frozen=True)
class Served:
    """``guarded`` are the paths at which Apache decides who gets in."""

    application: Application
    guarded: list[str]


def maintenance(application: Application, added: list[str]) -> Iterator[str]:
    """Yield lines of a server. By way of an error page, a POST gets the page too."""
    page = f"{_MAINTENANCE}.html"
    yield f"if ($uri = {page}) {{ break; }}"
    yield f"if (-e {application.maintenance_page}) {{ rewrite ^ {_MAINTENANCE} last; }}"
    yield from block(f"location = {_MAINTENANCE}", "internal;", f"error_page 503 {page};", "return 503;")
    yield from block(
        f"location = {page}",
        *("internal;", f"alias {application.maintenance_page};", "open_file_cache off;", "charset utf-8;"),
        *added,
        *("add_header Retry-After 300 always;", "add_header Cache-Control no-store always;"),
    )


def htaccess_maps() -> Iterator[str]:
    """Yield lines of the block http: the .htaccess of each folder on a request's way."""
    yield 'map "" $local_uri { default ""; }'
    yield f'map "" {BELOW_HTACCESS} {{ default ""; }}'
    for level in range(1, _LEVELS + 1):
        entry = f'"~^(?<on_the_way>(/[^/]+){{{level}}})/" $document_root$on_the_way/.htaccess;'
        yield f"map $local_uri $htaccess_{level} {{ {entry} }}"


def htaccess(left: list[str]) -> Iterator[str]:
    """Yield lines of a server. No folder is looked into where an expression of ``left`` matches, as for shares."""
    found = f"set {BELOW_HTACCESS} /.htaccess;"
    unseen = "|".join([*(one.removeprefix("~") for one in left), f"^(/[^/]+){{{_LEVELS + 1}}}/"])
    yield "set $local_uri $uri;"
    yield f'if ($uri ~ {text(unseen)}) {{ set $local_uri ""; {found} }}'
    yield from (f"if (-f $htaccess_{level}) {{ {found} }}" for level in range(1, _LEVELS + 1))


def cache_maps(served: list[Served]) -> Iterator[str]:
    """Yield lines of the block http. No page is stored that was made for a cookie, whether the kind knows it or not."""
    yield from block(
        'map "$upstream_status:$upstream_http_content_type:$upstream_http_cache_control" $no_public_page',
        # A page that is gone must replace its copy, whatever its headers say.
        '"~*^(404|410):text/html" 0;',
        '"~*private|no-cache|no-store|s-maxage=0|^(?!.*s-maxage).*max-age=0" 1;',
        '"~*^200:text/html" 0;',
        "default 1;",
    )
    for one in served:
        application = one.application
        yield from _cookie_maps(application)
        if application.login_cookies:
            names = [re.escape(name).replace(r"\*", "[^=;]*") for name in (*application.login_cookies, UNCACHED_COOKIE)]
            login = text(f"~(^|;) *({'|'.join(names)})=")
            yield from block(f"map $http_cookie {_variable(application, 'login')}", f"{login} 1;", "default 0;")
        paths = dict.fromkeys(
            expression(path, application.front_controller) for path in application.uncached + one.guarded
        )
        entries = [f"{text(f'~{path}')} 1;" for path in paths]
        yield from block(f"map $uri {_variable(application, 'uncached')}", *entries, "default 0;")


def _cookie_maps(application: Application) -> Iterator[str]:
    """Whether a request has a cookie that the key lacks; and the values of those that it has."""
    names = [re.escape(name) for name in application.vary_cookies]
    # Of two with one name, some applications take the first and others the last.
    twice = [text(rf"~(?:^|;) *({'|'.join(names)})=.*; *\1=") + " 1;"] if names else []
    known = text(f"~^( *({'|'.join([_ANALYTICS, *(f'{name}=' for name in names)])})[^;]*(;|$))*$")
    yield from block(
        f"map $http_cookie {_variable(application, 'cookies')}", '"" 0;', *twice, f"{known} 0;", "default 1;"
    )
    for number, name in enumerate(names):
        entry = text(f"~(^|;) *(?<varying_cookie>{name}=[^;]*)")
        yield f"map $http_cookie {_variable(application, f'vary{number}')} {{ {entry} $varying_cookie; }}"


def cached(declared: Declaration, application: Application) -> list[str]:
    """Return lines of a location that passes pages on."""
    cookies = _variable(application, "cookies")
    login = _variable(application, "login") if application.login_cookies else cookies
    personal = f"$http_authorization {_variable(application, 'uncached')} {BELOW_HTACCESS} {login}"
    varying = [headers.value(declared, name) for name in application.vary_headers]
    varying += [_variable(application, f"vary{number}") for number in range(len(application.vary_cookies))]
    return [
        "# Only for the key: this link leads elsewhere after each release.",
        f"root {application.current}/{PAGES};",
        "proxy_cache ha_web;",
        headers.key(
            "$realpath_root $forwarded_proto $named_host $request_uri", *headers.url_claims(declared), *varying
        ),
        f"proxy_cache_valid 200 {application.cache};",
        "proxy_cache_valid 404 410 1s;",
        "proxy_ignore_headers Cache-Control Expires;",
        f"proxy_cache_bypass {personal};",
        f"proxy_no_cache {personal} {cookies} $no_public_page;",
        "# Else requests for a page that is not stored would wait for each other.",
        "proxy_cache_lock off;",
        "# By this WordPress' Site Health knows of the cache.",
        "add_header X-Cache-Enabled true;",
    ]


def _variable(application: Application, what: str) -> str:
    return f"${what}_{crc32(application.name.encode()):08x}"
