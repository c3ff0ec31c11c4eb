# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Rules of the Graphic Monitor: management addresses, and the ports of its page and figures."""

from __future__ import annotations

from collections.abc import Iterator

from ....module_utils._problems import Problem
from ..declared.declaration import DEFAULT_MONITOR_PORT, DEFAULT_STATUS_PORT, Declaration
from ..declared.fields import names
from ..model import Handover
from ..tiers import TIERS, exporters
from .findings import shared_values

_EXPORTERS = {port: f"the {name} exporter" for name, port in exporters(TIERS).items()}


def management_addresses_differ(declared: Declaration) -> Iterator[Problem]:
    held = declared.management.items()
    remedy = "Give each host its own ha_web_management_address."
    for address, holders in shared_values(held):
        yield Problem(names(holders), f"have the same ha_web_management_address {address}.", remedy)
    vips = {*declared.service_addresses(), *(vip.bare for router in declared.routers for vip in router.vips)}
    for name, address in held:
        others = [other for other in declared.addresses if other != name and address in declared.addresses_of(other)]
        if others:
            yield Problem(name, f"ha_web_management_address {address} is the address of {others[0]}.", remedy)
        elif address in vips:
            yield Problem(
                name,
                f"ha_web_management_address {address} is a VIP, which moves between the directors.",
                "Write an address that the host always has.",
            )


def monitor_has_a_port_of_its_own(declared: Declaration) -> Iterator[Problem]:
    if not declared.monitored:
        return
    port, item = declared.monitor_port, "ha_web_monitor_port"
    remedy = f"Choose a free one, such as {declared.free_port(DEFAULT_MONITOR_PORT)}, or set ha_web_monitor: false."
    if port in _EXPORTERS:
        yield Problem(item, f"{port} is the port of {_EXPORTERS[port]}.", remedy)
    if port == declared.eaccelerator_port:
        yield Problem(item, f"{port} is ha_web_eaccelerator_port.", remedy)
    for service in declared.services:
        if port in service.ports and service.protocol == "tcp" and service.addresses():
            yield Problem(item, f"{port} is a port of {service.item}, on the VIPs too.", remedy)


def exporters_have_ports_of_their_own(declared: Declaration) -> Iterator[Problem]:
    """On web servers, where a service or the control page may listen at every address."""
    if not declared.monitored:
        return
    remedy = "Choose another, or set ha_web_monitor: false."
    for port, what in _EXPORTERS.items():
        if port == declared.eaccelerator_port:
            yield Problem("ha_web_eaccelerator_port", f"{port} is the port of {what}.", remedy)
        for service in declared.services:
            if port in service.ports and service.protocol == "tcp":
                yield Problem(service.item, f"port {port} is that of {what} on web servers.", remedy)


def status_has_a_port_of_its_own(declared: Declaration) -> Iterator[Problem]:
    port = declared.status_port
    if port > 0 and (port != declared.free_port(port) or port in (*_EXPORTERS, Handover.port)):
        remedy = f"Choose a free one, such as {declared.free_port(DEFAULT_STATUS_PORT)}."
        yield Problem("ha_web_status_port", f"the cluster uses port {port} already.", remedy)
