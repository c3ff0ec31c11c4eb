# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From what an operator asks for to what is restored where. It overwrites only if told, and changes nothing here."""

from __future__ import annotations

import os
import posixpath
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from .._application import secret
from .._application.model import is_below
from . import database, original, outlook, shares
from .catalogue import Backup, Catalogue
from .model import BackupError, count
from .restic import Restic

_OVERWRITE = "Nothing was restored. To overwrite, add -e restore_overwrite=true"


@dataclass(frozen=True)
class Request:
    """Without a database and a folder, the whole site."""

    database: str = ""
    folder: str = ""
    backup: str = ""
    into: str = ""
    overwrite: bool = False
    # restore_as
    said: str = ""


@dataclass(frozen=True)
class Item:
    """A dump or a folder: ``path`` in a snapshot goes to ``target``."""

    snapshot: str
    path: str
    target: str
    overwrite: bool = False


@dataclass
class Plan:
    backup: str
    words: list[str]
    databases: list[Item] = field(default_factory=list)
    folders: list[Item] = field(default_factory=list)
    # By application. For the whole site, also the name that its backups go on under, if any.
    releases: dict[str, str] = field(default_factory=dict)
    site: str = ""
    # What the hosts store if the whole site becomes a copy.
    mark: dict[str, Any] = field(default_factory=dict)

    @classmethod
    def of(cls, values: Mapping[str, Any]) -> Plan:
        items: dict[str, Any] = {key: [Item(**one) for one in values[key]] for key in ("databases", "folders")}
        return cls(**{**values, **items})


def plan(restic: Restic, found: Catalogue, request: Request) -> Plan:
    own, part = restic.settings.read("site"), ""
    if request.database:
        backup = found.choose(request.backup, part := f"database/{request.database}", own)
        if request.into in ("", request.database):
            original.refuse_unmarked(restic.settings, backup, request.said)
        made = Plan(backup.id, [], databases=[_database(restic, backup, request.database, request)])
    elif request.folder:
        share, below = _share_of(restic, found, request.folder)
        backup = found.choose(request.backup, part := f"share/{share}", own)
        made = Plan(backup.id, [], folders=[_folder(restic, backup, share, below, request)])
    else:
        backup = found.choose(request.backup, own=own)
        made = _site(restic, backup, request)
        made.words += () if made.mark else _renewed_since(restic, found, backup, made)
    made.words[:0] = [outlook.source(backup, own), *_words(restic, backup, made)]
    made.words += outlook.doubts(found, backup, part)
    made.words += [f"WARNING: {gap['text']}" for gap in backup.gaps if made.databases]
    if not request.overwrite and (obstacle := next(_in_the_way(restic, backup, made), "")):
        other = ", or name an empty one with -e restore_into=NAME" if request.database else ""
        would = " ".join(" ".join(made.words).split())
        raise BackupError(obstacle, f"{_OVERWRITE}{other}. {would}")
    return made


def preview(restic: Restic, found: Catalogue, request: Request) -> str:
    """Of the whole site, while there may be neither a database nor shares to look at."""
    own = restic.settings.read("site")
    backup = found.choose(request.backup, own=own)
    dropped = f"It replaces what the cluster has of these, and DROPS what was written since {backup.date} UTC."
    said = [outlook.source(backup, own), f"  {backup.contents}", *[dropped] * request.overwrite]
    said += [original.WORDS] * original.makes_copy(restic.settings, backup, request.said)
    return "\n".join([*said, *outlook.doubts(found, backup, "")])


def _words(restic: Restic, backup: Backup, made: Plan) -> Iterator[str]:
    snapshots = {one.id: one for one in backup.parts.values()}
    for one in made.databases:
        yield outlook.of_database(restic, snapshots[one.snapshot], one.target)
    for one in made.folders:
        if one.overwrite:
            yield outlook.of_folder(restic, snapshots[one.snapshot], one.path, one.target)
        else:
            yield f"  the files that {one.target} lacks"
    for name, release in made.releases.items():
        live = restic.settings.live_release(name)
        replaced = f", in place of {live}" if live not in ("", release) else ""
        yield f"  the application {name}, with {'' if made.mark else 'its secrets and '}the release {release}{replaced}"


def _in_the_way(restic: Restic, backup: Backup, made: Plan) -> Iterator[str]:
    """Yield what only a request to overwrite replaces."""
    for one in (one for one in made.databases if one.overwrite):
        yield f"The database {one.target} has {count(database.tables(restic, one.target) or 0, 'table')}."
    for name, release in made.releases.items():
        home, live = restic.settings.applications[name], restic.settings.live_release(name)
        if live not in ("", release):
            yield f"The application {name} has another release than in the backup: {live}."
        saved = secret.read(home) and _saved(restic, backup, home, "secret")
        if saved and saved != secret.read(home) and not secret.was_replaced(home, saved):
            yield f"The application {name} has other secrets than in the backup."


