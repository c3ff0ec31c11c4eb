# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The backups among a repository's snapshots, which of them to restore, and which to remove. Nothing is asked here.

A backup is a snapshot for each database and share, and a last one that lists these in its tags. That one also holds
the applications' releases and secrets. restic's "host" of them all is the site: a cluster from its first deployment on.
"""

from __future__ import annotations

import calendar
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
_UNITS = {"database": "table", "share": "file"}
_DAY_S = 86400
# How long those stay that the rules of keep do not count.
OTHERS_KEPT_DAYS = 14
# What a dump cannot hold, and the remedy.
GAPS = {
    "engine": (
        "The backup may lack rows of {}: engines other than InnoDB keep rows on the member that wrote them.",
        "Dump such a table on that member, drop it, and load it with ENGINE=InnoDB.",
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

    def size(self, part: str) -> int:
        """Its tables or files."""
        return int(self.tags[part]) if part in self.parts else 0

    def named(self, kind: str) -> list[str]:
        return [part.partition("/")[2] for part in self.parts if part.startswith(f"{kind}/")]

    @property
    def contents(self) -> str:
        parts = [f"{words(one)} ({count(self.size(one), _UNITS[one.partition('/')[0]])})" for one in self.parts]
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

    def __init__(self, listed: Iterable[Mapping[str, Any]]) -> None:
        ours = sorted((one for one in listed if TAG in (one.get("tags") or ())), key=lambda one: one["time"])
        self.snapshots = [
            Snapshot(
                one["id"],
                calendar.timegm(time.strptime(one["time"][:19], "%Y-%m-%dT%H:%M:%S")),
                one["hostname"],
                one["paths"][0],
                {tag.partition("=")[0]: tag.partition("=")[2] for tag in one["tags"]},
            )
            for one in ours
        ]
        parts = {(one.tags.get("run"), one.tags.get("part")): one for one in self.snapshots}
        self.backups = [
            Backup(**vars(one), parts={key: parts[at] for key in one.tags if (at := (one.tags["run"], key)) in parts})
            for one in self.snapshots
            if one.kind in (COMPLETE, PARTIAL, BEFORE_RESTORE)
        ]

    def of(self, site: str, kind: str) -> list[Snapshot]:
        return [one for one in self.snapshots if (one.site, one.kind) == (site, kind)]

    def damage(self, site: str) -> Snapshot | None:
        """Return the proof that has found some, unless one has passed since."""
        proofs = [one for one in self.snapshots if one.site == site and one.kind in (PROOF, DAMAGE)]
        return proofs[-1] if proofs and proofs[-1].kind == DAMAGE else None

    def choose(self, named: str, part: str = "") -> Backup:
        """Return the one with this ID, else the newest of this day or of all, unless that could be a surprise."""
        named, what = named.strip().lower(), words(part) or "whole site"
        if by_id := [one for one in self.backups if len(named) >= 8 and one.id.startswith(named)]:
            if part and part not in by_id[0].parts:
                raise BackupError(f"The backup {by_id[0].title} has no {what}.", f"It has: {by_id[0].contents}.")
            return by_id[0]
        day = "" if named == "latest" else named.replace("t", " ")
        usable = [x for x in self.backups if (part in x.parts and x.kind != BEFORE_RESTORE) or x.kind == COMPLETE]
        found = [one for one in usable if one.date.startswith(day) and (not part or part in one.parts)]
        if not found:
            text = f"The repository has no backup of the {what}{day and f' with the ID or date {named}'}."
            raise BackupError(text, "Run this without arguments to list what it has.")
        newest = {one.site: one for one in found}
        if len(newest) > 1:
            listed = "; ".join(f"{one.title}, from {site}" for site, one in newest.items())
            text = f"The repository has backups of {len(newest)} sites, and a new one may be empty: {listed}."
            raise BackupError(text, "Name one with -e restore_from=ID.")
        for emptied, filled in _last_filled(found).items():
            if part in ("", emptied):
                text = f"The {words(emptied)} is empty in the backup {found[-1].title}, and not in {filled.title}."
                raise BackupError(text, "Name one with -e restore_from=ID.")
        return found[-1]

    def expired(self, site: str, kept: Collection[str], now: float) -> list[str]:
        """Return the IDs of a site's snapshots to remove. ``kept`` has those of the complete backups that stay."""
        backups = [one for one in self.backups if one.site == site]
        complete = [one for one in backups if one.kind == COMPLETE]
        staying = [one for one in complete if one.id in kept] + complete[-1:] + [*_last_filled(complete).values()]
        staying += [one for one in backups if one.kind != COMPLETE and now - one.time < OTHERS_KEPT_DAYS * _DAY_S]
        ids = {one.id for backup in staying for one in (backup, *backup.parts.values())}
        ids |= {one.id for one in (*self.of(site, PROOF)[-1:], self.damage(site)) if one}
        # Another server may be at work on the rest of such a one.
        ended = {one.tags["run"] for one in backups}
        ids |= {x.id for x in self.snapshots if not x.kind and x.tags.get("run") not in ended and now - x.time < _DAY_S}
        return [one.id for one in self.snapshots if one.site == site and one.id not in ids] if complete else []

    def listing(self, own: str) -> Iterator[str]:
        for site in dict.fromkeys(one.site for one in self.backups):
            proved = "".join(f", last proof {one.date} UTC" for one in self.of(site, PROOF)[-1:])
            yield f"{site}{' (this cluster)' if site == own else ''}{proved}"
            for one in (one for one in self.backups if one.site == site):
                yield f"  {one.id[:8]}  {one.date} UTC  {'' if one.kind == COMPLETE else one.kind + ': '}{one.contents}"
        if not self.backups:
            yield "The repository has no backup yet."


def _last_filled(backups: Sequence[Backup]) -> dict[str, Backup]:
    """For each part that is empty in the newest backup, the last one in which it was not."""
    empty = [part for one in backups[-1:] for part in one.parts if not one.size(part)]
    return {part: one for one in backups for part in empty if one.size(part)}
