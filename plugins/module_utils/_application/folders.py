# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The folders that an application writes to on one web server, and the moves of their files."""

from __future__ import annotations

import grp
import json
import os
import pwd
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path

from .._atomic_write import replace
from .._found.node import exists
from .._owners import Owner
from .._shares.mounts import is_mounted
from .._users import HTTPD_GID, HTTPD_GROUP, WEB_USER, User, acting_as
from . import changes, writable
from .disk import run
from .model import MARK, SHARED_FILES, Application, Move, ReleaseError, is_below
from .served import served


class Folders:
    """Each method may raise ReleaseError or OSError."""

    def __init__(self, application: Application) -> None:
        self._application = application
        self._record = Path(application.home, "moves.json")

    def user(self) -> User:
        """Return who its PHP is."""
        name = self._application.user
        try:
            uid, gid = pwd.getpwnam(name).pw_uid, grp.getgrnam(self._application.group).gr_gid
        except KeyError:
            raise ReleaseError(f"there is no user {name}. Run lvs.ha_web.site first.") from None
        return User(uid, gid, os.getgrouplist(name, gid))

    def differences(self, release: str) -> list[str]:
        """Return the local and writable folders that are missing, are not its PHP's, or are open to others."""
        tops = self._on_this_server(release)
        try:
            owners = self._owners(release)
        except ReleaseError:
            owners = dict.fromkeys(tops, Owner(-1, -1, 0))
        return [path for path, top in tops.items() if not writable.is_of(top, path, owners[path])]

    def with_files(self, folders: Iterable[str]) -> list[str]:
        """Return those that have files, or of which nobody can tell."""
        return [folder for folder in folders if self._may_have_files(folder)]

    def create(self, release: str = "") -> None:
        for path, owner in self._owners(release).items():
            writable.create(self._on_this_server(release)[path], path, owner)

    def hand_over(self, release: str) -> list[str]:
        """Give local and writable folders to today's PHP; return those that were another's."""
        others = self.differences(release)
        self.create(release)
        for path, owner in self._owners(release).items() if others else ():
            writable.hand_over(self._on_this_server(release)[path], path, owner)
        return others

    def require(self, folders: Iterable[str]) -> None:
        """Stop unless these are there for its PHP. The empty mount point of a share would pass for the share."""
        for folder in folders:
            if not self._is_attached(folder):
                raise ReleaseError(f"the share {folder} is not mounted. Fix its storage, or run lvs.ha_web.site.")
            try:
                with acting_as(self.user()):
                    os.scandir(folder).close()
            except OSError as error:
                words = f"{self._application.user} cannot read {folder}: {error.strerror}"
                raise ReleaseError(f"{words}. Fix its storage, or the share's owner and mode.") from error

    def seed(self, release: str, with_shares: bool, shipped: Path, path: str) -> None:
        """Fill a folder or a shared file that is new with what the release has there. No file is overwritten."""
        application = self._application
        if with_shares and path in application.shared_files:
            self.require([application.mounts[SHARED_FILES]])
            with acting_as(self.user()):
                writable.copy_if_missing(shipped, Path(application.mounts[SHARED_FILES], path))
        # A link may lead into a shared folder.
        target = application.symlinks.get(path, path)
        tops = [*self._on_this_server(release), *(application.mounts if with_shares else ())]
        top = next((one for one in tops if is_below(target, one)), "")
        if not top or shipped.is_symlink() or not shipped.is_dir():
            return
        self.require([application.links_in(release)[top]])
        folder = application.links_in(release)[top] + target.removeprefix(top)
        moved = any(move.new == folder for move in self._pending())
        with acting_as(self.user()):
            if moved or not os.path.lexists(folder) or writable.is_unused(folder):
                writable.copy(str(shipped), folder, update=False)

    def begin(self, moves: Sequence[Move]) -> bool:
        """Record moves, unless their targets have files of their own; return whether any is new."""
        pending = self._pending()
        new = [move for move in moves if move not in pending]
        for move in new:
            if not self._is_attached(move.new):
                raise ReleaseError(f"the share {move.new} is not mounted. Fix its storage, and run this again.")
            if writable.has_files(move.target, move.new):
                raise ReleaseError(
                    f"{move.target} has files already, so those of {move.source} are not copied. The site serves as "
                    "before. Empty it, or use it as it is: -e application_copy=false."
                )
        if new:
            self._record.parent.mkdir(parents=True, exist_ok=True)
            kept = [move for move in pending if all(move.target != other.target for other in new)]
            replace(str(self._record), json.dumps([asdict(move) for move in kept + new]))
        return bool(new)

    def copy(self) -> int:
        """Copy what the targets of moves lack, or have in an older version; return how many files."""
        copied = 0
        for move in self._pending():
            if not self._is_attached(move.old):
                raise ReleaseError(
                    f"the share {move.old} is not mounted, and its files are to move to {move.target}. Fix its "
                    f"storage, or remove {self._record} to go on without them."
                )
            self.create()
            self.require([move.new, *([move.old] if os.path.lexists(move.old) else [])])
            with acting_as(self.user()):
                if os.path.isdir(move.source):
                    copied += writable.copy(move.source, move.target, update=True)
            run(["sync", "--file-system", self._application.home])
        return copied

    def end_moves(self) -> None:
        self._record.unlink(missing_ok=True)

    def _on_this_server(self, release: str) -> dict[str, str]:
        """The local folders, and the writable ones of a release, each with the folder that it lies in."""
        application = self._application
        own = dict.fromkeys(application.writable, application.writable_root(release)) if release else {}
        return {**dict.fromkeys(application.local, application.local_root), **own}

    def _owners(self, release: str) -> dict[str, Owner]:
        """Apache is www-data. Of another user's folders it reads, by its group, those that a URL leads into."""
        paths = self._on_this_server(release)
        if not paths:
            return {}
        user, read = self.user(), {}
        if self._application.user != WEB_USER:
            # Until site has run with this release, Apache has only the group www-data.
            gid = HTTPD_GID if exists("groups", HTTPD_GROUP) else grp.getgrnam(WEB_USER).gr_gid
            read = dict.fromkeys(served(self._application, paths, self._sources()), Owner(user.uid, gid, 0o2750))
        return {path: read.get(path, Owner(user.uid, user.gid, 0o750)) for path in paths}

    def _sources(self) -> list[Path]:
        """One release of each source: the dashboard adds no links to it."""
        releases = [mark.parent for mark in sorted(Path(self._application.home).glob(f"releases/*/{MARK}"))]
        return list({changes.read(str(one)).source: one for one in releases}.values())

    def _pending(self) -> list[Move]:
        """Without those that the inventory has given up since."""
        with suppress(FileNotFoundError):
            moves = [Move(**one) for one in json.loads(self._record.read_bytes())]
            return [move for move in moves if move.new in self._application.links.values()]
        return []

    def _is_attached(self, folder: str) -> bool:
        homes = os.path.dirname(self._application.home)
        return os.path.relpath(folder, homes).split("/")[1:2] in (["local"], ["releases"]) or is_mounted(folder)

    def _may_have_files(self, folder: str) -> bool:
        with suppress(OSError):
            return not self._is_attached(folder) or writable.has_files(folder)
        return True
