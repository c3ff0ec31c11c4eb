# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A real server as a director knows it now, while the inventory may say otherwise already."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from ._track_files import Chosen, Parameters

# As the role keepalived writes them.
_SERVICE = re.compile(r"^virtual_server (?P<place>[^\n]+) \{\n(?P<body>.*?)^\}", re.MULTILINE | re.DOTALL)
_SERVER = re.compile(
    r"^    real_server (?P<address>\S+) (?:(?P<port>\d+) )?\{  # (?P<name>\S+)\n        weight (?P<weight>\d+)\n"
    r"(?P<checks>(?:        .*\n)*?)        FILE_CHECK \{\n +track_file (?P<track_file>\S+)\n.*\n.*\n    \}",
    re.MULTILINE,
)
_WEB_CHECKS = {"http": "HTTP_GET", "https": "SSL_GET"}


def deployed(virtual_services: Sequence[Parameters], name: str, configuration: str) -> Iterator[Chosen]:
    """Yield a server in the declared services that keepalived's ``configuration`` sends to it, with its track files.

    Left out is where the old check may not pass on a server that has changed: a port that changes between HTTP and
    HTTPS, and a service of HTTPS that the server leaves.
    """
    for service in virtual_services:
        named = [one for one in service["real_servers"] if name in (one["name"], one["address"])]
        declared: Parameters = named[0] if named else {}
        for found in _servers(service, configuration):
            if name not in (found["name"], found["address"]) and found["address"] != declared.get("address"):
                continue
            was = {kind for kind, keyword in _WEB_CHECKS.items() if keyword in found["checks"]}
            will = {check["type"] for check in declared.get("checks") or service["checks"]} & set(_WEB_CHECKS)
            if (not was or not will or was & will) and (declared or "https" not in was):
                known = {key: found[key] for key in ("name", "address", "track_file")}
                numbers = {key: int(found[key] or 0) for key in ("port", "weight")}
                usual = {"checks": [], "inhibit_on_failure": False, "raw": []}
                yield Chosen(service, {**usual, **declared, **known, **numbers})


def _servers(service: Parameters, configuration: str) -> Iterator[re.Match[str]]:
    place = f"fwmark {service['fwmark']}" if service["fwmark"] else f"{service['address']} {service['port']}"
    family = "inet6" if service["family"] == "ipv6" else "inet"
    kind = f"protocol {service['protocol'].upper()}" if service["protocol"] else f"ip_family {family}"
    for found in _SERVICE.finditer(configuration):
        here = found["place"] == (f"group {service['name']}" if service["endpoints"] else place)
        if here and f"    {kind}\n" in found["body"]:
            yield from _SERVER.finditer(found["body"])
