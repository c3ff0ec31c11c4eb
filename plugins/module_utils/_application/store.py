# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""How a release gets onto a server's disk, and into one archive again. It is whole, or not there.

One with changes from the dashboard shares its other files with the release before, by hard links. Until somebody
needs its archive, it has that of the release before too.
"""

from __future__ import annotations

import fcntl
import json
import os
import shutil
import tarfile
from collections.abc import Collection, Iterator
from pathlib import Path

from .._atomic_write import flush, replace
from .._trees import below
from . import changes
from .changes import Changes, holder
from .disk import links_below, remove, run
from .model import CHANGES, MARK, PAGES, Application, ReleaseError
from .overlay import Overlay

_INHERITED = "inherited-archive"


def part(application: Application) -> Path:
    """Where a release is made."""
    return Path(application.home, "releases/.part")


def unpack(application: Application, release: str, archive: str, kept: Changes | None = None) -> None:
    """``kept`` are changes that releases of this server have, and that take the place of the archive's files."""
    new = part(application)
    remove(new)
    shutil.copyfile(archive, new)
    new.chmod(0o600)
    new.replace(application.archive(release))
    if Path(application.folder(release), MARK).exists():
        if kept:
            _mark_inherited(application, release)
        return
    new.mkdir()
    _extract(archive, new)
    # OPcache takes no script that is younger than two seconds, and the controller's clock may be ahead.
    run(["find", str(new), "-newermt", "5 seconds ago", "-exec", "touch", "-hd", "5 seconds ago", "{}", "+"])
    if kept:
        _clear(new, kept.paths)
        _link_kept(application, kept, new)
        replace(str(new / CHANGES), json.dumps(kept.plain()), 0o600)
    _finish(application, release, inherits=bool(kept))


def derive(application: Application, release: str, former: str, *, made: Changes, paths: list[str], files: str) -> None:
    """Make a release of the former one, with the archive ``files`` at these paths."""
    if Path(application.folder(release), MARK).exists():
        return
    new = part(application)
    remove(new)
    run(["cp", "--archive", "--link", application.folder(former), str(new)])
    _clear(new, [*paths, PAGES, CHANGES])
    if files:
        _extract(files, new)
    if made.paths:
        replace(str(new / CHANGES), json.dumps(made.plain()), 0o600)
    remove(Path(application.archive(release)))
    os.link(application.archive(former), application.archive(release))
    _finish(application, release, inherits=True, overlay_of=former)


def clone(application: Application, release: str, former: str) -> None:
    """Make a release that shares all files with the former one."""
    derive(application, release, former, made=Changes(former, {}), paths=[], files="")


def whole_archive(application: Application, release: str) -> str:
    """Return the path of an archive with all that a release has, but for what the inventory puts into it."""
    archive, mark = application.archive(release), Path(application.state(release), _INHERITED)
    if mark.exists():
        # The first lock keeps the release from being removed.
        with Path(application.folder(release), MARK).open("rb") as used, open(archive, "rb") as inherited:
            fcntl.flock(used, fcntl.LOCK_SH)
            fcntl.flock(inherited, fcntl.LOCK_EX)
            if mark.exists():
                _pack(application, release, f"{mark}.new")
                os.replace(f"{mark}.new", archive)
                flush(os.path.dirname(archive))
                mark.unlink(missing_ok=True)
    return archive


def lend(application: Application, release: str, paths: Collection[str], newer: str) -> None:
    """Link into a former release the paths that only a newer one has: a request there may look for what it installs."""
    folder = Path(application.folder(release))
    refuse_links(folder, paths)
    for path in (one for one in paths if not os.path.lexists(folder / one)):
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).symlink_to(f"{application.folder(newer)}/{path}")


def lent(application: Application, release: str) -> list[str]:
    """Return these links."""
    folder, releases = application.folder(release), application.folder("")
    links = {os.path.relpath(link, folder): os.readlink(link) for link in links_below(folder)}
    # The inventory's lead into the release itself, or into its state.
    return [path for path, to in links.items() if to.startswith(releases) and not to.startswith(folder)]


def refuse_links(folder: Path, paths: Collection[str]) -> None:
    for parent in {parent for path in paths for parent in Path(path).parents}:
        if parent.name and ((folder / parent).is_symlink() or (folder / parent).is_file()):
            raise ReleaseError(f"{parent} is not a folder of the release, so the dashboard cannot change what it has.")


def _extract(archive: str, folder: Path) -> None:
    run(["tar", "--extract", "--no-same-owner", f"--file={archive}", f"--directory={folder}"])


def _clear(folder: Path, paths: Collection[str]) -> None:
    refuse_links(folder, paths)
    for path in paths:
        remove(folder / path)


def _link_kept(application: Application, kept: Changes, new: Path) -> None:
    missing = {path: one for path, one in kept.paths.items() if one.now}
    for record in Path(application.home).glob(f"releases/[!.]*/{CHANGES}"):
        has = changes.read(str(record.parent)).paths
        if found := [path for path, one in missing.items() if path in has and has[path].now == one.now]:
            run(["cp", "--archive", "--link", "--parents", "--", *found, str(new)], cwd=record.parent)
            missing = {path: one for path, one in missing.items() if path not in found}
    for one in missing.values():
        raise ReleaseError(f"it lacks {one.item} from the dashboard. Run lvs.ha_web.site --tags application first.")


def _finish(application: Application, release: str, inherits: bool, overlay_of: str = "") -> None:
    folder, new = Path(application.folder(release)), part(application)
    replace(str(new / MARK), str(folder))
    remove(Path(f"{folder}.overlay.json"))
    remove(Path(application.state(release)))
    if overlay_of:
        shutil.copyfile(f"{application.folder(overlay_of)}.overlay.json", f"{folder}.overlay.json")
    if inherits:
        _mark_inherited(application, release)
    run(["sync", "--file-system", str(new)])
    remove(folder)
    new.rename(folder)


def _mark_inherited(application: Application, release: str) -> None:
    os.makedirs(application.state(release), exist_ok=True)
    Path(application.state(release), _INHERITED).touch()


def _pack(application: Application, release: str, file: str) -> None:
    folder, overlaid = Path(application.folder(release)), set(Overlay(application, release).paths)
    with open(os.open(file, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as written:
        with tarfile.open(fileobj=written, mode="w:gz", compresslevel=3) as new:
            for name in _names(folder, {*overlaid, *lent(application, release), MARK, PAGES}):
                # Else two names of one file would become a hard link.
                new.inodes.clear()  # type: ignore[attr-defined]
                new.add(folder / name, name, recursive=False)
            with tarfile.open(application.archive(release), "r|gz") as old:
                for member in (one for one in old if holder(one.name, overlaid)):
                    new.addfile(member, old.extractfile(member) if member.isfile() else None)
        written.flush()
        os.fsync(written.fileno())


def _names(top: Path, skipped: Collection[str]) -> Iterator[str]:
    start = len(f"{top}/")
    return (one.path[start:] for one in below(str(top), lambda one: one.path[start:] not in skipped))
