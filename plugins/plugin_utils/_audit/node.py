# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Compares what the roles declare for a node with what was read there.

A role's tasks/audit.yml returns a mapping. Each key has a list, except sysctls:

    known         all paths, units, users and packages that were compared
    files         path, content, secret (no line of it may be shown)
    units         name of one that must run; or a name alone
    kept          units with a status command, for which the host needs ha-web-keep
    commands      subject, command, words, aspect, remedy: a finding where the command fails
    versions      name, command that says it
    sysctls       by parameter, its value
    effective     interfaces, parameter of net.ipv4.conf, values that are right for the greater of all and the
                  interface, unless_default: only of an interface through which no default route leads
    addresses     interface, addresses
    mounts        source, path
    values        files of one number
    certificates  files, or patterns, that name them
    problems      subject, words, remedy, aspect: what the role has found by itself
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from .model import Finding, Note, counted

Said = dict[str, Any]

_PASSWORD = re.compile(r"^(\s*auth_pass\s+).*")
_LONGEST = 90
_ROOM = 50 * 2**20  # bytes: a package, or some hours of a log
_REFUSED = "Run site.yml to fix it; until then a reload fails."
_AGAIN = "Run site.yml. For details, run it with --check --diff first."


def merged(roles: Mapping[str, Mapping[str, Any]]) -> Said:
    """Return what all roles say of a node, in one."""
    result: Said = {"sysctls": {}}
    for said in roles.values():
        for key, value in said.items():
            if key == "sysctls":
                result["sysctls"].update(value)
            elif key == "units":
                result.setdefault(key, []).extend({"name": one} if isinstance(one, str) else one for one in value)
            else:
                result.setdefault(key, []).extend(value)
    return result


def questions(said: Mapping[str, Any]) -> Said:
    """Return the parameters of the module audit_info that answer what the roles say."""
    effective = said.get("effective", ())
    parameters = [
        f"net.ipv4.conf.{interface.replace('.', '/')}.{one['parameter']}"
        for one in effective
        for interface in ("all", *one["interfaces"])
    ]
    return {
        "files": [one["path"] for one in said.get("files", ())],
        "values": list(dict.fromkeys(said.get("values", ()))),
        "certificates": list(said.get("certificates", ())),
        "units": [one["name"] for one in said.get("units", ())],
        "sysctls": list(dict.fromkeys([*said.get("sysctls", {}), *parameters])),
        "commands": [one["command"] for key in ("commands", "versions") for one in said.get(key, ())],
    }


def findings(node: str, said: Mapping[str, Any], read: Mapping[str, Any]) -> Iterator[Finding]:
    """Yield what is not on the node as the roles say it."""
    found = {one["path"]: one for one in read["files"]}
    for file in said.get("files", ()):
        yield from _file(node, file, found.get(file["path"], {}))
    for unit in said.get("units", ()):
        for words, remedy in _unit(unit["name"], read["units"].get(unit["name"], {})):
            yield Finding(node, unit["name"], words, remedy, "services")
    for command, done in zip(said.get("commands", ()), read["commands"]):
        if done["rc"]:
            lines = [line for line in done["output"].splitlines() if line.strip()]
            words = "; ".join(_redacted(line.strip()) for line in lines[-3:]) or f"exit {done['rc']}"
            words = f"{command['words']}: {words}" if command.get("words") else words
            yield Finding(
                node, command["subject"], words, command.get("remedy", _REFUSED), command.get("aspect", "services")
            )
    yield from _kernel(node, said, read)
    yield from _room(node, read["room"])
    for one in said.get("problems", ()):
        yield Finding(node, one["subject"], one["words"], one.get("remedy", _AGAIN), one.get("aspect", "kernel"))


def versions(said: Mapping[str, Any], read: Mapping[str, Any]) -> dict[str, str]:
    """Return the versions of what runs on the node."""
    result = {"kernel": str(read["kernel"])}
    answers = read["commands"][len(said.get("commands", ())) :]
    for one, done in zip(said.get("versions", ()), answers):
        match = re.search(r"\d+(?:\.\d+)+[\w.~+-]*", done["output"])
        if done["rc"] == 0 and match:
            result[one["name"]] = match[0]
    return result


def _file(node: str, wanted: Mapping[str, Any], found: Mapping[str, Any]) -> Iterator[Finding]:
    path = wanted["path"]
    if "content" not in found:
        words = f"cannot be read: {found.get('error', 'not asked for')}"
        yield Finding(node, path, words, _AGAIN, "rendered")
    elif found["content"] != wanted["content"]:
        words = _difference(wanted["content"], found["content"], bool(wanted.get("secret")))
        yield Finding(node, path, words, _AGAIN, "rendered")


def _difference(wanted: str, found: str, secret: bool) -> str:
    """Say where a file begins to differ, without a password."""
    right, wrong = wanted.splitlines(), found.splitlines()
    number = next((n for n, (a, b) in enumerate(zip(right, wrong)) if a != b), min(len(right), len(wrong)))
    if secret:
        return f"differs from the declared content, from line {number + 1} on"
    return f"line {number + 1} is {_line(wrong, number)}, declared is {_line(right, number)}"


def _line(lines: Sequence[str], number: int) -> str:
    if number >= len(lines):
        return "the end of the file"
    text = _redacted(lines[number].strip())
    return repr(text if len(text) <= _LONGEST else f"{text[:_LONGEST]}...")


def _redacted(line: str) -> str:
    return _PASSWORD.sub(r"\1********", line)


