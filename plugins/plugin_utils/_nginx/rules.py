# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Second stage: how the declared things fit together. A rule is a function from the declaration to its problems."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Callable, Iterable, Iterator

from ...module_utils._problems import Problem
from .fields import setting
from .files import passes_to_apache
from .model import HEALTH, Declaration, Site
from .pools import APACHE
from .requests import is_for_challenges, site_for

# nginx follows the chain of maps no deeper than a hundred.
CONDITIONS = 90
# What refuses a client before nginx looks at the path, and what to write instead.
_BEFORE_THE_PATH = {
    "ssl_verify_client": "Write 'ssl_verify_client optional;' and, in the site's raw, "
    "'if ($ssl_client_verify != SUCCESS) { return 403; }', which does not apply to /health.",
    "ssl_reject_handshake": "Remove it, or give the service a virtual_host of another site.",
}


def names_differ(declared: Declaration) -> Iterator[Problem]:
    for what, items in (("site", declared.sites), ("pool", declared.pools)):
        seen: dict[str, str] = {}
        for one in items:
            if one.name and one.name in seen:
                yield Problem(one.item, f"has the name of {seen[one.name]}.", f"Give each {what} a name of its own.")
            seen.setdefault(one.name, one.item)


def pools_exist(declared: Declaration) -> Iterator[Problem]:
    known = [pool.name for pool in declared.pools]
    used = [(site.item, site.pool) for site in declared.sites]
    for site in declared.sites:
        used += [(route.item, route.action.value) for route in site.routes if route.action.kind == "pool"]
    used.append(("nginx_health_pool", str(declared.values["health_pool"])))
    for item, pool in used:
        if pool and pool not in known:
            yield Problem(item, f'unknown pool "{pool}".', f"Declare it in nginx_pools, or use: {', '.join(known)}.")


def ports_are_reached(declared: Declaration) -> Iterator[Problem]:
    """The firewall is closed elsewhere, and nobody checks it."""
    known = declared.known_ports()
    if not declared.listeners:
        return
    for site in declared.sites:
        for port in declared.ports(site):
            if port not in known:
                yield Problem(
                    site.item,
                    f"port {port} belongs to no virtual service of this host.",
                    f"Declare the service, or write nginx_extra_ports: [{port}], and open it in your firewall.",
                )
    served = declared.sites_by_port()
    for port in known:
        if port not in served and declared.sites:
            yield Problem(
                "nginx_sites", f"no site serves port {port}.", f"Add it to the ports of one: ports: [{port}]."
            )


def sites_have_ports(declared: Declaration) -> Iterator[Problem]:
    for site in declared.sites:
        if not declared.ports(site):
            yield Problem(site.item, "has no port.", "Write ports: [80]; TLS ports are not used by default.")


def ports_are_of_one_kind(declared: Declaration) -> Iterator[Problem]:
    for site in declared.sites:
        for port in declared.plain_ports(site):
            for other in declared.sites:
                if other.tls and port in other.tls.ports:
                    yield Problem(
                        site.item, f"port {port} has no TLS here, but has TLS in {other.item}.", "Use two ports."
                    )


def server_names_are_of_one_site(declared: Declaration) -> Iterator[Problem]:
    for port, sites in declared.sites_by_port().items():
        seen: dict[str, Site] = {}
        for site in sites:
            # Without names it serves what is left, which only one can.
            for name in site.server_names or [""]:
                first = seen.setdefault(name, site)
                if first is not site and name:
                    message = f"server name {name} on port {port} is also used by {first.item}."
                    yield Problem(site.item, message, "Remove one of them.")
                elif first is not site:
                    message = f"has no server names on port {port}, like {first.item}."
                    yield Problem(site.item, message, "Write server_names: [...].")


def one_default(declared: Declaration) -> Iterator[Problem]:
    for port, sites in declared.sites_by_port().items():
        marked = [site for site in sites if site.default]
        for site in marked[1:]:
            yield Problem(site.item, f"is a second default on port {port}.", f"Keep default only in {marked[0].item}.")


def loopback_is_free(declared: Declaration) -> Iterator[Problem]:
    """nginx would find out only at the reload, and go on with its old configuration."""
    heard = {*declared.sites_by_port(), *(listener.port for listener in declared.listeners)}
    for port, item in _on_loopback(declared).items():
        if port in heard:
            yield Problem(
                item,
                f"port {port} is on the loopback, and nginx listens on it on all addresses.",
                "Set apache_port to another port, for all web servers."
                if item == APACHE
                else "Use another port for the pool.",
            )


