# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the audit reports of a member, besides its files and units."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .._topology.declared.fields import names
from .accounts import renewals

_SHOWN = 10


def problems(state: Mapping[str, Any], votes: int, changes: Sequence[str]) -> list[dict[str, str]]:
    keys = ("subject", "words", "remedy")
    return [{**dict(zip(keys, one)), "aspect": "services"} for one in _found(state, votes, changes)]


def _found(state: Mapping[str, Any], votes: int, changes: Sequence[str]) -> Iterator[tuple[str, str, str]]:
    if not state["serving"]:
        words = f"waits: {state['waiting']}" if state["waiting"] else "is not in the cluster"
        yield "the database member", words, "See journalctl --unit=mariadb there."
        return
    if state["votes"] != votes:
        yield "the database", f"has {state['votes']} votes, and {votes} are declared", "Run site.yml, when all are up."
    if changes:
        yield "databases and users", f"differ: site.yml would {_some(changes)}", "Run site.yml."
    if unfinished := renewals(state.get("secrets", {})).unfinished:
        yield (
            "a renewal of secrets",
            f"is unfinished: the former passwords of {_some([*unfinished])} may still be valid",
            "Run renew_secrets.yml.",
        )
    if state["unreplicated"]:
        yield (
            _some(state["unreplicated"]),
            "is not of InnoDB, so it does not replicate",
            "Run site.yml, which converts it. ALTER TABLE would send no rows.",
        )


def _some(listed: Sequence[str]) -> str:
    return names([*listed[:_SHOWN], f"{len(listed) - _SHOWN} more"] if len(listed) > _SHOWN else listed)
