# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The state of the whole cluster, as pages get it, from what was scraped; nothing here asks anybody."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from . import pool, sites, storage, tasks
from .backups import backups
from .certificates import certificates
from .configuration import Configuration, Node, Service, Tier
from .database import UNITS, Database, database
from .figures import Figures
from .findings import findings, verdict
from .findings.causes import causes
from .findings.model import Situation
from .floating_address import floating_address
from .single_points import single_points
from .updates import updates
from .view import (
    MOUNT_LIMIT,
    NODE_PERIOD,
    NOTHING,
    TIER_PERIOD,
    Director,
    Scrapes,
    Seen,
    directors,
    exporters,
    latest,
    per_second,
    reach,
    units,
)


def state(configuration: Configuration, scrapes: Scrapes, now: float) -> dict[str, Any]:
    """Return the state, with what is wrong in it."""
    known = situation(configuration, scrapes, now)
    found = findings(known)
    by_cause = [one.shown() for one in causes(known, found)]
    return {
        **known.state,
        "findings": [one.shown() for one in found],
        "causes": by_cause,
        "verdict": verdict(known, by_cause),
        "single_points": single_points(known),
    }


def situation(configuration: Configuration, scrapes: Scrapes, now: float) -> Situation:
    """Return all that is known, before it is judged.

    Args:
        scrapes: by node and exporter; of Prometheus itself by "" and "prometheus".
        now: seconds since 1970.
    """
    found = directors(configuration, scrapes)
    masters = {pool.master_of(router.name, found) for router in configuration.routers}
    tables = pool.compared(found, masters.pop() if len(masters) == 1 else None)
    plain = configuration.plain_tiers()
    [web] = (tier for tier in configuration.tiers if tier.name == "web")
    answer: dict[str, Any] = {
        "at": now,
        "node": configuration.node,
        "version": configuration.version,
        # The nodes of every tier are under its name.
        **{
            tier.name: [_node(configuration, tier, node, scrapes) for node in configuration.group(tier.name)]
            for tier in plain
        },
        "tiers": [{"name": tier.name, "title": tier.title} for tier in plain],
        "directors": [_director(configuration, one, tables[one.name], scrapes) for one in found],
        "services": [_service(configuration, one, found) for one in configuration.services],
        "web": [_web(configuration, web, node, scrapes) for node in configuration.group("web")],
        "prometheus": "ok" if reach(scrapes.get(("", "prometheus"), NOTHING), TIER_PERIOD) == "ok" else "down",
    }
    cluster = database(configuration, scrapes)
    if cluster.members:
        answer["database_cluster"] = _database(configuration, cluster)
        # Nodes report a unit that takes long to start as stopped.
        for node in (one for one in answer["database"] if cluster.members[one["name"]].state == "joining"):
            node["units"] |= {name: "starting" for name in UNITS if node["units"].get(name) == "stopped"}
    replicas = storage.replicas(configuration, scrapes)
    for node in answer.get(storage.TIER, ()):
        node["replica"] = {key: getattr(replicas[node["name"]], key) for key in ("state", "pending", "room_bytes")}
    served = sites.sites(configuration, scrapes)
    answer["sites"] = [sites.shown(name, site) for name, site in served.items()]
    schedulers = tasks.servers(configuration, scrapes)
    answer |= {"tasks": tasks.tasks(schedulers), "workers": tasks.workers(schedulers)}
    answer["backups"] = backups(configuration, scrapes, now)
    answer["certificates"] = certificates(configuration, scrapes)
    answer["floating_address"] = floating_address(configuration, scrapes)
    answer["updates"] = updates(configuration, scrapes)
    return Situation(configuration, scrapes, found, cluster, replicas, served, answer)


def _database(configuration: Configuration, cluster: Database) -> dict[str, Any]:
    return {
        "vip": configuration.database_vip,
        "writers": cluster.writers,
        "votes": cluster.votes,
        "declared_votes": len(cluster.voters),
        "voters": {name: {"state": one.state, "lag": one.lag} for name, one in cluster.voters.items()},
    }


def _director(configuration: Configuration, one: Director, table: str, scrapes: Scrapes) -> dict[str, Any]:
    return {
        "name": one.name,
        "address": one.address,
        "reach": one.reach,
        "age": _round(one.age, 1),
        "error": one.error,
        "keepalived": one.keepalived,
        "routers": [
            {
                "name": router.name,
                "vips": [{"address": vip, "held": one.routers[router.name].holds(vip)} for vip in router.vips],
                "state": one.routers[router.name].state,
                "since": one.routers[router.name].since,
                "transitions": one.routers[router.name].transitions,
                "priority": router.priorities.get(one.name),
            }
            for router in configuration.routers
        ],
        "standby": one.standby,
        "sync": one.sync,
        "table": table,
        "load": one.load,
        "disks": _disks(scrapes.get((one.name, "node"), NOTHING)),
    }


