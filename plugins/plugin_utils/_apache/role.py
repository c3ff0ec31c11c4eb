# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call, and its public filters."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from functools import partial
from hashlib import sha256
from operator import itemgetter
from typing import Any

from ...module_utils._application.model import GUARDED, Application
from ...module_utils._htaccess.dumps import DUMPS, LEFT_BEHIND
from ...module_utils._htaccess.guards import GUARDS, TOP_GUARDS, TOP_REFUSES
from ...module_utils._problems import Problem, report
from .._application import derived, uploads, users
from .._fields import named, whole
from .._inventory import plain
from .._role import Role
from . import access, rewrites
from .hosts import (
    LOOPBACK,
    OWN_PORTS,
    QUEUE_SOURCE,
    VirtualHost,
    endpoint,
    mpm,
    occupied,
    places,
    read,
    taken,
    with_htaccess,
)

# What the module htaccess_info is given: not env and the like, which may hold secrets.
_SEARCHED = (
    *("name", "document_root", "php_socket", "no_php", "allow_override", "aliases", "root_scripts_only"),
    *("access_only", "htaccess", "in_release", "published", "settled"),
)
_OBSOLETE = Problem(
    "apache_php_socket",
    "is no longer read.",
    "Name the pool, apache_virtual_hosts: [{name: site, php_pool: www}], or write its key php_socket.",
)


def configure(role: Role, listening: str = "") -> dict[str, Any]:
    """``listening`` is the output of ss on the host."""
    values, hosts, problems = _read(role)
    obsolete = [_OBSOLETE] if role.defines(_OBSOLETE.item) else []
    return {
        "errors": _errors(values, hosts, obsolete + problems, role.node.get("listeners", []), listening),
        **_configuration(values, hosts),
        "writable": values["shares"],
        "searched": [_searched(host) for host in hosts],
    }


def virtual_hosts(role: Role) -> list[VirtualHost]:
    """For nginx, which passes requests to them. What is wrong with them is told elsewhere."""
    return _read(role)[1]


def apache_errors(
    values: Mapping[str, Any], removed: Sequence[str] = (), listeners: Sequence[Mapping[str, Any]] = (), found: str = ""
) -> str:
    hosts, problems = read(plain(values))
    obsolete = [_OBSOLETE] if _OBSOLETE.item in removed else []
    return _errors(values, hosts, obsolete + problems, plain(listeners), found)


def apache_configuration(values: Mapping[str, Any]) -> dict[str, Any]:
    values = plain(values)
    return _configuration(values, read(values)[0])


def _read(role: Role) -> tuple[dict[str, Any], list[VirtualHost], list[Problem]]:
    values = {
        **role,
        "virtual_hosts": derived.virtual_hosts(role["virtual_hosts"], role.applications),
        "request_time": derived.request_time(role.variable("ha_web_request_time"), role.applications),
        "pools": users.pools(role.variable("php_pools"), role["virtual_hosts"], role.applications),
        "shares": derived.written([one["path"] for one in role.node.get("mounts", [])], role.applications),
        "applications": [one.name for one in role.applications],
    }
    hosts, problems = read(values)
    applications = {one.name: one for one in role.applications}
    hosts = [_guarded(host, applications[host.name]) if host.name in applications else host for host in hosts]
    hosts = [_cached(role, host, applications[host.name]) if host.name in applications else host for host in hosts]
    return values, hosts, problems


def _cached(role: Role, host: VirtualHost, application: Application) -> VirtualHost:
    root = host.document_root
    folders = uploads.fast(application, named(role["virtual_hosts"], host.name), role["allow_override"])
    return replace(host, cached={root + one.url: [root + url for url in one.above] for one in folders})


