# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The backups among a repository's snapshots, which of them to restore, and which to remove. Nothing is asked here.

A backup is a snapshot for each database and share, and a last one that lists these in its tags. That one also holds
the applications' releases and secrets. restic's "host" of them all is the site: a cluster from its first deployment on.
"""

from __future__ import annotations

import calendar
import math
import re
import time
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote, unquote

from .model import BackupError, count

TAG = "ha-web"
COMPLETE, PARTIAL, BEFORE_RESTORE, PROOF = "complete", "partial", "before-restore", "proof"
# The kind of a proof that has found the repository damaged.
DAMAGE = "damage"
# The kind of a dump whose backup has not ended, as when its host has died.
UNFINISHED = "unfinished"
# By so much the clocks of two hosts may differ.
CLOCKS_S = 3600
_DATE = re.compile(r"\d{4}-\d\d(-\d\d( \d\d(:\d\d)?)?)?")
_BY_ID = "Name one with -e restore_from=ID."
_UNITS = {"database": "table", "share": "file"}
_DAY_S = 86400
# How long those stay that the rules of keep do not count.
OTHERS_KEPT_DAYS = 14
# What a dump cannot hold, and the remedy.
GAPS = {
    "engine": (
        "The backup may lack rows of {}: engines other than InnoDB keep rows on the member that wrote them.",
        "Run site, which converts it.",
    ),
    "view": (
        "The backup lacks the view {}, which refers to what is gone or not declared.",
        "Repair or drop the view.",
    ),
}
_NAMED_GAPS = 5


@dataclass(frozen=True)
class Snapshot:
    id: str
    time: int
    site: str
    path: str
    tags: Mapping[str, str]

    @property
    def kind(self) -> str:
        """Empty for a database or a share."""
        return self.tags.get("kind", "")

    @property
    def date(self) -> str:
        return time.strftime("%Y-%m-%d %H:%M", time.gmtime(self.time))


@dataclass(frozen=True)
class Backup(Snapshot):
    """``parts`` are by names such as database/shop."""

    parts: Mapping[str, Snapshot]

    @property
    def title(self) -> str:
        return f"{self.id[:8]} of {self.date} UTC"

    @property
    def releases(self) -> dict[str, str]:
        return {key.partition("/")[2]: one for key, one in self.tags.items() if key.startswith("application/")}

    @property
    def gaps(self) -> list[dict[str, str]]:
        """What it lacks though it has succeeded."""
        found = {gap: [unquote(one) for key, one in self.tags.items() if key.startswith(f"{gap}/")] for gap in GAPS}
        return [
            {"cause": gap, "text": GAPS[gap][0].format(", ".join(names)), "remedy": GAPS[gap][1]}
            for gap, names in found.items()
            if names
        ]

    @property
    def warnings(self) -> str:
        return "".join(f" WARNING: {gap['text']} {gap['remedy']}" for gap in self.gaps)

    @property
    def lost(self) -> list[str]:
        """The parts that it lists, and whose snapshots are gone."""
        return [key for key in self.tags if key.partition("/")[0] in _UNITS and key not in self.parts]

    def size(self, part: str) -> int:
        """Its tables or files; -1 where nobody has counted them."""
        counted = self.tags.get(part, "")
        return 0 if part not in self.parts else int(counted) if counted.isdecimal() else -1

    def named(self, kind: str) -> list[str]:
        return [part.partition("/")[2] for part in self.parts if part.startswith(f"{kind}/")]

    @property
    def contents(self) -> str:
        parts = [
            words(one) + f" ({count(self.size(one), _UNITS[one.partition('/')[0]])})" * (self.size(one) >= 0)
            for one in self.parts
        ]
        return ", ".join([*parts, *(f"application {name} ({one})" for name, one in self.releases.items())])


def words(part: str) -> str:
    return part.replace("/", " ")


def gap_tags(database: str, gaps: Mapping[str, Sequence[str]]) -> dict[str, str]:
    """A tag holds no comma."""
    return {
        f"{gap}/{database}": quote(
            ", ".join(f"{database}.{one}" for one in names[:_NAMED_GAPS])
            + (f" and {len(names) - _NAMED_GAPS} more" if names[_NAMED_GAPS:] else "")
        )
        for gap, names in gaps.items()
        if names
    }


def tags(named: Mapping[str, object]) -> str:
    """As restic's option."""
    return "--tag=" + ",".join([TAG, *(f"{key}={value}" for key, value in named.items())])


