# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which release all servers shall have, from what each has. The servers alone know: the highest serial is right."""

from __future__ import annotations

import time
import uuid
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from ...module_utils._application import changes
from ...module_utils._application.model import Application, Move, ReleaseError
from . import dashboard, security
from .rename import ONE_AT_A_TIME, Rename
from .source import Target, pack

# By server, what it has said of one application.
Seen = Mapping[str, Mapping[str, Any]]


@dataclass(frozen=True)
class Plan:
    """What is to be done for one application."""

    name: str
    release: str
    former: str
    serial: int
    before: list[str]
    # Those that were seen. A server with another has been switched by somebody else since.
    serials: list[int]
    # The key of the command that is run once, where there is one to run.
    command: str = ""
    install: bool = False
    # Where a server lacks the secret: who tells it, and under which application's name. Without one it is made.
    secret_holder: str = ""
    secret_of: str = ""
    maintenance: Mapping[str, Any] = field(default_factory=dict)
    # Whether a page that fails stops it.
    strict: bool = False
    # On the controller. Where a holder is named, it is fetched from there.
    archive: str = ""
    holder: str = ""
    # The changes from the dashboard that take the place of the source's files.
    kept: Mapping[str, Any] = field(default_factory=dict)
    # Servers that have anything to do, that must be sent the archive, and that switch.
    working: list[str] = field(default_factory=list)
    lacking: list[str] = field(default_factory=list)
    switching: list[str] = field(default_factory=list)
    moves: list[Move] = field(default_factory=list)
    words: list[str] = field(default_factory=list)
    # Those of them that must be said before it goes live.
    notes: list[str] = field(default_factory=list)
    run: str = field(default_factory=lambda: uuid.uuid4().hex)


def plan(
    application: Application,
    wanted: str,
    seen: Seen,
    hosts: Sequence[str],
    folder: Path,
    *,
    moves: Sequence[Move] = (),
    named: str = "",
    policy: str = "keep",
    check: bool = False,
) -> Plan:
    """Plan for ``hosts``; ``wanted`` is same, new or former. The source is packed into ``folder`` if needed.

    ``policy`` says what becomes of changes from the dashboard.
    """
    right = _right(seen)
    _refuse(application, wanted, {host: seen[host] for host in hosts}, right["release"])
    bare = [host for host in hosts if not seen[host]["release"]]
    if bare and wanted != "same":
        raise ReleaseError(f"it is not yet on {', '.join(bare)}. Run lvs.ha_web.site first.")
    serials = sorted({one["serial"] for one in seen.values()})
    made = Plan(application.name, right["release"], right["release"], right["serial"], right["before"], serials)
    room, restored = 0, right.get("restored", "")
    if wanted == "former":
        made = _rolled_back(application, made, named)
    elif wanted == "same" and restored not in ("", made.release):
        made = _next(application, made, restored, [made.release, *made.before], "")
    elif wanted == "new" or not made.release:
        made, room = _from_source(application, made, seen, folder, policy=policy, check=check)
    if wanted != "new":
        versions = _wordpress(seen)
        back = security.going_back(application, versions.get(made.former, ""), versions.get(made.release, ""), wanted)
        made = replace(made, notes=[*made.notes, *(f"{made.name}: {one}" for one in back)])
    switching = [host for host in hosts if (seen[host]["release"], seen[host]["serial"]) != (made.release, made.serial)]
    lacking = [host for host in switching if made.release not in seen[host]["has"]]
    full = [f"{host} has {seen[host]['free'] >> 20} MiB" for host in lacking if seen[host]["free"] < room]
    if full:
        raise ReleaseError(
            f"it needs {(room >> 20) + 1} MiB in {application.home}, and {', '.join(full)}. Free disk space."
        )
    if lacking and not made.archive and not (check and made.release != made.former and wanted != "former"):
        holder = next((host for host, one in seen.items() if made.release in one["has"]), "")
        if not holder:
            raise ReleaseError(f"no reachable server has the archive of {made.release}. Deploy it from its source.")
        made = replace(made, holder=holder, archive=str(folder / "fetched"))
    working = [host for host in hosts if host in switching or _differs(seen, host) or moves]
    installed = made.former or any(one["installed"] for one in seen.values())
    made = replace(made, install=bool(application.install) and not installed, maintenance=_maintenance(seen))
    made = replace(made, working=working, lacking=lacking, switching=switching, moves=list(moves))
    return replace(made, words=[*_words(application, made, wanted, seen)])


