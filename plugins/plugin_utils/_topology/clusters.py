# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which hosts of an inventory form a cluster."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import combinations
from typing import Any

from ...module_utils._problems import Problem
from .._fields import ip, quote, with_port
from .._vault import undecryptable
from .declared.fields import names
from .declared.inventory import Inventory, UnreadableError
from .declared.networks import likely_neighbours
from .model import Topology, TopologyError
from .tiers import INVENTORY_GROUPS

NAME = "ha_web_cluster"
_ADDRESSED = ("ha_web_vip", "ha_web_virtual_services", "ha_web_virtual_routers")
_OUTRIGHT = f"If they are of different clusters, set {NAME} in a group for each."
Groups = Mapping[str, Sequence[str]]


def clusters(inventory: Inventory) -> dict[str, Groups]:
    """Return the inventory's groups as each cluster sees them, by its name. An only one has no name.

    Hosts that belong to none are seen by all, as any may name them.
    """
    directors = inventory.groups.get("directors", ())
    for variable in (NAME, *_ADDRESSED):
        known = list(dict.fromkeys(filter(None, (_label(inventory, host, variable) for host in directors))))
        if variable == NAME or len(known) > 1:
            labels = {host: _label(inventory, host, variable) for host in inventory.groups.get("all", ())}
            problems = list(_strays(inventory.groups, variable, labels, known))
            if problems:
                raise TopologyError(problems)
            if len(known) > 1:
                others = {name: set(known) - {name} for name in known}
                return {
                    name: {
                        group: [host for host in hosts if labels[host] not in others[name]]
                        for group, hosts in inventory.groups.items()
                    }
                    for name in known
                }
            if known and all(labels[host] for host in directors):
                break
    return {"": inventory.groups}


def _label(inventory: Inventory, host: str, variable: str) -> str:
    """What a variable says of the host's cluster: its name, or its first address."""
    try:
        value: Any = inventory.read(host, variable)
    except UnreadableError as error:
        if variable != NAME:
            return ""  # reported when the cluster is read
        problem = Problem(NAME, f"its template fails on {host}: {error}", "Write the name itself.")
        raise TopologyError([undecryptable(NAME, str(error)) or problem]) from error
    if variable == NAME:
        return "" if value is None else str(value).strip().lower()
    return min(filter(None, _addresses(value)), default="")


def _addresses(value: Any) -> Iterator[str]:
    if isinstance(value, dict):
        value = [value.get(key) for key in ("address", "endpoints", "vips")]
    if isinstance(value, list):
        for one in value:
            yield from _addresses(one)
    else:
        yield ip(str(with_port(value)[0]).partition("/")[0])


def _strays(groups: Groups, variable: str, labels: Mapping[str, str], known: Sequence[str]) -> Iterator[Problem]:
    strays: dict[str, list[str]] = {}
    for host in dict.fromkeys(host for tier in (*INVENTORY_GROUPS, "retired") for host in groups.get(tier, ())):
        if labels[host] not in known and (len(known) > 1 or (known and labels[host])):
            strays.setdefault(labels[host], []).append(host)
    has = "; ".join(f"{names([one for one in groups['directors'] if labels[one] == name])}: {name}" for name in known)
    for label, hosts in strays.items():
        what = f"{variable} says {quote(label)}, as on no director" if label else f"{variable} is not set"
        yield Problem(
            names(hosts),
            f"in no cluster, because {what} ({has}).",
            f"Set {variable} once for each cluster, in a group that has all its hosts. For one cluster, that is all.",
        )


def overlaps(topologies: Sequence[Topology]) -> Iterator[Problem]:
    """Each cluster writes a host's files, and answers for an address, as if it were alone."""
    hosts: dict[str, list[str]] = {}
    addresses: dict[str, list[str]] = {}
    for topology in topologies:
        for host in topology.nodes:
            hosts.setdefault(host, []).append(topology.cluster)
        vips = (vip.bare for one in topology.virtual_routers for vip in one.addresses)
        for vip in topology.overlay.entrances or dict.fromkeys(vips):
            addresses.setdefault(vip, []).append(topology.cluster)
    for found, remedy in (
        (hosts, f"Set its {NAME} or ha_web_vip to that of one. The other can name it by {{address: ...}}."),
        (addresses, "Give each cluster its own addresses, in the variables of its group."),
    ):
        for item, users in found.items():
            if len(users) > 1:
                yield Problem(item, f"belongs to the clusters {names(users)}.", remedy)


def without_web(cluster: str) -> Problem:
    """Mostly nobody has meant two clusters."""
    return Problem(
        cluster,
        "its directors have other addresses or another name of their cluster than all web servers.",
        "For one cluster, set ha_web_vip once, for the group all; further VIPs belong in ha_web_virtual_services. "
        "For two, give each its web servers, in a group with its directors.",
    )


def doubts(topologies: Sequence[Topology], inventory: Callable[[], Inventory]) -> Iterator[str]:
    """Yield warnings. Each call of ``inventory`` gives one that has computed nothing yet."""
    for topology in topologies:
        yield from (f"cluster {topology.cluster}, {one}" if topology.cluster else one for one in topology.warnings)
        yield from _merged({name: inventory() for name in topology.groups["directors"]})
        yield from _unheard(topology, inventory())
    for one, other in combinations([one for one in topologies if not one.overlay.network], 2):
        same = {router.vrid for router in one.virtual_routers} & {router.vrid for router in other.virtual_routers}
        if same and likely_neighbours(one.directors[0].address, other.directors[0].address):
            yield (
                f"The clusters {one.cluster} and {other.cluster} seem to share a network, and both have the VRID "
                f"{min(same)}. Give each its own ha_web_vrid."
            )


def _merged(directors: Mapping[str, Inventory]) -> Iterator[str]:
    """Of directors that are one cluster, though each by itself would see another."""
    seen: dict[str, dict[str, Any]] = {name: {} for name in directors}
    for name, inventory in directors.items():
        for variable in (NAME, *_ADDRESSED, "ha_web_sync_daemon", "ha_web_sync_groups", "ha_web_scripts", "ha_web_bfd"):
            with suppress(UnreadableError):
                if (value := inventory.read(name, variable)) is not None:
                    seen[name][variable] = value
    (first, ours), *others = seen.items()
    for name, theirs in others:
        for variable in (one for one in ours if one != NAME and theirs.get(one, ours[one]) != ours[one]):
            yield (
                f"{variable}: its templates give {first} and {name} different values, and those of {first} hold for "
                f"both. {_OUTRIGHT} Otherwise write what differs by director: interface: {{{first}: ..., {name}: ...}}."
            )
        if apart := [one for one in (NAME, *_ADDRESSED) if (one in ours) != (one in theirs)]:
            yield (
                f"{names(apart)}: set for only one of {first} and {name}, and holds for both. {_OUTRIGHT} "
                "Otherwise set it for the group all."
            )


def _unheard(topology: Topology, inventory: Inventory) -> Iterator[str]:
    variable = "ha_web_virtual_services"
    if topology.cluster or any(
        inventory.has(host, variable) for tier in INVENTORY_GROUPS for host in topology.groups[tier]
    ):
        return
    if hosts := [host for host in inventory.groups["all"] if inventory.has(host, variable)]:
        yield f"{variable} is set only for {names(hosts)}, where it is not read. Set it for the group all."
