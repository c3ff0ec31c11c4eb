# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The limits of an application's logins: a rate for each address, and a small pool for those of all addresses."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from ...module_utils._application.model import Application
from .._apache.access import expression
from .applications import variable
from .fields import block, settings, text

# Empty for a request that is no login.
IS_LOGIN = "$login_asked"


def maps(applications: Sequence[Application]) -> Iterator[str]:
    """Yield lines of the block http."""
    yield "# With IPv6 a client has a /64."
    yield from block(
        "map $binary_remote_addr $login_client",
        r'"~(?s)^\x00{10}\xff\xff(?<mapped_address>.{4})\z" $mapped_address;',
        r'"~(?s)^(?<address_prefix>.{8}).{8}\z" $address_prefix;',
        "default $binary_remote_addr;",
    )
    yield "# To Apache, /login.php/..%2Fx is that script; to nginx it is /x. No browser sends such a path."
    yield r'map $request_uri $dot_segments { "~*^[^?]*(/|%2f)(\.|%2e){2}(/|%2f|\?|\z)" dots; }'
    sites = [text(rf"~^{re.escape(one.name)}\z") + f" {variable(one, 'is_login')};" for one in applications]
    yield from block(f"map $ha_web_site {IS_LOGIN}", *sites)
    for one in applications:
        yield from _of_application(one)


def limit(application: Application) -> str:
    burst = f" burst={application.login_burst} nodelay" if application.login_burst else ""
    return f"limit_req zone={_zone(application)}{burst};"


def of_server(application: Application, raw: Sequence[str], raw_of_all: Sequence[str]) -> list[str]:
    """Return lines of a server. A level with a limit_req forgets those from above, so ours joins those of raw."""
    has_status = settings([*raw, *raw_of_all], "limit_req_status")
    lines = [] if has_status else ["limit_req_status 429;"]
    if settings(raw, "limit_req"):
        return [*lines, limit(application)]
    above = [f"limit_req {one};" for one in settings(raw_of_all, "limit_req")]
    return [*lines, *above, limit(application)] if above else lines


def _zone(application: Application) -> str:
    return variable(application, "logins").removeprefix("$")


def _of_application(one: Application) -> Iterator[str]:
    """Each path counts by itself: calls of an API do not lock people out."""
    path, target, exempt, login, key = (
        variable(one, what) for what in ("login_path", "login_target", "login_exempt", "is_login", "login_key")
    )
    entries = [f"{text(f'~*{expression(x, one.front_controller)}')} {number};" for number, x in enumerate(one.logins)]
    yield from block(f"map $uri {path}", *entries, f"default {target if one.rewrites else '$dot_segments'};")
    if one.rewrites:
        yield from block(f"map {variable(one, 'target')} {target}", *entries, "default $dot_segments;")
    yield from block(f"geo {exempt}", "default 0;", *(f"{network} 1;" for network in one.login_exempt))
    yield from block(f"map $request_method:{exempt} {login}", '"~^(GET|HEAD|OPTIONS):|:1$" "";', f"default {path};")
    yield from block(f"map {login} {key}", '"" "";', f"default {login}:$login_client;")
    yield f"limit_req_zone {key} zone={_zone(one)}:4m rate={one.login_rate};"
