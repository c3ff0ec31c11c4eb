# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call, and what other roles need to know of a host's mail."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import asdict
from typing import Any
from urllib.parse import urlsplit

from ...module_utils._problems import Problem, report
from .._fields import Problems, ip, quote
from .._role import Role
from .relay import HOST, VARIABLE, Relay, is_loopback, read_relay


def configure(role: Role) -> dict[str, Any]:
    problems = Problems()
    relay = read_relay(problems, role.variable(VARIABLE))
    if relay and relay.queued and relay.port == 25 and is_loopback(relay.host):
        remedy = f"Write the provider's server. For the host's own mail server write {VARIABLE}: localhost."
        problems.add(VARIABLE, f"{relay.host}:25 would be the queue itself.", remedy)
    if problems.found or not relay:
        return {"errors": report(problems.found, "the mail relay", "nothing was changed") if problems.found else ""}
    host = f"ipv6:{relay.host}" if ":" in relay.host else relay.host
    return {"errors": "", **asdict(relay), "next_hop": f"[{host}]:{relay.port}", "name": _full_name(role, relay)}


def doubts(role: Role) -> Iterator[Problem]:
    relay = read_relay(Problems(), role.variable(VARIABLE))
    if relay and relay.tls != "none" and ip(relay.host):
        message = f"host {quote(relay.host)} is an address, and certificates are for names."
        yield Problem(VARIABLE, message, "Write the name that the server's certificate has.")
    if not relay and "web" in role.node["tiers"] and not _has_own_sendmail(role):
        for name in (one.name for one in role.applications if one.installer):
            message = f'is not set. Without a mail server on the host, "{name}" cannot even mail a password reset.'
            yield Problem(VARIABLE, message, "Set it as docs/mail.md shows, or to false.")


def submission(role: Role) -> dict[str, Any]:
    """Return where a host's programs hand mail over, and under which names; nothing without a valid relay."""
    if not (relay := read_relay(Problems(), role.variable(VARIABLE))):
        return {}
    host, port = relay.submission
    return {"host": host, "port": port, "queued": relay.queued, "sender": relay.sender, "name": _full_name(role, relay)}


def _has_own_sendmail(role: Role) -> bool:
    settings = role.variable("php_settings")
    return role.variable(VARIABLE) is False or (isinstance(settings, dict) and "sendmail_path" in settings)


def _full_name(role: Role, relay: Relay) -> str:
    """Relays refuse a greeting without a domain, and rented hosts seldom have one of their own."""
    host = role.host.lower()
    if _is_domain(host):
        return host
    sites = (name for one in role.applications for name in (urlsplit(one.url).hostname or "", *one.server_names))
    domains = (relay.sender.partition("@")[2], *sites, relay.host.partition(".")[2])
    domain = next(filter(_is_domain, map(str.lower, domains)), "localdomain").removeprefix("www.")
    return f"{re.sub('[^a-z0-9]+', '-', host)[:63].strip('-') or 'host'}.{domain}"


def _is_domain(name: str) -> bool:
    return bool(HOST.fullmatch(name)) and "." in name and not name.rpartition(".")[2].isdigit()
