# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a host answers about the steps of the module ensure. Nothing here changes it.

An answer has ``done``, and as far as they apply:
    differs   how, in words
    missing   the path is not there; obstructed: something of another kind is
    edited    the file holds something else
    unset     kernel parameters that are wrong, now or at boot
    files     those of a directory that is purged
    readers   the units that read it and run; unread: those of them that have not, since it was written
    reload    systemd has to read a unit's files; disabled: it is not enabled yet; lapsed: its status fails
    replaced  a unit's program is newer than its process
"""

from __future__ import annotations

import glob
import grp
import hashlib
import os
import pwd
import re
import stat
import time
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timezone
from typing import Any

from ._found.node import Run, exists, names, parameter

Wanted = Mapping[str, Any]
Answer = dict[str, Any]
Properties = Mapping[str, str]

# When a unit has read last what it reads at a reload, and what it reads at its start.
_READ = {"read_by": "StateChangeTimestamp", "restarts": "ActiveEnterTimestamp"}
_PROPERTIES = ("Id", "LoadState", "ActiveState", "UnitFileState", "NeedDaemonReload", *_READ.values())
_KINDS = {"file": stat.S_ISREG, "directory": stat.S_ISDIR, "link": stat.S_ISLNK}


def answers(asked: Sequence[tuple[Wanted, str | None]], run: Run) -> list[Answer]:
    """Return an answer for each step: what is wanted, with the checksum of its content."""
    named = [wanted["path"] for wanted, _checksum in asked if wanted["kind"] == "unit"]
    named += [name for wanted, _checksum in asked for key in _READ for name in wanted[key].values()]
    units = _units(named, run) if named else {}
    return [{**_answer(wanted, checksum, units, run), **readers(wanted, units)} for wanted, checksum in asked]


def _answer(wanted: Wanted, checksum: str | None, units: Mapping[str, Properties], run: Run) -> Answer:
    kind = wanted["kind"]
    if kind == "unit":
        found = units.get(wanted["path"], {})
        active = found.get("ActiveState") == "active"
        return {
            **unit(wanted, found),
            "lapsed": bool(active and wanted["status"] and run(["sh", "-c", wanted["status"]], False)[0]),
            "outdated": bool(active and wanted["watch"] and outdated(wanted["watch"], found[_READ["read_by"]])),
            "replaced": bool(active and _is_newer(wanted.get("program", ""), found[_READ["read_by"]])),
        }
    if kind in _KINDS:
        return _path(wanted, checksum)
    others = {"absent": _absent, "apt": _packages, "user": _account, "group": _account, "sysctl": _parameters}
    return others[kind](wanted) if kind in others else {"done": False}


def _differs(*words: str) -> Answer:
    return {"done": not words, "differs": list(words)}


def _absent(wanted: Wanted) -> Answer:
    return _differs("exists, but is not declared") if os.path.lexists(wanted["path"]) else _differs()


def _path(wanted: Wanted, checksum: str | None) -> Answer:
    path, kind = wanted["path"], wanted["kind"]
    try:
        # As for the module file, a directory may lie elsewhere.
        found = os.stat(path, follow_symlinks=kind == "directory")
        if not _KINDS[kind](found.st_mode):
            return {**_differs(f"is not a {kind}"), "obstructed": True}
        edited = bool(checksum) and hashlib.sha256(_bytes(path)).hexdigest() != checksum
    except OSError as error:
        return {**_differs(f"cannot be read: {error.strerror}"), "missing": True}
    answer = _compared(
        {**wanted, **({"mode": wanted["mode"].zfill(4)[-4:]} if "mode" in wanted else {})},
        mode=[f"{stat.S_IMODE(found.st_mode):04o}"],
        owner=names(pwd.getpwuid, found.st_uid),
        group=names(grp.getgrgid, found.st_gid),
        src=[os.readlink(path) if kind == "link" else ""],
    )
    if wanted["purge"]:
        below = glob.glob(f"{glob.escape(path)}/{wanted['purge']}", recursive=True)
        files = (one for one in below if os.path.isfile(one) and not os.path.islink(one))
        answer["files"] = sorted(one for one in files if "/__pycache__/" not in one)
    return {**answer, "done": answer["done"] and not edited, "edited": edited}


def _account(wanted: Wanted) -> Answer:
    try:
        if wanted["kind"] == "group":
            return _compared(wanted, gid=[str(grp.getgrnam(wanted["path"]).gr_gid)])
        user = pwd.getpwnam(wanted["path"])
    except KeyError:
        return _differs(f"there is no such {wanted['kind']}")
    if "groups" in wanted and not exists("groups", f"{wanted['groups']}:{user.pw_name}"):
        return _differs(f"it is no member of the group {wanted['groups']}")
    group = names(grp.getgrgid, user.pw_gid)
    return _compared(wanted, uid=[str(user.pw_uid)], group=group, shell=[user.pw_shell], home=[user.pw_dir])


def _compared(wanted: Wanted, **found: list[str]) -> Answer:
    """Compare what is found, in all its spellings, with what is wanted."""
    wrong = [key for key, spellings in found.items() if key in wanted and wanted[key] not in spellings]
    return _differs(*(f"its {key} is {found[key][0]}, declared is {wanted[key]}" for key in wrong))


def _packages(wanted: Wanted) -> Answer:
    there = installed(_bytes("/var/lib/dpkg/status").decode(errors="replace"))
    return _differs(*(f"{name} is not installed" for name in wanted["path"].split() if name not in there))


def installed(status: str) -> set[str]:
    """Return the packages that dpkg's list has as installed, and the names that they provide."""
    whole = "\n".join(entry for entry in status.split("\n\n") if " ok installed\n" in entry)
    lines = re.findall(r"\n(?:Package|Provides): (.*)", f"\n{whole}")
    return {name.split()[0] for line in lines for name in line.split(",")}


