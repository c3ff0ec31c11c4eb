# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The files of a release before it is packed, for those who look for what will not work."""

from __future__ import annotations

import codecs
import posixpath
import re
import tarfile
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

from ...module_utils._application.model import Application, is_below

_LARGEST = 256 << 10
_MOST_NAMED, _LONGEST_NAME = 8, 200


class Finding(NamedTuple):
    """An item, what is wrong with it, and the remedy. A doubt may be right as it is, and then has no remedy."""

    words: str
    certain: bool = False
    doubt: bool = False


class Files:
    """Paths are from the release's top. Links have been found to stay inside it."""

    def __init__(self, application: Application, top: Path, entries: Sequence[tarfile.TarInfo]) -> None:
        self.application, self._top, self._declared = application, top, application.paths
        self.root = f"{application.public}/".lstrip("/")
        # Of the source, from the document root, which may be a link.
        real = f"{(top / self.root).resolve().relative_to(top)}/".removeprefix("./")
        public = [one for one in entries if one.name.startswith(real)]
        self.served = [one.name[len(real) :] for one in public if not one.isdir()]
        self.folders = [one.name[len(real) :] for one in public if one.isdir()]

    def is_declared(self, path: str) -> bool:
        """Tell whether the inventory puts it there, or a folder above it."""
        return any(is_below(path, one) for one in self._declared)

    def has(self, path: str) -> bool:
        path = posixpath.normpath(path)
        return self.is_declared(path) or self._file(path) is not None

    def text(self, path: str) -> str:
        """What the servers will have; empty where there is no such file."""
        return self.application.files[path] if path in self.application.files else self.of_source(path)

    def of_source(self, path: str) -> str:
        if not (file := self._file(path)):
            return ""
        with file.open("rb") as content:
            return content.read(_LARGEST).decode("utf-8-sig", errors="replace")

    def has_mark(self, path: str) -> bool:
        """Tell whether the source's file begins with a byte order mark, which its text lacks."""
        if path in self.application.files or not (file := self._file(path)):
            return False
        with file.open("rb") as content:
            return content.read(3) == codecs.BOM_UTF8

    def _file(self, path: str) -> Path | None:
        try:
            file = (self._top / path).resolve()
            return file if file.is_relative_to(self._top) and file.is_file() else None
        except (OSError, ValueError):
            return None


def is_filler(path: str) -> bool:
    """Tell whether it is one of the files that plugins put into each folder of theirs."""
    return posixpath.basename(path) in ("index.php", "index.html", ".htaccess", "web.config")


def shown(text: str) -> str:
    """A name from the source, without what a terminal would obey."""
    return re.sub(r"[\x00-\x1f\x7f-\x9f\ud800-\udfff]", "?", text[:_LONGEST_NAME])


def listed(names: Iterable[str], most: int = _MOST_NAMED) -> str:
    found = list(dict.fromkeys(names))
    return ", ".join(map(shown, found[:most])) + (f" and {len(found) - most} more" if found[most:] else "")
