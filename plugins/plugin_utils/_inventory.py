# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The adapter between Ansible's variables and the topology, which does not import Ansible."""

from __future__ import annotations

import ipaddress
import socket
from collections.abc import Callable, Mapping, Sequence
from functools import cache, lru_cache
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible.template import Templar

from ._ansible_private import data_loader, raw_variables
from ._topology.build import build_all
from ._topology.declared.inventory import Inventory, UnreadableError
from ._topology.model import TopologyError
from ._topology.overlay.declared import inner_address

Written = Callable[[str], Mapping[str, Any]]


def as_written(hostvars: Mapping[str, Any]) -> Written:
    """Return a cached reader of a host's untemplated variables; collecting them is slow."""
    return lru_cache(maxsize=None)(raw_variables(hostvars))


def inventory(
    hostvars: Mapping[str, Any], groups: Mapping[str, Sequence[str]], written: Written | None = None
) -> Inventory:
    """Collect each host's variables once, and template a shared list or mapping once, as the first host sees it.

    Both would otherwise be done for every variable of every host, which takes minutes with a few hundred of them.
    """
    variables = written or as_written(hostvars)

    @cache
    def templar(host: str) -> Templar:
        """See what the host's tasks see; what hostvars has of a host sees no hostvars."""
        return Templar(data_loader(hostvars), {**variables(host), "hostvars": hostvars})

    shared: dict[str, tuple[Any, Any]] = {}

    def read(host: str, variable: str) -> Any:
        text = None
        try:
            text = variables(host).get(variable)
            if text is None:
                return None
            first, value = shared.get(variable, (None, None))
            if text is first or text == first:
                return value
            value = plain(templar(host).template(text))
        except Exception as error:
            raise UnreadableError(str(error), untemplated(text)) from error
        if isinstance(value, (list, dict)):
            shared[variable] = (text, value)
        return value

    return Inventory(groups=groups, read=read, resolve=resolve)


def overlay_addresses(hostvars: Mapping[str, Any], topology: Mapping[str, Any]) -> dict[str, str]:
    """Return those of an overlay's hosts, also of retired ones. Their variables have only the outer addresses."""
    if not (network := topology.get("overlay", {}).get("network")):
        return {}
    known = inventory(hostvars, {})
    retired = {str(host): inner_address(known, network, host) for host in topology["groups"]["retired"]}
    return retired | {str(host): str(topology["nodes"][host]["address"]) for host in topology["overlay"]["hosts"]}


def topologies(
    hostvars: Mapping[str, Any], groups: Mapping[str, Sequence[str]], hosts: Sequence[str] = ()
) -> list[dict[str, Any]]:
    """Return those of the clusters that have some of the hosts, or else all."""
    written, wanted = as_written(hostvars), set(hosts)
    try:
        built = build_all(groups, lambda own: inventory(hostvars, own, written))
    except TopologyError as error:
        raise AnsibleFilterError(str(error)) from error
    return [one.as_dict() for one in [one for one in built if wanted.intersection(one.groups["all"])] or built]


@cache
def resolve(name: str) -> str:
    """Resolve a name on the controller, preferring IPv4 and ignoring loopback addresses."""
    try:
        answers = {str(answer[4][0]) for answer in socket.getaddrinfo(name, None)}
    except (OSError, UnicodeError):
        return ""
    found = [ipaddress.ip_address(answer) for answer in answers if "%" not in answer]
    usable = sorted((one for one in found if not one.is_loopback), key=lambda one: (one.version, int(one)))
    return str(usable[0]) if usable else ""


def untemplated(value: Any) -> Any:
    """As it is written, without what is encrypted: to touch that needs a password."""
    if isinstance(value, dict):
        return {key: untemplated(one) for key, one in value.items()}
    if isinstance(value, list):
        return [untemplated(one) for one in value]
    return value if isinstance(value, (str, int, float)) else None


def plain(value: Any) -> Any:
    """Free of Ansible's lazy containers; touching an undefined value raises its explanation."""
    if value is None or isinstance(value, (bool, int, float)):
        return value
    if isinstance(value, Mapping):
        return {str(key): plain(value[key]) for key in value}
    if isinstance(value, (list, tuple)):
        return [plain(item) for item in value]
    return str(value)
