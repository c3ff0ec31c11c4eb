# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Defaults of services and virtual routers that differ in an overlay."""

from __future__ import annotations

from dataclasses import replace

from ..._fields import named
from ..database.tier import ROUTER as DATABASE_ROUTER
from ..declared.checks import DEFAULT_CHECK
from ..declared.declaration import Declaration
from ..declared.inventory import Inventory, Reader

# Virtual machines pause.
_CHECK = replace(DEFAULT_CHECK, timeout=3.0)
# An entrance does not always learn that another's connection has ended, and wlc would count it for 15 minutes.
_SCHEDULER = "wrr"
# keepalived uses it anyway while it has no peer, and drops its VIPs for a change to unicast.
_MODE = "multicast"


def apply(inventory: Inventory, declared: Declaration) -> None:
    written = Reader(inventory).shared("ha_web_virtual_services", list(declared.addresses))
    declared.services = [
        replace(
            one,
            checks=[_CHECK] if one.default_check else one.checks,
            scheduler=one.scheduler if named(written, one.name).get("scheduler") else _SCHEDULER,
        )
        for one in declared.services
    ]
    ours = {DATABASE_ROUTER, *(one.name for one in declared.director_routers if not declared.routers_declared)}
    declared.routers = [replace(one, mode=_MODE) if one.name in ours else one for one in declared.routers]
