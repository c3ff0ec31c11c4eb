# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a host has of the database: on its disk, and in the running server."""

from __future__ import annotations

import json
import os
import re
import shutil
import socket
import subprocess
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

from . import layout, renewals
from .sql import GaleraError, query

_KEEPALIVED = "/etc/keepalived/keepalived.conf"
_INCONSISTENT = (
    "its data differs from that of the others, who have voted it out. Save what you need of it. Then restart the"
    " unit mariadb there: it takes the cluster's data."
)
_SYSTEM = ", ".join(f"'{name}'" for name in layout.SYSTEM_DATABASES)


def _memory() -> int:
    """A container has less than its machine."""
    physical, limit = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE"), text("/sys/fs/cgroup/memory.max")
    return min(physical, int(limit)) if limit.strip().isdigit() else physical


def text(path: str) -> str:
    with suppress(FileNotFoundError):
        return Path(path).read_text(encoding="utf-8", errors="replace")
    return ""


def _output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def _own_directory() -> str:
    """Where a server that is not ours keeps its data, if that is elsewhere."""
    if os.path.exists(layout.MEMBER) or not shutil.which("my_print_defaults"):
        return ""
    named = [layout.DATA, *re.findall(r"(?m)^--datadir=(.+)$", _output("my_print_defaults", "--mysqld"))][-1]
    return "" if os.path.realpath(named) == os.path.realpath(layout.DATA) else named


def _files_with_rows() -> Iterator[Path]:
    """Of engines that do not replicate. They can be told from empty ones without a server."""
    for ending, empty in (("MYD", 0), ("MAD", 8192), ("CSV", 0)):
        for one in Path(layout.DATA).glob(f"*/*.{ending}"):
            with suppress(FileNotFoundError):
                if one.stat().st_size > empty:
                    yield one


def disk() -> dict[str, Any]:
    """A member whose transfer broke off belongs to no cluster: its data is not whole."""
    saved = dict(re.findall(r"(?m)^(\w+): +(\S+)", text(f"{layout.DATA}/grastate.dat")))
    whole = bool(saved.get("uuid", "").strip("0-")) and not os.path.exists(f"{layout.DATA}/sst_in_progress")
    # MariaDB writes a hyphen as @002d.
    folders = [one.name.replace("@002d", "-") for one in Path(layout.DATA).glob("[!.#]*") if one.is_dir()]
    return {
        "debian": int(next(iter(re.findall(r'(?m)^VERSION_ID="(\d+)', text("/etc/os-release"))), 99)),
        "memory_mib": _memory() >> 20,
        "vip": json.loads(text(layout.MEMBER) or "{}").get("vip", ""),
        "own_directory": _own_directory(),
        "managed": os.path.exists(layout.MEMBER),
        "cluster": saved["uuid"] if whole else "",
        "saved": whole,
        "position": int(saved.get("seqno", -1)) if whole else -1,
        "last_to_leave": whole and saved.get("safe_to_bootstrap") == "1",
        "databases": sorted(set(folders) - {*layout.SYSTEM_DATABASES, "lost+found"}),
        "own_rows": sorted(str(one) for one in _files_with_rows() if one.parent.name not in layout.SYSTEM_DATABASES),
        "allowed": re.findall(r"(?m)^ +([0-9./]+),$", text(layout.FILTER)),
    }


def unit() -> dict[str, Any]:
    shown = _output("systemctl", "show", "--property=ActiveState,NRestarts", "mariadb")
    values = dict(re.findall(r"(\w+)=(.*)", shown))
    return {
        "running": values.get("ActiveState") == "active",
        "stopped": values.get("ActiveState") in ("inactive", "failed"),
        "restarts": int(values.get("NRestarts") or 0),
        "waiting": text(layout.WAITING) if values.get("ActiveState") == "activating" else "",
    }


def errors() -> list[str]:
    """The last ones of the server and of a transfer."""
    lines = _output("journalctl", "--unit=mariadb", "--lines=300", "--output=cat").splitlines()
    return list(dict.fromkeys(line.partition("[ERROR] ")[2] for line in lines if "[ERROR] " in line))[-6:]


