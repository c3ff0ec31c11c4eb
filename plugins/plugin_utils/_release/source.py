# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From a folder, an archive or a git address to the one archive that all servers get, named after its content."""

from __future__ import annotations

import hashlib
import json
import os
import re
import tarfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import IO, NamedTuple

from ...module_utils._application.model import LITTER, Application, ReleaseError, is_below
from .._application.declaration import is_git
from .._fields import masked
from . import archives, build, git, inspection
from .files import Files
from .limits import BLOCK, Tally

_ENDING = re.compile(r"(\.(tar|tgz|tbz2|txz|gz|bz2|xz|zip|git))+$", re.IGNORECASE)
# What a repository holds in the place of a file that Git LFS keeps.
_LFS_POINTER = re.compile(
    rb"version https://git-lfs\.github\.com/spec/v1\r?\n(ext-.*\n)*oid sha256:[0-9a-f]{64}\r?\nsize [0-9]+\s*"
)
_LONGEST_POINTER = 1024


class Packed(NamedTuple):
    """``room`` is what it takes of a server's disk, in bytes; ``notes`` are for the operator.

    It has no archive if it needs none: in check mode, or where the servers have kept a release of this name.
    """

    name: str
    archive: Path | None
    room: int
    notes: tuple[str, ...] = ()


class Target(NamedTuple):
    """What a release is for: the servers' oldest PHP, the releases that they have, and whether this is check mode."""

    php: str = ""
    kept: frozenset[str] = frozenset()
    check: bool = False


_ANY = Target()


def pack(application: Application, into: Path, target: Target = _ANY) -> Packed:
    """Read all of the source, and write the archive into a folder. Raise ReleaseError if it is no release.

    The folder above that one is of this run of Ansible, and remembers its builds.
    """
    try:
        with TemporaryDirectory(dir=into) as work:
            if application.build:
                return _built(application, Path(work).resolve(), into, target)
            return _pack(application, _folder(application, Path(work)).resolve(), into, target)
    except ReleaseError as error:
        raise _source_error(application, str(error)) from None
    except (*archives.DAMAGED, OSError) as error:
        remedy = "Correct that." if getattr(error, "errno", None) else "Fetch or pack it again."
        raise _source_error(application, f"cannot be read: {str(error)[:500].rstrip('.')}. {remedy}") from None


def _source_error(application: Application, words: str) -> ReleaseError:
    return ReleaseError(f"source {masked(application.source)} {masked(words)}")


def _built(application: Application, room: Path, into: Path, target: Target) -> Packed:
    (room / "work").mkdir()
    checkout = _check_out(application, room / "work")
    name = _name(application, build.identity(application, checkout.commit, target.php))
    if name in target.kept:
        return Packed(name, None, 0)
    # A first site plans twice: before it changes any host, and when it comes to the applications.
    record = into.resolve().parent / f"built-{application.name}-{name}.json"
    if record.exists():
        archive, size, said = json.loads(record.read_bytes())
        return Packed(name, Path(archive), size, tuple(said))
    sandbox = build.prepare(application, checkout, room, target.php)
    if target.check:
        return Packed(name, None, 0, (f"commit {checkout.commit[:8]} would be built. Check mode does not try that.",))
    notes = build.run(application, checkout, sandbox)
    packed = _pack(application, checkout.folder, into, target)
    packed = packed._replace(name=name, notes=(*notes, *packed.notes))
    record.write_text(json.dumps([str(packed.archive), packed.room, packed.notes]), encoding="ascii")
    return packed


def _check_out(application: Application, work: Path) -> git.Checkout:
    path = Path(application.source).expanduser()
    address = str(path.resolve()) if path.exists() else application.source
    return git.check_out(address, application.ref or "HEAD", work, whole=bool(application.build))


def _folder(application: Application, work: Path) -> Path:
    path = Path(application.source).expanduser()
    if is_git(application):
        return _check_out(application, work).folder
    if not path.exists():
        raise ReleaseError(f"does not exist{'' if path.is_absolute() else f', relative to {Path.cwd()}'}. Correct it.")
    if path.is_dir():
        return path
    archives.unpack(path, work)
    # Folders around everything, as most archives have one.
    while len(top := [one for one in work.iterdir() if not LITTER.fullmatch(one.name)]) == 1 and _is_folder(top[0]):
        if application.public and (work / application.public).is_dir() and not (top[0] / application.public).is_dir():
            break
        work = top[0]
    return work


