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
from .._shares.mounts import is_mounted
from .._users import User, acting_as
from . import writable
from .disk import run
from .model import SHARED_FILES, Application, Move, ReleaseError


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
        """Return the local and writable folders that are missing, or are not its PHP's."""
        owners = {path: writable.owner(top, path) for path, top in self._on_this_server(release).items()}
        with suppress(ReleaseError):
            return [path for path, owner in owners.items() if not owner or owner[:2] != self.user()[:2]]
        return list(owners)

    def with_files(self, folders: Iterable[str]) -> list[str]:
        """Return those that have files, or of which nobody can tell."""
        return [folder for folder in folders if self._may_have_files(folder)]

    def create(self, release: str = "") -> None:
        for path, top in self._on_this_server(release).items():
            writable.create(top, path, self.user())

    def hand_over(self, release: str) -> list[str]:
        """Give local and writable folders to today's PHP; return those that were another's."""
        others = self.differences(release)
        self.create(release)
        for path in others:
            writable.hand_over(self._on_this_server(release)[path], path, self.user())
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
        wanted = path in self._on_this_server(release) or (with_shares and path in application.mounts)
        if not wanted or shipped.is_symlink() or not shipped.is_dir():
            return
        folder = application.links_in(release)[path]
        self.require([folder])
        moved = any(move.new == folder for move in self._pending())
        with acting_as(self.user()):
            if moved or writable.is_unused(folder):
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
            self.require([move.new])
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