def server() -> dict[str, Any]:
    """While the server runs, the file on the disk may name no cluster."""
    found: dict[str, str] = {}
    with suppress(GaleraError):
        rows = query("SHOW GLOBAL STATUS LIKE 'wsrep%'; SHOW GLOBAL VARIABLES LIKE 'wsrep_node_address'", 20)
        found = {row[0].removeprefix("wsrep_"): row[-1] for row in rows}
    state = found.get("local_state_comment", "")
    primary = found.get("cluster_status") == "Primary" and found.get("ready") == "ON"
    return {
        "serving": primary and state in ("Synced", "Donor/Desynced", "Joined"),
        "synced": primary and state == "Synced",
        "inconsistent": state == "Inconsistent",
        "address": found.get("node_address", ""),
        "votes": int(found["cluster_size"]) if primary else 0,
        "members": re.findall(r"\d+\.\d+\.\d+\.\d+", found.get("incoming_addresses", "")) if primary else [],
        **({"cluster": found["cluster_state_uuid"], "position": int(found["last_committed"])} if primary else {}),
    }


def wait(seconds: float) -> str:
    """Wait until the member is synced. Return why it will not be, if it has failed twice or only waited meanwhile."""
    deadline, before = time.monotonic() + seconds, unit()
    waited = True
    while not (found := server())["synced"]:
        if found["inconsistent"]:
            return _INCONSISTENT
        now = unit()
        if now["restarts"] > 1 and now["restarts"] > before["restarts"]:
            return " ".join(errors()) or "its server does not start."
        waited &= bool(now["waiting"]) or now["stopped"]
        if time.monotonic() >= deadline:
            return f"{now['waiting'] or 'its server is stopped'}." if waited else ""
        time.sleep(0.5)
    return ""


def vip(address: str, former: str) -> dict[str, Any]:
    """Until keepalived has a new VIP, the writer is who holds the former one."""
    held = _output("ip", "-oneline", "-4", "address")
    return {
        "holds_vip": f" {address}/" in held,
        "writer": any(f" {one}/" in held for one in (address, former)),
        "knows_vip": bool(re.search(rf"(?m)^ +{re.escape(address)}\b", text(_KEEPALIVED))),
    }


def answers(address: str) -> bool:
    """Tell whether any host has an address. One that drops the packet still answers ARP."""
    with suppress(OSError):
        socket.create_connection((address, layout.CLIENT_PORT), 0.5).close()
    return "REACHABLE" in _output("ip", "neighbour", "show", address)


def secrets() -> dict[str, str]:
    found = {name: text(path) for name, path in layout.SECRETS.items()}
    return {**found, "renewals": renewals.read().text} if all(found.values()) else {}


def recovered_position() -> dict[str, Any]:
    """Return the last transaction in the data of a server that is stopped. After a crash only InnoDB knows it."""
    if os.path.exists(f"{layout.DATA}/sst_in_progress"):
        return {}
    done = subprocess.run(["runuser", "-u", "mysql", "galera_recovery"], capture_output=True, text=True, check=False)
    found = re.search(r"--wsrep_start_position=([-\w]+):(-?\d+)", done.stdout)
    if not found:
        raise GaleraError(f"MariaDB cannot open its data: {done.stderr.strip()[-1000:]}")
    return {"cluster": found[1] if found[1].strip("0-") else "", "position": int(found[2])}


def tables() -> dict[str, list[str]]:
    """Return those that Galera does not replicate, and those without a key, which it replicates slowly."""
    own = f"FROM information_schema.tables WHERE table_type = 'BASE TABLE' AND table_schema NOT IN ({_SYSTEM})"
    # A unique key without NULL serves as one.
    keyed = "SELECT table_schema, table_name FROM information_schema.columns WHERE column_key = 'PRI'"
    name = "SELECT CONCAT(table_schema, '.', table_name)"
    return {
        "unreplicated": sorted(row[0] for row in query(f"{name} {own} AND engine <> 'InnoDB'")),
        "keyless": sorted(row[0] for row in query(f"{name} {own} AND (table_schema, table_name) NOT IN ({keyed})")),
    }
