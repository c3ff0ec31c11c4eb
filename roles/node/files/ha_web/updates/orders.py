# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a host asks of the directors in its turn, and what they do. It speaks only for itself, and only as root.

Orders come to the port of ha-web status, from a port that only root has. The first is for the claim by which playbooks
keep each other out. So there is one turn at a time, and none beside a playbook.
"""

from __future__ import annotations

import json
import os
import socket
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded, _claim, _track_files
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import make_folder, replace_anyway
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import TEXTFILES, metric, publish

from ..settings import Settings

# A director's note of the host whose turn it is, with the numbers that its track files had.
NOTE = "/var/lib/ha-web/updates/turn.json"
# A host that has been silent for so long has not come back.
_AWAY_S = 900
_ROOT_PORTS = range(1023, 511, -1)
_CONNECT_S, _ANSWER_S = 4, 40
_DONE = "done"


def give(settings: Settings, order: str) -> Iterator[str]:
    """Yield for each director why it has not obeyed, or nothing. They are asked in the playbooks' order."""
    for one in sorted(settings["cluster"]["directors"], key=lambda one: str(one["name"])):
        try:
            answer = _send(settings, one["address"], order)
        except OSError as error:
            answer = f"{one['name']} does not answer: {error.strerror or error}"
        # An earlier release sends its report.
        yield "" if answer == _DONE else answer.partition("# HELP")[0] or f"{one['name']} takes no orders: run site"


def _send(settings: Settings, address: str, order: str) -> str:
    version, family = ("ipv6", socket.AF_INET6) if ":" in address else ("ipv4", socket.AF_INET)
    with socket.socket(family) as line:
        for port in _ROOT_PORTS:
            with suppress(OSError):
                line.bind((settings["sources"][version], port))
                break
        line.settimeout(_CONNECT_S)
        line.connect((address, settings["port"]))
        line.settimeout(_ANSWER_S)
        line.sendall(f"{order} {settings['host']}\n".encode())
        return _line(line, 500)


def _line(line: socket.socket, longest: int) -> str:
    return _bounded.stream(line, 1 << 16, _ANSWER_S).readline(longest).decode(errors="replace").strip()


def accept(settings: Settings, line: socket.socket, sender: str) -> None:
    with suppress(OSError):
        order, _blank, host = _line(line, 300).partition(" ")
        if settings["director"] and sender == settings["updates"]["senders"].get(host):
            line.sendall(f"{obey(settings, order, host) or _DONE}\n".encode(errors="replace"))


def obey(settings: Settings, order: str, host: str) -> str:
    """Return why not. Each order may be repeated."""
    note = found if (found := _note()).get("host") == host else {}
    run = {"id": f"update {host}", "who": f"The weekly update of {host}", "machine": "", "pid": 0}
    if order not in ("return", "stop", "end", *["claim", "leave"] * bool(settings["updates"]["window"])):
        return f"{settings['host']} knows of no window: run site"
    try:
        if order == "claim":
            if holder := _claim.take(_claim.FILE, run, _claim.LEASE_S):
                return f"{holder['who']} is changing the cluster"
            if note:
                _keep({**note, "until": time.time() + _AWAY_S})
        elif order == "leave":
            _drain(settings, host, note.get("numbers", {}))
        elif order == "return":
            _undrain(settings, host, note)
        else:
            if note:
                _keep(_stopped(note) if order == "stop" else {})
            _claim.give_up(_claim.FILE, run)
    except (OSError, _track_files.TrackFileError) as error:
        return f"on {settings['host']}: {error}"
    return ""


def _drain(settings: Settings, host: str, noted: dict[str, int]) -> None:
    """A weight that an operator has set comes back with the server. One that an operator has drained stays so."""
    numbers = {path: _track_files.read(path) for path in track_files(settings, host)}
    serving = {path: one for path, one in numbers.items() if _track_files.state_of(one) == "enabled"}
    _keep({"host": host, "until": time.time() + _AWAY_S, "numbers": noted | serving})
    for path in serving:
        _track_files.write(path, _track_files.UPDATING)


def _stopped(note: dict[str, Any]) -> dict[str, Any]:
    """site would put a server back that is only updating, if it passes its health checks."""
    for path in note["numbers"]:
        _track_files.write(path, _track_files.DRAINED)
    return {**note, "until": time.time(), "stopped": True}


def _undrain(settings: Settings, host: str, note: dict[str, Any]) -> None:
    noted = note.get("numbers", {})
    for path in track_files(settings, host):
        number = _track_files.read(path)
        if number == _track_files.UPDATING or (number == _track_files.DRAINED and "stopped" in note and path in noted):
            _track_files.write(path, noted.get(path, 0))


def track_files(settings: Settings, host: str) -> dict[str, str]:
    """Return the services that can do without a host, by its track file. The others keep it while it serves."""
    return {
        server["track_file"]: service["name"]
        for service in settings["cluster"]["services"]
        for server in service["servers"]
        if server["name"] == host
        and sum(one["weight"] for one in service["servers"] if one is not server) >= max(service["quorum"], 1)
    }


def _note() -> dict[str, Any]:
    with suppress(FileNotFoundError):
        return dict(json.loads(Path(NOTE).read_bytes()))
    return {}


def _keep(note: dict[str, Any]) -> None:
    make_folder(os.path.dirname(NOTE))
    replace_anyway(NOTE, json.dumps(note))
    samples = [({"host": note["host"]}, int(note["until"]))] if note else []
    text = metric("ha_web_updates_turn_timestamp_seconds", "gauge", "Until when a host may be away.", samples)
    publish(f"{TEXTFILES}/ha_web_update_turn.prom", text)
