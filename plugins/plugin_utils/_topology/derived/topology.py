# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Third stage: from a declaration without problems to what the roles need to know."""

from __future__ import annotations

from collections.abc import Sequence

from ....module_utils._track_paths import STANDBY
from ..declared.declaration import DEFAULT_STATUS_PORT, Declaration
from ..declared.services import DeclaredService
from ..model import Bounds, Director, Monitor, Peer, Topology, endpoint
from ..tiers import TIERS
from .entrances import entrances
from .handover import handover
from .nodes import all_nodes
from .openings import OpenPorts, openings
from .pages import pages
from .remarks import notes, warnings
from .routers import bfd_session, sync_daemon, sync_groups, virtual_router
from .services import virtual_service
from .summary import router_summary, summary


def derive(declared: Declaration, tiers: Sequence[OpenPorts]) -> Topology:
    routers = [virtual_router(declared, router) for router in declared.routers]
    balancing = [router for router in routers if not router.own_hosts]
    groups = sync_groups(declared)
    offered = [
        (virtual_service(declared, service, port, balancing), _spoken_to(declared, service))
        for service in declared.services
        for port in service.ports
    ]
    services = [service for service, _addresses in offered]
    cache_port = declared.eaccelerator_port
    watching = [declared.management_address(name) for name in declared.watchers()]
    bounds = Bounds(
        failover_s=max(router.failover_s for router in balancing),
        ejection_s=max((service.ejection_s for service in services), default=0.0),
        ejection_refused_s=max((service.ejection_refused_s for service in services), default=0.0),
    )
    topology = Topology(
        directors=_directors(declared),
        nodes={},
        virtual_routers=routers,
        virtual_services=services,
        pages=[page for service in services for page in pages(service)],
        sync_groups=groups,
        scripts=declared.scripts,
        track_processes=declared.processes,
        track_files=declared.files,
        standby_file=STANDBY,
        bfd=[bfd_session(declared, session) for session in declared.bfd],
        notify_fifo=declared.fifo,
        sync_daemon=sync_daemon(declared, balancing, groups),
        handover=handover(declared),
        lvs_timeouts=declared.lvs_timeouts,
        shares=[],
        eaccelerator_peers={
            name: endpoint(declared.addresses[name], cache_port) for name in declared.web if cache_port
        },
        monitor=Monitor(declared.monitored, declared.monitors, watching, declared.monitor_port),
        status_port=declared.status_port if declared.status_port >= 0 else declared.free_port(DEFAULT_STATUS_PORT),
        failover_mail=declared.mail,
        raw=declared.raw,
        blocks=declared.blocks,
        bounds=bounds,
        summary=[
            *summary(declared, services, balancing),
            *router_summary(declared, [one for one in routers if one.own_hosts or not services]),
            *(f"note: {words}" for words in notes(declared)),
        ],
        warnings=list(warnings(declared)),
        tiers=list(TIERS.values()),
        groups=_groups(declared),
        applications=dict(entrances(declared, offered)),
        users_of_pools=[one.name for one in declared.applications if not one.uid],
        overlay=declared.overlay,
    )
    # What a node must know follows from all the rest.
    topology.nodes.update(all_nodes(declared, topology, offered, openings(declared, topology, offered, tiers)))
    return topology


def _spoken_to(declared: Declaration, service: DeclaredService) -> list[str]:
    """The addresses of its clients' packets; those that a mark chooses come for its router's."""
    router = declared.router_of(service)
    if service.addresses() or router is None:
        return service.addresses()
    return [vip.bare for vip in declared.vips(router) if vip.bare not in declared.nat_gateways]


def _directors(declared: Declaration) -> list[Director]:
    return [
        Director(
            name=name,
            address=declared.addresses[name],
            priority=declared.priorities[name],
            peers=[Peer(peer, declared.addresses[peer]) for peer in declared.directors if peer != name],
        )
        for name in declared.directors
    ]


def _groups(declared: Declaration) -> dict[str, list[str]]:
    tiers = {**declared.tiers(), "retired": declared.retired}
    own = dict.fromkeys([*(host for hosts in tiers.values() for host in hosts), *declared.addresses])
    return {"all": list(own), **tiers, "outside": declared.outside}
