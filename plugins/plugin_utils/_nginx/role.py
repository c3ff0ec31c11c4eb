# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call, and its public filters."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError

from ...module_utils._application.model import Application, is_below
from ...module_utils._glusterfs.layout import local_copy
from ...module_utils._problems import Problem, report
from .. import _certificates
from .._apache.hosts import QUEUE_SOURCE
from .._apache.role import virtual_hosts
from .._application import derived, uploads
from .._certificates import Pair
from .._fields import Problems, named
from .._inventory import inventory, overlay_addresses, plain
from .._role import Role
from .._topology.model import family
from . import declaration, rules
from .applications import Served
from .checks import health_checks
from .configuration import Builder
from .doubts import checks, proxies, roots, routes
from .layout import lines
from .model import Declaration
from .page_cache import LOCK_SOCKETS
from .pools import LOGINS, QUEUE, STORAGE, queue_places
from .sites import acme_sites, tls_ports
from .transition import ports_in_transition, sites_in_transition
from .uploads import Uploads

Values = Mapping[str, Any]


def configure(
    role: Role,
    apache_has_tls: bool = False,
    apache_has_queue: bool = False,
    http2_by_listen: bool = False,
    in_transition: bool = False,
) -> dict[str, Any]:
    """``in_transition``: the directors have not changed yet, so keep the ports that they still send to."""
    values = _values(role) | {"queue": apache_has_queue}
    has_tls = any("tls" in site for site in _mappings(values["sites"]))
    if not (apache_has_tls and (has_tls or values["trusted_proxies"])):
        values["apache_tls_port"] = 0
    values["listeners"] = _with_acme_listeners(role, values)
    pending = in_transition and _apply_transition(role, values)
    declared, pairs, errors = _read(values, role.hostvars, role.topology)
    return {
        "errors": errors,
        "listeners": values["listeners"],
        "host_names": [(site.server_names or ["localhost"])[0] for site in declared.sites],
        "transition_pending": pending,
        "certificates": _files(pairs),
        "queue": _queue(values),
        "cache_lock": list(LOCK_SOCKETS) if any(one.cache for one in role.applications) else [],
        "acme": any(site.acme for site in declared.sites),
        **({} if errors else _configuration(declared, pairs, role.host, http2_by_listen)),
    }


def check_cluster(role: Role, problems: Problems) -> None:
    listeners = _listeners(role)
    if listeners == []:
        problems.add(
            "group web",
            "no HTTP service names its hosts, so nginx would have no port.",
            "Name them in real_servers of one, or add one: {name: web}. If they are not web servers, give their group "
            "another name, and write that in real_servers.",
        )
    ports = {one.get("port") for one in _mappings(listeners)}
    for name, port in sorted({(one.service, one.port) for one in health_checks(role) if one.tls and one.port in ports}):
        sites = derived.sites(role["sites"], role.applications)
        if sites and port not in tls_ports(sites):
            problems.add(
                "nginx_sites",
                f"no site has TLS on port {port}, where the service {name} checks by HTTPS.",
                f"Give one tls: {{certificate: ..., key: ..., ports: [{port}]}}.",
            )


def doubts(role: Role) -> Iterator[Problem]:
    declared = _declared(_values(role), role.hostvars, role.topology)[0]
    hosts = virtual_hosts(role.other("apache"))
    usual_root = role.variable("ha_web_document_root", declaration.DEFAULTS["document_root"])
    directors = [role.topology["nodes"][name]["address"] for name in role.topology["groups"]["directors"]]
    yield from checks.doubts(declared, health_checks(role), hosts, directors)
    yield from roots.doubts(declared, hosts, usual_root)
    yield from routes.doubts(declared)
    yield from proxies.doubts(declared, role, hosts)


def nginx_errors(values: Values, hostvars: Values | None = None) -> str:
    return _read(plain(values), hostvars or {}, {})[2]


def nginx_certificates(values: Values, hostvars: Values | None = None) -> list[dict[str, str]]:
    return _files(_read_valid(values, hostvars)[1])


def nginx_configuration(
    values: Values, hostvars: Values | None = None, served_by: str = "", http2_by_listen: bool = False
) -> dict[str, Any]:
    return _configuration(*_read_valid(values, hostvars), served_by, bool(http2_by_listen))


def _values(role: Role) -> dict[str, Any]:
    """The role's variables, and what follows from the topology, the applications and Apache's virtual hosts."""
    values, apache = {**declaration.DEFAULTS, **role}, role.other("apache")
    hosts = _mappings(derived.virtual_hosts(apache["virtual_hosts"], role.applications))
    if any(host.get("allow_override", apache["allow_override"]) != "None" for host in hosts):
        protected = ["/"]
    else:
        protected = [rule["path"] for host in hosts for rule in _mappings(host.get("access")) if "path" in rule]
    aliases = _mappings([host.get("aliases") for host in hosts])
    shares = role.get("shares", [one["path"] for one in role.node.get("mounts", [])])
    size_declared = role.defines("ha_web_upload_size") or values["client_max_body_size"] != derived.USUAL_UPLOAD_SIZE
    return values | {
        "sites": derived.sites(values["sites"], role.applications, size_declared),
        "applications": {one.name: _served(role, apache, one) for one in role.applications},
        "mount_points": derived.mount_points(role.node.get("mounts", []), role.applications),
        "listeners": _listeners(role),
        "tls_checks": [{"port": one.port, "host": one.host} for one in health_checks(role) if one.tls],
        "request_time": derived.request_time(role.variable("ha_web_request_time"), role.applications),
        "apache_files": role.get("apache_files", protected),
        "apache_aliases": {url: folder for one in aliases for url, folder in one.items()},
        "shares": derived.stored(shares, role.applications) if isinstance(shares, list) else shares,
        "local_folders": derived.local([], role.applications),
    }