def _database(restic: Restic, backup: Backup, name: str, request: Request) -> Item:
    part, target = f"database/{name}", request.into or name
    if not backup.size(part):
        raise BackupError(f"The database {name} is empty in the backup {backup.title}.", "Name another backup.")
    return Item(backup.parts[part].id, backup.parts[part].path, target, bool(database.tables(restic, target)))


def _share_of(restic: Restic, found: Catalogue, folder: str) -> tuple[str, str]:
    """A folder is a share's name or mount point, with what lies below; also by way of an application's link."""
    former = {name: one.parts[f"share/{name}"].path for one in found.backups for name in one.named("share")}
    mounts = {**former, **restic.settings.shares}
    for path in (posixpath.normpath(folder), os.path.realpath(os.path.join("/", folder))):
        for name, mount in mounts.items():
            for top in (top for top in (name, mount) if is_below(path, top)):
                return name, path[len(top) :]
    known = ", ".join(mounts.values()) or "none"
    raise BackupError(f"{folder} is in no share that is backed up.", f"These are: {known}.")


def _folder(restic: Restic, backup: Backup, share: str, below: str, request: Request) -> Item:
    snapshot, mount = backup.parts[f"share/{share}"], restic.settings.shares.get(share)
    if below and not any(
        one["path"] == snapshot.path + below for one in restic.nodes(snapshot.id, snapshot.path + below)
    ):
        raise BackupError(f"The backup {backup.title} has no {snapshot.path}{below}.", "Name another path or backup.")
    if not request.into and not mount:
        raise BackupError(f"The share {share} is no longer declared.", "Name a folder with -e restore_into=PATH.")
    target = posixpath.normpath(request.into or f"{mount}{below}")
    for one in (one for one in restic.settings.shares.values() if is_below(target, one)):
        shares.device(one)
    return Item(snapshot.id, snapshot.path + below, target, request.overwrite)


def _site(restic: Restic, backup: Backup, request: Request) -> Plan:
    """At another address even a successor begins another series: the original may still add to its own."""
    settings = restic.settings
    made = Plan(backup.id, [], site=backup.site if backup.tags.get("vip") == settings.vip else "")
    for name in (one for one in settings.databases if backup.size(f"database/{one}")):
        made.databases.append(_database(restic, backup, name, request))
    for name in (one for one in settings.shares if backup.size(f"share/{one}")):
        folder = _folder(restic, backup, name, "", request)
        if os.statvfs(folder.target).f_flag & os.ST_RDONLY:
            made.words.append(
                f"NOT RESTORED: the share {name}, which is read-only. Use restore_folder and restore_into."
            )
        else:
            made.folders.append(folder)
    made.releases = {name: one for name, one in backup.releases.items() if name in settings.applications}
    if original.makes_copy(settings, backup, request.said):
        made.site, made.mark = "", original.mark(restic, backup, made.releases)
        made.words.append(original.WORDS)
    for kind, declared, saved in (
        ("database", settings.databases, backup.named("database")),
        ("share", list(settings.shares), backup.named("share")),
        ("application", list(settings.applications), list(backup.releases)),
    ):
        made.words += [f"NOT RESTORED: the {kind} {x}, which the inventory lacks." for x in saved if x not in declared]
        made.words += [f"NOT RESTORED: the {kind} {x}, which the backup lacks." for x in declared if x not in saved]
    return made


def _renewed_since(restic: Restic, found: Catalogue, backup: Backup, made: Plan) -> Iterator[str]:
    """A new cluster has only the newest backup to learn it from."""
    for name in made.releases:
        home = restic.settings.applications[name]
        saved = _saved(restic, backup, home, "secret")
        later = [one for one in found.backups if one.site == backup.site and name in one.releases]
        if saved and secret.was_replaced(home, saved):
            yield (
                f"NOT RESTORED: the secrets of {name}, which were renewed after this backup. If it has encrypted data "
                f"with them, take them from {home}/{secret.FORMER}. To end the logins in its data, run renew_secrets."
            )
        elif saved and saved in _saved(restic, later[-1], home, secret.FORMER):
            yield f"WARNING: the secrets of {name} were renewed after this backup, and come back. Run renew_secrets."


def _saved(restic: Restic, backup: Backup, home: str, file: str) -> str:
    there = any(one["name"] == file for one in restic.nodes(backup.id, home))
    return restic.run("dump", backup.id, f"{home}/{file}").output.strip() if there else ""
