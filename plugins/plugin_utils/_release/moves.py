# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which folders with files a change of the inventory would leave behind, and where their files belong.

A folder that only goes keeps its files on the disk. One that goes while another takes its place is a move.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ...module_utils._application.model import Application, Move, ReleaseError, is_below
from .rename import Rename

# By application, also one that is no longer declared: what each server has said of it.
Seen = Mapping[str, Sequence[Mapping[str, Any]]]


class _Folder(NamedTuple):
    application: str
    path: str
    public: str
    place: str

    @property
    def url(self) -> str:
        """Its path below the document root; empty where it lies outside."""
        return self.path.removeprefix(f"{self.public}/") if not self.public or is_below(self.path, self.public) else ""


def moves(applications: Sequence[Application], seen: Seen, rename: Rename) -> dict[str, list[Move]]:
    """Return by application the moves into its folders. Refuse where it is unclear which folder follows which."""
    declared = {one.name: one for one in applications}
    coming = [folder for one in applications for folder in _coming(one, seen[one.name])]
    pairs, unpaired = [], []
    for old in _going(seen):
        owners = [old.application] if old.application in declared else rename.new
        heirs = [one for one in coming if one.application in owners]
        found = list(_nested(old, heirs, "path")) or list(_nested(old, heirs, "url"))
        pairs += [(old, *pair) for pair in found]
        unpaired += [] if found else [(old, heirs)]
    taken = {heir for _old, heir, _move in pairs}
    for old, heirs in unpaired:
        whole = [one for one in heirs if one not in taken]
        pairs += [(old, one, Move(one.path, old.place, old.place, one.place, one.place)) for one in whole]
    for index, (old, heir, move) in enumerate(pairs):
        if move.source != move.target:
            _refuse_new_user(declared[heir.application], move, seen[old.application])
        for other, _heir, its in pairs[:index]:
            if move.source == its.source or move.target == its.target:
                names = sorted({f"{one.application}'s {one.path}" for one in (old, other, heir, _heir)})
                raise ReleaseError(
                    f"it is not clear where the files of {', '.join(names)} belong. Change one folder or application "
                    "in a run, or begin with the new folders as they are: -e application_copy=false."
                )
    return {
        name: [move for _old, heir, move in pairs if heir.application == name and move.source != move.target]
        for name in declared
    }


def _refuse_new_user(heir: Application, move: Move, servers: Sequence[Mapping[str, Any]]) -> None:
    """The new user copies the files, and could not read them. A rename changes a user that is named after it."""
    for was in (said["account"] for said in servers if said["in_service"]):
        if was["own"] != heir.uid:
            raise ReleaseError(
                f"{heir.name}: the files of {move.source} cannot move while its user changes. Do one after the other: "
                f"in this run, give it user: {was['user'] if was['own'] else 'false'}."
            )


def _going(seen: Seen) -> list[_Folder]:
    found = (
        _Folder(name, path, said["public"] or "", place)
        for name, servers in seen.items()
        for said in servers
        for path, place in said["links"].items()
        if place in said["filled"]
    )
    return list({one.place: one for one in found}.values())


def _coming(application: Application, servers: Sequence[Mapping[str, Any]]) -> Iterator[_Folder]:
    serving = [said for said in servers if said["in_service"]]
    for path, place in application.links.items():
        if not serving or any(place not in said["links"].values() for said in serving):
            yield _Folder(application.name, path, application.public, place)


def _nested(old: _Folder, heirs: Sequence[_Folder], by: str) -> Iterator[tuple[_Folder, Move]]:
    """Yield those that are the old one, lie in it or hold it: ``by`` the path in the release, or by the URL."""
    for heir in heirs:
        was, now = getattr(old, by), getattr(heir, by)
        if was and now and (is_below(was, now) or is_below(now, was)):
            deeper, higher = now[len(was) :], was[len(now) :]
            yield heir, Move(heir.path + higher, old.place, old.place + deeper, heir.place, heir.place + higher)
