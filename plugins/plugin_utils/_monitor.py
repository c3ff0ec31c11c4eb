# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The Graphic Monitor: who may see it, and what its service has to know of the cluster."""

from __future__ import annotations

import hashlib
import hmac
import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ..module_utils._glusterfs.layout import volume_of
from ..module_utils._problems import Problem, report
from ..module_utils._track_paths import keepalived_weighs
from . import _certificates
from ._fields import Entry, Problems, ip, mappings, quote, quote_name
from ._host_names import in_ascii
from ._inventory import plain
from ._monitor_alerts import read_alerts, visits
from ._role import Role, UnavailableError
from ._topology.database.tier import ROUTER
from ._topology.model import endpoint
from ._topology.tiers import NODE_EXPORTER

ROLES = ("operator", "viewer")
USER_KEYS = ("name", "role", "password", "password_hash")
# The operator if no users are declared.
FIRST_USER = "admin"
# Browsers leave this port out of an origin.
_HTTPS = 443
_FTP = 21
_USERS = "monitor_users"
_EXAMPLE = "{name: anna, role: operator, password: ...}"
# A password's length.
_LEAST, _MOST = 12, 256
_USER = re.compile(r"[A-Za-z0-9._@-]{1,64}")
# The strong hashes that every Debian's crypt supports.
_HASH = re.compile(r"\$(?:5|6|y|2[aby])\$[!-9;-~]{20,}")
_DNS_NAME = re.compile(r"(?=.{1,253}$)(?:[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?")
_PAM = re.compile(r"[A-Za-z0-9_-]{1,64}")
_TARGET = re.compile(r"(?:[A-Za-z0-9.-]+|\[[0-9a-fA-F:.]+\]):[0-9]{1,5}")
_DURATION = re.compile(r"[1-9][0-9]*[hdwy]")
_SIZE = re.compile(r"[1-9][0-9]*[MGT]B")


def configure(role: Role, credentials: Mapping[str, str] | None = None) -> dict[str, Any]:
    """Return the errors and, given the secret and the first user's password or hash, the host's configuration."""
    declared = _declared(role)
    errors = monitor_errors(declared)
    if errors or credentials is None:
        return {"errors": errors}
    preempt = boolean(role.other("keepalived")["preempt"], strict=False)
    values = {**declared, "preempt": preempt, "version": role.variable("__monitor_version")}
    made = monitor_configuration(role.topology, role.topology["groups"], role.host, values)
    found = Problems()
    alerts = read_alerts(found, declared)
    if alerts.heartbeat:
        pages = _visits(role, found, alerts.heartbeat["pages"])
        made["service"]["heartbeat"] = {"interval": alerts.heartbeat["interval"], "visits": pages}
    channels = alerts.secrets if made["service"]["page"] else {}
    first = {"name": FIRST_USER, "password": credentials["password"], "password_hash": credentials["hash"]}
    users = role["users"] or [first]
    return {
        "errors": _report(found.found),
        **made,
        "channels": [{"name": name, "secrets": f"{json.dumps(one)}\n"} for name, one in channels.items()],
        "checks_certificates": any(one.get("tls") != "none" for one in channels.values()),
        "passwords": {one["name"]: one["password"] for one in users if one.get("password")},
        "hashes": {one["name"]: one["password_hash"] for one in users if one.get("password_hash")},
        "tls_files": _tls_files(role["certificate"], role["key"]) if role["certificate"] else [],
        # To listen on VIPs that another director holds.
        "sysctl": {f"net.ipv{6 if ':' in vip else 4}.ip_nonlocal_bind": 1 for vip in made["addresses"][1:]},
    }


def check_cluster(role: Role, found: Problems) -> None:
    """Add the pages of the heartbeat to which no service leads."""
    if pages := read_alerts(Problems(), _declared(role)).heartbeat.get("pages"):
        _visits(role, found, pages)


def doubts(role: Role) -> Iterator[Problem]:
    """Yield why nobody may be told."""
    declared = _declared(role)
    mail = declared["mail"]
    if mail and not declared["mail_relay"] and not (isinstance(mail, dict) and mail.get("relay")):
        yield Problem(
            "monitor_mail",
            "alerts go to a mail server on 127.0.0.1, and the collection installs none without a relay.",
            "Set ha_web_mail_relay. If the hosts have a mail server of their own, add relay: localhost.",
        )


def _declared(role: Role) -> dict[str, Any]:
    return {**role, "mail_relay": role.variable("ha_web_mail_relay")}


def _visits(role: Role, found: Problems, pages: Sequence[Any]) -> list[dict[str, Any]]:
    """Where only web servers can read the applications, their front pages are requested."""
    topology = plain(role.topology)
    with suppress(UnavailableError):
        return visits(found, topology, pages, role.applications, role.variable("apache_virtual_hosts"))
    return visits(found, topology, pages)