def _guarded(host: VirtualHost, application: Application) -> VirtualHost:
    """Add an application's rules. Each ``adds`` to all that come before it, where a virtual host's replaces them."""
    spelt = partial(access.expression, front_controller=host.front_controller)
    private = derived.private(application)
    rules = [
        # The other spellings of the virtual host's paths.
        *(
            {**one, "expression": f"^(?!{re.escape(one['path'].rstrip('/'))}(/|$)){spelt(one['path'])}"}
            for one in host.access
            if one["path"] != "/" and "users" not in one
        ),
        *({**one, "expression": spelt(one["path"])} for one in sorted(application.access, key=itemgetter("path"))),
        *({"path": one, "allow": []} for one in private if "*" not in one),
        *({"path": one, "allow": [], "expression": spelt(one)} for one in private if "*" in one and one[0] == "/"),
    ]
    host = replace(
        host,
        private_files=[access.pattern(one) for one in private if one[0] == "*"],
        rewrites=[{**one, "to": rewrites.substitution(one)} for one in application.rewrites],
    )
    host = replace(host, access=[*host.access, *({**one, "adds": True} for one in rules)])
    host = replace(host, published=[*host.published, *(url.rstrip("/") for url in application.published)])
    settled = dict.fromkeys([*private, *(one["path"] for one in host.access), *host.published])
    host = replace(host, settled=list(settled), guarded_mark=f"{application.current}/{GUARDED}")
    return with_htaccess(host, [url.rstrip("/") for url in application.htaccess])


def _searched(host: VirtualHost) -> dict[str, Any]:
    rules = [
        {"path": one["path"], "allow": one["allow"]} | {key: True for key in ("adds", "users") if key in one}
        for one in host.access
    ]
    return {**{key: getattr(host, key) for key in _SEARCHED}, "access": rules}


def _with_passwords(host: VirtualHost) -> VirtualHost:
    """A file of passwords is named after its path: until its reload, Apache reads it by the rules of before."""
    rules = []
    for rule in host.access:
        file = f"{access.USERS}/{host.name}-{sha256(rule['path'].encode()).hexdigest()[:8]}"
        more = {"file": file, "expression": access.expression(rule["path"], host.front_controller), "adds": True}
        rules.append({**rule, **more} if "users" in rule else rule)
    return replace(host, access=rules)


def _errors(
    values: Mapping[str, Any],
    hosts: Sequence[VirtualHost],
    problems: Sequence[Problem],
    listeners: Sequence[Mapping[str, Any]],
    listening: str,
) -> str:
    if not problems:
        own = {f"apache_{name}": int(values.get(name) or 0) for name in OWN_PORTS}
        problems = [*taken(hosts, own, listeners), *occupied(hosts, own, listening)]
    return report(problems, "the settings of Apache", "nothing was changed") if problems else ""


def _configuration(values: Mapping[str, Any], hosts: Sequence[VirtualHost]) -> dict[str, Any]:
    hosts = list(map(_with_passwords, hosts))
    site = endpoint(LOOPBACK, whole(values.get("port")) or 8080)
    over_tls = endpoint(LOOPBACK, port) if (port := whole(values.get("tls_port"))) else ""
    endpoints = [[host.endpoint, *([over_tls] if over_tls and host.endpoint == site else [])] for host in hosts]
    return {
        "listen": list(dict.fromkeys(one for listed in endpoints for one in listed)),
        "over_tls": over_tls,
        "queue_source": QUEUE_SOURCE,
        "cached_depth": uploads.DEPTH,
        "dumps": DUMPS,
        "left_behind": LEFT_BEHIND,
        "guards": {"GUARDS": GUARDS, "TOP_GUARDS": TOP_GUARDS, "TOP_REFUSES": TOP_REFUSES},
        "virtual_hosts": [
            {**asdict(host), "endpoint": host.endpoint, "endpoints": listed, **places(host)}
            for host, listed in zip(hosts, endpoints)
        ],
        "logins": [
            {"file": rule["file"], "name": name, "password": password}
            for host in hosts
            for rule in host.access
            for name, password in rule.get("users", {}).items()
        ],
        "mpm": mpm(values.get("mpm")),
        "pools": {host.php_pool: host.php_socket for host in hosts if host.php_pool},
    }