class Catalogue:
    """Of what ``restic snapshots --json`` says. All lists begin with the oldest."""

    def __init__(self, listed: Iterable[Mapping[str, Any]], now: float = math.inf) -> None:
        """What is dated after ``now`` is not the newest: it counts only by its ID."""
        self._latest = now + CLOCKS_S
        ours = sorted((one for one in listed if TAG in (one.get("tags") or ())), key=lambda one: one["time"])
        self.snapshots = [
            Snapshot(
                one["id"],
                calendar.timegm(time.strptime(one["time"][:19], "%Y-%m-%dT%H:%M:%S")),
                one.get("hostname", ""),
                (one.get("paths") or [""])[0],
                _named(one["tags"]),
            )
            for one in ours
        ]
        runs: dict[tuple[str, str], dict[str, Snapshot]] = {}
        self.backups: list[Backup] = []
        for one in self.snapshots:
            run, part = (one.site, one.tags.get("run", "")), one.tags.get("part", "")
            if one.kind in (COMPLETE, PARTIAL, BEFORE_RESTORE):
                parts = runs.pop(run, {})
                self.backups.append(Backup(**vars(one), parts={key: parts[key] for key in one.tags if key in parts}))
            elif part.partition("/")[0] in _UNITS:
                runs.setdefault(run, {})[part] = one
        # A dump is stored only when it is whole. The snapshot of a share may be of an attempt that did not count.
        self.unfinished = [
            Backup(one.id, one.time, one.site, one.path, {"kind": UNFINISHED}, parts={part: one})
            for parts in runs.values()
            for part, one in parts.items()
            if part.startswith("database/")
        ]
        self._restorable = sorted([*self.unfinished, *self.backups], key=lambda one: one.time)

    def of(self, site: str, *kinds: str) -> list[Snapshot]:
        return [one for one in self.snapshots if one.site == site and one.kind in kinds and one.time <= self._latest]

    def damage(self, site: str) -> Snapshot | None:
        """Return the proof that has found some, unless one has passed since."""
        proofs = self.of(site, PROOF, DAMAGE)
        return proofs[-1] if proofs and proofs[-1].kind == DAMAGE else None

    def choose(self, named: str, part: str = "", own: str = "") -> Backup:
        """Return the one with this ID, else the newest of this day or of all, unless that could be a surprise.

        ``own`` is the site that asks. New hosts have none yet.
        """
        named, what = named.strip().lower(), words(part) or "whole site"
        if len(named) >= 8 and (by_id := [one for one in self._restorable if one.id.startswith(named)]):
            return _only(by_id, part)
        day = "" if named == "latest" else named.replace("t", " ")
        dated = [one for one in self._restorable if one.date.startswith(day) and (not day or _DATE.fullmatch(day))]
        offered = [one for one in dated if one.kind != BEFORE_RESTORE and (not part or part in one.parts)]
        if not offered:
            text = f"The repository has no backup of the {what}{day and f' with the ID or date {named}'}."
            raise BackupError(text, "Run lvs.ha_web.backups to list what it has. Write a date as 2026-05-17.")
        site = self._site_meant(offered, own)
        offered = [one for one in offered if one.site == site]
        newest = offered[-1]
        if newest.time > self._latest:
            raise BackupError(f"The backup {newest.title} is dated in the future.", _BY_ID)
        if newest.kind == UNFINISHED or (not part and (newest.kind == PARTIAL or newest.lost)):
            raise _not_whole(offered, part)
        for emptied, filled in _last_filled(offered).items():
            if part in ("", emptied):
                text = f"The {words(emptied)} is empty in the backup {newest.title}, and not in {filled.title}."
                raise BackupError(text, _BY_ID)
        return newest

    def _site_meant(self, offered: Sequence[Backup], own: str) -> str:
        """A cluster that is younger than another may be its empty successor."""
        sites = sorted({one.site for one in (offered if own else self._restorable)})
        if sites[0] == own or (not own and len(sites) == 1):
            return sites[0]
        newest = {one.site: one for one in offered}
        listed = "; ".join(
            f"{one.title}, from {site}{' (this cluster)' * (site == own)}" for site, one in newest.items()
        )
        if own and own not in sites:
            raise BackupError(f"This cluster has no such backup. Of other sites there is: {listed}.", _BY_ID)
        text = f"The repository has backups of {len(sites)} sites, and one may be a copy, or new and empty: {listed}."
        raise BackupError(text, _BY_ID)

    def later(self, backup: Backup) -> list[Backup]:
        """Return what its site has stored since."""
        return [one for one in self._restorable[self._restorable.index(backup) + 1 :] if one.site == backup.site]

    def expired(self, site: str, kept: Collection[str], now: float) -> list[str]:
        """Return the IDs of a site's snapshots to remove. ``kept`` has those of the complete backups that stay."""
        backups = [one for one in self.backups if one.site == site]
        complete = [one for one in backups if one.kind == COMPLETE and one.time <= self._latest]
        staying = [one for one in complete if one.id in kept] + complete[-1:] + [*_last_filled(complete).values()]
        for one in (one for one in self._restorable if one.site == site and one.kind != COMPLETE):
            # Until a complete one follows, it has the newest data: also for a site that is restored after weeks.
            since = (
                one.time if one.kind == BEFORE_RESTORE else next((x.time for x in complete if x.time > one.time), now)
            )
            staying += [one] if now - since < OTHERS_KEPT_DAYS * _DAY_S else []
        ids = {one.id for backup in staying for one in (backup, *backup.parts.values())}
        ids |= {one.id for one in (*self.of(site, PROOF)[-1:], self.damage(site)) if one}
        # Another server may be at work on the rest of such a one.
        ended = {one.tags.get("run") for one in backups}
        ids |= {x.id for x in self.snapshots if not x.kind and x.tags.get("run") not in ended and now - x.time < _DAY_S}
        return [one.id for one in self.snapshots if one.site == site and one.id not in ids] if complete else []

    def listing(self, own: str) -> Iterator[str]:
        for site in dict.fromkeys(one.site for one in self._restorable):
            proved = "".join(f", last proof {one.date} UTC" for one in self.of(site, PROOF)[-1:])
            yield f"{site}{' (this cluster)' if site == own else ''}{proved}"
            for one in (one for one in self._restorable if one.site == site):
                yield f"  {one.id[:8]}  {one.date} UTC  {'' if one.kind == COMPLETE else one.kind + ': '}{one.contents}"
        if not self._restorable:
            yield "The repository has no backup yet."