def _unit(name: str, found: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield what is wrong with a unit, and the remedy."""
    if "ActiveState" not in found:
        yield "no answer from systemd", f"Check with systemctl status {name}."
        return
    state = found["ActiveState"]
    if state not in ("active", "reloading"):
        yield f"is {state}", f"Check journalctl -u {name}, then run systemctl start {name}."
    enabled = found.get("UnitFileState") or "missing"
    if enabled not in ("enabled", "enabled-runtime", "static", "alias"):
        yield f"is {enabled}: it does not start at boot", f"systemctl enable {name}"
    if found.get("NeedDaemonReload") == "yes":
        yield "its unit file has changed since systemd loaded it", "systemctl daemon-reload"
    if state == "active" and found.get("Replaced"):
        yield "runs a binary that has been replaced on disk", f"Restart {name}; on directors, the backup first."


def _room(node: str, rooms: Mapping[str, Any]) -> Iterator[Finding]:
    for path, room in {"/var/lib": rooms, **rooms.get("others", {})}.items():
        if room["read_only"]:
            remedy = "Check dmesg for disk errors, repair the file system, and reboot the host."
            yield Finding(node, path, "can only be read: the file system is mounted read-only", remedy, "node")
        elif room["free"] < _ROOM:
            remedy = f"Free some space: du -x $(stat -c %m {path}) | sort -n | tail shows what uses it."
            yield Finding(node, path, f"is full: {room['free'] // 2**20} MiB are left", remedy, "node")


def _kernel(node: str, said: Mapping[str, Any], read: Mapping[str, Any]) -> Iterator[Finding]:
    for name, value in said.get("sysctls", {}).items():
        found = read["sysctls"].get(name)
        if found != str(value):
            words = f"is {found if found is not None else 'unknown to the kernel'}, must be {value}"
            yield Finding(node, name, words, f"sysctl --write {name}={value}", "kernel")
    for one in said.get("effective", ()):
        for interface in one["interfaces"]:
            yield from _effective(node, one, interface, read)
    held = {(one["interface"], one["address"]) for one in read["addresses"]}
    for one in said.get("addresses", ()):
        for address in one["addresses"]:
            if (one["interface"], address) not in held:
                remedy = f"Run site.yml, or systemctl restart ha-web-vip@{address}."
                yield Finding(node, address, f"not on {one['interface']}", remedy, "kernel")
    mounted = {one["path"]: one["source"] for one in read["mounts"]}
    for one in said.get("mounts", ()):
        if one["path"] not in mounted or _source(mounted[one["path"]], one) != _source(one["source"], one):
            words = "not mounted" if one["path"] not in mounted else f"is {mounted[one['path']]}, not {one['source']}"
            remedy = "Check the storage host and journalctl -u ha-web-storage."
            yield Finding(node, one["path"], words, remedy, "kernel")


def _source(source: str, mount: Mapping[str, Any]) -> str:
    """What of a source stays as it was written: GlusterFS drops a slash, and Ceph names its servers anew."""
    if mount.get("replicated"):
        return source.partition(":")[2].lstrip("/")
    return source.partition("/")[2] if mount.get("type") == "ceph" else source.replace(":/", ":")


def _effective(node: str, wanted: Mapping[str, Any], interface: str, read: Mapping[str, Any]) -> Iterator[Finding]:
    """The kernel takes the greater of what is set for all interfaces and for this one."""
    parameter = wanted["parameter"]
    names = [f"net.ipv4.conf.{name.replace('.', '/')}.{parameter}" for name in ("all", interface)]
    values = [int(read["sysctls"][name]) for name in names if read["sysctls"].get(name, "").isdigit()]
    if wanted.get("unless_default") and interface in read["default_interfaces"]:
        return
    effective = max(values, default=-1)
    if effective not in wanted["values"]:
        right = " or ".join(map(str, wanted["values"]))
        # A slash in it is a dot of the interface's name.
        remedy = f"sysctl --write {names[0]}={wanted['values'][-1]}; was it set after boot?"
        words = f"effective {effective if values else 'unknown'}, must be {right}"
        yield Finding(node, f"{parameter} {interface}", words, remedy, "kernel")


def clock(
    node: str, measured: Mapping[str, float] | None, synchronised: bool | None, limit: float
) -> Iterator[Finding | Note]:
    """Yield what is to be said about a node's clock."""
    if measured is None:
        yield Note(node, "clock", "could not be compared")
    elif abs(measured["offset"]) - measured["error"] > limit:
        direction = "ahead of" if measured["offset"] > 0 else "behind"
        words = f"{abs(measured['offset']):.2f} s (+/- {measured['error']:.2f} s) {direction} the controller's"
        yield Finding(node, "clock", words, "Synchronise both by NTP.", "node")
    if synchronised is False:
        yield Note(node, "clock", "not synchronised by NTP")


def tiers(nodes: Iterable[tuple[str, str, str, Mapping[str, str]]]) -> Iterator[Finding]:
    """Yield versions that differ within a tier, among nodes of the same release of the distribution.

    Each of ``nodes`` is a name, a tier, a release and versions.
    """
    seen: dict[tuple[str, str, str], dict[str, list[str]]] = {}
    for node, tier, release, own in nodes:
        for what, version in own.items():
            seen.setdefault((tier, what, release), {}).setdefault(version, []).append(node)
    for (tier, what, _release), found in seen.items():
        if len(found) > 1:
            words = ", ".join(f"{version} on {' '.join(names)}" for version, names in sorted(found.items()))
            yield Finding(tier, f"version of {what}", words, "Upgrade the hosts with the older version.", "node")


def days(number: float) -> str:
    """Return how long something lasts."""
    return f"expired {counted(int(-number), 'day')} ago" if number < 0 else f"{counted(int(number), 'day')} left"
