# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a host knows of the pool, from glusterd's files: its commands can hang for minutes while a peer is away."""

from __future__ import annotations

import array
import fcntl
import grp
import json
import os
import pwd
import re
import stat
import uuid
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

from .._quarantine import OUTDATED
from .layout import PREFIX, SAVED_DIRECTORY, STATUS, WORKING_DIRECTORY

_GET_FLAGS, _SYNCHRONOUS = 0x80086601, 0x8
_IN_CLUSTER = "3"


def directory() -> Path:
    """Return glusterd's working directory, or the copy that uninstall has kept."""
    saved = Path(SAVED_DIRECTORY)
    return saved if saved.is_dir() else Path(WORKING_DIRECTORY)


def pool(folder: Path) -> dict[str, Any]:
    own = _pairs(folder / "glusterd.info")
    peers = [_pairs(file) for file in sorted(folder.glob("peers/*"))]
    return {
        "uuid": own.get("UUID", ""),
        "peers": [_address(one) for one in peers],
        "rejected": [_address(one) for one in peers if one.get("state") != _IN_CLUSTER],
        "volumes": {file.parent.name: _volume(file) for file in sorted(folder.glob("vols/*/info"))},
    }


def _pairs(file: Path) -> dict[str, str]:
    try:
        return dict(re.findall(r"(?m)^([^=\n]+)=(.*)", file.read_text(encoding="utf-8", errors="replace")))
    except FileNotFoundError:
        return {}


def _address(peer: dict[str, str]) -> str:
    """glusterd adds the names that the DNS has for it."""
    known = [value for key, value in peer.items() if key.startswith("hostname")]
    return min(known, key=lambda one: not re.fullmatch("[0-9.]+", one), default="")


def _volume(info: Path) -> dict[str, Any]:
    said = _pairs(info)
    bricks = [_pairs(info.parent / "bricks" / name) for key, name in said.items() if re.fullmatch(r"brick-\d+", key)]
    return {
        "id": said.get("volume-id", ""),
        "version": int(said.get("version", 0)),
        "started": said.get("status") == "1",
        "bricks": [f"{one.get('hostname')}:{one.get('path')}" for one in bricks],
        "options": {key: value for key, value in said.items() if "." in key},
    }


def copies(volume: str) -> tuple[list[str], str]:
    """Return a volume's bricks, and this host's if it has all files as clients see them."""
    folder = Path(WORKING_DIRECTORY)
    info = folder / "vols" / volume / "info"
    said, host = _pairs(info), _pairs(folder / "glusterd.info").get("UUID")
    listed = _volume(info)["bricks"]
    whole = said.get("replica_count") == str(len(listed)) and said.get("arbiter_count", "0") == "0"
    for one in map(_pairs, info.parent.glob("bricks/*") if whole and "features.shard" not in said else ()):
        name = f"{one.get('hostname')}:{one.get('path')}"
        if one.get("uuid") == host and name in listed:
            with suppress(OSError):
                return listed, name if _brick(Path(one["path"]))["id"] == said["volume-id"] else ""
    return listed, ""


def bricks(root: Path) -> dict[str, dict[str, Any]]:
    """Return the folders that are or were bricks, by their paths."""
    return {str(folder): _brick(folder) for folder in root.glob(f"{PREFIX}*") if folder.is_dir()}


def _brick(folder: Path) -> dict[str, Any]:
    found, volume, restored = folder.stat(), "", (folder / OUTDATED).exists()
    with suppress(OSError, ValueError):
        volume = str(uuid.UUID(bytes=os.getxattr(folder, "trusted.glusterfs.volume-id")))
    owners, groups = [str(found.st_uid)], [str(found.st_gid)]
    with suppress(KeyError):
        owners.append(pwd.getpwuid(found.st_uid).pw_name)
    with suppress(KeyError):
        groups.append(grp.getgrgid(found.st_gid).gr_name)
    return {
        # One from a snapshot is no copy of its volume.
        "id": "" if restored else volume,
        "restored": restored,
        "empty": not any(name != "lost+found" for name in os.listdir(folder)),
        "owner": owners,
        "group": groups,
        "mode": f"{stat.S_IMODE(found.st_mode):04o}",
    }


def is_synchronous(folder: Path) -> bool:
    """Tell whether it has the attribute S of chattr(1)."""
    flags = array.array("l", [0])
    with suppress(OSError):
        descriptor = os.open(folder, os.O_RDONLY)
        try:
            fcntl.ioctl(descriptor, _GET_FLAGS, flags)
        finally:
            os.close(descriptor)
    return bool(flags[0] & _SYNCHRONOUS)


def brick_programs() -> Iterator[tuple[str, str]]:
    """Yield the volume and the program of each brick that runs."""
    for file in Path("/run/gluster/vols").glob(f"{PREFIX}*/*.pid"):
        with suppress(OSError, ValueError):
            process = Path("/proc", str(int(file.read_text(encoding="utf-8"))))
            if b"--brick-name" in (process / "cmdline").read_bytes():
                yield file.parent.name, os.readlink(process / "exe")


def watched() -> dict[str, Any]:
    """Return what the watcher has found, by volume."""
    with suppress(OSError, ValueError):
        return dict(json.loads(Path(STATUS).read_text(encoding="utf-8")))
    return {}
