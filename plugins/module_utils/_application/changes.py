# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a release has in the place of its source's files, because it was changed in the application's dashboard."""

from __future__ import annotations

import hashlib
import json
import os
import re
import tarfile
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import IO, Any, NamedTuple

from .._trees import below
from .model import CHANGES, LITTER, is_below

_CHUNK = 1 << 20


class Change(NamedTuple):
    """Of one path: what its owner calls it, and its digests in the source and here. What is absent has none."""

    item: str
    was: str
    now: str


class Changes(NamedTuple):
    """``source`` is the release that they were made to. No path lies in another."""

    source: str
    paths: Mapping[str, Change]

    def plain(self) -> dict[str, Any]:
        return {"source": self.source, "paths": {path: list(one) for path, one in sorted(self.paths.items())}}

    def name(self, label: str) -> str:
        """Return the name of the release that has them."""
        if not self.paths:
            return self.source
        content = ascii((self.source, sorted((path, one.now) for path, one in self.paths.items())))
        label = re.sub(r"[^A-Za-z0-9_.]+", "-", label)[:32].strip("-.") or "dashboard"
        return f"{label}-{hashlib.sha256(content.encode()).hexdigest()[:8]}"

    def items(self) -> list[str]:
        """Return them in words."""
        by_item: dict[str, list[Change]] = {}
        for one in self.paths.values():
            by_item.setdefault(one.item, []).append(one)
        return [f"{item} ({_fate(its)})" for item, its in sorted(by_item.items())]


def _fate(changes: list[Change]) -> str:
    if not any(one.now for one in changes):
        return "deleted"
    return "updated" if any(one.was for one in changes) else "installed"


def parse(plain: Mapping[str, Any]) -> Changes:
    return Changes(plain["source"], {path: Change(*one) for path, one in plain["paths"].items()})


def read(folder: str) -> Changes:
    """Of the release in this folder."""
    with suppress(FileNotFoundError, NotADirectoryError):
        return parse(json.loads(Path(folder, CHANGES).read_bytes()))
    return Changes(os.path.basename(folder), {})


def holder(name: str, paths: Collection[str]) -> str:
    """Return the one of these paths that a name is, or lies in; empty if there is none."""
    while name and name not in paths:
        name = name.rpartition("/")[0]
    return name


def digests(files: Iterable[tuple[str, str]], paths: Collection[str], ignored: Collection[str]) -> dict[str, str]:
    """From names and digests of files, return those of the paths. Modes, times and empty folders do not count."""
    found: dict[str, list[tuple[str, str]]] = {path: [] for path in paths}
    for name, digest in files:
        if (path := holder(name, paths)) and not any(is_below(name, one) for one in ignored):
            found[path].append((name, digest))
    return {path: hashlib.sha256(ascii(sorted(its)).encode()).hexdigest() if its else "" for path, its in found.items()}


def in_folder(folder: Path, paths: Iterable[str]) -> Iterator[tuple[str, str]]:
    """Yield name and digest of each file at these paths. No link is followed."""
    for path in paths:
        top = folder / path
        inner = below(str(top), lambda one: not LITTER.fullmatch(one.name)) if _is_folder(top) else ()
        for place in (top, *map(Path, inner)):
            if place.is_symlink():
                yield str(place.relative_to(folder)), "link"
            elif place.is_file():
                with place.open("rb") as content:
                    yield str(place.relative_to(folder)), _digest(content)


def _is_folder(place: Path) -> bool:
    return not place.is_symlink() and place.is_dir()


def in_archive(archive: IO[bytes], paths: Collection[str]) -> Iterator[tuple[str, str]]:
    with tarfile.open(fileobj=archive, mode="r:*") as members:
        for member in (one for one in members if holder(one.name, paths)):
            if member.issym():
                yield member.name, "link"
            elif content := members.extractfile(member):
                yield member.name, _digest(content)


def _digest(content: IO[bytes]) -> str:
    digest = hashlib.sha256()
    while chunk := content.read(_CHUNK):
        digest.update(chunk)
    return digest.hexdigest()