def _from_source(
    application: Application, last: Plan, seen: Seen, folder: Path, *, policy: str, check: bool
) -> tuple[Plan, int]:
    """Also return the room that it needs."""
    live = _changes(_right(seen), last.release)
    has = {name for one in seen.values() for name in one["has"]}
    # Changes are compared with the source's files, unless they were made to these.
    known = {live.source} if live.paths and policy != "discard" else has
    versions = [one["php"] for one in seen.values() if one.get("php")]
    php = min(versions, key=lambda one: [*map(int, one.split("."))], default="")
    packed = pack(application, folder, Target(php, frozenset(known), check))
    serving = _wordpress(seen).get(last.release, "")
    shipped = (_wordpress(seen).get(packed.name) or security.version_of(application, packed)) if serving else ""
    kept, words = dashboard.carried_over(application, live, packed, policy, security.outdated(serving, shipped))
    if not security.is_among(application, kept):
        security.refuse_going_back(serving, shipped, policy)
        words += security.going_back(application, serving, shipped, "new")
    made = replace(last, notes=[f"{last.name}: {one}" for one in (*packed.notes, *words)])
    if (name := last.release if kept == live else kept.name(packed.name.rpartition("-")[0])) != last.release:
        made = _next(application, made, name, [last.release, *last.before], "once")
    if packed.archive and not (kept.paths and kept == live):
        made = replace(made, archive=str(packed.archive), kept=kept.plain() if kept.paths else {})
    return made, packed.room


def listed(application: Application, seen: Seen, folder: Path) -> Plan:
    """Plan nothing but to say which releases there are, and where the live one's changes can be fetched."""
    host, right = next((host, one) for host, one in seen.items() if one is _right(seen))
    words = [f"{application.name}:{'' if right['release'] else ' no release'}"]
    for name in filter(None, [right["release"], *right["before"]]):
        serial = right["dates"].get(name, 0)
        # The serial of a first release is no time.
        when = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(serial)) if serial > 1 << 30 else "first"
        words.append(f"  {name}  {when}{'  live' * (name == right['release'])}")
        if (its := _changes(right, name)).paths:
            words.append(f"    {its.source}, and from the dashboard: {', '.join(its.items())}")
    holder = host if _changes(right, right["release"]).paths else ""
    made = Plan(application.name, right["release"], right["release"], right["serial"], right["before"], [])
    return replace(made, words=words, holder=holder, archive=str(folder / "fetched"))


def with_former_maintenance(made: Plan, seen: Mapping[str, Seen], rename: Rename, hosts: Sequence[str]) -> Plan:
    """A rename must not open an application to visitors."""
    if made.name not in rename.new or not rename.old:
        return made
    if len(rename.old + rename.new) > 2:
        if closed := [name for name in rename.old if _maintenance(seen[name])["page"]]:
            raise ReleaseError(
                f"it is not clear whether it must take over the maintenance of {', '.join(closed)}. {ONE_AT_A_TIME}"
            )
        return made
    former = _maintenance(seen[rename.old[0]])
    if former["page"] == made.maintenance["page"]:
        return made
    serial = max(former["serial"], made.maintenance["serial"] + 1)
    return replace(made, maintenance={**former, "serial": serial}, working=list(hosts))


def up_to_date(answers: Sequence[Mapping[str, Any]], name: str) -> list[str]:
    """Return the servers that have an application's newest release, of those that have answered."""
    seen = {one["host"]: one["seen"][name] for one in answers if "seen" in one}
    return [host for host, one in seen.items() if one["release"] == _right(seen)["release"]]


def findings(name: str, seen: Seen, host: str) -> Iterator[dict[str, str]]:
    """Yield what an audit has against a server."""
    right, own = _right(seen)["release"], seen[host]
    words = [f"{path} is not as declared" for path in _differs(seen, host)]
    if not own["release"]:
        words = ["has no release"]
    elif own["release"] != right:
        words = [f"has the release {own['release']}, and {right} was deployed last"]
    for one in filter(None, [*words, own["conflict"]]):
        yield {"subject": f"application {name}", "words": one, "aspect": "rendered"}


def agreed(moves: Sequence[Move], wanted: str, copy: bool | None, absent: Sequence[str]) -> Sequence[Move]:
    """Return the moves, if the operator has said to ``copy`` and no web server is ``absent``; else refuse."""
    if not moves:
        return []
    places = "; ".join(f"{one.path} would be {one.target}, and its files are in {one.source}" for one in moves)
    if wanted != "same":
        raise ReleaseError(f"{places}. Run lvs.ha_web.site first.")
    if copy is None:
        raise ReleaseError(
            f"{places}. To copy them, add -e application_copy=true; to use the new folder as it is, "
            "-e application_copy=false. The old folder keeps its files either way."
        )
    if absent:
        raise ReleaseError(f"its files cannot move without {', '.join(absent)}. Run this on all web servers at once.")
    return moves


def refuse_second_installation(application: Application, seen: Seen, absent: Sequence[str]) -> None:
    """Refuse to install or to make a secret while a server is silent that may have done so."""
    silent = [host for host in absent if host not in seen]
    if silent and (application.install or application.secrets) and not _right(seen)["release"]:
        raise ReleaseError(
            f"it may be installed on {', '.join(silent)}, which cannot be reached. Start that server, or take it out "
            "of the group web."
        )


