# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What virtual routers watch: scripts, processes, files and BFD sessions, and the references to them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Optional

from ..._fields import FILE, INTERFACE, WORD, Entry, Problems, entries, ip, quote
from ..model import Bfd, Notify, NotifyFifo, Script, TrackFile, TrackProcess
from .fields import RETRIES, TRACK_WEIGHTS, read_hook, read_script, read_user

SCRIPT_KEYS = ("name", "script", "user", "interval", "timeout", "weight", "rise", "fall", "init_fail")
PROCESS_KEYS = ("name", "process", "weight", "quorum", "delay")
FILE_KEYS = ("name", "file", "weight", "initial")
BFD_KEYS = ("name", "neighbor", "source", "interval", "idle_interval", "multiplier", "passive", "weight")
NOTIFY_KEYS = ("master", "backup", "fault", "stop", "any")
FIFO_KEYS = ("path", "user", "script")
# How a virtual router or a sync group refers to them: the key, and the field of the topology.
TRACK_KEYS = {
    "track_interfaces": "interfaces",
    "track_scripts": "scripts",
    "track_processes": "processes",
    "track_files": "files",
    "track_bfd": "bfd",
}
# keepalived counts a script's time in whole seconds.
SCRIPT_INTERVALS = (1, 4294)
# What keepalived thinks sensible.
INITIAL = (-254, 254)
PROCESS = re.compile(r"[A-Za-z0-9_./:@+-]+")


@dataclass(frozen=True)
class DeclaredBfd(Bfd):
    """With those sources only that are written."""

    item: str


# By field of the topology: names, each with its weight, or with None for that of the definition.
DeclaredTracking = dict[str, list[tuple[str, Optional[int]]]]


def read_tracking(entry: Entry) -> DeclaredTracking:
    found: DeclaredTracking = {what: [] for what in TRACK_KEYS.values()}
    for key, what in TRACK_KEYS.items():
        pattern = INTERFACE if what == "interfaces" else WORD
        for value in entry.items(key):
            values = {"name": value} if isinstance(value, str) else value
            if not isinstance(values, dict) or not pattern.fullmatch(str(values.get("name", ""))):
                entry.problem(f"{key}: {quote(value)} has no name.", "Write a name, or {name: ..., weight: -20}.")
                continue
            one = Entry(entry.problems, f"{entry.item}, {key} {values['name']}", values, ("name", "weight"))
            weight = one.integer("weight", TRACK_WEIGHTS, 0) if "weight" in one else None
            found[what].append((str(values["name"]), weight))
    return found


def read_notify(entry: Entry) -> Notify:
    values = entry.mapping("notify")
    one = Entry(entry.problems, f"{entry.item}, notify", values, NOTIFY_KEYS)
    return Notify(**{key: read_hook(one, key) for key in NOTIFY_KEYS})


def read_scripts(problems: Problems, value: Any) -> Iterator[Script]:
    for name, entry in entries(problems, "ha_web_scripts", value, SCRIPT_KEYS, "{name: ..., script: /path argument}"):
        hook = read_script(entry)
        interval = entry.integer("interval", SCRIPT_INTERVALS, 1)
        yield Script(
            name=name,
            script=hook,
            interval=interval,
            # A busy machine delays a script; and it would on all directors at once.
            timeout=entry.integer("timeout", SCRIPT_INTERVALS, min(2 * interval, SCRIPT_INTERVALS[1])),
            weight=entry.integer("weight", TRACK_WEIGHTS, 0),
            rise=entry.integer("rise", (1, RETRIES[1]), 1),
            fall=entry.integer("fall", (1, RETRIES[1]), 2),
            init_fail=entry.boolean("init_fail", False),
        )


def read_processes(problems: Problems, value: Any) -> Iterator[TrackProcess]:
    variable = "ha_web_track_processes"
    for name, entry in entries(problems, variable, value, PROCESS_KEYS, "{name: ..., process: haproxy}"):
        entry.require("process", "Write the name of the process: process: haproxy.")
        yield TrackProcess(
            name=name,
            process=entry.match("process", PROCESS, "a process's name", "Write it without arguments."),
            weight=entry.integer("weight", TRACK_WEIGHTS, 0),
            quorum=entry.integer("quorum", (1, 65535), 1),
            delay=entry.seconds("delay", (0.0, 3600.0), 0.0),
        )


