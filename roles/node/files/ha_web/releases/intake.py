# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What PHP hands over. None of it is trusted: root opens no path of PHP's, and writes the archive itself.

One line of JSON names the paths that change, each with what its owner calls it. For each of their files follow a
line with its size and its name, and its content. An empty line ends them. Paths and names are quoted as in a URL.
"""

from __future__ import annotations

import hashlib
import os
import re
import shutil
import tarfile
import time
from fnmatch import fnmatchcase
from typing import IO, Any, NamedTuple
from urllib.parse import unquote

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded
from ansible_collections.lvs.ha_web.plugins.module_utils._application import changes
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import (
    LITTER,
    Application,
    ReleaseError,
    is_below,
)

# Folders count as files.
MOST_BYTES, MOST_FILES = 1 << 30, 100_000
# Of a path, and of one name in it.
_DEEPEST, _LONGEST_PATH, _LONGEST_NAME = 40, 1024, 255
_LONGEST_HEAD, _LONGEST_LINE, _LONGEST_WORDS = 1 << 20, 4096, 200
_FILE = re.compile(rb"([0-9]{1,12}) ([!-~]+)\n")
_BAD_NAME = re.compile(r"(^|/)\.{0,2}(/|$)|[\x00-\x1f\x7f]")
_BLOCK, _SPARE = 4096, 256 << 20
_BROKEN = "the request is not whole. Try again."


class Head(NamedTuple):
    """``release`` is the one in which the request runs. With ``migrates``, the application's command once runs too."""

    application: str
    release: str
    label: str
    by: str
    migrates: bool
    items: dict[str, str]


class _Digesting(NamedTuple):
    file: IO[bytes]
    digest: Any

    def read(self, size: int) -> bytes:
        self.digest.update(piece := self.file.read(size))
        if len(piece) < size:
            raise ReleaseError(_BROKEN)
        return piece


def head(stream: IO[bytes]) -> Head:
    try:
        told = _bounded.message(stream.readline(_LONGEST_HEAD), {"items": dict})
        words = [_words(told[key]) for key in ("application", "release", "label", "by")]
        items = {_words(unquote(path, errors="strict")): _words(item) for path, item in told["items"].items()}
    except (KeyError, ValueError):
        raise ReleaseError("the request is not whole, or a name in it is not plain text in UTF-8.") from None
    return Head(words[0], words[1], words[2], words[3], told.get("migrates") is True, items)


def check(application: Application, paths: dict[str, str]) -> None:
    for path in paths:
        names = path.split("/")
        allowed = any(
            len(parts := pattern.split("/")) == len(names) and all(map(fnmatchcase, names, parts))
            for pattern in application.changeable
        )
        if not allowed or _BAD_NAME.search(path) or any(one.startswith(".") or LITTER.fullmatch(one) for one in names):
            raise ReleaseError(f"the dashboard may not change {path}. Put it into the source.")
        if any(is_below(path, one) for one in application.paths):
            raise ReleaseError(f"{path} is set by the inventory. Change it there.")


def files(application: Application, stream: IO[bytes], paths: dict[str, str], archive: IO[bytes]) -> dict[str, str]:
    """Write them into an archive, and return the digests of the paths."""
    # The archive, its copy, and the files.
    room = (shutil.disk_usage(application.home).free - _SPARE) // 3
    found: dict[str, str] = {}
    folders: set[str] = set()
    total = count = 0
    with tarfile.open(fileobj=archive, mode="w") as members:
        while (line := stream.readline(_LONGEST_LINE)) != b"\n":
            member = _member(line, paths)
            new = {member.name[:end] for end, one in enumerate(member.name) if one == "/"} - folders
            folders |= new
            total, count = total + member.size + _BLOCK * (1 + len(new)), count + 1 + len(new)
            if total > MOST_BYTES or count > MOST_FILES:
                raise ReleaseError(
                    f"it has more than {MOST_BYTES >> 30} GiB or {MOST_FILES} files and folders. Put it in the source."
                )
            if total > room:
                raise ReleaseError(f"the disk of {application.home} is too full. Free disk space.")
            if member.name in found:
                raise ReleaseError(f"it has {member.name!a} twice.")
            content = _Digesting(stream, hashlib.sha256())
            if any(map(LITTER.fullmatch, member.name.split("/"))):
                for offset in range(0, member.size, _BLOCK):
                    content.read(min(_BLOCK, member.size - offset))
            else:
                members.addfile(member, content)  # type: ignore[arg-type]
                found[member.name] = content.digest.hexdigest()
    archive.flush()
    return changes.digests(found.items(), paths, application.paths)


def _member(line: bytes, paths: dict[str, str]) -> tarfile.TarInfo:
    if not (told := _FILE.fullmatch(line)):
        raise ReleaseError(_BROKEN)
    member = tarfile.TarInfo(unquote(told[2].decode(), errors="surrogateescape"))
    if _BAD_NAME.search(member.name) or not changes.holder(member.name, paths):
        raise ReleaseError(f"it has a file named {member.name!a}, which no release can have.")
    names = os.fsencode(member.name).split(b"/")
    if len(names) > _DEEPEST or sum(map(len, names)) > _LONGEST_PATH or max(map(len, names)) > _LONGEST_NAME:
        raise ReleaseError(f"the path {member.name[:_LONGEST_WORDS]!a} is too deep or too long for a release.")
    # OPcache takes no script that is younger than two seconds.
    member.size, member.mode, member.mtime = int(told[1]), 0o644, int(time.time()) - 5
    return member


def _words(value: object) -> str:
    if not (isinstance(value, str) and value.isprintable() and 0 < len(value) <= _LONGEST_WORDS):
        raise ValueError
    return value