def _is_folder(path: Path) -> bool:
    return path.is_dir() and not path.is_symlink()


def _below(folder: str, tally: Tally, found: list[os.DirEntry[str]]) -> list[os.DirEntry[str]]:
    """Add all that lies below a folder, by name, each folder before its content."""
    here = []
    with os.scandir(folder) as listing:
        for one in listing:
            if not LITTER.fullmatch(one.name):
                tally.add()
                here.append(one)
    for one in sorted(here, key=lambda one: one.name):
        found.append(one)
        if one.is_dir(follow_symlinks=False):
            _below(one.path, tally, found)
    return found


def _entries(application: Application, top: Path, tally: Tally) -> Iterator[tarfile.TarInfo]:
    """All is root's, and everybody may read it."""
    replaced = application.paths
    below, now = _below(str(top), tally, []), int(time.time())
    for one in below:
        tally.add(one.stat(follow_symlinks=False).st_size if one.is_file(follow_symlinks=False) else 0, entries=0)
    for listed in below:
        path, found = Path(listed.path), listed.stat(follow_symlinks=False)
        entry = tarfile.TarInfo(str(path.relative_to(top)))
        # OPcache takes no script of the time 0, and none of the future.
        entry.mtime, entry.mode = max(1, min(now, int(found.st_mtime))), 0o755 if found.st_mode & 0o100 else 0o644
        if path.is_symlink():
            if any(is_below(entry.name, one) for one in replaced):
                continue
            if not path.resolve().is_relative_to(top):
                raise ReleaseError(
                    f"has the link {entry.name}, which leads out of it, to {path.readlink()}. "
                    "Put the files in its place (tar --dereference), or name it in shared, local or files."
                )
            entry.type, entry.linkname = tarfile.SYMTYPE, os.path.relpath(path.resolve(), path.parent)
        elif path.is_dir():
            entry.type = tarfile.DIRTYPE
        elif path.is_file():
            entry.size = found.st_size
            if entry.name not in application.files and _is_lfs_pointer(path, entry.size):
                raise ReleaseError(
                    f"has a pointer of Git LFS in the place of {entry.name}. Install git-lfs and run git lfs install; "
                    "a folder needs git lfs pull as well, and an archive must be made from such a folder."
                )
        else:
            continue
        yield entry


def _is_lfs_pointer(path: Path, size: int) -> bool:
    return size < _LONGEST_POINTER and bool(_LFS_POINTER.fullmatch(path.read_bytes()))


class _Tapped(NamedTuple):
    """A file whose content is shown to another while it is read."""

    file: IO[bytes]
    show: Callable[[bytes], object]

    def read(self, size: int = -1) -> bytes:
        self.show(piece := self.file.read(size))
        return piece


def _pack(application: Application, top: Path, into: Path, target: Target) -> Packed:
    entries = list(_entries(application, top, Tally(into)))
    if not any(one.isfile() for one in entries):
        raise ReleaseError("has no files. Name the application's folder, or an archive of it.")
    needed = f"{application.public}{application.front_controller}".lstrip("/")
    if not (top / needed).exists() and needed not in application.files:
        seen = ", ".join([one.name for one in entries if "/" not in one.name][:8])
        raise ReleaseError(f"has no {needed}; at its top are: {seen}. Set public to the folder that visitors see.")
    files = Files(application, top, entries)
    notes = inspection.notes(files, target.php, first=not target.kept, check=target.check)
    digest, file = hashlib.sha256(), into / "release.tar.gz"
    with tarfile.open(file, "w:gz", compresslevel=3) as archive:
        for one in entries:
            digest.update(ascii((one.name, one.type, one.mode, one.linkname, one.size)).encode())
            if one.isfile():
                with (top / one.name).open("rb") as content:
                    archive.addfile(one, _Tapped(content, digest.update))
            else:
                archive.addfile(one)
    room = sum(one.size + BLOCK for one in entries) + 2 * file.stat().st_size
    return Packed(_name(application, digest.hexdigest()), file, room, notes)


def _name(application: Application, digest: str) -> str:
    label = application.ref or _ENDING.sub("", Path(git.without_login(application.source)).name)
    label = re.sub(r"[^A-Za-z0-9_.]+", "-", label)[:32].strip("-.") or application.name
    return f"{label}-{digest[:8]}"
