# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the inventory puts into a release: its files, and links to what PHP writes.

Their paths are recorded beside the release before they are written. What is no longer declared is taken back, and what
the release has shipped there returns. Nothing else in a release is touched.
"""

from __future__ import annotations

import grp
import json
import os
import re
import stat
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import Any

from .._atomic_write import replace
from .disk import exchange, links_below, not_shipped, remove, run
from .model import Application, ReleaseError, is_below
from .served import served

# Fills what a link will lead to from what the link replaces, if anything: Seed(shipped, declared path).
Seed = Callable[[Path, str], None]
_FILE_MODE, _SERVED_MODE = 0o640, 0o644
_NEVER_SERVED = re.compile(r"(?i)(^|/)\.(?!htaccess$|well-known/)|\.(php|phar|phtml)$")


class Overlay:
    """Of one release. Its paths are real ones: no shipped link is among their folders."""

    def __init__(self, application: Application, release: str) -> None:
        self._application, self._release = application, release
        self._folder = Path(application.folder(release))
        self._links = application.links_in(release)
        self._file = Path(f"{self._folder}.overlay.json")
        self._record = self._read()

    @property
    def public(self) -> str | None:
        """The document root that it was last set up for, where that is known."""
        public: str | None = self._record["public"]
        return public

    @property
    def paths(self) -> list[str]:
        """All that it has put there."""
        return list(self._record["paths"])

    def links(self) -> dict[str, str]:
        """Return where its links lead now, of those to folders that outlive it."""
        places = {path: self._folder / path for path in self._record["paths"]}
        found = {path: os.readlink(one) for path, one in places.items() if self._is_real(path) and one.is_symlink()}
        return {path: target for path, target in found.items() if not is_below(target, str(self._folder.parent))}

    def differences(self) -> list[str]:
        """Return the paths that are not as declared."""
        wanted = self._wanted()
        return sorted({*self._outdated(wanted), *self._obsolete(wanted), *self._of_other_group(wanted)})

    def changes_group(self) -> bool:
        return bool(self._of_other_group(self._wanted()))

    def refuse_foreign(self) -> None:
        """Stop where a newly declared path would replace files that are neither shipped nor ours."""
        found = {
            str(file.relative_to(self._folder)): declared
            for real, declared in self._wanted().items()
            if real not in self._record["paths"] and self._is_real(real)
            for file in _files_at(self._folder / real)
            if not self._has_declared_content(file, declared)
        }
        archive = self._application.archive(self._release)
        if foreign := not_shipped(archive, self._folder, found.keys() - self._record["paths"]):
            more = f" and {len(foreign) - 1} more" if foreign[1:] else ""
            raise ReleaseError(
                f"{found[foreign[0]]} is newly declared, and would replace a file that is not from its source: "
                f"{self._folder / foreign[0]}{more}. Move that out of the release, and run this again."
            )

    def write(self, seed: Seed) -> list[str]:
        """Write what is new or has changed, and return the paths. What is obsolete stays, unless it is in the way."""
        wanted = self._wanted()
        outdated, obsolete = self._outdated(wanted), self._obsolete(wanted)
        blocking = [old for old in obsolete if any(_overlap(old, path) for path in wanted)]
        self._save([*wanted, *obsolete])
        changing = [*outdated, *blocking]
        for path in changing:
            if not any(other != path and is_below(path, other) for other in changing):
                inside = {real: declared for real, declared in wanted.items() if is_below(real, path)}
                self._rebuild(path, inside, seed, restore=any(_overlap(old, path) for old in blocking))
        self._save([*wanted, *(old for old in obsolete if old not in blocking)])
        return changing

    def settle(self) -> list[str]:
        """Take back what is obsolete, and give files to the group of today's PHP; return the paths."""
        wanted = self._wanted()
        obsolete = [old for old in self._obsolete(wanted) if not any(_overlap(old, path) for path in wanted)]
        for path in obsolete:
            place = self._folder / path
            if self._is_real(path) and (place.is_symlink() or place.is_file()):
                self._rebuild(path, {}, lambda _shipped, _path: None, restore=True)
        regrouped = self._of_other_group(wanted)
        for path in regrouped:
            os.chown(self._folder / path, -1, self._group(), follow_symlinks=False)
            (self._folder / path).chmod(self._mode(wanted[path]))
        self._save([path for path in self._record["paths"] if path not in obsolete], self._application.public)
        return [*obsolete, *regrouped]

    def _wanted(self) -> dict[str, str]:
        """The declared paths, by their real ones."""
        return {self._real(path): path for path in (*self._links, *self._application.files)}

    def _real(self, path: str) -> str:
        """Follow shipped links among its folders, which are relative, and never into a folder that PHP writes to."""
        real, names = "", path.split("/")
        for _hop in range(100):
            if len(names) == 1:
                return os.path.join(real, names[0])
            inner = os.path.normpath(os.path.join(real, names.pop(0)))
            if inner.startswith("..") or (inner in self._record["paths"] and not is_below(path, inner)):
                break
            if inner in self._record["paths"]:
                return path
            if not (self._folder / inner).is_symlink():
                real = "" if inner == "." else inner
            elif os.path.isabs(target := os.readlink(self._folder / inner)):
                break
            else:
                names = target.split("/") + names
        raise ReleaseError(f"{path} lies behind a link that leaves the release. Name it by its real path.")

    def _is_real(self, path: str) -> bool:
        return not any((self._folder / parent).is_symlink() for parent in reversed(Path(path).parents))

    def _obsolete(self, wanted: dict[str, str]) -> list[str]:
        return [path for path in self._record["paths"] if path not in wanted]

    def _outdated(self, wanted: dict[str, str]) -> list[str]:
        return [real for real, declared in wanted.items() if not self._is_current(real, declared)]

    def _is_current(self, real: str, declared: str) -> bool:
        place = self._folder / real
        if real not in self._record["paths"] or not self._is_real(real):
            return False
        if declared in self._links:
            return place.is_symlink() and os.readlink(place) == self._links[declared]
        return _group_of(place) is not None and place.read_bytes() == self._application.files[declared].encode()

    def _has_declared_content(self, file: Path, declared: str) -> bool:
        content = self._application.files.get(declared)
        return content is not None and stat.S_ISREG(file.lstat().st_mode) and file.read_bytes() == content.encode()

    def _of_other_group(self, wanted: dict[str, str]) -> list[str]:
        files = [real for real, declared in wanted.items() if declared in self._application.files]
        there = [real for real in files if real in self._record["paths"] and self._is_real(real)]
        found = {real: (self._folder / real).lstat() for real in there if _group_of(self._folder / real) is not None}
        return [
            real
            for real, one in found.items()
            if (one.st_gid, stat.S_IMODE(one.st_mode)) != (self._group(), self._mode(wanted[real]))
        ]

    def _mode(self, path: str) -> int:
        return _SERVED_MODE if self._application.uid and path in self._served else _FILE_MODE

    @cached_property
    def _served(self) -> list[str]:
        """nginx and Apache are not in the group of an application's own user, and must read a robots.txt."""
        files = [path for path in self._application.files if not _NEVER_SERVED.search(path)]
        return served(self._application, files, [self._folder], self._record["paths"])

    def _group(self) -> int:
        with suppress(KeyError):
            return grp.getgrnam(self._application.group).gr_gid
        return -1

    def _rebuild(self, path: str, wanted: dict[str, str], seed: Seed, restore: bool) -> None:
        """Make a path anew beside the release, and put it in its place in one instant."""
        stage, place = self._folder.with_name(".part"), self._folder / path
        remove(stage)
        stage.mkdir()
        if restore:
            self._extract(path, stage)
        for real, declared in wanted.items():
            new, shipped = stage / real, (stage if restore else self._folder) / real
            if any((stage / parent).is_symlink() for parent in Path(real).parents):
                raise ReleaseError(f"{declared} lies behind a link of the release. Name it by its real path.")
            if declared in self._links:
                seed(shipped, declared)
            new.parent.mkdir(parents=True, exist_ok=True)
            remove(new)
            if declared in self._links:
                new.symlink_to(self._links[declared])
            else:
                # The PHP that runs must still read it: its group changes with its reload.
                group = _group_of(place) if real == path else None
                replace(str(new), self._application.files[declared], self._mode(declared))
                os.chown(new, -1, self._group() if group is None else group)
        place.parent.mkdir(parents=True, exist_ok=True)
        exchange(stage / path, place)
        remove(stage)

    def _extract(self, path: str, stage: Path) -> None:
        archive = self._application.archive(self._release)
        command = ["tar", "--extract", "--gzip", "--no-same-owner", f"--file={archive}", f"--directory={stage}"]
        try:
            run([*command, "--", path], env={"PATH": os.defpath, "LC_ALL": "C"})
        except ReleaseError as error:
            if os.path.exists(archive) and "Not found in archive" not in str(error):
                raise

    def _read(self) -> dict[str, Any]:
        with suppress(FileNotFoundError, ValueError):
            return dict(json.loads(self._file.read_bytes()))
        return {"paths": sorted(self._recognise()), "public": None}

    def _recognise(self) -> Iterator[str]:
        """Release 0.4.0 kept no record. Its links have targets of their own; of its files the declared ones count."""
        application = self._application
        yield from (one for one in application.files if self._is_real(one) and _is_private_file(self._folder / one))
        for link in links_below(str(self._folder)):
            path, target = os.path.relpath(link, self._folder), os.readlink(link)
            usual = target == f"{application.local_root}/{path}" or target.endswith(f"/{application.share(path)}")
            if os.path.isabs(target) and (usual or path in application.links):
                yield path

    def _save(self, paths: list[str], public: str | None = None) -> None:
        record = {"paths": sorted(set(paths)), "public": self.public if public is None else public}
        if record != self._record or not self._file.exists():
            replace(str(self._file), json.dumps(record))
            self._record = record


def _files_at(place: Path) -> Iterator[Path]:
    """Yield all but folders at and below a path. No link is followed."""
    if not place.is_symlink() and place.is_dir():
        for inner in place.iterdir():
            yield from _files_at(inner)
    elif os.path.lexists(place):
        yield place


def _overlap(one: str, other: str) -> bool:
    return is_below(one, other) or is_below(other, one)


def _is_private_file(place: Path, mode: int = _FILE_MODE) -> bool:
    with suppress(FileNotFoundError, NotADirectoryError):
        return place.lstat().st_mode == stat.S_IFREG | mode
    return False


def _group_of(place: Path) -> int | None:
    """Of a file as this class writes them."""
    return place.lstat().st_gid if _is_private_file(place) or _is_private_file(place, _SERVED_MODE) else None