def status_has_a_port_of_its_own(declared: Declaration) -> Iterator[Problem]:
    _address, _colon, own = str(declared.values["status_listen"]).rpartition(":")
    for port, item in _on_loopback(declared).items():
        if str(port) == own:
            yield Problem("nginx_status_listen", f"port {port} is already used by {item}.", "Use another port.")


def routes_are_followed(declared: Declaration) -> Iterator[Problem]:
    for site in declared.sites:
        if "://" in site.redirect and not all(map(is_for_challenges, site.routes)):
            yield Problem(site.item, "routes have no effect: the whole site is redirected.", "Remove one of them.")
        count = sum(len(route.conditions) for route in site.routes)
        if count > CONDITIONS:
            yield Problem(
                site.item,
                f"{count} conditions in its routes.",
                f"nginx allows {CONDITIONS}: combine paths into regular expressions.",
            )


def settings_have_a_meaning(declared: Declaration) -> Iterator[Problem]:
    for site in declared.sites:
        for route in site.routes:
            settings = route.settings
            for_pools = {
                "cache": settings.cache,
                "websockets": settings.websockets,
                "read_timeout": settings.read_timeout,
                "buffering": not settings.buffering,
            }
            wrong = [key for key, given in for_pools.items() if given and route.action.kind != "pool"]
            if settings.websockets and settings.cache:
                wrong.append("cache")
            for key in wrong:
                yield Problem(route.item, f"{key} has no effect: no pool's response is passed on.", "Remove it.")


def applications_are_followed(declared: Declaration) -> Iterator[Problem]:
    """Apache checks who gets in, so all that an application protects must get there."""
    for site in declared.sites:
        served = declared.values["applications"].get(site.name)
        if served is None:
            continue
        application = served.application
        if application.cache and (site.settings.cache or not site.settings.buffering):
            yield Problem(site.item, "has cache or buffering: false, and its application has a cache.", "Remove one.")
        if application.rewrites and not passes_to_apache(declared, site):
            yield Problem(site.item, "its pool is not this host's Apache, which applies rewrites.", "Remove pool.")
        elif (application.access or application.private) and not passes_to_apache(declared, site):
            message = "its pool is not this host's Apache, which protects the application's private paths and access."
            yield Problem(site.item, message, "Remove pool.")


def stapling_can_ask(declared: Declaration) -> Iterator[Problem]:
    for site in declared.sites:
        if site.tls and site.tls.stapling and not declared.values["resolvers"]:
            yield Problem(
                site.tls.item, "ocsp_stapling without nginx_resolvers.", "Write addresses of DNS servers there."
            )


def health_checks_get_in(declared: Declaration) -> Iterator[Problem]:
    """All else in raw does not apply to /health."""
    checks = [one for one in declared.values["tls_checks"] if one["port"] in declared.tls_ports()]
    checked = [site_for(declared, one["port"], one["host"]) for one in checks]
    for site in declared.sites:
        for name, remedy in _BEFORE_THE_PATH.items():
            # The server that only redirects has no raw.
            own = "" if "://" in site.redirect else setting(site.settings.raw, name)
            if site in checked and (own or setting(declared.values["raw"], name)) == "on":
                item = f"{site.item}, raw" if own else "nginx_raw"
                yield Problem(item, f'{name} on refuses the health checks of the site "{site.name}".', remedy)


def health_has_one_location(declared: Declaration) -> Iterator[Problem]:
    for site in declared.sites:
        if site.health and any(re.match(rf"\s*location\s*=\s*{HEALTH}\s*(\{{|$)", one) for one in site.settings.raw):
            yield Problem(f"{site.item}, raw", f"a second location for {HEALTH}.", "Remove it, or write health: false.")


def _on_loopback(declared: Declaration) -> dict[int, str]:
    """Ports of pools there, with the first that has each."""
    found: dict[int, str] = {}
    for pool in declared.pools:
        for server in pool.servers:
            if server.host and ipaddress.ip_address(server.host).is_loopback:
                found.setdefault(server.port, pool.item)
    return found


RULES: tuple[Callable[[Declaration], Iterable[Problem]], ...] = (
    names_differ,
    pools_exist,
    ports_are_reached,
    sites_have_ports,
    ports_are_of_one_kind,
    server_names_are_of_one_site,
    one_default,
    loopback_is_free,
    status_has_a_port_of_its_own,
    routes_are_followed,
    settings_have_a_meaning,
    applications_are_followed,
    stapling_can_ask,
    health_checks_get_in,
    health_has_one_location,
)


def validate(declared: Declaration) -> list[Problem]:
    return [problem for rule in RULES for problem in rule(declared)]