def _parameters(wanted: Wanted) -> Answer:
    text = _bytes(wanted["path"]).decode(errors="replace") if os.path.exists(wanted["path"]) else ""
    at_boot, values = dict(re.findall(r"(?m)^\s*([^\s=]+)\s*=[ \t]*(.*?)\s*$", text)), wanted["values"]
    unwritten = [name for name in values if at_boot.get(name) != values[name]]
    unset = [name for name in values if name in unwritten or (parameter(name) or "").split() != values[name].split()]
    words = [f"lacks the line '{name}={values[name]}', which sets it at boot" for name in unwritten]
    return {"done": not unset, "differs": words, "unset": unset}


def _bytes(path: str) -> bytes:
    with open(path, "rb") as file:
        return file.read()


def _units(named: Iterable[str], run: Run) -> dict[str, dict[str, str]]:
    """Return the properties of units by the names that were asked for; nothing where there is no systemd."""
    asked = list(dict.fromkeys(named))
    show = ["systemctl", "show", "--timestamp=us+utc", f"--property={','.join(_PROPERTIES)}"]
    code, said = run([*show, "--", *asked], False)
    # In their order, a blank line between them.
    found = [dict(line.split("=", 1) for line in part.splitlines() if "=" in line) for part in said.split("\n\n")]
    return dict(zip(asked, found)) if not code and len(found) == len(asked) else {}


def unit(wanted: Wanted, found: Properties) -> Answer:
    """Compare a unit's properties with what is wanted."""
    load, file = found.get("LoadState", ""), found.get("UnitFileState", "")
    # One that was not there a moment ago is not looked for again.
    awaited = load == "not-found" and (wanted.get("active") or wanted.get("enabled") or wanted.get("anew"))
    reload = bool(awaited) or found.get("NeedDaemonReload") == "yes"
    states = {
        "active": {"active": True, "inactive": False, "failed": False}.get(found.get("ActiveState", ""), "unknown"),
        # Whatever else a unit may be (static, generated), systemctl knows better.
        "enabled": {"enabled": True, "disabled": False}.get(file, False if load == "not-found" else "unknown"),
        "masked": file == "masked",
    }
    done = (
        load in ("loaded", "not-found", *(["masked"] if wanted.get("masked") else []))
        and not reload
        and not wanted.get("anew")
        and all(wanted.get(key) in (None, value) for key, value in states.items())
    )
    return {"done": done, "reload": reload, "disabled": bool(wanted.get("enabled")) and states["enabled"] is False}


def readers(wanted: Wanted, units: Mapping[str, Properties]) -> Answer:
    """Return which units run that read a file, and which of them have not since it was written."""
    since = {
        name: units[whole][moment]
        for key, moment in _READ.items()
        for name, whole in wanted[key].items()
        if units.get(whole, {}).get("ActiveState") in ("active", "reloading")
    }
    if not since:
        return {}
    unread = [name for name, text in since.items() if wanted["kind"] == "file" and _is_newer(wanted["path"], text)]
    return {"readers": list(since), "unread": unread}


def _is_newer(path: str, timestamp: str) -> bool:
    if not timestamp or not os.path.exists(path):
        return False
    found = os.stat(path)
    # The first may be of another machine's clock. After a clock has been set back, no reload would be late enough.
    return _seconds(timestamp) < min(found.st_mtime, found.st_ctime) <= time.time()


def outdated(folders: Iterable[str], reloaded: str) -> bool:
    """Tell whether anything in these folders has changed since a reload. After the clock was set back, it may have."""
    since, now = _seconds(reloaded), time.time()
    paths = (path for folder in folders for path in glob.iglob(f"{glob.escape(folder)}/**", recursive=True))
    return since > now or any(os.path.exists(path) and since < os.stat(path).st_ctime <= now for path in paths)


def _seconds(timestamp: str) -> float:
    return datetime.fromisoformat(" ".join(timestamp.split()[1:3])).replace(tzinfo=timezone.utc).timestamp()
