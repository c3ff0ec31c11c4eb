# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""This server's copy of a replicated share. Through the mount, each name of each path is a question to all copies."""

from __future__ import annotations

import os
import re
import time
from dataclasses import dataclass
from pathlib import Path

from .._command import run
from .._glusterfs import health, state
from .._glusterfs.layout import PREFIX
from .patterns import literal

MOUNTS = "/proc/self/mounts"
# A file that is being written, or another command of GlusterFS, is no reason for a slow night.
ATTEMPTS, PAUSE_S = 3, 3
# Without that capability a process sees none of GlusterFS' attributes, which no restore must put back.
_BOUND = 'mount --bind -o ro "$1" "$2" && shift 2 && exec setpriv --bounding-set=-sys_admin --inh-caps=-sys_admin "$@"'


class UnfitError(Exception):
    """Why the mount must be read."""


@dataclass(frozen=True)
class Brick:
    """``name`` is ADDRESS:PATH, as each of ``copies``."""

    mount: str
    volume: str
    name: str
    copies: list[str]

    @property
    def in_place(self) -> list[str]:
        """Starts a command that finds the brick at the mount point, so a snapshot has the share's paths."""
        return ["unshare", "--mount", "sh", "-c", _BOUND, "sh", self.name.partition(":")[2], self.mount]

    @property
    def excluded(self) -> list[str]:
        return [f"{literal(self.mount)}/{name}" for name in (".glusterfs", ".glusterfs-anonymous-inode-*")]

    def check(self) -> None:
        """All copies must be online and equal: only the others know what this one lacks."""
        for left in reversed(range(ATTEMPTS)):
            pending = state.watched().get(self.volume, {}).get("pending_files", 0)
            if not (problems := health.problems(run, self.volume, self.copies, pending, ())):
                return
            time.sleep(PAUSE_S if left else 0)
        raise UnfitError(problems[0])


def of(mount: str) -> Brick | None:
    """Return one that is healed; None for another kind of share. Raises UnfitError."""
    mounts = {_unescaped(point): (source, kind) for source, point, kind, *_rest in _mounts()}
    source, kind = mounts.get(os.path.realpath(mount), ("", ""))
    server, _colon, volume = source.replace(":/", ":").partition(":")
    if kind != "fuse.glusterfs" or not volume.startswith(PREFIX) or "/" in volume:
        return None
    copies, own = state.copies(volume)
    if not own or not any(one.startswith(f"{server}:") for one in copies):
        raise UnfitError("this server has no whole copy")
    if inner := [one for one in mounts if one.startswith(f"{os.path.realpath(mount)}/")]:
        raise UnfitError(f"{inner[0]} is mounted in it")
    brick = Brick(mount, volume, own, copies)
    code, _output, errors = run([*brick.in_place, "true"])
    if code:
        raise UnfitError(" ".join(errors.split()).rstrip("."))
    brick.check()
    return brick


def _mounts() -> list[list[str]]:
    return [line.split(" ") for line in os.fsdecode(Path(MOUNTS).read_bytes()).split("\n") if line]


def _unescaped(path: str) -> str:
    return re.sub(r"\\([0-7]{3})", lambda found: chr(int(found[1], 8)), path)
