# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What any host of the cluster still has that tells of earlier shares. It enters no share, which might hang."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

from .._application.model import HOMES
from .._found.node import RECORDS
from .layout import PREFIX, SAVED_DIRECTORY, WORKING_DIRECTORY

_DISKS = ("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs")
_SYSTEM_DATABASES = ("mysql", "performance_schema", "sys")
# Below a mount point, or below a release.
_DEPTH = 4


def traces(top: Path = Path("/")) -> dict[str, Any]:
    """``top`` is the root of the host's files."""

    def below(path: str) -> Path:
        return top / path.lstrip("/")

    mounted = [line.split()[:3] for line in _text(below("/proc/self/mounts")).splitlines()]
    points = {str(below(path)) for _source, path, _kind in mounted}
    disks = {top, *(below(path) for _source, path, kind in mounted if kind in _DISKS)}
    units = [dict(re.findall(r"(?m)^(\w+)=(.*)", _text(one))) for one in below("/etc/systemd/system").glob("*.mount")]
    releases = sorted(below(HOMES).glob("*/current"))
    data = below("/var/lib/mysql")
    tables = data.glob("*/*.frm") if (data / "grastate.dat").exists() else ()
    return {
        "mounted": {path: source for source, path, _kind in mounted if ":" in source},
        "units": {one["Where"]: one["What"] for one in units if ":" in one.get("What", "") and "Where" in one},
        "bricks": sorted(
            one.path
            for disk in disks
            for one in _entries(str(disk), points)
            if one.name.startswith(PREFIX) and os.path.isdir(f"{one.path}/.glusterfs")
        ),
        "volumes": [
            one.name for folder in (WORKING_DIRECTORY, SAVED_DIRECTORY) for one in below(folder).glob("vols/*")
        ],
        "exports": re.findall(r"(?m)^# (\S+), /", _text(below("/etc/exports.d/ha-web.exports"))),
        "releases": [one.parent.name for one in releases],
        "links": [os.readlink(x) for one in releases for x in _entries(str(one.resolve()), points) if x.is_symlink()],
        "databases": sorted({one.parent.name for one in tables}.difference(_SYSTEM_DATABASES)),
        "serves": any(below(RECORDS).glob("nginx/*")),
    }


def _text(file: Path) -> str:
    with suppress(OSError):
        return file.read_text(encoding="utf-8", errors="replace")
    return ""


def _entries(folder: str, mount_points: Collection[str], depth: int = _DEPTH) -> Iterator[os.DirEntry[str]]:
    """Yield those of one file system, and none from within a brick."""
    with suppress(OSError), os.scandir(folder) as entries:
        for one in entries:
            if one.path not in mount_points:
                yield one
                if depth > 1 and one.is_dir(follow_symlinks=False) and not one.name.startswith(PREFIX):
                    yield from _entries(one.path, mount_points, depth - 1)