def _served(role: Role, apache: Role, one: Application) -> Served:
    guarded = [*derived.private(one), *one.htaccess, *derived.guarded(one, apache["virtual_hosts"])]
    listed = role.get("apache_files")
    paths = [
        re.sub("/+", "/", str(path)).rstrip("/") for path in guarded + (listed if isinstance(listed, list) else [])
    ]
    mounts = {mount.get("name"): mount for mount in role.node.get("mounts", [])}
    has_bricks = role.host in role.topology.get("replicated_storage", {}).get("hosts", ())
    found = []
    for folder in uploads.fast(one, named(apache["virtual_hosts"], one.name), apache["allow_override"]):
        if (mount := mounts.get(folder.share)) and not any(is_below(folder.url, path) for path in paths):
            brick = local_copy(mount["path"]) if has_bricks and mount["replicated"] else ""
            inside = [path for path in paths if "*" in path or is_below(path, folder.url)]
            found.append(Uploads(folder, mount["path"], brick, inside))
    return Served(one, guarded, found)


def _queue(values: Values) -> dict[str, list[Any]]:
    """It has all sockets even without shares and logins: to add one would take a restart."""
    if not (places := queue_places(values)):
        return {}
    pools, ports = ("apache", STORAGE, LOGINS), (values["apache_port"], values["apache_tls_port"])
    return {
        "sockets": [QUEUE.format(name) for name in pools],
        "arguments": [QUEUE_SOURCE, *ports, *(places.get(name, 1) for name in pools)],
    }


def _mappings(value: Any) -> list[dict[str, Any]]:
    """The mappings of a list that is not validated yet."""
    return [one for one in value if isinstance(one, dict)] if isinstance(value, list) else []


def _listeners(role: Role) -> Any:
    return role.get("listeners", role.node.get("listeners", []))


def _with_acme_listeners(role: Role, values: Values) -> Any:
    """Web servers fetch certificates from each other's addresses, which need not be of the VIP's family."""
    ports = {port for site in acme_sites(values["sites"]) if site.tls for port in site.tls.ports} if role.node else ()
    heard = [one for one in _mappings(values["listeners"]) if one.get("port") in ports]
    more = [{**one, "family": family(role.node["address"])} for one in heard]
    return [*values["listeners"], *more] if more else values["listeners"]


def _apply_transition(role: Role, values: dict[str, Any]) -> bool:
    """Change ``values`` to suit the directors' present tables. Return whether these differ from the inventory."""
    directors = role.topology["groups"]["directors"]
    tables = [plain(role.hostvars[name].get("ha_web_balanced", {})).get("services", []) for name in directors]
    services = plain(role.topology["virtual_services"])
    transition = ports_in_transition([one for table in tables for one in table], services, role.node)
    values["sites"] = sites_in_transition(values["sites"], transition)
    if transition["former"]:
        values["extra_ports"] = [*(values["extra_ports"] or ()), *(one["port"] for one in transition["former"])]
    return any(transition.values())


def _declared(values: Values, hostvars: Values, topology: Values) -> tuple[Declaration, list[Problem]]:
    known, inner = inventory(hostvars, {}), overlay_addresses(hostvars, topology)
    return declaration.read(values, lambda host: inner.get(host) or (known.address(host) if host in hostvars else ""))


def _read(values: Values, hostvars: Values, topology: Values) -> tuple[Declaration, list[Pair], str]:
    declared, problems = _declared(values, hostvars, topology)
    pairs, of_certificates = _certificates.read(declared.sites)
    problems = [*(problems or rules.validate(declared)), *of_certificates]
    return declared, pairs, report(problems, "the settings of nginx", "nothing was changed") if problems else ""


def _read_valid(values: Values, hostvars: Values | None) -> tuple[Declaration, list[Pair]]:
    declared, pairs, errors = _read(plain(values), hostvars or {}, {})
    if errors:
        raise AnsibleFilterError(errors)
    return declared, pairs


def _files(pairs: Sequence[Pair]) -> list[dict[str, str]]:
    return [{"path": pair.path, "content": pair.content} for pair in pairs]


def _configuration(declared: Declaration, pairs: Sequence[Pair], host: str, http2_by_listen: bool) -> dict[str, Any]:
    parts = Builder(declared, {pair.site: pair.path for pair in pairs}, host, http2_by_listen).build()
    return {**parts, "lines": lines(declared, parts)}
