# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A CDN or another proxy in front of the cluster, and who may say where a request comes from."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from ipaddress import ip_address

from ....module_utils._problems import Problem
from ..._apache.hosts import VirtualHost
from ..._role import Role
from ..._topology.declared.fields import names
from ..declaration import DEFAULTS
from ..fields import settings
from ..headers import PASSED, set_by
from ..model import Declaration
from ..requests import serves_proxies_in_plain

_TRUSTED = "nginx_trusted_proxies"
_LIST_THEM = f"List the proxies' networks in {_TRUSTED}."
_BY_ADDRESS = ("sh", "mh")
_BY_SCHEME = re.compile(r"\bif\s*\(\s*\$(scheme|https|server_port)\b")
# What Apache goes by, with nginx's line for each.
_BELIEVED = {line.split()[1]: line for line in PASSED if line.split()[1] in ("Host", "X-Real-IP", "X-Forwarded-Proto")}


def doubts(declared: Declaration, role: Role, hosts: Sequence[VirtualHost]) -> Iterator[Problem]:
    if declared.trusted:
        yield from _trust_in_all(declared)
        yield from _loops(declared)
        yield from _persistence(role)
    else:
        yield from _without_trust(declared, role, hosts)
    yield from _headers(declared)


def _without_trust(declared: Declaration, role: Role, hosts: Sequence[VirtualHost]) -> Iterator[Problem]:
    if declared.values["real_ip_header"] != DEFAULTS["real_ip_header"]:
        yield Problem("nginx_real_ip_header", "has no effect: no proxy is trusted to send it.", _LIST_THEM)
    if role.other("apache")["trusted_proxies"] and all(ip_address(host.address).is_loopback for host in hosts):
        yield Problem("apache_trusted_proxies", "has no effect: only nginx reaches Apache.", _LIST_THEM)
    for item, raw in _raws(declared):
        if settings(raw, "set_real_ip_from"):
            yield Problem(item, "with set_real_ip_from, the proxies' X-Forwarded-Proto is still ignored.", _LIST_THEM)


def _trust_in_all(declared: Declaration) -> Iterator[Problem]:
    for network in (one for one in declared.trusted if one.endswith("/0")):
        yield Problem(_TRUSTED, f"{network} lets every client forge its address.", "List only your proxies.")


def _loops(declared: Declaration) -> Iterator[Problem]:
    endless = "a proxy that comes in plain HTTP for a visitor with HTTPS is redirected without end."
    for site in declared.sites:
        if site.redirect == "https" and declared.plain_ports(site) and not serves_proxies_in_plain(declared, site):
            message = f"has ssl_verify_client or listen in raw, so {endless}"
            yield Problem(site.item, message, "Let the proxy use HTTPS. Then the site needs no other port: ports: [].")
        if (found := _BY_SCHEME.search(raw := " ".join(site.settings.raw))) and "https://" in raw:
            message = f"${found[1]} is of the proxy's connection, so {endless}"
            yield Problem(f"{site.item}, raw", message, "Write if ($forwarded_proto = http).")


def _persistence(role: Role) -> Iterator[Problem]:
    for service in role.topology["virtual_services"]:
        servers = [one["name"] for one in service["real_servers"]]
        if not service["http"] or role.host not in servers or len(servers) == 1:
            continue
        with_port = any(flag.endswith("port") for flag in service["scheduler_flags"])
        hashed = f"scheduler {service['scheduler']}" if service["scheduler"] in _BY_ADDRESS and not with_port else ""
        if setting := "persistence_timeout" if service["persistence_timeout"] else hashed:
            yield Problem(
                f'ha_web_virtual_services "{service["name"]}"',
                f"{setting} goes by the addresses of {_TRUSTED}: a visitor who comes by several of them changes "
                "servers, and all visitors of one get the same.",
                "Remove it. To keep logins, set php_sessions.",
            )


def _headers(declared: Declaration) -> Iterator[Problem]:
    for item, raw in _raws(declared):
        own = set_by(raw)
        if item == "nginx_raw":
            if twice := [name for name in _BELIEVED if name.lower() in own]:
                yield Problem(item, f"pools get {names(twice)} twice: the role sets it too.", "Remove the line.")
        elif own and (lost := [name for name in _BELIEVED if name.lower() not in own]):
            yield Problem(
                item,
                f"its proxy_set_header replaces all of the role's, so the pool gets a wrong {names(lost)}.",
                f"Add: {' '.join(_BELIEVED[name] for name in lost)}",
            )


def _raws(declared: Declaration) -> Iterator[tuple[str, list[str]]]:
    yield "nginx_raw", declared.values["raw"]
    for site in declared.sites:
        yield f"{site.item}, raw", site.settings.raw
        # Those of WebSockets repeat the role's headers.
        yield from ((f"{one.item}, raw", one.settings.raw) for one in site.routes if not one.settings.websockets)