def read_files(problems: Problems, value: Any) -> Iterator[TrackFile]:
    for name, entry in entries(
        problems, "ha_web_track_files", value, FILE_KEYS, "{name: ..., file: /run/keepalived/standby}"
    ):
        entry.require("file", "Write the absolute path: file: /run/keepalived/standby.")
        yield TrackFile(
            name=name,
            file=entry.match("file", FILE, "the path of a file", "Write an absolute path without spaces."),
            weight=entry.integer("weight", TRACK_WEIGHTS, 1),
            initial=entry.integer("initial", INITIAL, 0),
        )


def read_bfd(
    problems: Problems, value: Any, directors: Sequence[str], hosts: Mapping[str, Sequence[str]]
) -> Iterator[DeclaredBfd]:
    for name, entry in entries(problems, "ha_web_bfd", value, BFD_KEYS, "{name: ..., neighbor: 192.0.2.1}"):
        entry.require("neighbor", "Write an address or host, or a mapping from each director to its own.")
        yield DeclaredBfd(
            item=entry.item,
            name=name,
            neighbors=_by_director(entry, "neighbor", directors, hosts),
            sources=_by_director(entry, "source", directors, hosts),
            interval_s=entry.seconds("interval", (0.01, 1000.0), 0.1),
            idle_interval_s=entry.seconds("idle_interval", (1.0, 1000.0), 1.0),
            multiplier=entry.integer("multiplier", (1, 255), 5),
            passive=entry.boolean("passive", False),
            weight=entry.integer("weight", TRACK_WEIGHTS, 0),
        )


def _by_director(
    entry: Entry, key: str, directors: Sequence[str], hosts: Mapping[str, Sequence[str]]
) -> dict[str, str]:
    """An address or one of the hosts, for all directors or for each."""

    def resolve(one: Any) -> str:
        if isinstance(one, str) and one in hosts:
            return next(iter(hosts[one]), "")
        address = ip(one)
        if not address:
            entry.problem(f"{key} {quote(one)} is neither an address nor a host.", "Write an address: 192.0.2.1.")
        return address

    value = entry.values.get(key)
    if value is None:
        return {}
    if not isinstance(value, dict):
        address = resolve(value)
        return {name: address for name in directors if address}
    return {name: address for name, one in by_member(entry, key, value, directors).items() if (address := resolve(one))}


def by_member(entry: Entry, key: str, value: dict[str, Any], members: Sequence[str]) -> dict[str, Any]:
    """A mapping by host names all of the entry's hosts, which by default are the directors, and no others."""
    own = "hosts" in entry
    for name in value:
        if name not in members and own:
            entry.problem(f"{key} names {name}, which is not in hosts.", "Remove it, or add it to hosts.")
        elif name not in members:
            entry.problem(f"{key} names {name}, which is no director.", "Use names of the group directors.")
    if missing := [name for name in members if name not in value]:
        entry.problem(
            f"{key} does not name {', '.join(missing)}.", f"Write it for all {'hosts' if own else 'directors'}."
        )
    return {name: value[name] for name in members if name in value}


def read_fifo(problems: Problems, value: Any) -> NotifyFifo | None:
    if value is None:
        return None
    item = "ha_web_notify_fifo"
    values = {"path": value} if isinstance(value, str) else value
    if not isinstance(values, dict) or "path" not in values:
        problems.add(
            item, f"{quote(value)} is no path.", "Write /run/keepalived.fifo, or {path: ..., user: ..., script: ...}."
        )
        return None
    entry = Entry(problems, item, values, FIFO_KEYS)
    path = entry.match("path", FILE, "the path of a file", "Write an absolute path.")
    return NotifyFifo(path, read_user(entry), read_hook(entry, "script"))
