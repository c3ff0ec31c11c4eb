# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The page cache of an application.

A request whose answer could be stored goes to @cached_page. On a miss that asks ha-web-cache-lock, which sends it on to
@page: at once, or when another visitor has fetched the page. All other requests go straight to @page.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from ...module_utils._application.model import PAGES, UNCACHED_COOKIE, Application
from .._apache.access import expression
from . import headers, tracking
from .applications import BELOW_HTACCESS, Served, variable
from .fields import block, settings, text
from .model import Declaration

LOCK_SOCKETS = ("/run/ha-web-cache-lock/ask.sock", "/run/ha-web-cache-lock/log.sock")
_REPORT = f"access_log syslog:server=unix:{LOCK_SOCKETS[1]} cache_lock if=$cache_ticket;"
# Each step removes one run of ignored parameters from a query.
_STEPS = 3
# With new arguments nginx passes the path on as it has normalised it. For these that is the same path.
_PLAIN_PATH = r"(/(?![./])|[\w.~+,=@-]|%20|%[89a-fA-F][0-9a-fA-F])+"
_COMMON = (
    "proxy_cache ha_web;",
    "proxy_cache_key $page_key;",
    "proxy_cache_lock off;",
    "proxy_ignore_headers Cache-Control Expires;",
    "# By this WordPress' Site Health knows of the cache.",
    "add_header X-Cache-Enabled true;",
)
LOOKUP = (
    *_COMMON,
    f"proxy_pass http://unix:{LOCK_SOCKETS[0]};",
    "proxy_pass_request_headers off;",
    "proxy_set_header Connection close;",
    "proxy_set_body $page_key;",
    "proxy_read_timeout 30s;",
    "proxy_cache_use_stale off;",
    "# Pages do not depend on the lock.",
    "recursive_error_pages on;",
    "error_page 502 504 = @page;",
)


def maps(served: Sequence[Served]) -> Iterator[str]:
    """Yield lines of the block http. No page is stored that was made for a cookie, whether the kind knows it or not."""
    yield r'map $upstream_status $last_status { "~(?<last_of_statuses>\d+)$" $last_of_statuses; }'
    yield from block(
        'map "$last_status:$upstream_http_content_type:$upstream_http_cache_control" $no_public_page',
        # A page that is gone must replace its copy, whatever its headers say.
        '"~*^(404|410):text/html" 0;',
        '"~*private|no-cache|no-store|s-maxage=0|^(?!.*s-maxage).*max-age=0" 1;',
        '"~*^200:text/html" 0;',
        "default 1;",
    )
    yield from block(
        "map $upstream_cache_status:$no_public_page:$upstream_http_set_cookie:$upstream_http_x_accel_expires"
        " $page_stored",
        r'"~^HIT:|^\w+:0::(?!0$)" 1;',
        "default 0;",
    )
    yield 'map $http_accept $event_stream { "~*^text/event-stream" 1; }'
    yield 'map "" $cache_ticket { default ""; }'
    yield 'map "" $passed_cookies { default $http_cookie; }'
    yield 'map $request_uri $request_path { "~^(?<before_query>[^?]*)" $before_query; }'
    yield "log_format cache_lock '$cache_ticket:$request_completion:$page_stored';"
    yield _REPORT
    for one in served:
        yield from _cookie_maps(one.application)
        yield from _query_maps(one.application)
        yield from _request_maps(one)


def report(raw: Sequence[str]) -> list[str]:
    """Return lines of a server. With a log of its own it forgets those from above."""
    return [_REPORT] if settings(raw, "access_log") else []


def choose(declared: Declaration, application: Application, raw: Sequence[str]) -> list[str]:
    """Return lines of the location that gets all pages. Without logs the lock would learn of no answer."""
    varying = [headers.value(declared, name) for name in application.vary_headers]
    page = f"$realpath_root $forwarded_proto $named_host $request_path?{variable(application, 'query')}"
    key = headers.joined(page, *headers.url_claims(declared), *varying, *_varying(application), "$uri")
    unlogged = "off" in (settings(raw, "access_log") or settings(declared.values["raw"], "access_log"))
    return [
        "# Only for the key: this link leads elsewhere after each release or purge.",
        f"root {application.current}/{PAGES};",
        f"set $page_key {key};",
        f"try_files /. @{'page' if unlogged else variable(application, 'way')};",
    ]


