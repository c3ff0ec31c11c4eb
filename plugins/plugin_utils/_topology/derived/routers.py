# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Virtual routers as each of their hosts runs them, with their groups and what they watch."""

from __future__ import annotations

from dataclasses import replace

from ..declared.declaration import Declaration
from ..declared.routers import DeclaredRouter
from ..declared.tracking import DeclaredBfd, DeclaredTracking
from ..model import (
    Bfd,
    Member,
    Notify,
    Peer,
    RouterSettings,
    SyncDaemon,
    SyncGroup,
    Track,
    Tracking,
    Vip,
    VirtualRouter,
    family,
    settings_of,
)

# Families of virtual routers that nobody declared, which belong together.
DEFAULT_SYNC_GROUP = "ha_web"


def virtual_router(declared: Declaration, router: DeclaredRouter) -> VirtualRouter:
    ranks = declared.ranks(router)
    vips = _advertised_first(declared.vips(router), router)
    senders = {name: declared.sender(router, name) for name in router.hosts}
    return VirtualRouter(
        **settings_of(router, RouterSettings),
        vips=[vip.address for vip in vips],
        priorities=ranks,
        failover_s=_failover_s(ranks, router),
        family=router.family,
        members={
            name: Member(
                address=senders[name],
                interface=router.interfaces.get(name, ""),
                priority=ranks[name],
                peers=[
                    *(Peer(peer, senders[peer]) for peer in router.hosts if peer != name),
                    *(Peer("not of this inventory", address) for address in router.peers),
                ],
            )
            for name in router.hosts
        },
        addresses=vips,
        track=_tracking(declared, router.track),
    )


def _advertised_first(vips: list[Vip], router: DeclaredRouter) -> list[Vip]:
    """Adverts list those that say so, in their order; or else the first."""
    advertised = [vip for vip in router.listed().values() if vip.advertised]
    if not advertised:
        return [replace(vip, advertised=vip is vips[0]) for vip in vips]
    return [*advertised, *(vip for vip in vips if not vip.advertised)]


def _failover_s(ranks: dict[str, int], router: DeclaredRouter) -> float:
    """The lost adverts and the skew of the backup that is first to notice (RFC 5798, 6.1)."""
    by_rank = sorted(ranks.values(), reverse=True)
    first_backup = by_rank[min(1, len(by_rank) - 1)]
    return round((router.down_timer_adverts + (256 - first_backup) / 256) * router.advert_int_s, 4)


def _tracking(declared: Declaration, wanted: DeclaredTracking) -> Tracking:
    """With weights stated, which otherwise are those of the definitions."""
    usual = {(what, one.name): one.weight for what, defined in declared.trackable().items() for one in defined}
    found = {
        what: [Track(name, usual.get((what, name), 0) if weight is None else weight) for name, weight in tracked]
        for what, tracked in wanted.items()
    }
    return Tracking(**found)


def sync_groups(declared: Declaration) -> list[SyncGroup]:
    """Declared ones; else routers of both families that nobody declared stay on one director.

    The daemon that synchronises connections follows one router: were the other elsewhere, its connections
    would not be known to the director that takes over.
    """
    groups = [
        SyncGroup(group.name, group.routers, _tracking(declared, group.track), group.notify, group.raw)
        for group in declared.sync_groups
    ]
    names = [router.name for router in declared.director_routers]
    if len(names) > 1 and not declared.routers_declared and not any(set(names) & set(one.routers) for one in groups):
        groups.append(SyncGroup(DEFAULT_SYNC_GROUP, names, Tracking(), Notify(), []))
    return groups


def sync_daemon(declared: Declaration, routers: list[VirtualRouter], groups: list[SyncGroup]) -> SyncDaemon:
    """It follows the router all others stay with; where they part, every director both sends and receives.

    So does every entrance of an overlay.
    """
    together = len(routers) == 1 or any(set(group.routers) == {one.name for one in routers} for group in groups)
    return replace(declared.sync_daemon, router=routers[0].name if together and not declared.overlay.network else "")


def bfd_session(declared: Declaration, session: DeclaredBfd) -> Bfd:
    sources = {
        name: session.sources.get(name) or declared.address(name, family(neighbor))
        for name, neighbor in session.neighbors.items()
    }
    return replace(Bfd(**settings_of(session, Bfd)), sources=sources)


def sending_addresses(declared: Declaration, host: str, routers: list[VirtualRouter], bfd: list[Bfd]) -> list[str]:
    """All that a host is declared to send from."""
    known = [
        *declared.addresses_of(host),
        *(router.members[host].address for router in routers if host in router.members),
        *(session.sources.get(host, "") for session in bfd),
    ]
    return list(dict.fromkeys(filter(None, known)))
