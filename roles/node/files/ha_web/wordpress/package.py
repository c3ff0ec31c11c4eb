# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From a package of wordpress.org to the files that replace those of a release.

As in WordPress' own update, what the owner has put into its folders stays. What the owner has removed from its top
stays away.
"""

from __future__ import annotations

import os
import re
import shutil
import tarfile
import time
import zipfile
import zlib
from collections.abc import Collection, Iterator
from pathlib import Path
from typing import IO, NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._application import wordpress
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import (
    LITTER,
    Application,
    ReleaseError,
    is_below,
)

MOST_BYTES, MOST_FILES = 512 << 20, 20_000
_LONGEST, _SPARE = 1 << 20, 256 << 20
_TOP = "wordpress/"
_CORE = re.compile(
    r"wp-admin|wp-includes|(?!wp-config\.php)wp-[\w-]+\.php|(index|xmlrpc)\.php|readme\.html|license\.txt"
)
_NAME = re.compile(r"(?!.{256})((?!\.{1,2}(/|$))[ -.0-~]+(/|$)){1,16}")
_VERSION, _UPDATER = "wp-includes/version.php", "wp-admin/includes/update-core.php"


class Update(NamedTuple):
    """The paths of a release that it replaces, and whether the database gets another version."""

    paths: list[str]
    migrates: bool


def repack(application: Application, release: str, version: str, package: IO[bytes], archive: IO[bytes]) -> Update:
    """Write the files into an archive. Raises ReleaseError or OSError."""
    try:
        with zipfile.ZipFile(package) as zipped:
            return _repack(application, release, version, zipped, archive)
    except (zipfile.BadZipFile, zlib.error, EOFError, NotImplementedError, RuntimeError, ValueError):
        raise ReleaseError("the download is damaged") from None


def _repack(
    application: Application, release: str, version: str, zipped: zipfile.ZipFile, archive: IO[bytes]
) -> Update:
    folder = Path(application.folder(release))
    files = _files(application, zipped)
    if not {_VERSION, _UPDATER, "wp-settings.php"} <= files.keys():
        raise ReleaseError("the download has only a part of WordPress")
    says = _text(zipped, files[_VERSION])
    if wordpress.version_in(says) != version:
        raise ReleaseError(f"the download is not WordPress {version}")
    obsolete = re.search(r"(?s)\$_old_files\s*=\s*array\s*\((.*?)\);", _text(zipped, files[_UPDATER]))
    gone = [
        os.path.join(application.public, x) for x in re.findall(r"'([\w./-]+?)/?'", obsolete[1] if obsolete else "")
    ]
    new = {os.path.join(application.public, name): name for name in files}
    tops = {os.path.join(application.public, name.partition("/")[0]) for name in files}
    paths = sorted(x for x in tops if os.path.lexists(folder / x) and not _is_declared(application, x))
    # OPcache takes no script that is younger than two seconds.
    moment = int(time.time()) - 5
    with tarfile.open(fileobj=archive, mode="w") as members:
        for path, name in new.items():
            if any(is_below(path, one) for one in paths) and not _is_declared(application, path):
                member = tarfile.TarInfo(path)
                member.size, member.mode, member.mtime = files[name].file_size, 0o644, moment
                with zipped.open(files[name]) as content:
                    members.addfile(member, content)
        # A link in the place of a folder of the package would take that folder's files elsewhere.
        folders = {str(parent) for path in new for parent in Path(path).parents}
        for path in _owners(folder, paths, {*new, *gone, *application.paths}):
            if path in folders:
                raise ReleaseError(f"{path} is not a folder of the release")
            # Else two names of one file would become a hard link.
            members.inodes.clear()  # type: ignore[attr-defined]
            members.add(folder / path, path, recursive=False)
    archive.flush()
    said = wordpress.text(folder / application.public / _VERSION)
    return Update(paths, _of_database(says) != _of_database(said))


def _files(application: Application, zipped: zipfile.ZipFile) -> dict[str, zipfile.ZipInfo]:
    listed = [one for one in zipped.infolist() if one.filename.startswith(_TOP) and not one.is_dir()]
    size = sum(one.file_size for one in listed)
    if size > MOST_BYTES or len(listed) > MOST_FILES:
        raise ReleaseError(f"the download has more than {MOST_BYTES >> 20} MiB or {MOST_FILES} files")
    # The archive, its copy, and the files.
    if 3 * size + _SPARE > shutil.disk_usage(application.home).free:
        raise ReleaseError(f"the disk of {application.home} is too full")
    files = {one.filename[len(_TOP) :]: one for one in listed}
    files = {name: one for name, one in files.items() if _CORE.fullmatch(name.partition("/")[0])}
    for name in (name for name in files if not _NAME.fullmatch(name)):
        raise ReleaseError(f"the download has a file named {name[:80]!a}, which no release can have")
    return {name: one for name, one in files.items() if not any(map(LITTER.fullmatch, name.split("/")))}


def _owners(folder: Path, paths: Collection[str], others: Collection[str]) -> Iterator[str]:
    """Yield the files and links at these paths that are none of the others, and lie in none."""
    for path in (one for one in paths if one not in others):
        if (folder / path).is_symlink() or not (folder / path).is_dir():
            yield path
        else:
            yield from _owners(folder, [f"{path}/{name}" for name in sorted(os.listdir(folder / path))], others)


def _is_declared(application: Application, path: str) -> bool:
    return any(is_below(path, one) for one in application.paths)


def _text(zipped: zipfile.ZipFile, member: zipfile.ZipInfo) -> str:
    with zipped.open(member) as content:
        return content.read(_LONGEST).decode(errors="replace")


def _of_database(code: str) -> list[str]:
    return re.findall(r"\$wp_db_version\s*=\s*([0-9]+)", code)