def _report(found: Sequence[Problem]) -> str:
    return report(found, "the settings of the monitor", "nothing was changed") if found else ""


def _tls_files(certificate: str, key: str) -> list[dict[str, str]]:
    """The key's file holds both, so that the key is never used with another certificate."""
    pair, chain = _certificates.pair_and_chain(certificate, key)
    return [{"file": "key.pem", "content": pair}, {"file": "certificate.pem", "content": chain}]


def monitor_errors(values: Mapping[str, Any]) -> str:
    """Return a report of what is wrong with the role's variables; empty if nothing is."""
    known = plain(values)
    found = problems(known)
    if known.get("certificate") and known.get("key"):
        names = in_ascii(known.get("names")) or ()
        on_nodes = "If the files are on a node, as certbot's are, copy them here: the monitor has no remote."
        found += _certificates.against("monitor_certificate", known["certificate"], known["key"], names, on_nodes)
    return _report(found)


def monitor_configuration(
    topology: Mapping[str, Any], groups: Mapping[str, Sequence[str]], node: str, values: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the service's configuration, and the addresses and names of its nginx."""
    known, settings, name = plain(topology), plain(values), str(node)
    return {
        "service": configuration(known, plain(groups), name, settings),
        "addresses": addresses(known, name),
        "hosts": hosts(known, name, settings["names"]),
    }


def problems(values: Mapping[str, Any]) -> list[Problem]:
    """Return what is wrong with the role's variables, which have their names without monitor_.

    No problem quotes a password or a hash.
    """
    found = Problems()
    pam = str(values.get("pam_service") or "")
    if pam and not _PAM.fullmatch(pam):
        found.add(
            "monitor_pam_service",
            f"{quote(pam)} is not a file name in /etc/pam.d.",
            "Write a name such as ha-web-monitor.",
        )
    names: set[str] = set()
    for item, declared in mappings(found, _USERS, values.get("users"), _EXAMPLE):
        _user(found, item, declared, names, pam)
    if pam and not names:
        found.add(_USERS, "is empty, and PAM assigns no roles.", "List who may log in: [{name: anna, ...}].")
    for key, pattern, what, example in (
        ("names", _DNS_NAME, "DNS name", "monitor.example.org"),
        ("alertmanagers", _TARGET, "host with a port", "192.0.2.50:9093"),
    ):
        wanted = values.get(key) or []
        if not isinstance(wanted, list):
            found.add(f"monitor_{key}", "not a list.", f"Write [{example}].")
            wanted = []
        for number, name in enumerate(wanted):
            if not (isinstance(name, str) and pattern.fullmatch(in_ascii(name) if key == "names" else name)):
                found.add(f"monitor_{key}[{number}]", f"{quote(name)} is not a {what}.", f"Write one: {example}.")
    for key, pattern, example in (("retention", _DURATION, "15d"), ("retention_size", _SIZE, "1GB")):
        if not pattern.fullmatch(str(values.get(key))):
            found.add(
                f"monitor_{key}",
                f"{quote(values.get(key))} is not a value that Prometheus accepts.",
                f"Write {example}.",
            )
    if bool(values.get("certificate")) != bool(values.get("key")):
        present, missing = ("certificate", "key") if values.get("certificate") else ("key", "certificate")
        found.add(
            f"monitor_{present}", f"there is no monitor_{missing}.", "Set both, or neither for a self-signed one."
        )
    read_alerts(found, values)
    return found.found


def _user(found: Problems, item: str, declared: dict[str, Any], names: set[str], pam: str) -> None:
    name = declared.get("name")
    if not isinstance(name, str) or not _USER.fullmatch(name):
        what = "contains a colon" if ":" in str(name) else "is not a valid user name"
        found.add(item, f"{quote_name(name)} {what}.", "Use 1 to 64 letters, digits, dots, hyphens, underscores and @.")
    else:
        item = f'{item} "{name}"'
        if name in names:
            found.add(item, "is declared twice.", "Remove one of them.")
        names.add(name)
    entry = Entry(found, item, declared, USER_KEYS)
    if "role" in entry:
        entry.choice("role", ROLES, ROLES[0])
    else:
        entry.problem("no role.", "Add role: operator or role: viewer.")
    given = [key for key in ("password", "password_hash") if key in entry]
    if pam:
        if given:
            entry.problem(f"{given[0]} is given, but PAM checks the passwords.", f"Remove {given[0]}.")
    elif not given:
        entry.problem("no password.", "Give password, best from a vault, or password_hash.")
    elif len(given) > 1:
        entry.problem("both password and password_hash are given.", "Remove one of them.")
    elif given == ["password"]:
        _password(entry)
    elif not _HASH.fullmatch(str(entry.get("password_hash"))):
        entry.problem("password_hash is not a SHA-2, yescrypt or bcrypt hash.", "Make one: openssl passwd -6.")


def _password(entry: Entry) -> None:
    password = entry.get("password")
    if not isinstance(password, str):
        entry.problem("password is not a string.", "Put it into quotes.")
    elif not password.isprintable() or len(password) > _MOST:
        entry.problem(f"password is not one line of at most {_MOST} characters.", "Choose another.")
    elif len(password) < _LEAST:
        entry.problem(f"password has fewer than {_LEAST} characters.", "Choose a longer one.")


def monitor_peer_secret(secret: str) -> str:
    """Return what the web servers' opcode cache and the service sign with."""
    return hmac.new(str(secret).encode(), b"opcache", hashlib.sha256).hexdigest()


def addresses(topology: Mapping[str, Any], node: str) -> list[str]:
    """Return where the front of a node listens: a director that has the page, also on the VIPs that it may hold."""
    own = topology["nodes"][node]["management_address"]
    if node not in topology["monitor"]["hosts"]:
        return [own]
    vips = [
        vip.partition("/")[0] for router in _routers(topology) if node in router["priorities"] for vip in router["vips"]
    ]
    return list(dict.fromkeys([own, *vips]))


def _public_addresses(topology: Mapping[str, Any], nodes: Sequence[str]) -> list[str]:
    """Return which addresses an overlay leads to the page of these nodes."""
    overlay = topology["overlay"]
    own = [overlay["hosts"][one]["public_address"] for one in nodes if one in overlay["hosts"]]
    floats = overlay["floating_address"] and set(topology["groups"]["directors"]) <= set(topology["monitor"]["hosts"])
    return [overlay["floating_address"], *own] if floats else own


def url(name: str, port: int) -> str:
    """Return the origin of the page, as browsers spell it."""
    host = f"[{name}]" if ":" in name else name
    return f"https://{host}" if port == _HTTPS else f"https://{host}:{port}"


def monitor_urls(topology: Mapping[str, Any]) -> list[str]:
    """Return where people open the page: at VIPs first, behind which there is always one that serves."""
    topology = plain(topology)
    monitor, nodes = topology["monitor"], topology["nodes"]
    if public := _public_addresses(topology, monitor["hosts"]):
        return [url(address, monitor["port"]) for address in public]
    found = [addresses(topology, name) for name in monitor["hosts"] if name in nodes]
    # IPVS gives all ports above 1023 of its address to a persistent service of FTP.
    ftp = [one["address"] for one in topology["virtual_services"] if one["port"] == _FTP and one["persistence_timeout"]]
    vips = [address for one in found for address in one[1:] if address not in ftp or monitor["port"] < 1024]
    return [url(address, monitor["port"]) for address in dict.fromkeys([*vips, *(one[0] for one in found)])]


def _alerts(topology: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return what is no secret of mail and webhook."""
    alerts = read_alerts(Problems(), values)
    if not alerts.secrets:
        return {}
    # What a message says of its cluster. All overlays have the same VIP.
    entrances = topology["overlay"]["entrances"]
    origin = {"url": monitor_urls(topology)[0], **({"cluster": entrances[0]} if entrances else {})}
    return {
        **({"mail": {**alerts.mail, **origin}} if alerts.mail else {}),
        **({"webhook": origin} if "webhook" in alerts.secrets else {}),
        "reminder": alerts.reminder,
        "channels_folder": "/etc/ha-web-monitor/channels",
    }


def configuration(
    topology: Mapping[str, Any],
    groups: Mapping[str, Sequence[str]],
    node: str,
    values: Mapping[str, Any],
) -> dict[str, Any]:
    """Return what the service of a node reads. ``values`` has users, names, preempt and the collection's version."""
    monitor, nodes = topology["monitor"], topology["nodes"]
    users = values["users"] or [{"name": FIRST_USER, "role": "operator"}]
    directors = [one["name"] for one in topology["directors"]]
    tiers = {one["name"]: one for one in topology["tiers"]}
    database = topology["database"]
    if database["members"]:
        tiers, groups = _with_database(topology, tiers, groups)
    return {
        "node": node,
        "page": node in monitor["hosts"],
        "version": values["version"],
        "port": monitor["port"],
        "operators": [one["name"] for one in users if one["role"].strip().lower() == "operator"],
        "viewers": [one["name"] for one in users if one["role"].strip().lower() == "viewer"],
        "origins": [url(name, monitor["port"]) for name in hosts(topology, node, values["names"])],
        "directors": [{"name": name, "address": nodes[name]["management_address"]} for name in directors],
        "nodes": [
            {
                "name": name,
                "groups": [tier for tier in tiers if name in groups.get(tier, ())],
                "address": one["management_address"],
            }
            for name, one in nodes.items()
            if any(name in groups.get(tier, ()) for tier in tiers)
        ],
        "tiers": [
            {"name": name, "title": one["title"], "units": one["units"], "exporters": list(one["exporters"])}
            for name, one in tiers.items()
        ],
        "monitors": monitor["hosts"],
        "routers": [_router(one, values["preempt"]) for one in _routers(topology)],
        "services": _services(topology["virtual_services"]),
        "standby_file": topology["standby_file"],
        "shares": [{"path": one["mount"], "server": one["server"]} for one in topology["shares"]],
        **({"database_vip": database["vip"]} if database["members"] else {}),
        **_alerts(topology, values),
        **({"scheduler": True} if topology["scheduler"]["version"] else {}),
        **({"floating_address": floating} if (floating := topology["overlay"]["floating_address"]) else {}),
        "volumes": [volume_of(one["share"]) for one in topology["replicated_storage"]["volumes"]],
        "single_points": dict(topology["single_points"]),
        # Of all exporters. During an upgrade the previous release's service reads this key too.
        "web_ports": NODE_EXPORTER | {name: port for one in tiers.values() for name, port in one["exporters"].items()},
        "events_file": "/var/lib/ha-web-exporter/events.jsonl",
        "configuration_file": "/var/lib/ha-web/keepalived.conf.shown",
        "actions_file": "/var/lib/ha-web-monitor/actions.jsonl",
        "audit_file": "/var/lib/ha-web-monitor/audit.json",
        "secret_file": "/etc/ha-web-monitor/secret",
        "peers_file": "/etc/ha-web-monitor/peers.pem",
        "prometheus": "http://127.0.0.1:9090",
    }


def _with_database(
    topology: Mapping[str, Any], tiers: dict[str, Any], groups: Mapping[str, Sequence[str]]
) -> tuple[dict[str, Any], Mapping[str, Sequence[str]]]:
    """Return tiers and groups in which the database's virtual router, and its keepalived, belong to the database."""
    others = {host for one in topology["virtual_routers"] if one["name"] != ROUTER for host in one["members"]}
    database = {**tiers["database"], "units": [*tiers["database"]["units"], "keepalived"]}
    routers = [host for host in groups.get("routers", ()) if host in others]
    return {**tiers, "database": database}, {**groups, "routers": routers}


def hosts(topology: Mapping[str, Any], node: str, names: Iterable[str]) -> list[str]:
    """Return by which addresses and names browsers and peers may ask a node."""
    return list(
        dict.fromkeys(
            [*addresses(topology, node), *_public_addresses(topology, [node]), *_known(node), *map(in_ascii, names)]
        )
    )


def _known(node: str) -> list[str]:
    """Return the inventory's name of a node where it may be one in the DNS, or an address."""
    return [node] if ip(node) or _DNS_NAME.fullmatch(node) else []


def _routers(topology: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return the directors' virtual routers. Only directors report VRRP states, and standby moves no other router."""
    return [one for one in topology["virtual_routers"] if not one["own_hosts"]]


def _router(router: Mapping[str, Any], preempt: bool) -> dict[str, Any]:
    return {
        "name": router["name"],
        "vips": [vip.partition("/")[0] for vip in router["vips"]],
        "priorities": router["priorities"],
        "preempt": preempt if router["preempt"] is None else router["preempt"],
        "advert_int_s": router["advert_int_s"],
    }


def _services(declared: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Return the services by name: one of several ports is several in the topology, with the same servers."""
    found: dict[str, dict[str, Any]] = {}
    for one in declared:
        sorry = one["sorry_server"]
        known = found.setdefault(
            one["name"],
            {
                "name": one["name"],
                "endpoints": [],
                "protocol": one["protocol"],
                "forwarding": one["forwarding"],
                "scheduler": one["scheduler"],
                "persistence": one["persistence_timeout"],
                "quorum": one["quorum"],
                "sorry_server": endpoint(sorry["address"], sorry["port"]) if sorry else "",
                "servers": [
                    {
                        "name": server["name"],
                        "address": endpoint(server["address"], server["port"]),
                        "weight": server["weight"],
                        "track_file": server["track_file"],
                        "weighed": keepalived_weighs(one, server),
                    }
                    for server in one["real_servers"]
                ],
            },
        )
        known["endpoints"] += _endpoints(one)
    return list(found.values())


def _endpoints(service: Mapping[str, Any]) -> list[str]:
    return [
        f"fwmark {one['fwmark']}" if one["fwmark"] else f"{endpoint(one['address'], one['port'])}/{service['protocol']}"
        for one in service["endpoints"] or [service]
    ]
