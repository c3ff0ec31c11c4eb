# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From the inventory to the normalised topology of each cluster, or to all that is wrong with it."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from .clusters import Groups, clusters, overlaps, without_web
from .declared.carriers import Carriers
from .declared.inventory import Inventory, declare
from .derived.topology import derive
from .model import Topology, TopologyError
from .rules.validation import validate


def build(inventory: Inventory) -> Topology:
    """Return the topology of an inventory that is one cluster."""
    declared, problems = declare(inventory)
    carriers = Carriers(declared)
    problems += validate(declared, carriers)
    if problems:
        raise TopologyError(problems)
    return derive(declared, carriers)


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
