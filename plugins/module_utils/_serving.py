# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether virtual services of the topology have servers, and answer; where one does not, what its servers say."""

from __future__ import annotations

import ipaddress
import socket
from collections.abc import Iterator, Mapping
from typing import Any

from ._ipvs.model import Table
from ._managed_services import Address, is_on
from ._page_digest import NoAnswerError, Page, Server, accepted, ask


def weights(table: Table, service: Mapping[str, Any]) -> dict[Address, int]:
    """Return the real servers that the kernel has for a service, with the most weight of each."""
    found: dict[Address, int] = {}
    for key, entry in table.services.items():
        if is_on(service, key):
            for destination, value in entry.destinations.items():
                address = ipaddress.ip_address(destination.address)
                found[address] = max(value.weight, found.get(address, 0))
    return found


def is_served(table: Table, service: Mapping[str, Any]) -> bool:
    """Tell whether any real server has weight; a sorry server is none."""
    found = weights(table, service)
    return any(found.get(ipaddress.ip_address(server["address"])) for server in service["real_servers"])


def server_errors(table: Table, service: Mapping[str, Any]) -> Iterator[str]:
    """Yield why each server of a service gets nothing, and what it answers when it is asked as keepalived asks."""
    found = weights(table, service)
    for server in service["real_servers"]:
        inhibited = service["inhibit_on_failure"] or server["inhibit_on_failure"]
        if found.get(ipaddress.ip_address(server["address"])) == 0 and not inhibited:
            yield f"{server['name']} is drained"
            continue
        checks = server["checks"] or service["checks"]
        answers = [_answer(check, _server(check, server, service)) for check in checks]
        kinds = " and ".join(sorted({check["type"] for check in checks}))
        wrong = "; ".join(answer for answer in answers if answer) or f"has not passed its checks by {kinds}"
        yield f"{server['name']} {wrong}"


def client_error(service: Mapping[str, Any]) -> str:
    """Ask a service at its address, and return what is wrong with the answer: nothing where it cannot be asked."""
    if service["protocol"] != "tcp" or not service["address"] or not service["port"]:
        return ""
    # A check of another port says nothing of what clients get at this one.
    check = {**service["check"], "type": "tcp", "port": 0} if service["check"]["port"] else service["check"]
    return _answer(check, _server(check, service, service))


def _server(check: Mapping[str, Any], asked: Mapping[str, Any], service: Mapping[str, Any]) -> Server:
    host = check["virtual_host"] or asked["virtual_host"] or service["virtual_host"]
    return Server(asked["name"], asked["address"], check["port"] or asked["port"], host)


def _answer(check: Mapping[str, Any], server: Server) -> str:
    """Return what is wrong with the answer to a check: nothing where only keepalived can ask."""
    timeout = max(check["timeout"], 1.0)
    if check["type"] == "tcp":
        try:
            socket.create_connection((server.address, server.port), timeout).close()
        except OSError as error:
            return f"at port {server.port}: {str(error.strerror or error).lower()}"
    if check["type"] in ("http", "https"):
        for url in check["urls"]:
            page = Page(server.name, check["type"], url["path"], url["statuses"], check["sni"], timeout, 0, 0, [])
            try:
                accepted(page, ask(page, server._replace(host=url["virtual_host"] or server.host)))
            except NoAnswerError as error:
                return f"at {url['path']} of port {server.port}: {error}"
    return ""
