# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What is known of replicated storage, from the figures of its hosts' watchers; nothing here asks anybody."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from .configuration import Configuration
from .view import NOTHING, Scrapes, Seen, file_age, latest, reach

TIER = "replicated_storage"
QUORUM = 2
_LIMIT = 15.0  # seconds until the figures are stale
_WRITTEN = "ha_web_glusterfs_timestamp_seconds"


class Replica(NamedTuple):
    """A host with a copy of each share.

    Its state is ok; stopped where a brick does not run; stale without new figures; down or unknown where the host gives
    none.
    """

    state: str
    # Files that another host lacks.
    pending: int | None = None
    # Until writes are refused.
    room_bytes: float | None = None
    filling: bool = False
    # Each as volume and path.
    unhealed: Sequence[tuple[str, ...]] = ()


def replicas(configuration: Configuration, scrapes: Scrapes) -> dict[str, Replica]:
    """Return them by name; none where the cluster has no replicated storage."""
    return {
        node.name: _replica(scrapes.get((node.name, "node"), NOTHING), configuration.volumes)
        for node in configuration.group(TIER)
    }


def lost(found: dict[str, Replica]) -> list[str]:
    """Return those whose copy is surely out of use."""
    return [name for name, one in found.items() if one.state in ("down", "stopped")]


def _replica(seen: Seen, volumes: Sequence[str]) -> Replica:
    if reach(seen) != "ok":
        return Replica(reach(seen))
    figures = latest(seen)
    if file_age(figures, _WRITTEN, seen.samples[0].age, _LIMIT) is None:
        return Replica("stale")
    up, pending, room, filling = (
        figures.by(f"ha_web_glusterfs_{name}", "volume")
        for name in ("brick_up", "pending_files", "room_bytes", "filling")
    )
    return Replica(
        "ok" if all(up.get((volume,)) for volume in volumes) else "stopped",
        int(sum(pending.values())),
        min(room.values(), default=None),
        any(filling.values()),
        list(figures.by("ha_web_glusterfs_unhealed", "volume", "path")),
    )
