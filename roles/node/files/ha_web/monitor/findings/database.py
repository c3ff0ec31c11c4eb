# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of the database."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ..database import SERVING, Database
from .model import Finding, Situation, silent

# Galera makes the writer wait for a member that is 16 transactions behind, or some more in a larger cluster.
_LAG = 10
_WATCHER = "ha-web-database-watcher"
_VOTERS = {
    "synced": "is synced",
    "donor": "is a donor",
    "joining": "has not joined yet",
    "outside": "is outside the cluster",
    "stopped": "is stopped",
    "stale": "gives no metrics of the database",
    "down": "does not answer",
    "unknown": "gives no metrics",
}


def find(situation: Situation) -> Iterator[Finding]:
    """Find what is wrong with it. These findings speak for the hosts and units of the nodes that they name."""
    cluster = situation.database
    if not cluster.members:
        return
    if cluster.writerless:
        yield _no_writer(cluster)._replace(affects=[node.name for node in situation.configuration.group("web")])
        return
    if len(cluster.writers) > 1:
        yield Finding(
            "critical",
            "two_writers",
            f"{' and '.join(cluster.writers)} are both the database's writer.",
            f"Each holds {situation.configuration.database_vip}. Check that keepalived runs on them, and the network"
            " and the firewall between them (VRRP, protocol 112).",
            cluster.writers,
            [{}],
        )
    if cluster.absent or 0 < (cluster.votes or 0) < len(cluster.voters):
        yield _degraded(cluster)
    for name, one in cluster.members.items():
        if one.state == "stale" and name not in cluster.absent:
            yield Finding(
                "warning" if cluster.writers else "critical",
                "database_stale",
                f"The state of the database on {name} is not known: its metrics are stale or missing.",
                f"Look at the unit {_WATCHER} on {name}: without it, {name} cannot be the writer.",
                [name],
                [{"code": "stale", "node": name, "unit": _WATCHER}],
            )
        # A donor may fall behind while another joins.
        elif one.lasting_lag >= _LAG and not (one.state == "donor" and cluster.absent):
            yield Finding(
                "warning",
                "database_lag",
                f"The database on {name} stays behind, now by {one.lag} transactions: writes may have to wait for it.",
                f"Look at the load and the disk of {name}, and for long transactions or tables without a primary key.",
                [name],
                [{"node": name}],
            )


def _no_writer(cluster: Database) -> Finding:
    names = [name for name, one in cluster.voters.items() if one.state != "ok"]
    remedy = (
        "No member that serves has the VIP. Look into the journals on the members: journalctl --unit=keepalived"
        f" --unit={_WATCHER}."
        if cluster.votes
        else "Start what is off; journalctl --unit=mariadb on each member shows what it waits for. If none serves"
        " then, run the playbook lvs.ha_web.database_recover."
    )
    if any(one.state == "stale" for one in cluster.members.values()):
        remedy += f" Where metrics are missing, look at the unit {_WATCHER}."
    text = f"The database has no writer: {_voters(cluster, names)}."
    # Those that are outside only lack the others' votes.
    lost = [name for name in names if cluster.voters[name].state not in ("outside", *SERVING)]
    return Finding("critical", "no_writer", text, remedy, names, [{}, *_unreached(cluster, names)], suspects=lost)


def _degraded(cluster: Database) -> Finding:
    votes = "is not complete" if cluster.votes is None else f"has {cluster.votes} of {len(cluster.voters)} votes"
    why = f": {_voters(cluster, cluster.absent)}" if cluster.absent else ""
    # Galera goes on with more than half of the votes that it had last. One that joins votes, and cannot serve.
    spare = (cluster.votes or 0) > 2 and sum(one.state in SERVING for one in cluster.members.values()) > 1
    outlook = "It survives the next loss" if spare else "The next loss can stop it"
    remedies = [
        f"start {name}, or fix its network"
        if cluster.voters[name].state in ("down", "unknown")
        else f"on {name}, journalctl --unit={'mariadb' if name in cluster.members else 'ha-web-garbd'} shows why"
        for name in cluster.absent
    ]
    remedy = "; ".join(remedies) or "on the members, journalctl --unit=mariadb shows whom they miss"
    return Finding(
        "warning",
        "database_degraded",
        f"The database {votes}{why}. {outlook}.",
        f"{remedy[0].upper()}{remedy[1:]}.",
        cluster.absent or [name for name, one in cluster.members.items() if one.state in SERVING],
        [{}, *_unreached(cluster, cluster.absent)],
    )


def _voters(cluster: Database, names: Sequence[str]) -> str:
    return ", ".join(f"{name} {_VOTERS[cluster.voters[name].state]}" for name in names)


def _unreached(cluster: Database, names: Sequence[str]) -> list[dict[str, str]]:
    return [silent(name) for name in names if cluster.voters[name].state in ("down", "unknown")]


def explained_nodes(situation: Situation) -> set[str]:
    """Return the nodes whose part in the database has a finding already."""
    voters = situation.database.voters
    named = {name for one in find(situation) for name in one.nodes}
    return {name for name in named if voters[name].state not in SERVING}
