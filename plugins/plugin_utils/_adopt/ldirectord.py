# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Virtual services from ldirectord's configuration."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

_WAYS = {"gate": "dr", "masq": "nat", "ipip": "tun"}
_REAL = re.compile(
    r"(?P<first>[^\s>]+)(?:->(?P<last>\S+))?(?:\s+(?P<way>gate|masq|ipip))?(?:\s+(?P<weight>\d+))?(?P<rest>.*)"
)
_PORTS = {"http": 80, "https": 443, "ftp": 21, "smtp": 25, "domain": 53, "imap": 143, "pop3": 110}
# Of databases and mail servers, of RADIUS, and a command that may be given one.
_SECRET = ("passwd", "secret", "checkcommand")
# They say how ldirectord runs, or what it is told below a virtual service.
_READ = (
    "scheduler",
    "persistent",
    "netmask",
    "protocol",
    "checktype",
    "service",
    "checkport",
    "request",
    "receive",
    "virtualhost",
    "fallback",
)


def is_ldirectord(text: str) -> bool:
    """Tell whether it is ldirectord's configuration."""
    return re.search(r"^\s*virtual6?\s*=", text, re.MULTILINE) is not None


def services(name: str, text: str, left: list[str]) -> Iterator[dict[str, Any]]:
    """Yield the virtual services."""
    for number, words, options in _blocks(text):
        where = f"{name}, line {number}"
        service = _place(words)
        forwardings = set()
        servers = []
        for real in options.pop("real", []):
            found = _REAL.match(real)
            if found is None or found["last"] or found["rest"].strip():
                left.append(f"{where}: real={real}")
            if found is not None:
                address, port = _end(found["first"])
                forwardings.add(_WAYS[found["way"] or "gate"])
                servers.append({"address": address, "port": port, "weight": int(found["weight"] or 1)})
        if len(forwardings) > 1:
            left.append(f"{where}: its real servers use different forwarding methods; all get {min(forwardings)}")
        last = {key: values[-1] for key, values in options.items()}
        service |= {"forwarding": min(forwardings, default="dr"), "scheduler": last.get("scheduler", "wrr")}
        if last.get("protocol", "tcp") in ("udp", "sctp"):
            service["protocol"] = last["protocol"]
        if "persistent" in last:
            service["persistence_timeout"] = int(last["persistent"])
        if "netmask" in last:
            service["persistence_netmask"] = last["netmask"]
        if found := _REAL.match(last.get("fallback", "")):
            address, port = _end(found["first"])
            way = {"forwarding": _WAYS[found["way"]]} if found["way"] else {}
            service["sorry_server"] = {"address": address, **({"port": port} if port else {}), **way}
        service["check"] = _check(last)
        left += [f"{where}: {_shown(key, value)}" for key, value in last.items() if key not in _READ]
        yield {**service, "real_servers": servers}


def _shown(key: str, value: str) -> str:
    """Return a setting for a message."""
    return f"{key}=..." if key.lower() in _SECRET else f"{key}={value}"


def _blocks(text: str) -> Iterator[tuple[int, str, dict[str, list[str]]]]:
    """Yield each virtual service with what stands below it, indented."""
    found: list[tuple[int, str, dict[str, list[str]]]] = []
    for number, line in enumerate(text.splitlines(), 1):
        key, equals, value = line.partition("#")[0].partition("=")
        if not equals:
            continue
        value = value.strip().strip("\"'")
        if key.strip() in ("virtual", "virtual6"):
            found.append((number, value, {}))
        elif key[:1].isspace() and found:
            found[-1][2].setdefault(key.strip(), []).append(value)
    yield from found


def _end(text: str) -> tuple[str, int]:
    address, _colon, port = text.rpartition(":") if ":" in text else (text, "", "0")
    return address.strip("[]"), _PORTS.get(port) or int(port)


def _place(text: str) -> dict[str, Any]:
    if text.isdigit():
        return {"name": f"mark-{text}", "fwmark": int(text)}
    address, port = _end(text)
    return {"name": f"{address.replace(':', '-')}-{port}", "address": address, "ports": [port]}


def _check(last: dict[str, str]) -> dict[str, Any]:
    """ldirectord negotiates by default; where it asks for a page, so does keepalived."""
    port = {"port": int(last["checkport"])} if "checkport" in last else {}
    kind = last.get("service")
    how = last.get("checktype", "negotiate")
    if how == "ping":
        return {"type": "ping"}
    if how != "negotiate" or kind not in ("http", "https"):
        return {"type": "tcp", **port}
    page = {"path": "/" + last.get("request", "").lstrip("/")}
    page |= {"regex": last["receive"]} if "receive" in last else {"status": "200-299"}
    return {"type": kind, **port, **page, **({"virtual_host": last["virtualhost"]} if "virtualhost" in last else {})}
