# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A source archive of eAccelerator, and what each version can do."""

from __future__ import annotations

import hashlib
import io
import lzma
import re
import tarfile
import zlib
from collections.abc import Iterable
from pathlib import Path, PurePosixPath

from .._problems import Problem

# By PHP, the releases that build and serve pages correctly; the first is the one to take.
_WORKS = {(5, 1): ("0.9.5.3", "1.0-dev"), (5, 2): ("0.9.6.1", "0.9.5.3", "1.0-dev"), (5, 3): ("0.9.6.1",)}
# The last series that has a directive or a flag. PHP and ./configure accept them in later ones, to no effect.
_LAST = {
    "shm_max": "0.9.6",
    **dict.fromkeys(("name_space", "compress", "compress_level", "keys", "sessions", "content"), "0.9.5"),
    **{f"--with-eaccelerator-{part}": "0.9.5" for part in ("shared-memory", "sessions", "content-caching")},
}
_VERSION = re.compile(rb'#\s*define\s+EACCELERATOR_VERSION\s+"([0-9][\w.+-]*)"')


class RefusedError(Exception):
    """It cannot be built; the words say why, and what to do."""


def numbers(version: str) -> tuple[int, ...]:
    """Return the first three numbers of a version."""
    return tuple(int(part) for part in re.findall("[0-9]+", version.partition("-")[0])[:3])


def lacking(version: str, names: Iterable[str]) -> list[Problem]:
    """Return a problem for each directive and flag that this version does not have."""
    return [
        Problem(
            "eaccelerator_native.flags" if name.startswith("-") else "eaccelerator_settings",
            f"eAccelerator {version} has no {name}: {_LAST[name]} was the last with it.",
            "Remove it: it has no effect.",
        )
        for name in names
        if name in _LAST and numbers(version) > numbers(_LAST[name])
    ]


def unfit(version: str, php: str) -> list[Problem]:
    """Return a problem unless this version is known to work on this PHP."""
    works = next((releases for series, releases in _WORKS.items() if series == numbers(php)[:2]), ())
    if numbers(version) in map(numbers, works):
        return []
    breaks = numbers(version) >= (1, 0) and numbers(php) >= (5, 3)
    return [
        Problem(
            "eaccelerator_native.archive",
            f"eAccelerator {version} {'breaks closures' if breaks else 'is not known to work'} on PHP {php}.",
            f"Use {works[0] if works else 'PHP 5.3'}, or set eaccelerator_provider: native to try it anyway.",
        )
    ]


class Source:
    """An archive, read in memory. Raises RefusedError if it has another checksum, or is not eAccelerator's."""

    def __init__(self, name: str, content: bytes, sha256: str) -> None:
        found = hashlib.sha256(content).hexdigest()
        if found != sha256.lower():
            raise RefusedError(
                f"{name} has the checksum {found}, and eaccelerator_native.sha256 is {sha256}."
                " If it is the archive you mean, correct the checksum."
            )
        self._files: dict[str, bytes] = {}
        self._programs: set[str] = set()
        try:
            self.version = self._read(content)
        except (tarfile.TarError, lzma.LZMAError, zlib.error, EOFError, OSError, ValueError) as error:
            reason = error if isinstance(error, ValueError) else "it is not a complete tar file"
            raise RefusedError(
                f"{name} is not a source archive of eAccelerator: {reason}."
                " Give a tar file, compressed or not, that has the source in one directory."
            ) from error

    def _read(self, content: bytes) -> str:
        tops = set()
        with tarfile.open(fileobj=io.BytesIO(content)) as archive:
            for member in archive:
                path = PurePosixPath(member.name)
                if path.is_absolute() or ".." in path.parts or not (member.isfile() or member.isdir()):
                    raise ValueError(f"{member.name} is a link, or leads elsewhere")
                tops.add(path.parts[:1])
                if len(tops) > 1 or (member.isfile() and not path.parts[1:]):
                    raise ValueError(f"{member.name} is outside of its one directory")
                file, name = archive.extractfile(member), "/".join(path.parts[1:])
                if file:
                    self._files[name] = file.read()
                if member.mode & 0o100:
                    self._programs.add(name)
        if b"EACCELERATOR" not in self._files.get("config.m4", b""):
            raise ValueError("it has no config.m4 with EACCELERATOR in it")
        version = _VERSION.search(b"\n".join(text for name, text in self._files.items() if name.endswith((".h", ".c"))))
        if not version:
            raise ValueError("it defines no EACCELERATOR_VERSION")
        return version[1].decode()

    def unpack(self, folder: Path) -> None:
        for name, content in self._files.items():
            path = folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
            path.chmod(0o755 if name in self._programs else 0o644)