def fetch(application: Application) -> list[str]:
    """Return lines of the location @page. What is stored for all is made without what the key ignores."""
    return [
        *_COMMON,
        f"proxy_cache_valid 200 {application.cache};",
        "proxy_cache_valid 404 410 1s;",
        f"proxy_cache_bypass {' '.join(_personal(application))};",
        f"proxy_no_cache {' '.join(_personal(application))} {variable(application, 'cookies')} $no_public_page;",
        "set $cache_ticket $upstream_http_x_cache_ticket;",
        f"set $passed_cookies {variable(application, 'passed')};",
        'set $campaign "";',
        *block(
            f"if ({variable(application, 'stripped')})",
            "set $campaign ?$args;",
            f"set $args {variable(application, 'query')};",
        ),
        "# Scripts in the browser want to see them after a redirect too.",
        'proxy_redirect "~^(https?://[^?#]*)$" $1$campaign;',
    ]


def _request_maps(served: Served) -> Iterator[str]:
    application = served.application
    way, query = variable(application, "way"), variable(application, "query")
    paths = dict.fromkeys(expression(x, application.front_controller) for x in application.uncached + served.guarded)
    entries = [f"{text(f'~{path}')} 1;" for path in paths]
    otherwise = variable(application, "uncached_target") if application.rewrites else "0"
    yield from block(f"map $uri {variable(application, 'uncached')}", *entries, f"default {otherwise};")
    if application.rewrites:
        yield from block(f"map {variable(application, 'target')} {otherwise}", *entries, "default 0;")
    reasons = "".join([*_personal(application), variable(application, "cookies")])
    yield f'map $request_method:{reasons} {way} {{ "~^(GET|HEAD):0+$" cached_page; default page; }}'
    kept = "".join(_varying(application))
    yield from block(
        f'map "{way}:{kept}" {variable(application, "passed")}',
        '"~^cached_page:(; )?(?<kept_cookies>.*)" $kept_cookies;',
        "default $http_cookie;",
    )
    yield rf'map "{way} $args {query}" {variable(application, "stripped")} {{ "~^cached_page (?!(.*) \1$)" 1; }}'


def _cookie_maps(application: Application) -> Iterator[str]:
    """Whether a request has a cookie that the key lacks, or one of a login; and those that the key has."""
    names = [re.escape(name) for name in application.vary_cookies]
    # Of two with one name, some applications take the first and others the last.
    twice = [text(rf"~(?:^|;) *({'|'.join(names)})=.*; *\1=") + " 1;"] if names else []
    harmless = _any_of([*tracking.COOKIES, *application.ignored_cookies, *application.vary_cookies], "=;")
    unknown = text(f"~(^|;) *+({UNCACHED_COOKIE}=|(?!({harmless})=)[^;])")
    yield from block(f"map $http_cookie {variable(application, 'cookies')}", *twice, f"{unknown} 1;", "default 0;")
    for kept, name in zip(_varying(application), names):
        entry = text(f"~(^|;) *(?<varying_cookie>{name}=[^;]*)")
        yield f'map $http_cookie {kept} {{ {entry} "; $varying_cookie"; }}'
    if application.login_cookies:
        login = text(f"~(^|;) *({_any_of([*application.login_cookies, UNCACHED_COOKIE], '=;')})=")
        yield from block(f"map $http_cookie {variable(application, 'login')}", f"{login} 1;", "default 0;")


def _query_maps(application: Application) -> Iterator[str]:
    ignored = _any_of([*tracking.PARAMETERS, *application.ignored_parameters], "=&")
    run = text(f"~^(?<query_head>.*?)(&({ignored})(=[^&]*)?(?=&|$))+(?<query_tail>.*)")
    query = "&$args"
    for step in (variable(application, f"query{number}") for number in range(_STEPS)):
        yield from block(f"map {query} {step}", f"{run} $query_head$query_tail;", f"default {query};")
        query = step
    yield from block(
        f"map $request_path?{query} {variable(application, 'query')}",
        text(rf"~^{_PLAIN_PATH}+\?&?(?<kept_query>.*)") + " $kept_query;",
        "default $args;",
    )


def _personal(application: Application) -> list[str]:
    login = variable(application, "login" if application.login_cookies else "cookies")
    return ["$http_authorization", "$event_stream", variable(application, "uncached"), BELOW_HTACCESS, login]


def _varying(application: Application) -> list[str]:
    return [variable(application, f"vary{number}") for number in range(len(application.vary_cookies))]


def _any_of(patterns: Iterable[str], ends: str) -> str:
    return "|".join(re.escape(one).replace(r"\*", f"[^{ends}]*") for one in dict.fromkeys(patterns))
