# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The steps of a restore on a web server. Each may raise BackupError, ReleaseError or OSError."""

from __future__ import annotations

import gzip
import os
import shutil
import stat
from collections.abc import Iterable
from contextlib import closing
from dataclasses import replace as with_changes
from pathlib import PurePosixPath

from .._application import maintenance, page_cache, secret
from .._application.disk import run
from .._application.model import Application, is_below
from .._application.node import Node
from .._atomic_write import replace
from . import scratch, shares, staging
from .catalogue import BEFORE_RESTORE
from .files import Writer
from .model import BackupError, Settings, count, new_site
from .plan import Item, Plan
from .restic import Restic, opened
from .save import Saving


def save_first(settings: Settings, made: Plan) -> str:
    """Back up what is about to be overwritten, and return how to get it back."""
    targets = [one.target for one in made.folders]
    overwritten = with_changes(
        settings,
        databases=[one.target for one in made.databases if one.overwrite],
        shares={name: mount for name, mount in settings.shares.items() if any(is_below(x, mount) for x in targets)},
        applications={name: settings.applications[name] for name in made.releases},
    )
    if not (overwritten.databases or overwritten.shares or overwritten.applications):
        return ""
    if not settings.read("site"):
        replace(str(settings.path("site")), new_site())
    try:
        with opened(overwritten) as restic:
            saved = Saving(restic, settings.read("site"), lambda _line: None).save(BEFORE_RESTORE)
    except BackupError as error:
        text = f"What would be overwritten cannot be backed up first, so nothing was restored. {error.text}"
        raise BackupError(text, f"{error.remedy} Or add -e restore_backup_first=false.") from None
    return f"What is overwritten is in the backup {saved}."


def begin(settings: Settings, applications: Iterable[Application], page: str, now: int) -> None:
    """Keep backups and visitors away from a database that is half there: WordPress would offer them its installer."""
    replace(str(settings.path("restoring")), str(now))
    for one in applications:
        if (release := Node(one).serving()) and not maintenance.read(one)["page"]:
            page_cache.clear(one, release)
            maintenance.switch(one, page, now)


def end(settings: Settings, applications: Iterable[Application], page: str, now: int) -> None:
    """A maintenance with another page is the operator's, and goes on."""
    for one in applications:
        if release := Node(one).serving():
            page_cache.clear(one, release)
            if maintenance.read(one)["page"] == page:
                maintenance.switch(one, "", now)
    settings.path("restoring").unlink(missing_ok=True)


def dump(restic: Restic, item: Item, file: str) -> None:
    with scratch.folder(restic.settings) as fetched, gzip.open(file, "wb", compresslevel=1) as packed:
        path = restic.fetch(item.snapshot, item.path, fetched)
        with open(path, "rb") as plain:
            shutil.copyfileobj(plain, packed)


def folder(restic: Restic, item: Item) -> tuple[bool, str]:
    """Return whether anything was written, and what."""
    mount = next((one for one in restic.settings.shares.values() if is_below(item.target, one)), "")
    device, user = (shares.device(mount), shares.user_of(mount)) if mount else (0, None)
    name, target = os.path.basename(item.path), PurePosixPath(item.target).relative_to(mount or "/")
    goes_into = os.path.isdir(item.target) and target.name != name
    owners = shares.Owners(mount)

    def take(below: PurePosixPath, source: str, like: os.stat_result) -> None:
        is_single_file = not below.parts and not stat.S_ISDIR(like.st_mode)
        writer.write(target / (name if is_single_file and goes_into else below), source, owners.update(source, like))

    with closing(Writer(mount or "/", item.overwrite, device, user)) as writer:
        staging.read(restic, item.snapshot, item.path, take)
    # NFS has written each file when it was closed.
    if not user and writer.changed:
        run(["sync", "--file-system", mount or item.target])
    counted = ", ".join(f"{count(number, 'file')} {what}" for what, number in writer.counts.items() if number)
    return writer.changed, f"{item.target}: {counted or 'no files'}."


def applications(restic: Restic, made: Plan, declared: Iterable[Application]) -> None:
    """Put back releases, secrets and what else servers generate. The next run of site takes them from there.

    A copy gets only the releases, and that run makes its keys.
    """
    settings = restic.settings
    with scratch.folder(settings) as root:
        restic.run("restore", made.backup, f"--target={root}")
        for one in (one for one in declared if one.name in made.releases):
            release = made.releases[one.name]
            Node(one).adopt(release, f"{root}{one.archive(release)}")
            (secret.disown if made.mark else secret.restore)(one.home, f"{root}{one.home}")
        generated = [] if made.mark else settings.generated
        for path in (one for one in generated if os.path.isdir(root + one) and not os.path.exists(one)):
            shutil.move(root + path, path)
    if made.site:
        replace(str(settings.path("site")), made.site)
    settings.path("restoring").unlink(missing_ok=True)
