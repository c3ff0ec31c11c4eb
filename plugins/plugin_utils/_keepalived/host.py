# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the role keepalived needs to know about one host, from the topology as plain data."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...module_utils._quarantine import DIRECTOR_FILE, WRITER_FILE
from ...module_utils._track_paths import STORAGE_UNHEALTHY, mute_file
from .._inventory import overlay_addresses
from .._topology.database.tier import ROUTER as DATABASE_ROUTER

Values = Mapping[str, Any]
# What routers track, and the key of the topology that defines it.
_TRACKED = {"scripts": "scripts", "processes": "track_processes", "files": "track_files"}


def describe(topology: Values, host: str, preempt: bool) -> dict[str, Any]:
    """Return the host's part in VRRP and IPVS. It holds no password: tasks loop over it.

    ``peers``, ``vips`` and what follows them are of the directors' routers.
    """
    routers = routers_of(topology, host)
    director = host in topology["groups"]["directors"]
    balancing = [one for one in routers if not one["own_hosts"]]
    preempting = [one for one in balancing if (preempt if one["preempt"] is None else one["preempt"])]
    servers = (server for service in topology["virtual_services"] for server in service["real_servers"])
    track_files = [topology["standby_file"], *dict.fromkeys(server["track_file"] for server in servers)]
    replicated = director and any(one["replicated"] for one in topology["nodes"][host]["mounts"])
    return {
        "director": director,
        "director_routers": [_router(one) for one in balancing],
        "own_routers": [_own_router(topology, one) for one in routers if one["own_hosts"]],
        "three_adverts": 3.5 * max((one["advert_int_s"] for one in routers), default=0),
        "defines": {key: _defined(topology, host, what) for what, key in _TRACKED.items()},
        "peers": [name for name in topology["groups"]["directors"] if director and name != host],
        "vips": _vips(*balancing),
        "preferred_vips": _vips(*(one for one in preempting if _by_priority(one)[0] == host)),
        "preempts": bool(preempting),
        "track_files": track_files if director else [],
        "storage_file": STORAGE_UNHEALTHY if replicated else "",
        "quarantine_files": dict(_quarantine_files(routers) if host in topology["quarantine"] else ()),
    }


def _quarantine_files(routers: Sequence[Values]) -> Iterator[tuple[str, str]]:
    """Yield routers, each with the track file that keeps this host from its VIPs."""
    for one in routers:
        if not one["own_hosts"] or one["name"] == DATABASE_ROUTER:
            yield one["name"], WRITER_FILE if one["own_hosts"] else DIRECTOR_FILE


def routers_of(topology: Values, host: str) -> list[Values]:
    return [one for one in topology["virtual_routers"] if host in one["members"]]


def _vips(*routers: Values) -> list[str]:
    return [vip.partition("/")[0] for router in routers for vip in router["vips"]]


def _by_priority(router: Values) -> list[str]:
    return sorted(router["members"], key=lambda name: -router["priorities"][name])


def _router(router: Values) -> dict[str, Any]:
    return {"name": router["name"], "hosts": _by_priority(router), "vips": _vips(router)}


def _own_router(topology: Values, router: Values) -> dict[str, Any]:
    """``settings`` changes with all that its hosts must agree on. Routers of a sync group have one master."""
    group = [name for one in topology["sync_groups"] if router["name"] in one["routers"] for name in one["routers"]]
    members = router["members"].values()
    agreed = [
        *(str(router[key]) for key in ("vrid", "version", "mode", "advert_int_s", "authentication")),
        *_vips(router),
        *(vip["address"] for vip in router["addresses"][1:] if vip["advertised"]),
        *sorted(f"{one['address']} {one['interface']}" for one in members),
        *sorted({peer["address"] for one in members for peer in one["peers"]}),
    ]
    return {
        **_router(router),
        "group_vips": _vips(*(one for one in topology["virtual_routers"] if one["name"] in group)),
        "settings": hashlib.sha256("\n".join(agreed).encode()).hexdigest(),
        "mute_file": mute_file(router["name"]),
    }


def _defined(topology: Values, host: str, what: str) -> list[Values]:
    """keepalived refuses a script that the host lacks. What no router tracks is the directors', for raw lines."""
    members = {one["name"]: one["members"] for one in topology["virtual_routers"]}
    trackers = [(one["track"], one["members"]) for one in topology["virtual_routers"]]
    trackers += [(one["track"], members[one["routers"][0]]) for one in topology["sync_groups"]]
    users: dict[str, set[str]] = {}
    for track, hosts in trackers:
        for one in track[what]:
            users.setdefault(one["name"], set()).update(hosts)
    directors = topology["groups"]["directors"]
    for name in _checked_files(topology) if what == "files" and users else ():
        users.setdefault(name, set()).update(directors)
    return [one for one in topology[_TRACKED[what]] if host in users.get(one["name"], directors)]


def _checked_files(topology: Values) -> Iterator[str]:
    for service in topology["virtual_services"]:
        for one in (service, *service["real_servers"]):
            yield from (check["track_file"] for check in one["checks"])


def readiness(states: Sequence[Values], host: str, peers: Sequence[str]) -> dict[str, Any]:
    """Return whether keepalived runs here, which services have a server, and the peers that could take over."""
    running = {state["item"]: set(state["stdout_lines"]) for state in states if state.get("rc") == 0}
    served = running.get(host, set()) - {"standby"}
    ready = [name for name, its in running.items() if name in peers and served <= its and "standby" not in its]
    return {"runs": host in running, "served": sorted(served), "ready": ready}


def vrid_errors(topology: Values, host: str, speakers: Sequence[Values]) -> Iterator[str]:
    for router in routers_of(topology, host):
        # IPv6 multicast comes from link-local addresses, which nobody has declared.
        if (router["mode"], router["family"]) == ("multicast", "ipv6"):
            continue
        ours = [one["address"] for one in (*router["members"].values(), *router["members"][host]["peers"])]
        same = [one for one in speakers if (one["family"], one["vrid"]) == (router["family"], router["vrid"])]
        if foreign := [one for one in same if one["source"] not in ours]:
            sources = ", ".join(dict.fromkeys(one["source"] for one in foreign))
            addresses = ", ".join(dict.fromkeys(address for one in foreign for address in one["addresses"]))
            yield (
                f"VRID {router['vrid']} of the virtual router {router['name']} is already in use on the network of"
                f" {host}, by {sources}, which is none of our {'hosts' if router['own_hosts'] else 'directors'}, for"
                f" {addresses}. The two routers would conflict. Set ha_web_vrid, or vrid of the router, to a free"
                " number, or stop the other router."
            )


def hosts_of(services: Sequence[Values], hostvars: Values, topology: Values) -> list[str]:
    """Return the hosts of the inventory that are destinations of these IPVS services."""
    addresses = {one["address"] for service in services for one in service["destinations"]}
    groups, inner = topology["groups"], overlay_addresses(hostvars, topology)
    return [
        host
        for host in (*groups.get("web", ()), *groups.get("servers", ()), *groups.get("retired", ()))
        if inner.get(host) in addresses
        or addresses & {hostvars[host].get(key, host) for key in ("ha_web_address", "ha_web_address6", "ansible_host")}
    ]
