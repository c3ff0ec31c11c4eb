# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of storage and its mounts."""

from __future__ import annotations

from collections.abc import Iterator

from .. import storage
from ..view import latest
from .model import Finding, Situation, some

_STORAGE_WATCHER = "ha-web-glusterfs-watcher"


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    yield from _copies(situation)
    yield from _bricks(situation)
    yield from _shares(situation)


def _copies(situation: Situation) -> Iterator[Finding]:
    replicas = situation.replicas
    if lost := storage.lost(replicas):
        left, down = len(replicas) - len(lost), [name for name in lost if replicas[name].state == "down"]
        why = ", ".join(f"{name} does not answer" if name in down else f"a brick of {name} is stopped" for name in lost)
        serves = left >= storage.QUORUM
        yield Finding(
            "warning" if serves else "critical",
            "storage_degraded" if serves else "storage_no_quorum",
            f"Replicated storage has {left} of {len(replicas)} copies: {why}. "
            + ("The next loss stops it." if serves else "It serves nobody."),
            f"Start {' and '.join(down)}, or put another host in its place and run site.yml."
            if down
            else "Run site.yml, which also refills a new disk. The reason is in /var/log/glusterfs/bricks.",
            lost,
            [{}],
        )


def _bricks(situation: Situation) -> Iterator[Finding]:
    replicas = situation.replicas
    if files := sorted({f"{path} in {volume}" for one in replicas.values() for volume, path in one.unhealed}):
        yield Finding(
            "warning",
            "storage_unhealed",
            f"Files of replicated storage do not heal: {', '.join(files[:5])}.",
            'See "Files that do not heal" in docs/storage.md. Until then no host can be updated.',
            [name for name, one in replicas.items() if one.unhealed],
            [{}],
        )
    for name, one in replicas.items():
        if one.filling:
            room = f"{(one.room_bytes or 0) / 2**20:,.0f} MiB are left until it refuses writes"
            yield Finding(
                "warning" if one.room_bytes else "critical",
                "storage_filling",
                f"The disk of replicated storage on {name} fills: {room if one.room_bytes else 'it refuses writes'}.",
                "Enlarge the disk, or delete files through a web server's mount, never in a brick.",
                [name],
                [{"node": name}],
            )
        elif one.state == "stale":
            yield Finding(
                "warning",
                "storage_stale",
                f"The state of replicated storage on {name} is not known: its metrics are stale or missing.",
                f"Look at the unit {_STORAGE_WATCHER} on {name}.",
                [name],
                [{"code": "stale", "node": name, "unit": _STORAGE_WATCHER}],
            )


def _with(metric: str, value: int, path: str, situation: Situation) -> list[str]:
    names = (node["name"] for node in situation.state["web"])
    return [name for name in names if latest(situation.seen(name)).one(metric, path=path) == value]


def _shares(situation: Situation) -> Iterator[Finding]:
    for share in situation.configuration.shares:
        if without := _with("ha_web_storage_mounted", 0, share.path, situation):
            yield Finding(
                "critical",
                "storage_gone",
                f"{share.path} is not mounted on {some(without)}.",
                f"Check its server {share.server}, and the unit ha-web-storage on those nodes.",
                without,
                [{"node": name, "path": share.path} for name in without],
                suspects=share.server.split(", "),
            )
        if foreign := _with("ha_web_storage_foreign", 1, share.path, situation):
            yield Finding(
                "warning",
                "storage_owner",
                f"{share.path} belongs to another user than that of its application, which cannot use it.",
                "Run site.yml, which gives it back. On a server that is not ours, change its owner there.",
                foreign,
                [{"path": share.path}],
            )
