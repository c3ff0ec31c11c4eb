# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From the inventory to the normalised topology of each cluster, or to all that is wrong with it."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from . import backup, mail, quarantine, releases, scheduler, updates
from .clusters import Groups, clusters, overlaps, without_web
from .database import tier as database
from .declared.inventory import Inventory, Reader
from .derived.single_points import single_points
from .derived.topology import derive
from .model import Topology, TopologyError
from .overlay import declared as declared_overlay
from .overlay import defaults as overlay_defaults
from .overlay import tier as overlay
from .rules.validation import validate
from .storage import tier as storage

# The tiers that have a package of their own. Directors and web servers are the topology itself.
_PACKAGES = (storage, database)


def build(inventory: Inventory) -> Topology:
    """Return the topology of an inventory that is one cluster."""
    as_written = Reader(inventory)
    network = declared_overlay.read(as_written)
    reader = Reader(declared_overlay.inside(inventory, network))
    stages = [
        scheduler.read,
        backup.read_tasks,
        *(tier.read for tier in _PACKAGES),
        backup.read_contents,
        quarantine.read,
        mail.read,
        updates.read,
    ]
    declared = reader.declaration(stages)
    if network.network:
        declared.overlay = network
        declared_overlay.read_hosts(as_written, declared)
        overlay_defaults.apply(inventory, declared)
    packages = (*_PACKAGES, overlay)
    if problems := as_written.problems() + reader.problems() + validate(declared, [tier.RULES for tier in packages]):
        raise TopologyError(problems)
    topology = derive(declared, [tier.open_ports for tier in (*packages, quarantine, releases)])
    for tier in packages:
        tier.derive(topology, declared)
    scheduler.derive(topology, declared)
    backup.derive(topology, declared)
    quarantine.derive(topology, declared)
    releases.derive(topology, declared)
    mail.derive(topology, declared)
    topology.single_points.update(single_points(declared))
    topology.summary.extend(f"single point of failure: {words}" for words in topology.single_points.values())
    updates.derive(topology, declared)
    return topology


def build_all(groups: Groups, inventory: Callable[[Groups], Inventory]) -> list[Topology]:
    """Each cluster gets an inventory of its own: templates that clusters share give each its own values."""
    whole = inventory(groups)
    found = clusters(whole)
    if len(found) == 1:
        return [build(whole)]
    built, problems = [], []
    for name, own in found.items():
        elsewhere = sorted(set(groups["all"]) - set(own["all"]))
        try:
            built.append(replace(build(replace(inventory(own), elsewhere=elsewhere)), cluster=name))
        except TopologyError as error:
            where = f"cluster {name} ({', '.join(own['directors'])})"
            for one in error.problems:
                alone = one.item == "group web" and groups.get("web")
                problems.append(without_web(where) if alone else one._replace(item=f"{where}, {one.item}"))
    problems += overlaps(built)
    if problems:
        raise TopologyError(problems)
    return built
