# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Third stage: from a declaration without problems to what the roles need to know."""

from __future__ import annotations

from collections.abc import Sequence

from ....module_utils._track_paths import STANDBY
from ..declared.carriers import Carriers, bare
from ..declared.declaration import Declaration
from ..model import Bounds, Director, Monitor, Peer, Topology, endpoint
from ..tiers import TIERS
from .handover import handover
from .nodes import all_nodes
from .openings import OpenPorts, openings
from .pages import name_pages, pages
from .remarks import notes, warnings
from .routers import bfd_session, sending_addresses, sync_daemon, sync_groups, virtual_router
from .services import virtual_service
from .summary import router_summary, summary


def derive(declared: Declaration, carriers: Carriers, tiers: Sequence[OpenPorts]) -> Topology:
    routers = [virtual_router(declared, carriers, router) for router in declared.routers]
    balancing = [router for router in routers if not router.own_hosts]
    groups = sync_groups(declared)
    offers = [(service, port) for service in declared.services for port in service.ports]
    services = [name_pages(virtual_service(declared, carriers, service, port, balancing)) for service, port in offers]
    vips = {
        router.name: [address for vip in router.addresses if (address := bare(vip)) not in declared.nat_gateways]
        for router in routers
    }
    # The addresses of a service's clients' packets; those that a mark chooses come for its router's.
    spoken_to = [
        service.addresses() or vips.get(offered.router, []) for (service, _port), offered in zip(offers, services)
    ]
    offered = list(zip(services, spoken_to))
    bfd = [bfd_session(declared, session) for session in declared.bfd]
    daemon = sync_daemon(declared, balancing, groups)
    senders = {name: sending_addresses(declared, name, routers, bfd) for name in declared.addresses}
    directors = {name: sending_addresses(declared, name, balancing, bfd) for name in declared.directors}
    opened = openings(declared, directors, routers=routers, services=offered, bfd=bfd, daemon=daemon, tiers=tiers)
    cache_port = declared.eaccelerator_port
    watching = [declared.management_address(name) for name in declared.watchers()]
    bounds = Bounds(
        failover_s=max(router.failover_s for router in balancing),
        ejection_s=max(service.ejection_s for service in services),
        ejection_refused_s=max(service.ejection_refused_s for service in services),
    )
    return Topology(
        directors=_directors(declared),
        nodes=all_nodes(declared, senders, offered, opened),
        virtual_routers=routers,
        virtual_services=services,
        pages=[page for service in services for page in pages(service)],
        sync_groups=groups,
        scripts=declared.scripts,
        track_processes=declared.processes,
        track_files=declared.files,
        standby_file=STANDBY,
        bfd=bfd,
        notify_fifo=declared.fifo,
        sync_daemon=daemon,
        handover=handover(declared),
        lvs_timeouts=declared.lvs_timeouts,
        shares=[],
        eaccelerator_peers={
            name: endpoint(declared.addresses[name], cache_port) for name in declared.web if cache_port
        },
        monitor=Monitor(declared.monitored, declared.monitors, watching, declared.monitor_port),
        failover_mail=declared.mail,
        raw=declared.raw,
        blocks=declared.blocks,
        bounds=bounds,
        summary=[
            *summary(services, bounds),
            *router_summary(routers),
            *(f"note: {words}" for words in notes(declared)),
        ],
        warnings=list(warnings(declared)),
        tiers=list(TIERS.values()),
        groups=_groups(declared),
    )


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
