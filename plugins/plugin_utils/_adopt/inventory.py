# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An inventory from the configuration of directors that were set up by hand: keepalived's, or ldirectord's.

What has no word in the inventory goes into lines that keepalived.conf gets as they are.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from .._fields import masked
from .._inventory import plain
from .._keepalived.parser import Statement
from .._topology.build import build
from .._topology.declared.inventory import Inventory
from .._topology.model import TopologyError
from . import ldirectord
from .block import Block, lines, top_level, within
from .routers import routers, scripts, sync_groups
from .services import services

# The role writes them itself, or they are of no use with it.
_OWN_GLOBALS = (
    *("router_id", "enable_script_security", "script_user", "vrrp_version", "lvs_sync_daemon", "smtp_connect_timeout"),
    *(
        "vrrp_garp_master_delay",
        "vrrp_garp_master_refresh",
        "vrrp_garp_lower_prio_delay",
        "vrrp_garp_lower_prio_repeat",
        "vrrp_higher_prio_send_advert",
    ),
    *("vrrp_priority", "checker_priority", "vrrp_no_swap", "checker_no_swap", "notification_email_from"),
)
_READ = ("global_defs", "vrrp_instance", "vrrp_sync_group", "vrrp_script", "virtual_server", "virtual_server_group")


class Adopted(NamedTuple):
    """The inventory, and in words what could not be carried over."""

    inventory: dict[str, Any]
    left: list[str]


def adopt(configurations: Mapping[str, str], addresses: Mapping[str, Sequence[str]]) -> Adopted:
    """Return the inventory of directors with these configurations, and with an address of each family, by name."""
    left: list[str] = []
    first, text = next(iter(configurations.items()))
    if ldirectord.is_ldirectord(text):
        variables: dict[str, Any] = {"ha_web_virtual_services": list(ldirectord.services(first, text, left))}
    else:
        files = {name: _readable(name, text, left) for name, text in configurations.items()}
        found, speak = routers(files, left)
        addresses = {name: [*([speak[name]] if name in speak else []), *addresses.get(name, [])] for name in files}
        variables = {
            "ha_web_virtual_routers": found,
            "ha_web_sync_groups": sync_groups(files[first], left),
            "ha_web_scripts": scripts(files[first]),
            "ha_web_virtual_services": list(services(files[first], left)),
            **_globals(files[first]),
            "ha_web_keepalived_blocks": [
                line for one in files[first] if one.keyword not in _READ for line in lines(one)
            ],
        }
    six = any(":" in str(one.get("address") or one.get("endpoints")) for one in variables["ha_web_virtual_services"])
    hosts = {name: _host(addresses.get(name, []), six) for name in configurations}
    inventory = {
        "all": {
            "vars": {name: value for name, value in variables.items() if value},
            # The web servers stay as they are: services name them by their addresses.
            "children": {"directors": {"hosts": hosts}, "web": {"hosts": {}}},
        }
    }
    if not variables["ha_web_virtual_services"]:
        problems = ["there is no virtual_server: declare the VIPs' services in ha_web_virtual_services"]
    else:
        problems = _problems(inventory)
    return Adopted(inventory, [*map(masked, left), *problems])


def adopted(configurations: Mapping[str, str], addresses: Mapping[str, Sequence[str]] | None = None) -> dict[str, Any]:
    """The public filter."""
    return adopt(plain(configurations), plain(addresses or {}))._asdict()


def _host(addresses: Sequence[str], six: bool) -> dict[str, str]:
    """Return its variables: the first address, and beside one of IPv4 one of IPv6 where services are of it."""
    found = {"ha_web_address": addresses[0]} if addresses else {}
    second = [one for one in addresses[1:] if six and ":" in one and ":" not in addresses[0]]
    return {**found, **({"ha_web_address6": second[0]} if second else {})}


def _readable(name: str, text: str, left: list[str]) -> list[Statement]:
    """Return a file's blocks, without those that another file or a parameter tells."""
    blocks = top_level(name, text)
    elsewhere = [one for one in blocks if one.keyword.startswith("include") or "$" in "".join(lines(one))]
    left += [
        f"{name}, line {one.where.rpartition(':')[2]}: {one.text} depends on an include or a parameter"
        for one in elsewhere
    ]
    return [one for one in blocks if one not in elsewhere]


def _globals(blocks: Sequence[Statement]) -> dict[str, Any]:
    block = Block(within(blocks, "global_defs"))
    block.take(*_OWN_GLOBALS)
    variables: dict[str, Any] = {}
    receivers = [one.keyword for one in block.inside("notification_email")]
    relay = block.words("smtp_server")
    if receivers and any(one.named("smtp_alert") for one in blocks):
        server = {"relay": relay[0], **({"port": int(relay[1])} if relay[1:] else {})} if relay else {}
        variables["ha_web_failover_mail"] = {"to": receivers, **server}
    timeouts = block.words("lvs_timeouts")
    if timeouts:
        variables["ha_web_lvs_timeouts"] = {name: int(value) for name, value in zip(timeouts[::2], timeouts[1::2])}
    return {**variables, "ha_web_keepalived_raw": block.raw().get("raw")}


def _problems(inventory: Mapping[str, Any]) -> list[str]:
    """Return what site.yml would refuse."""
    everywhere, hosts = inventory["all"]["vars"], inventory["all"]["children"]["directors"]["hosts"]
    read = Inventory(
        groups={"all": list(hosts), "directors": list(hosts)},
        read=lambda host, variable: hosts[host].get(variable, everywhere.get(variable)),
    )
    try:
        build(read)
    except TopologyError as error:
        return [f"{one.item}: {one.message} {one.remedy}" for one in error.problems]
    return []
