# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of virtual services and their servers."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from .. import pool
from ..configuration import Service
from ..view import Director
from .model import Finding, Situation


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    for service in situation.configuration.services:
        word = pool.authority(situation.configuration, service, situation.directors)
        if word and service.servers and service.endpoints:
            yield from _service(service, word)
        yield from _failing(service, word, situation.directors)
        yield from _drifted(service, situation.directors)


def _service(service: Service, word: Director) -> Iterator[Finding]:
    live = pool.live(word, service)
    fewest = min(live, key=len)
    if not fewest:
        yield Finding(
            "critical",
            "all_down",
            f"{service.name} has no server with any weight: "
            + (f"sorry server {service.sorry_server} answers." if service.sorry_server else "clients get no answer."),
            "Fix or restore one of its servers.",
            [server.name for server in service.servers],
            [{"service": service.name}],
        )
    elif min(sum(weights.values()) for weights in live) < service.quorum:
        yield Finding(
            "critical",
            "below_quorum",
            f"{service.name} has less weight than its quorum of {service.quorum}.",
            "Fix or restore more of its servers.",
            [server.name for server in service.servers],
            [{"service": service.name}],
        )
    if len(fewest) == 1 and len(service.servers) > 1:
        [name] = fewest
        yield Finding(
            "warning",
            "last_server",
            f"{name} is the last server of {service.name}.",
            "Fix or restore another before anything happens to it.",
            [name],
            [{"service": service.name}],
            suspects=[server.name for server in service.servers],
        )


def _failing(service: Service, word: Director | None, directors: Sequence[Director]) -> Iterator[Finding]:
    served = word is None or all(pool.live(word, service))
    for server in service.servers:
        # What a backup alone cannot reach is lost at the next failover.
        witnesses = [
            one.name
            for one in directors
            if one.checks.get((service.name, server.name)) is False
            or (one is word and pool.state(one, service, server) == "down")
        ]
        if witnesses:
            yield Finding(
                "warning" if served else "critical",
                "server_down",
                f"{server.name} ({server.address}) fails the health checks of {service.name}.",
                f"Look at the web server on {server.name}, and into keepalived's journal on {' and '.join(witnesses)}.",
                [server.name],
                [{"service": service.name, "server": server.name}],
            )


def _drifted(service: Service, directors: Sequence[Director]) -> Iterator[Finding]:
    for one in directors:
        for server in service.servers:
            weight = pool.drifted(one, service, server)
            if weight is not None:
                yield Finding(
                    "warning",
                    "weight_drift",
                    f"{server.name} has the weight {weight} in {service.name} on {one.name}; declared is"
                    f" {server.weight}, and its track file does not say so either.",
                    f"Restore {server.name}, or run site.yml.",
                    [one.name, server.name],
                )
