# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether web servers have scheduled tasks or workers, and how they agree on who runs a task."""

from __future__ import annotations

import hashlib
from typing import Any

from .._fields import quote
from .._scheduler import declaration
from .declared.declaration import Declaration
from .declared.fields import names
from .declared.inventory import Reader
from .model import Topology

SERVER = "ha_web_task_server"


def read(reader: Reader, declared: Declaration) -> None:
    """Before the database, which then has a user for them."""
    own = declaration.tasks(reader.found, declaration.VARIABLE, reader.shared(declaration.VARIABLE), with_user=True)
    if own and not declared.web:
        reader.found.add(
            declaration.VARIABLE, "web servers run them, and there is none.", "Put a host into the group web."
        )
    if own and (without := [one for one in declared.web if not reader.inventory.has(one, declaration.VARIABLE)]):
        reader.found.add(declaration.VARIABLE, f"is not set for {names(without)}.", "Set it for the group web, or all.")
    declared.tasks += [
        *own,
        *({**task, "application": one.name} for one in declared.applications for task in one.tasks),
    ]
    server: Any = reader.shared(SERVER)
    if server is not None and server not in declared.web:
        reader.found.add(SERVER, f"{quote(server)} is not a host of the group web.", "Name one, as the inventory does.")
    declared.task_server = server or next(iter(declared.web), "")


def derive(topology: Topology, declared: Declaration) -> None:
    if not declared.scheduled:
        return
    scheduler = topology.scheduler
    scheduler.version = hashlib.sha256(ascii(declared.tasks).encode()).hexdigest()[:8]
    scheduler.server = "" if declared.database.members else declared.task_server
    if scheduler.server and any(task["servers"] == "one" for task in declared.tasks):
        topology.summary.append(
            f"note: only {scheduler.server} runs scheduled tasks. Without the cluster's database no server stands in."
        )
