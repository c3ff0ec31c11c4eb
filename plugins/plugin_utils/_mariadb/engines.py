# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whose rows a table gets when it becomes InnoDB. Nothing here contacts a host."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ...module_utils._galera.sql import identifier
from ...module_utils._problems import Problem
from .._topology.declared.fields import names
from .plan import Answer, Cluster


def _tables(cluster: Cluster) -> dict[tuple[str, str], dict[str, Answer]]:
    """By database and table, what each member has of it."""
    found: dict[tuple[str, str], dict[str, Answer]] = {}
    for host in cluster.having("engines"):
        for one in cluster.answers[host]["engines"]:
            found.setdefault((one["database"], one["table"]), {})[host] = one
    return found


def _holders(copies: dict[str, Answer]) -> list[str]:
    """What a former writer still has in memory is outdated."""
    return [host for host, one in copies.items() if one["rows"] and one["engine"] != "MEMORY"]


def conversions(cluster: Cluster) -> list[dict[str, Any]]:
    """Return the tables, each with the member whose rows count."""
    found = []
    for (database, table), copies in _tables(cluster).items():
        able = _holders(copies) or list(copies)
        source = cluster.first if cluster.first in able else able[0]
        found.append({"database": database, "table": table, "source": source})
    return found


def problems(cluster: Cluster) -> list[Problem]:
    """Return what would lose rows."""
    return [*_absent(cluster), *_of_tables(cluster)]


def _absent(cluster: Cluster) -> Iterator[Problem]:
    serving = cluster.having("serving")
    for host in (one for one in cluster.having("own_rows") if serving and one not in serving):
        yield Problem(
            host,
            f"is outside the cluster, and may have rows that no other has: {names(cluster.answers[host]['own_rows'])}.",
            "Joining can overwrite them. Copy their folder. Then start the unit mariadb there, or remove them.",
        )
    if (tables := _tables(cluster)) and (absent := [one for one in cluster.members if one not in cluster.present]):
        yield Problem(
            names(absent),
            f"is not in this run, and may have rows of {'.'.join(min(tables))}, which must become InnoDB.",
            "Run with all members. Remove one that is gone for good from the group database.",
        )


def _of_tables(cluster: Cluster) -> Iterator[Problem]:
    for name, copies in _tables(cluster).items():
        holders = _holders(copies)
        if obstacle := max(one["obstacle"] for one in copies.values()):
            yield Problem(".".join(name), "is not InnoDB, and cannot be converted.", f"It {obstacle}.")
        elif len({copies[host]["checksum"] for host in holders}) > 1:
            counts = names([f"{copies[host]['rows']} on {host}" for host in holders])
            yield Problem(
                ".".join(name),
                f"is not InnoDB, and members have different rows of it: {counts}.",
                f"Save them on each with mariadb-dump. Add those that you need on the writer, {cluster.first}. Then"
                f" run this in mariadb on each other: SET wsrep_on = OFF; TRUNCATE {'.'.join(map(identifier, name))}",
            )
