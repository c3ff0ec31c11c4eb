# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What nginx does for the site of an application: its maintenance page, and its page cache."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from zlib import crc32

from ...module_utils._application.model import PAGES, UNCACHED_COOKIE, Application
from .._apache.access import expression
from .fields import block, text

_MAINTENANCE = "/.ha-web-maintenance"
# Scripts in the browser set these, and no page depends on them.
_ONLY_ANALYTICS = r"~^( *(_ga|_gid|_gcl_|_fbp|_pk_|__utm)[^;]*(;|$))*$"


@dataclass(frozen=True)
class Served:
    """``guarded`` are the paths at which Apache decides who gets in."""

    application: Application
    guarded: list[str]


def maintenance(application: Application, headers: list[str]) -> Iterator[str]:
    """Yield lines of a server. By way of an error page, a POST gets the page too."""
    page = f"{_MAINTENANCE}.html"
    yield f"if ($uri = {page}) {{ break; }}"
    yield f"if (-e {application.maintenance_page}) {{ rewrite ^ {_MAINTENANCE} last; }}"
    yield from block(f"location = {_MAINTENANCE}", "internal;", f"error_page 503 {page};", "return 503;")
    yield from block(
        f"location = {page}",
        *("internal;", f"alias {application.maintenance_page};", "open_file_cache off;", "charset utf-8;"),
        *headers,
        *("add_header Retry-After 300 always;", "add_header Cache-Control no-store always;"),
    )


def cache_maps(served: list[Served]) -> Iterator[str]:
    """Yield lines of the block http. No page is stored that was made for a cookie, whether the kind knows it or not."""
    yield from block("map $http_cookie $has_cookies", '"" 0;', f"{text(_ONLY_ANALYTICS)} 0;", "default 1;")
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
        if application.login_cookies:
            names = [re.escape(name).replace(r"\*", "[^=;]*") for name in (*application.login_cookies, UNCACHED_COOKIE)]
            login = text(f"~(^|;) *({'|'.join(names)})=")
            yield from block(f"map $http_cookie {_variable(application, 'login')}", f"{login} 1;", "default 0;")
        paths = dict.fromkeys(
            expression(path, application.front_controller) for path in application.uncached + one.guarded
        )
        entries = [f"{text(f'~{path}')} 1;" for path in paths]
        yield from block(f"map $uri {_variable(application, 'uncached')}", *entries, "default 0;")


def cached(application: Application) -> list[str]:
    """Return lines of a location that passes pages on."""
    login = _variable(application, "login") if application.login_cookies else "$has_cookies"
    personal = f"$http_authorization {_variable(application, 'uncached')} {login}"
    return [
        "# Only for the key: this link leads elsewhere after each release.",
        f"root {application.current}/{PAGES};",
        "proxy_cache ha_web;",
        'proxy_cache_key "$realpath_root $forwarded_proto $named_host $request_uri";',
        f"proxy_cache_valid 200 {application.cache};",
        "proxy_cache_valid 404 410 1s;",
        "proxy_ignore_headers Cache-Control Expires;",
        f"proxy_cache_bypass {personal};",
        f"proxy_no_cache {personal} $has_cookies $no_public_page;",
        "# Else requests for a page that is not stored would wait for each other, or get an old copy for ever.",
        "proxy_cache_lock off;",
        "proxy_cache_background_update off;",
        "# By this WordPress' Site Health knows of the cache.",
        "add_header X-Cache-Enabled true;",
    ]


def _variable(application: Application, what: str) -> str:
    return f"${what}_{crc32(application.name.encode()):08x}"