def _service(configuration: Configuration, service: Service, found: Sequence[Director]) -> dict[str, Any]:
    name = pool.director_of(configuration, service, found)
    master = next((one for one in found if one.name == name and one.table is not None), None)
    word = pool.authority(configuration, service, found)
    servers = []
    for server in service.servers:
        now = pool.load(master, service, server)
        servers.append(
            {
                "name": server.name,
                "address": server.address,
                "state": pool.state(word, service, server),
                "declared_weight": server.weight,
                **now._asdict(),
                "connections_per_second": _round(pool.server_rate(master, service, server), 2),
                "since": word.since.get((service.name, server.name)) if word else None,
                "directors": {one.name: pool.load(one, service, server)._asdict() for one in found},
            }
        )
    return {
        "name": service.name,
        "endpoints": list(service.endpoints),
        "protocol": service.protocol,
        "forwarding": service.forwarding,
        "scheduler": service.scheduler,
        "persistence": service.persistence,
        "quorum": service.quorum,
        "sorry_server": service.sorry_server,
        "director": name,
        "connections_per_second": _round(pool.service_rate(master, service, "connections"), 2),
        "in_bytes_per_second": _round(pool.service_rate(master, service, "incoming_bytes"), 0),
        "out_bytes_per_second": _round(pool.service_rate(master, service, "outgoing_bytes"), 0),
        "servers": servers,
    }


def _node(configuration: Configuration, tier: Tier, node: Node, scrapes: Scrapes) -> dict[str, Any]:
    seen = scrapes.get((node.name, "node"), NOTHING)
    shares = configuration.shares if tier.name in ("storage", storage.TIER) else ()
    return {
        "name": node.name,
        "address": node.address,
        "reach": reach(seen, NODE_PERIOD),
        "age": _round(seen.samples[0].age if seen.samples else None, 1),
        "error": seen.error,
        "load": latest(seen).one("node_load1"),
        "disks": _disks(seen),
        "units": {one.name: one.state for one in units(tier, node.name, scrapes)},
        "exporters": exporters(tier, node.name, scrapes),
        "shares": [share.path for share in shares if node.name in share.server.split(", ")],
    }


def _disks(seen: Seen) -> list[dict[str, Any]]:
    """Return the file systems that can be written, the fullest first; each by its shortest mount point."""
    sizes, free, read_only = (
        latest(seen).by(f"node_filesystem_{what}", "device", "mountpoint")
        for what in ("size_bytes", "avail_bytes", "readonly")
    )
    usable = [key for key in free if sizes.get(key) and not read_only.get(key)]
    by_device = {key[0]: key for key in sorted(usable, key=lambda key: -len(key[1]))}
    fullest = sorted(by_device.values(), key=lambda key: free[key] / sizes[key])
    return [{"path": key[1], "free_bytes": free[key], "size_bytes": sizes[key]} for key in fullest]


def _web(configuration: Configuration, tier: Tier, node: Node, scrapes: Scrapes) -> dict[str, Any]:
    by_name = {name: scrapes.get((node.name, name), NOTHING) for name in tier.exporters}
    node_seen = scrapes.get((node.name, "node"), NOTHING)
    figures = {name: latest(seen, TIER_PERIOD) for name, seen in by_name.items()}
    nginx, apache = figures.get("nginx", Figures()), figures.get("apache", Figures())
    requests = _requests(by_name, "nginx", "nginx_http_requests_total")
    if requests is None:
        requests = _requests(by_name, "apache", "apache_accesses_total")
    return {
        **_node(configuration, tier, node, scrapes),
        "requests_per_second": _round(requests, 2),
        "connections": nginx.one("nginx_connections_active"),
        "workers_busy": apache.one("apache_workers", state="busy"),
        "workers_idle": apache.one("apache_workers", state="idle"),
        "opcache": _opcache(figures.get("opcache", Figures())),
        "releases": [
            {"application": application, "release": release}
            for application, release in latest(node_seen).by("ha_web_release_info", "application", "release")
        ],
        "storage": [{"path": share.path, "state": _mounted(node_seen, share.path)} for share in configuration.shares],
    }


def _requests(by_name: dict[str, Seen], exporter: str, name: str) -> float | None:
    seen = by_name.get(exporter, NOTHING)
    if reach(seen, TIER_PERIOD) != "ok" or len(seen.samples) < 2:
        return None
    new, old = seen.samples[0], seen.samples[1]
    return per_second(new.figures.one(name), old.figures.one(name), old.age - new.age)


def _opcache(figures: Figures) -> dict[str, Any] | None:
    enabled = figures.one("ha_web_opcache_enabled")
    if enabled is None:
        return None
    hits, misses = figures.one("ha_web_opcache_hits_total"), figures.one("ha_web_opcache_misses_total")
    asked = None if hits is None or misses is None else hits + misses
    return {
        "enabled": bool(enabled),
        "hit_rate": _round(hits / asked, 4) if hits is not None and asked else None,
        "used_bytes": figures.one("ha_web_opcache_memory_bytes", state="used"),
        "free_bytes": figures.one("ha_web_opcache_memory_bytes", state="free"),
        "scripts": figures.one("ha_web_opcache_scripts"),
    }


def _mounted(seen: Seen, path: str) -> str:
    figures = latest(seen)
    written, now = figures.one("ha_web_storage_timestamp_seconds"), figures.one("node_time_seconds")
    mounted = figures.one("ha_web_storage_mounted", path=path)
    if written is None or now is None or mounted is None or abs(now - written) > MOUNT_LIMIT:
        return "unknown"
    return "ok" if mounted else "gone"


def _round(value: float | None, digits: int) -> float | None:
    return None if value is None else round(value, digits)
