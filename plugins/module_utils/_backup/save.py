# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Makes one backup."""

from __future__ import annotations

import os
import re
import secrets
import time
from collections.abc import Callable, Mapping
from contextlib import ExitStack, suppress
from functools import partial
from typing import IO

from .._application import secret
from .._application.model import Application
from .._application.store import whole_archive
from . import brick, database, releases, repository, shares
from .catalogue import COMPLETE, PARTIAL, Snapshot, gap_tags, tags, words
from .model import BackupError
from .restic import OPENS_S, Restic, Said, as_user

# A dump ends when the writer moves, or a table is altered.
ATTEMPTS, PAUSE_S = 3, 10
# The site goes on, and deletes files meanwhile.
_VANISHED = re.compile(r"no such file or directory|stale (NFS )?file handle")
# So often the dumps are made while releases keep coming.
_ROUNDS = 5
_OF_ONE_PART = ("database", "share", "disk")


class Saving:
    """Of the databases, shares and applications in the settings. One that fails keeps no other out of the backup."""

    def __init__(self, restic: Restic, site: str, say: Callable[[str], None], *, anew: bool = False) -> None:
        """With ``anew`` all files are read, also those that have not changed."""
        self._restic, self._settings, self._site, self._say = restic, restic.settings, site, say
        self._run = secrets.token_hex(8)
        self._saved: dict[str, object] = {}
        self._anew, self._attempts = anew, 0
        # Why it has taken longer than it could.
        self.notes: list[str] = []

    def save(self, kind: str = COMPLETE, planned: str = "") -> str:
        """Return the backup's ID."""
        settings = self._settings
        with ExitStack() as held:
            live, failures = self._databases(held)
            failures += self._parts({f"share/{x}": partial(self._share, mount) for x, mount in settings.shares.items()})
            paths = [str(settings.path("site")), *filter(os.path.exists, settings.generated)]
            for name, release in live.items():
                home = settings.applications[name]
                archive = f"{home}/releases/{release}.tar.gz"
                # Until site has run after a restore, the data is of another release.
                if os.path.exists(archive) and (kind != COMPLETE or not os.path.exists(f"{home}/restored")):
                    whole_archive(Application(name, home, gate=""), release)
                    paths += [archive, *filter(os.path.exists, (f"{home}/{one}" for one in secret.FILES))]
                    self._saved[f"application/{name}"] = release
                elif kind == COMPLETE:
                    text = f"The application {name} is not deployed here."
                    failures.append(BackupError(text, "Run site, and back up again."))
            # What a restore is about to replace must never pass for the newest backup.
            kind = PARTIAL if failures and kind == COMPLETE else kind
            named = {"kind": kind, "vip": settings.vip, "planned": planned, **self._saved}
            said = self._restic.run(*self._backup(named), *paths).output if self._saved or not failures else ""
        if failures:
            rest = " The rest was backed up." if self._saved else ""
            raise BackupError(f"{failures[0].text}{rest}", failures[0].remedy, failures[0].cause)
        return str(re.findall(r"snapshot (\w+) saved", said)[-1])

    def _databases(self, held: ExitStack) -> tuple[dict[str, str], list[BackupError]]:
        """Return the releases that the dumps fit, which stay on the disk while they are ``held``, and the failures."""
        settings = self._settings
        for _round in range(_ROUNDS):
            self._saved.clear()
            before = releases.hold(settings, held)
            failures = self._parts({f"database/{name}": partial(self._database, name) for name in settings.databases})
            if not (changed := releases.changed(settings, before)):
                break
            self._say(f"The application {changed[0]} got a new release meanwhile")
        failures += [BackupError(f"The application {x} keeps getting releases.", "Back up again.") for x in changed]
        return {name: one.name for name, one in before.items() if name not in changed}, failures

    def _parts(self, work: Mapping[str, Callable[[str], None]]) -> list[BackupError]:
        failures = []
        for part, saves in work.items():
            self._say(f"Backing up the {words(part)}")
            try:
                saves(part)
            except BackupError as error:
                if error.cause not in _OF_ONE_PART:
                    raise
                failures.append(error)
            finally:
                self._forget_failed(part)
        return failures

    def _backup(self, named: dict[str, object]) -> list[str]:
        self._attempts += 1
        return ["backup", *["--force"] * self._anew, f"--host={self._site}", tags({"run": self._run, **named})]

    def _forget_failed(self, part: str) -> None:
        """What an attempt has left would pass for restic's latest. A repository that only appends keeps it."""
        attempts, self._attempts, saved = self._attempts, 0, part in self._saved
        if attempts > saved and not self._settings.append_only:
            with suppress(BackupError):
                made = [one.id for one in self._earlier(part) if one.tags.get("run") == self._run]
                if failed := made[:-1] if saved else made:
                    self._restic.once("forget", "--quiet", *failed, limit=OPENS_S)

    def _earlier(self, part: str) -> list[Snapshot]:
        found = repository.catalogue(self._restic).snapshots
        return [one for one in found if (one.site, one.tags.get("part")) == (self._site, part)]

    def _database(self, name: str, part: str) -> None:
        def attempt() -> None:
            tables = database.tables(self._restic, name)
            if tables is None:
                raise BackupError(f"The database {name} does not exist.", "Restore it, or run site.", "database")
            gaps = database.gaps(self._restic, name)
            with database.dump(self._restic, name, without=gaps["view"]) as dump:
                self._restic.patiently(partial(store, dump))
            self._saved |= {part: tables - len(gaps["view"]), **gap_tags(name, gaps)}

        def store(dump: IO[bytes]) -> None:
            os.lseek(dump.fileno(), 0, os.SEEK_SET)
            self._restic.once(*self._backup({"part": part}), "--stdin", f"--stdin-filename={name}.sql", feed=dump)

        for left in reversed(range(ATTEMPTS)):
            try:
                attempt()
                return
            except BackupError as error:
                if error.cause != "database" or not left:
                    raise
            time.sleep(PAUSE_S)

    def _share(self, mount: str, part: str) -> None:
        device = shares.device(mount)
        said = self._read(mount, part)
        if shares.device(mount) != device:
            raise BackupError(f"The share {mount} was mounted anew meanwhile.", "Back up again.", "share")
        self._saved[part] = int(re.findall(r"processed (\d+) files", said.output)[-1])
        unread = [x for x in said.errors.splitlines() if x.startswith("error:") and not _VANISHED.search(x)]
        if unread:
            text = f"Not all of the share {mount} can be read: {unread[0].removeprefix('error: ')[:300]}."
            remedy = (
                "Fix that, or exclude the file. Where root is squashed, the share's owner must be able to read all."
            )
            raise BackupError(text, remedy, "share")

    def _read(self, mount: str, part: str) -> Said:
        """A brick counts if it was healed before and after."""

        def snapshot(through: list[str], *options: str, **named: str) -> Said:
            excluded = [f"--exclude={one}" for one in self._settings.exclude]
            return self._restic.run(*self._backup({"part": part, **named}), *excluded, *options, mount, through=through)

        reader = as_user(user) if (user := shares.user_of(mount)) else []
        try:
            if not (copy := brick.of(mount)):
                return snapshot(reader)
            address, own = copy.name.partition(":")[0], [f"--exclude={one}" for one in copy.excluded]
            said = snapshot(copy.in_place, *own, *self._parent(part, address), brick=address)
            copy.check()
        except brick.UnfitError as why:
            self.notes.append(f"The {words(part)} was read through its mount, which is slow: {why}.")
            self._say(f"Reading its mount, since {why}")
            return snapshot(reader, *self._parent(part, None))
        return said

    def _parent(self, part: str, address: str | None) -> list[str]:
        """restic knows an unchanged file by its inode, and each brick and the mount have their own."""
        alike = [one for one in self._earlier(part) if one.tags.get("brick") == address and not self._anew]
        return [f"--parent={one.id}" for one in alike[-1:]]
