# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The line that tells an operator how a drain went."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

# Of the module real_server, in a loop over directors.
Results = Sequence[Mapping[str, Any]]


def drain_report(
    node: str, *, before: Results, done: Results, late: Results, idle: float, directors: Sequence[str]
) -> str:
    answering = [one["item"] for one in done]
    # Of the director that has most connections: others have none, or another service's.
    counts = max(list(one["counts"]) for one in done)
    parts = [
        f"{node}  weight {_weights(before, 'weight_before')} -> {_weights(done, 'weight')} on {', '.join(answering)}",
        f"active connections {' ... '.join(map(str, counts))}",
        _outcome(done, late, idle),
        *(f"{one} does not answer: drain again when it is back" for one in directors if one not in answering),
    ]
    return "   ".join(parts)


def _weights(results: Results, key: str) -> str:
    return ", ".join(dict.fromkeys(str(server[key]) for one in results for server in one["servers"]))


def _outcome(done: Results, late: Results, idle: float) -> str:
    seconds = round(sum(one["seconds"] for one in done))
    if not all(one["drained"] for one in late):
        return f"NOT drained after {seconds} s: remaining connections will break when it stops"
    servers = (server for one in (*done, *late) if one["drained"] for server in one["servers"])
    silent = sum(server["silent_connections"] for server in servers if server["comes_here"])
    return f"drained in {seconds} s" + (f", except {silent} idle for {idle:g} s or more" if silent else "")
