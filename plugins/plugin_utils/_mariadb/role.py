# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call."""

from __future__ import annotations

import ipaddress
import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

from ...module_utils._galera import layout
from ...module_utils._problems import report
from .._fields import Problems, ip
from .._role import Role
from . import audit, engines, secrets
from .accounts import derived_password, password_hash, read_schemas, read_users, renewals
from .operations import recovery, switchover
from .plan import Cluster
from .settings import for_cluster, settings

PATHS = {
    **{name.lower(): getattr(layout, name) for name in ("DATA", "SOCKET", "FOLDER", "RUN", "MEMBER", "FILTER")},
    **{name.lower(): getattr(layout, name) for name in ("TRACK_FILE", "BOOTSTRAP", "STANDBY", "WAITING", "FIGURES")},
    "renewals": layout.RENEWALS,
    **layout.SECRETS,
}


def configure(
    role: Role,
    *,
    memory_mib: int = 0,
    audited: Mapping[str, Any] | None = None,
    results: Sequence[Mapping[str, Any]] | None = None,
    **more: Any,
) -> dict[str, Any]:
    """With results of galera_info it returns the plan of a run, or an audit's problems; ``more`` goes to these."""
    problems = Problems()
    members = _addresses(problems, "mariadb_members", role["members"])
    if results is not None:
        return _plan(members, {one["host"]: one for one in results if "serving" in one}, **more)
    voters = members | _addresses(problems, "mariadb_arbitrators", role["arbitrators"])
    if audited:
        return {"problems": audit.problems(audited, len(voters), **more)}
    if len(voters) % 2 == 0 and voters:
        problems.add("mariadb_members", f"makes {len(voters)} votes.", "Add a member, or one of mariadb_arbitrators.")
    kept = role.variable("__mariadb_secrets", {})
    vip = problems.literal("mariadb_vip", role["vip"]) if role["vip"] else ""
    peers = list(filter(None, [*members.values(), vip]))
    users = [*_users(problems, role, kept), _member_user(kept, peers)]
    sized = for_cluster(role.topology, memory_mib, "web" in role.node.get("tiers", ()))
    found = {
        "paths": PATHS,
        "ports": [layout.CLIENT_PORT, *layout.MEMBER_PORTS],
        "voters": voters,
        "settings": settings(problems, role, role.host, members.get(role.host, ""), sized),
        "databases": [asdict(one) for one in read_schemas(problems, "mariadb_databases", role["databases"]).values()],
        # JSON, so that the module can hide it as one secret.
        "users": json.dumps(users),
        "member_user": json.dumps(users[-1:]),
        "allowed": sorted({*voters.values(), *(one for user in users for one in user["clients"])}),
        "member": {
            **PATHS,
            "vip": vip,
            "peers": {name: address for name, address in members.items() if name != role.host},
            "arbitrators": [address for name, address in voters.items() if name not in members],
            "login": {"user": layout.MEMBER_USER, "password": derived_password(kept, "")},
            "reserve_mib": problems.integer("mariadb_disk_reserve", "", role["disk_reserve"], (0, 2**30), 0),
        },
    }
    return {**found, "errors": _errors(problems.found, "the settings of MariaDB")}


def _errors(problems: Sequence[Any], where: str) -> str:
    return report(problems, where, "nothing was changed") if problems else ""


def _addresses(problems: Problems, variable: str, value: Mapping[str, Any]) -> dict[str, str]:
    found = {str(name): problems.literal(f"{variable}, {name}", address) for name, address in value.items()}
    for name in (name for name, address in found.items() if ":" in address):
        problems.add(
            f"{variable}, {name}", "is an IPv6 address, which the role does not support.", "Write one of IPv4."
        )
    return found


def _users(problems: Problems, role: Role, kept: Mapping[str, str]) -> list[dict[str, Any]]:
    """Those of the cluster, which the topology has checked, and the role's own."""
    found = []
    if declared := role.topology.get("database", {}).get("users"):
        given = {x.name: x.password for _entry, x in read_users(Problems(), "", role.variable("ha_web_database_users"))}
        for one in declared:
            password = given.get(one["name"]) or derived_password(kept, one["name"])
            found.append(_user(one["name"], password, one["clients"], one["databases"], one["privileges"]))
            found[-1]["renewing"] = one["name"] in renewals(kept).unfinished
            if one["name"] == layout.BACKUP_USER:
                found[-1]["grants"][layout.ROUTINES] = ["SELECT"]
    for entry, user in read_users(problems, "mariadb_users", role["users"]):
        entry.require("clients", "Write the addresses or networks that it connects from: clients: [192.0.2.21].")
        networks = [
            problems.network(entry.item, "clients", ip(x) if "/" not in str(x) else x) for x in entry.items("clients")
        ]
        clients = [str(one).removesuffix("/32") for one in networks if one]
        found.append(_user(user.name, user.password, clients, user.databases, user.privileges))
    return found


def _user(
    name: str, password: str, clients: Sequence[str], databases: Sequence[str] = (), privileges: Sequence[str] = ()
) -> dict[str, Any]:
    return {
        "name": name,
        "hash": password_hash(password),
        "clients": list(clients),
        "hosts": [_host(one) for one in clients],
        "grants": dict.fromkeys(databases, sorted(set(privileges))),
    }


def _member_user(kept: Mapping[str, str], peers: Sequence[str]) -> dict[str, Any]:
    """Members ask each other for their state as this user. It can write the rows of a rehearsal."""
    return _user(layout.MEMBER_USER, derived_password(kept, ""), peers, [layout.OWN_DATABASE], ["INSERT"])


def _host(client: str) -> str:
    """As an account spells an address or a network."""
    return "%" if client.endswith("/0") else ipaddress.ip_network(client).with_netmask if "/" in client else client


def _plan(
    members: Mapping[str, str],
    answers: Mapping[str, Any],
    to: str | None = None,
    without: Any = None,
    converts: bool = False,
    **run: Any,
) -> dict[str, Any]:
    """Of a deployment; with ``to`` of a switchover, with ``without`` of a recovery, and of conversions alone."""
    cluster = Cluster(members, answers, **run)
    if to is not None or without is not None:
        found, problems = recovery(cluster, without) if to is None else switchover(cluster, to)
        return {**found, "errors": _errors(problems, "the database")}
    converting = {"conversions": engines.conversions(cluster), "first": cluster.first}
    if converts:
        return {**converting, "errors": _errors(engines.problems(cluster), "the database")}
    # A serving member's secrets come first: another's may be left from an earlier cluster.
    keepers = [*cluster.having("serving"), *cluster.having("cluster"), *cluster.answers]
    kept = [one for host in keepers if (one := cluster.answers[host]["secrets"])]
    alike = (one for one in kept if one["secret"] == kept[0]["secret"])
    stored = max(alike, key=lambda one: renewals(one).serial, default=None)
    return {
        "errors": _errors(cluster.problems() or engines.problems(cluster), "the database"),
        **converting,
        **{key: getattr(cluster, key) for key in ("writer", "founder", "order")},
        "serving": cluster.having("serving"),
        "vip_is_new": not cluster.having("holds_vip") and not cluster.having("knows_vip"),
        "secrets": stored or secrets.generate(),
    }
