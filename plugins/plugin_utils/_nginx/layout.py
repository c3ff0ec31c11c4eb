# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""nginx.conf from its first line to its last.

A line that begins with #: says whose the following ones are: the report on a refused configuration names it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ...module_utils._users import NGINX_USER, WEB_USER
from .fields import block
from .general import general
from .model import Declaration


def lines(declared: Declaration, parts: Mapping[str, Any]) -> list[str]:
    """Return the file; parts are what configuration.build makes of sites, routes and pools."""
    return [
        f"user {NGINX_USER} {WEB_USER};",
        "worker_processes auto;",
        "# As GlusterFS, which would otherwise keep health checks from the processor.",
        "worker_priority -5;",
        "worker_rlimit_nofile 16384;",
        "pid /run/nginx.pid;",
        f"error_log /var/log/nginx/error.log {declared.values['error_log_level']};",
        "include /etc/nginx/modules-enabled/*.conf;",
        "",
        *block("events", "worker_connections 4096;"),
        "",
        *block("http", *general(declared, parts["zones"]), *_items(declared.values, parts)),
    ]


def _items(values: Mapping[str, Any], parts: Mapping[str, Any]) -> Iterator[str]:
    yield from _paragraph("nginx_raw", values["raw"])
    for pool in parts["pools"]:
        yield from _paragraph(pool["item"], block(f"upstream {pool['name']}", *pool["lines"]))
    for one in parts["maps"]:
        entries = [f"{key} {value};" for key, value in one["entries"]]
        yield from _paragraph(one["item"], block(f"map {one['source']} {one['variable']}", *entries))
    for server in parts["servers"]:
        locations = [line for location in server["locations"] for line in _location(location)]
        raw = _paragraph(f"{server['item']}, raw", server["raw"])
        yield from _paragraph(server["item"], block("server", *server["lines"], *locations, *raw))
    if values["status_listen"]:
        yield from _paragraph("nginx_status_listen", _status(values["status_listen"]))
    yield ""
    yield "# Of this collection's other roles, and whatever else serves on this host."
    yield "include /etc/nginx/ha-web.d/*.conf;"


def _location(one: Mapping[str, Any]) -> list[str]:
    comment = [f"# {one['comment']}"] if one["comment"] else []
    raw = [f"#: {one['item']}, raw", *one["raw"]] if one["raw"] else []
    return _paragraph(one["item"], [*comment, *block(f"location {one['match']}", *one["lines"], *raw)])


def _status(address: str) -> list[str]:
    locations = ["", *block("location = /status", "stub_status;"), "", *block("location /", "return 404;")]
    return block("server", f"listen {address};", "access_log off;", *locations)


def _paragraph(item: str, own: list[str]) -> list[str]:
    return ["", *([f"#: {item}"] if item else []), *own] if own else []
