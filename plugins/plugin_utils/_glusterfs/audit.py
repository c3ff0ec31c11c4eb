# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the audit reports of a host of replicated storage, besides its files and units."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from .._topology.declared.fields import names
from .plan import State

_MANUAL = "docs/storage.md"


def problems(state: State, wanted: Mapping[str, Mapping[str, str]]) -> list[dict[str, str]]:
    """``wanted`` has the options of each declared volume."""
    keys = ("subject", "words", "remedy")
    return [{**dict(zip(keys, one)), "aspect": "services"} for one in (*_host(state), *_volumes(state, wanted))]


def _host(state: State) -> Iterator[tuple[str, str, str]]:
    if state["rejected"]:
        yield "glusterd", f"does not accept {names(state['rejected'])} as a peer", "Run site.yml, when all are up."
    if state["outdated"]:
        yield "the bricks", "run a program that has been replaced on disk", "Run site.yml: it restarts them in turn."
    if not state["synchronous"]:
        words = "is not written synchronously, so a power loss can take files that were confirmed"
        yield state["root"], words, "Run site.yml. The file system must be ext4 or XFS."


def _volumes(state: State, wanted: Mapping[str, Mapping[str, str]]) -> Iterator[tuple[str, str, str]]:
    for name, options in wanted.items():
        found = state["volumes"].get(name)
        if not found:
            yield name, "is no volume of the pool", "Run site.yml."
        elif differing := [key for key, value in options.items() if found["options"].get(key) != value]:
            yield name, f"has another {names(differing)} than is declared", "Run site.yml, when all are up."
    for name in state["volumes"]:
        watched: Mapping[str, Any] = state["watched"].get(name, {})
        if name not in state["running"]:
            yield name, "has no running brick here", "Run site.yml. The reason is in /var/log/glusterfs/bricks."
        if watched.get("unhealed"):
            words = f"has files that do not heal: {', '.join(watched['unhealed'])}"
            yield name, words, f'See "Files that do not heal" in {_MANUAL}.'
        if watched.get("filling"):
            words = f"is filling its disk: {watched['room_bytes'] // 2**20} MiB are left until writes are refused"
            yield name, words, "Enlarge the disk, or delete files through a web server's mount."