def _named(listed: Sequence[str]) -> dict[str, str]:
    """What restic's rules count as complete is that here too, whatever other kind it claims."""
    found = {tag.partition("=")[0]: tag.partition("=")[2] for tag in listed}
    return {**found, "kind": COMPLETE} if f"kind={COMPLETE}" in listed else found


def _only(by_id: Sequence[Backup], part: str) -> Backup:
    backup, *others = by_id
    if others:
        raise BackupError(f"Several IDs begin alike: {', '.join(one.id for one in by_id)}.", _BY_ID)
    if part not in backup.parts and (part or backup.kind == UNFINISHED):
        text = f"The backup {backup.title} has no {words(part) or 'whole site'}."
        raise BackupError(text, f"It has: {backup.contents}.")
    return backup


def _not_whole(offered: Sequence[Backup], part: str) -> BackupError:
    """Offer the last backup that will do, and of each part the newest."""
    fitting = [x for x in offered if x.kind != UNFINISHED and (part or (x.kind == COMPLETE and not x.lost))]
    newest = {key: one for one in offered for key in one.parts if part in ("", key)}
    each = "; ".join(f"{words(key)} in {one.title}" for key, one in newest.items())
    text = f"The newest backup is not complete. The newest data is: {each}."
    last = "".join(f" The last {'finished' if part else 'complete'} backup is {one.title}." for one in fitting[-1:])
    then = "" if part else " Newer parts can follow by restore_database and restore_folder, each with its ID."
    return BackupError(text + last, _BY_ID + then)


def _last_filled(backups: Sequence[Backup]) -> dict[str, Backup]:
    """For each part that is empty in the newest backup, the last one in which it was not."""
    empty = [part for one in backups[-1:] for part in one.parts if not one.size(part)]
    return {part: one for one in backups for part in empty if one.size(part) > 0}
