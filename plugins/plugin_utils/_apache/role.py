# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call, and its public filters."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

from ...module_utils._problems import Problem, report
from .._application import derived
from .._fields import whole
from .._inventory import plain
from .._role import Role
from .hosts import LOOPBACK, OWN_PORTS, VirtualHost, endpoint, mpm, occupied, read, taken

# What the module htaccess_info is given: not env and the like, which may hold secrets.
_SEARCHED = (
    *("name", "document_root", "php_socket", "no_php", "allow_override", "aliases", "access", "root_scripts_only"),
    "access_only",
)
_OBSOLETE = Problem(
    "apache_php_socket",
    "is no longer read.",
    "Name the pool, apache_virtual_hosts: [{name: site, php_pool: www}], or write its key php_socket.",
)


def configure(role: Role, listening: str = "") -> dict[str, Any]:
    """``listening`` is the output of ss on the host."""
    values = {
        **role,
        "virtual_hosts": derived.virtual_hosts(role["virtual_hosts"], role.applications),
        "request_time": role.variable("ha_web_request_time"),
        "pools": role.variable("php_pools"),
        "shares": derived.written([one["path"] for one in role.node.get("mounts", [])], role.applications),
        "applications": [one.name for one in role.applications],
    }
    hosts, problems = read(values)
    obsolete = [_OBSOLETE] if role.defines(_OBSOLETE.item) else []
    return {
        "errors": _errors(values, hosts, obsolete + problems, role.node.get("listeners", []), listening),
        **_configuration(values, hosts),
        "writable": values["shares"],
        "searched": [{key: getattr(host, key) for key in _SEARCHED} for host in hosts],
    }


def apache_errors(
    values: Mapping[str, Any], removed: Sequence[str] = (), listeners: Sequence[Mapping[str, Any]] = (), found: str = ""
) -> str:
    hosts, problems = read(plain(values))
    obsolete = [_OBSOLETE] if _OBSOLETE.item in removed else []
    return _errors(values, hosts, obsolete + problems, plain(listeners), found)


def apache_configuration(values: Mapping[str, Any]) -> dict[str, Any]:
    values = plain(values)
    return _configuration(values, read(values)[0])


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
    site = endpoint(LOOPBACK, whole(values.get("port")) or 8080)
    over_tls = endpoint(LOOPBACK, port) if (port := whole(values.get("tls_port"))) else ""
    endpoints = [[host.endpoint, *([over_tls] if over_tls and host.endpoint == site else [])] for host in hosts]
    return {
        "listen": list(dict.fromkeys(one for listed in endpoints for one in listed)),
        "over_tls": over_tls,
        "virtual_hosts": [
            {**asdict(host), "endpoint": host.endpoint, "endpoints": listed} for host, listed in zip(hosts, endpoints)
        ],
        "mpm": mpm(values.get("mpm")),
        "pools": {host.php_pool: host.php_socket for host in hosts if host.php_pool},
    }
