# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Rules of the database: its quorum, its addresses, and its users."""

from __future__ import annotations

from collections.abc import Iterator

from ....module_utils._galera.layout import CLIENT_PORT, MEMBER_PORTS
from ....module_utils._problems import Problem
from ..._fields import quote_name
from ..._suggestions import meant
from ..declared.declaration import Declaration
from ..declared.fields import names
from ..rules.findings import same_names, shared_values
from .declared import ARBITRATOR, SCHEMAS, VIP, similar_groups


def databases_have_a_cluster(declared: Declaration) -> Iterator[Problem]:
    database = declared.database
    needing = list(dict.fromkeys([*database.schemas, *(user.item for user in database.users)]))
    if database.wanted and not database.members:
        remedy = "Put one host into it, or three."
        for group in similar_groups(declared.other_groups)[:1]:
            remedy += f" If {group} has them, make it a child: [database:children] in an INI file,"
            remedy += f" database: {{children: {{{group}: {{}}}}}} in YAML."
        yield Problem(VIP, "is set, and the group database has no host.", remedy)
    elif not database.wanted and (needing or database.arbitrators):
        yield Problem(
            names(needing) if needing else ARBITRATOR,
            "the cluster has no database.",
            "Put one host or three into the group database."
            if declared.overlay.network
            else f"Put one host or three into the group database, and set {VIP} to a free address of their network.",
        )


def votes_are_odd(declared: Declaration) -> Iterator[Problem]:
    members, arbitrators = declared.database.members, declared.database.arbitrators
    if set(arbitrators) & set(members):
        yield Problem(
            ARBITRATOR,
            f"{arbitrators[0]} is in the group database, and would take two votes with it.",
            "Name another host, such as a director.",
        )
    elif members and len(members) % 2 == 0 and not arbitrators and ARBITRATOR not in declared.database.unread:
        yield Problem(
            "group database",
            f"has {len(members)} hosts, and stops serving when it loses half of them.",
            f"Add a host, or name one outside the group as {ARBITRATOR}: it votes, and stores nothing.",
        )
    elif len(members) % 2 and arbitrators:
        yield Problem(
            ARBITRATOR,
            f"makes an even number of votes with the {len(members)} of the group database.",
            "Remove it. It is for two members, or four.",
        )


def voters_are_not_retired(declared: Declaration) -> Iterator[Problem]:
    for host in declared.retired:
        if host in declared.database.members:
            remedy = "Remove it from retired to have it serve, or from database to have it leave."
            yield Problem(host, "is in both groups, database and retired.", remedy)
        elif host in declared.database.arbitrators:
            yield Problem(host, f"is in the group retired, and still {ARBITRATOR}.", "Name another host.")


def database_speaks_ipv4(declared: Declaration) -> Iterator[Problem]:
    database = declared.database
    clients = (host for user in database.users for host in user.hosts)
    others = dict.fromkeys([*database.members, *database.arbitrators, *clients])
    if without := [host for host in others if host in declared.addresses and not declared.address(host, "ipv4")]:
        remedy = "Set ha_web_address to one, and ha_web_address6 to the other."
        yield Problem(names(without), "needs an IPv4 address for the database.", remedy)
    for user in database.users:
        for network in (one for one in user.networks if ":" in one):
            yield Problem(user.item, f"clients {network} is of IPv6.", "Write the clients' IPv4 addresses.")


def database_ports_are_free(declared: Declaration) -> Iterator[Problem]:
    for service in declared.services:
        servers = [one for one in service.real_servers if one.name in declared.database.members]
        used = {*service.ports, *(service.real_port(one, port) for one in servers for port in service.ports)}
        # A member's packet filter comes before IPVS.
        hosts = [*(one.name for one in servers), *(x for x in declared.directors if x in declared.database.members)]
        if hosts and (ports := sorted(used & {CLIENT_PORT, *MEMBER_PORTS})):
            yield Problem(
                service.item,
                f"port {ports[0]} is the database's on {names(dict.fromkeys(hosts))}.",
                f"Choose another. Clients reach the database at {VIP}, without a virtual service.",
            )


def names_differ(declared: Declaration) -> Iterator[Problem]:
    """MariaDB would tell Shop from shop, and nobody means that."""
    database = declared.database
    yield from same_names("database", ((item, one.name.lower()) for item, one in database.schemas.items()))
    own = {one.name for one in database.users if one.of_application}
    for name, items in shared_values((one.item, one.name) for one in database.users):
        reason = " An application's user and its password are made for it." if name in own else ""
        yield Problem(names(items), f'have the same user "{name}".', f"Give each user its own name.{reason}")


def users_have_declared_databases(declared: Declaration) -> Iterator[Problem]:
    database = declared.database
    known = {one.name for one in database.schemas.values()}
    for user in database.users:
        if (unknown := [name for name in user.databases if name not in known]) and SCHEMAS not in database.unread:
            near = meant(unknown[0], sorted(known))
            yield Problem(
                user.item,
                f"the database {names(map(quote_name, unknown))} is not declared.",
                f"Did you mean {near}?" if near else f"Add it to {SCHEMAS}, or name declared ones in databases: [...].",
            )