def refuse_minority(application: Application, seen: Seen, absent: Sequence[str]) -> None:
    """Refuse a release while servers are silent that may have made one without the others."""
    silent = [host for host in absent if host not in seen]
    if (application.changeable or application.security_releases) and len(silent) > len(seen):
        raise ReleaseError(
            f"{', '.join(silent)} cannot be reached, and may have a security release or changes from the dashboard. "
            "Start one of them, or take them out of the group web."
        )


def _refuse(application: Application, wanted: str, seen: Seen, right: str) -> None:
    for host, said in seen.items():
        stays = wanted == "same" and said["release"] == right
        if words := said["refusal"] or (stays and said["conflict"]):
            raise ReleaseError(f"on {host}, {words}")
        if wanted != "same" and said["public"] not in (None, application.public):
            raise ReleaseError(
                f"public has changed, and {host} serves the old document root. Run lvs.ha_web.site first."
            )


def _right(seen: Seen) -> Mapping[str, Any]:
    return max(seen.values(), key=lambda one: (bool(one["release"]), one["serial"]))


def _changes(said: Mapping[str, Any], release: str) -> changes.Changes:
    return changes.parse(said["changes"].get(release, {"source": release, "paths": {}}))


def _wordpress(seen: Seen) -> dict[str, str]:
    """Return its versions by release."""
    return {name: version for one in seen.values() for name, version in one["wordpress"].items()}


def _maintenance(seen: Seen) -> Mapping[str, Any]:
    states: list[Mapping[str, Any]] = [one["maintenance"] for one in seen.values()]
    return max(states, key=lambda one: (one["serial"], one["page"]))


def _differs(seen: Seen, host: str) -> list[str]:
    missed = seen[host]["maintenance"]["page"] != _maintenance(seen)["page"]
    outdated = seen[host]["secret"] in replaced_secrets(seen)
    return [*seen[host]["differs"], *(["maintenance"] if missed else []), *(["its secret"] if outdated else [])]


def replaced_secrets(seen: Seen) -> set[str]:
    """Return the fingerprints of those that any server knows to have been renewed."""
    return {one for said in seen.values() for one in said["former_secrets"]}


def _rolled_back(application: Application, last: Plan, named: str) -> Plan:
    """To a named release, it is the same as so many steps back, and may be repeated."""
    kept = [last.release, *last.before]
    fitting = [one for one in kept if named.strip().lower() in (one.lower(), *one.lower().rsplit("-", 1))]
    if named and len(fitting) != 1:
        raise ReleaseError(
            f"{named!r} {'fits several releases' if fitting else 'is no release that is kept'}. {last.release} is "
            f"live. Before it were: {', '.join(last.before) or 'none'}. Name one, or deploy another from its source."
        )
    steps = kept.index(fitting[0]) if named else 1
    if steps == len(kept):
        raise ReleaseError(f"no release before {last.release} is kept. Deploy the one you want from its source.")
    return _next(application, last, kept[steps], kept[steps + 1 :], "once_back") if steps else last


def _next(application: Application, last: Plan, release: str, before: Sequence[str], command: str) -> Plan:
    return replace(
        last,
        release=release,
        # Servers that do not answer may know of more: a first release loses against all, and another wins.
        serial=max(last.serial + 1, int(time.time())) if last.release else 1,
        before=[one for one in before if one not in ("", release)][: application.keep - 1],
        command=command if command and getattr(application, command) else "",
        strict=bool(last.release),
    )


def _words(application: Application, made: Plan, wanted: str, seen: Seen) -> Iterator[str]:
    for old in dict.fromkeys(seen[host]["release"] for host in made.switching):
        hosts = ", ".join(host for host in made.switching if seen[host]["release"] == old)
        yield f"{made.name}: {old or 'nothing'} -> {made.release} on {hosts}"
        if old != made.former and wanted != "same":
            yield f"{hosts} had missed a release. If the directors keep it out, lvs.ha_web.site returns it."
    for host in made.working:
        if host not in made.switching and _differs(seen, host):
            yield f"{made.name}: {', '.join(_differs(seen, host))} updated on {host}"
    for move in made.moves:
        yield f"{made.name}: the files of {move.source} are copied to {move.target}"
    for place in dict.fromkeys(place for host in made.working for place in seen[host]["filled"]):
        yield f"{made.name}: {place} is no longer part of it, and keeps its files"
    if not made.working:
        yield f"{made.name}: {made.release} is already live"
    if wanted == "former" and made.release != made.former:
        places = ", ".join(["the database", *application.links])
        yield f"NOT UNDONE: what {made.former} has changed in {places}. {application.not_undone}".strip()
        if application.files:
            yield f"Written from the current inventory: {', '.join(application.files)}."
