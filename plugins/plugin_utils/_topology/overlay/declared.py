# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the inventory says of the overlay, and what the overlay says in the inventory's place."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from ipaddress import IPv4Network
from typing import Any

from ..._fields import PORTS, Entry, address_remedy, ip, quote, whole
from ..._floating_address import declaration as floating
from ..database.declared import VIP as DATABASE_VIP
from ..declared.declaration import Declaration
from ..declared.fields import names
from ..declared.inventory import Inventory, Reader, UnreadableError
from ..model import Overlay, OverlayHost
from ..tiers import INVENTORY_GROUPS
from . import addresses

VARIABLE, NUMBER, PUBLIC, ANCHOR = (
    "ha_web_overlay",
    "ha_web_overlay_number",
    "ha_web_public_address",
    "ha_web_anchor_address",
)
_PORT = 51820
# Virtual machines pause.
_ADVERT_INTERVAL = 1
_CHOSEN = "the overlay chooses its own addresses."
# By variable: why it does not go with the overlay, and the remedy.
_REPLACED = {
    "ha_web_vip": (_CHOSEN, f"Remove it. An address that your provider moves belongs in {floating.VARIABLE}."),
    "ha_web_address6": ("the overlay takes no visitors over IPv6.", "Remove it, and the site's AAAA records."),
    "ha_web_management_address": ("metrics would leave the encrypted network.", "Remove it."),
    "keepalived_interface": ("the overlay has its own interface.", "Remove it."),
}


def read(reader: Reader) -> Overlay:
    """Return it without its hosts; empty if it is off."""
    groups = reader.inventory.groups
    hosts = list(dict.fromkeys(host for group in (*INVENTORY_GROUPS, "database") for host in groups.get(group, ())))
    value, address = reader.shared(VARIABLE, hosts), reader.shared(floating.VARIABLE, hosts)
    # What is neither true nor false is reported, and a missing VIP would be a second error.
    on = isinstance(value, dict) or Entry(reader.found, VARIABLE, {"": value}, [""]).boolean("", value is not None)
    if not on:
        if address:
            reader.found.add(floating.VARIABLE, "needs the overlay.", f"Set {VARIABLE}: true in place of the VIPs.")
        return Overlay()
    for variable, (reason, remedy) in _REPLACED.items():
        if any(reader.inventory.has(host, variable) for host in hosts):
            reader.found.add(variable, f"is set beside {VARIABLE}, and {reason}", remedy)
    if ip(reader.shared(DATABASE_VIP, hosts)):
        reader.found.add(DATABASE_VIP, f"is set beside {VARIABLE}, and {_CHOSEN}", "Remove it.")
    entry = Entry(reader.found, VARIABLE, value if isinstance(value, dict) else {}, ("network", "port"))
    network, moved = _network(entry), floating.read(reader.found, address)
    return Overlay(
        network=str(network),
        vip=str(network[addresses.VIP]),
        port=entry.integer("port", PORTS, _PORT),
        floating_address=moved.get("address", ""),
        provider=moved.get("provider", ""),
    )


def _network(entry: Entry) -> IPv4Network:
    written = entry.get("network", addresses.DEFAULT_NETWORK)
    with suppress(ValueError):
        network = IPv4Network(str(written).strip())
        usable = not (network.is_global or network.is_loopback or network.is_link_local or network.is_reserved)
        if usable and network.prefixlen <= addresses.DEFAULT_NETWORK.prefixlen:
            return next(network.subnets(new_prefix=addresses.DEFAULT_NETWORK.prefixlen))
    entry.problem(f"network {quote(written)} is no private IPv4 network of /19 or larger.", "Write 172.29.0.0/19.")
    return addresses.DEFAULT_NETWORK


def _number(inventory: Inventory, host: str) -> int:
    with suppress(UnreadableError):
        stated = whole(inventory.read(host, NUMBER)) or 0
        if addresses.HOST_NUMBERS[0] <= stated <= addresses.HOST_NUMBERS[1]:
            return stated
    return addresses.number_of(host)


def inner_address(inventory: Inventory, network: str, host: str) -> str:
    return str(IPv4Network(network)[_number(inventory, host)])


def inside(inventory: Inventory, overlay: Overlay) -> Inventory:
    """Return the inventory of the same hosts on one layer 2 network, which is all that the tiers know of."""
    if not overlay.network:
        return inventory
    network = IPv4Network(overlay.network)
    fixed = {**dict.fromkeys(_REPLACED), "ha_web_vip": overlay.vip}
    defaults = {
        "ha_web_advert_interval": _ADVERT_INTERVAL,
        DATABASE_VIP: str(network[addresses.DATABASE_VIP]) if inventory.groups.get("database") else None,
    }

    def value_of(host: str, variable: str) -> Any:
        if variable == "ha_web_address":
            return f"{inner_address(inventory, overlay.network, host)}/{addresses.PREFIX}"
        if variable in fixed:
            return fixed[variable]
        return defaults[variable] if variable in unset else inventory.read(host, variable)

    unset = [one for one in defaults if not any(inventory.has(host, one) for host in inventory.groups["all"])]
    return replace(inventory, read=value_of)


def read_hosts(reader: Reader, declared: Declaration) -> None:
    """``reader`` has the inventory as it is written."""
    overlay, found = declared.overlay, reader.found
    for host in (one for one in declared.tiers_by_host() if one in declared.addresses):
        found.integer(host, NUMBER, reader.own(host, NUMBER), addresses.HOST_NUMBERS, 0)
        private, public, anchor = (_stated(reader, host, one) for one in ("ha_web_address", PUBLIC, ANCHOR))
        public = public or _ipv4(reader, reader.own(host, "ansible_host") or host) or private
        number = _number(reader.inventory, host)
        tunnel = addresses.tunnel_address(IPv4Network(overlay.network), number)
        overlay.hosts[host] = OverlayHost(number, tunnel, private or public, public, anchor)
    told = {one.item for one in found.found}
    if unknown := [host for host, one in overlay.hosts.items() if not one.public_address and host not in told]:
        found.add(names(unknown), "no IPv4 address is known.", f"Set {PUBLIC} to the address that visitors reach.")


def _ipv4(reader: Reader, value: Any) -> str:
    address = ip(value) or (reader.inventory.resolve(value) if isinstance(value, str) and value[:1].isalpha() else "")
    return "" if ":" in address or address.startswith("127.") else address


def _stated(reader: Reader, host: str, variable: str) -> str:
    value = reader.own(host, variable)
    if not (address := _ipv4(reader, value)) and value is not None:
        remedy = "The overlay runs over IPv4: write the host's address." if ip(value) else address_remedy(value)
        reader.found.add(host, f"{variable} {quote(value)} is not an IPv4 address that others reach.", remedy)
    return address
