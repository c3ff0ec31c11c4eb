# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a host has of the overlay, and of other networks."""

from __future__ import annotations

import json
import re
from contextlib import suppress
from pathlib import Path
from typing import Any

from .._command import output_of, run
from .layout import INTERFACE, KEYS, SETTINGS, TUNNEL

_RECORDS = "var/lib/ha-web/found"
# What a host has while it serves at its address. A retired one keeps the records of realserver and nfs.
_SERVES = (
    *(f"{_RECORDS}/{role}" for role in ("keepalived", "mariadb", "garbd", "glusterfs")),
    *(f"etc/systemd/system/multi-user.target.wants/ha-web-{unit}@*" for unit in ("vip", "nat", "tunnel")),
    "etc/exports.d/ha-web.exports",
)


def read() -> dict[str, Any]:
    routes = [one for one in _ip("route") if one.get("dev") not in (INTERFACE, TUNNEL)]
    return {
        "key": run(["sh", "-c", f"wg pubkey <{KEYS}/private.key"])[1].strip(),
        "settings": dict(re.findall(r"(?m)^(\w+)=(.*)", _text(Path(SETTINGS)))),
        "peers": {one.stem: _text(one).partition(" ")[0] for one in Path(KEYS).glob("*.peer")},
        "deployed_without": deployed_without(Path("/")),
        "serving": Path("/etc/ha-web/node.json").exists(),
        "addresses": {one["local"]: link["ifname"] for link in _ip("address") for one in link["addr_info"]},
        "default_source": _default_source(),
        "routes": [one["dst"] for one in routes if one["dst"] != "default"],
        "udp_ports": _listening("--udp"),
        "ssh_ports": _listening("--tcp", '"sshd"'),
    }


def deployed_without(root: Path) -> bool:
    """Tell whether the host serves in a cluster that has no overlay."""
    return not (root / _RECORDS / "overlay").exists() and any(any(root.glob(one)) for one in _SERVES)


def _text(file: Path) -> str:
    return file.read_text(encoding="utf-8", errors="replace") if file.exists() else ""


def _ip(*words: str) -> list[dict[str, Any]]:
    return list(json.loads(output_of("ip", "-4", "-json", *words)))


def _default_source() -> str:
    """It only looks up the route to an address that nobody has."""
    with suppress(OSError, LookupError):
        return str(_ip("route", "get", "198.51.100.255")[0]["prefsrc"])
    return ""


def _listening(protocol: str, program: str = "") -> list[int]:
    lines = output_of("ss", "-Hlnp" if program else "-Hln", protocol).splitlines()
    return sorted({int(line.split()[3].rpartition(":")[2]) for line in lines if program in line})
