# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The hosts whose loss the cluster would not survive: by its inventory, or because others are lost already."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from . import pool, storage
from .database import SERVING
from .findings.model import Situation


def single_points(situation: Situation) -> list[dict[str, Any]]:
    """Return a sentence for each; ``now`` where the inventory gives it a stand-in."""
    declared = situation.configuration.single_points
    found: dict[str, list[str]] = {}
    for host, part in (*_directors(situation), *_servers(situation), *_database(situation), *_storage(situation)):
        found.setdefault(host, []).append(part)
    return [
        *(
            {"node": host, "now": True, "text": f"{host} has no stand-in left as {', as '.join(parts)}."}
            for host, parts in sorted(found.items())
        ),
        *({"node": host, "now": False, "text": text} for host, text in declared.items()),
    ]


def _directors(situation: Situation) -> Iterator[tuple[str, str]]:
    able = [
        one.name
        for one in situation.directors
        if one.reach != "down" and one.keepalived != "down" and all(x.state != "fault" for x in one.routers.values())
    ]
    if len(able) == 1 < len(situation.directors):
        yield able[0], "director"


def _servers(situation: Situation) -> Iterator[tuple[str, str]]:
    for service in situation.configuration.services:
        word = pool.authority(situation.configuration, service, situation.directors)
        if word and service.servers and service.endpoints:
            weights = min(pool.live(word, service), key=len)
            total, declared = sum(weights.values()), sum(one.weight for one in service.servers)
            needed = (name for name, weight in weights.items() if total - weight < service.quorum <= declared - weight)
            yield from ((name, f"server of {service.name}") for name in needed)


def _database(situation: Situation) -> Iterator[tuple[str, str]]:
    cluster = situation.database
    if cluster.votes and len(cluster.voters) > 1:
        serving = [name for name, one in cluster.members.items() if one.state in SERVING]
        voting = [name for name in cluster.voters if name not in cluster.absent]
        needed = voting if cluster.votes < 3 else serving if len(serving) == 1 else []
        yield from ((name, "database") for name in needed)


def _storage(situation: Situation) -> Iterator[tuple[str, str]]:
    left = [name for name in situation.replicas if name not in storage.lost(situation.replicas)]
    if len(left) == storage.QUORUM:
        yield from ((name, "replicated storage") for name in left)
