# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What is wrong, and what to do about it, for the page and for the alerts; nothing here asks anybody."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from pathlib import PurePosixPath
from typing import Any, NamedTuple

from . import pool, storage
from .configuration import Configuration, Router, Service
from .database import SERVING, TIERS, UNITS, Database
from .figures import Figures
from .view import KEY, NOTHING, Director, Key, Scrapes, Seen, Vrrp, clock_errors, exporters, latest, reach, units

_LEVELS = ("critical", "warning")
_FULL = 0.02  # of a disk, that is left
_RENEW_DAYS = 14
_CLOCK = 10  # seconds
# Tiers whose nodes may fail without an outage, with the prefix of their findings' codes.
_REDUNDANT = {"servers": "host", storage.TIER: "host", "monitor": "monitor"}
# Units whose failure keepalived_down and exporter_down report, and sooner than the nodes do.
_WATCHED = {"directors": ("keepalived",), "web": ("nginx", "apache2", "php*-fpm")}
# Galera makes the writer wait for a member that is 16 transactions behind, or some more in a larger cluster.
_LAG = 10
_WATCHER = "ha-web-database-watcher"
_STORAGE_WATCHER = "ha-web-glusterfs-watcher"
_VOTERS = {
    "synced": "is synced",
    "donor": "is a donor",
    "joining": "has not joined yet",
    "outside": "is outside the cluster",
    "stopped": "is stopped",
    "stale": "gives no metrics of the database",
    "down": "does not answer",
    "unknown": "gives no metrics",
}


class Finding(NamedTuple):
    """One of them."""

    level: str
    code: str
    text: str
    remedy: str
    nodes: list[str]
    # The labels of each alert that it raises. Users route by them. With "code" it counts as another kind.
    alerts: Sequence[Mapping[str, str]] = ()

    def shown(self) -> dict[str, Any]:
        """Return what pages get."""
        return {name: value for name, value in self._asdict().items() if name != "alerts"}


class Situation(NamedTuple):
    """What they are found in."""

    configuration: Configuration
    scrapes: Scrapes
    directors: Sequence[Director]
    database: Database
    replicas: dict[str, storage.Replica]
    state: dict[str, Any]

    def seen(self, node: str) -> Seen:
        """Return what a node's node exporter has said."""
        return self.scrapes.get((node, "node"), NOTHING)


def findings(situation: Situation) -> list[Finding]:
    """Return them all, the worst first, and among equals in the order below."""
    kinds = (
        *(_routers, _directors, _tables, _services, _database, _copies, _bricks, _shares),
        *(_hosts, _daemons, _machines, _history),
    )
    return sorted((one for kind in kinds for one in kind(situation)), key=lambda one: _LEVELS.index(one.level))


def verdict(situation: Situation, found: Sequence[dict[str, Any]]) -> dict[str, str]:
    """Return the whole in one line."""
    levels = [one["level"] for one in found]
    known = [one for one in situation.directors if one.notify_age is not None and one.table is not None]
    if "critical" not in levels and not known:
        return {"level": "unknown", "text": "No director reports its state: the state of the cluster is unknown."}
    if levels:
        more = f" And {len(found) - 1} more." if len(found) > 1 else ""
        return {"level": levels[0], "text": f"{found[0]['text']}{more}"}
    services = situation.configuration.services
    servers = [server["state"] for service in situation.state["services"] for server in service["servers"]]
    if "unknown" in servers:
        return {"level": "unknown", "text": "The state of some servers is not known."}
    up = sum(server in ("up", "weighted") for server in servers)
    masters = {pool.master_of(router.name, situation.directors) for router in situation.configuration.routers}
    names = sorted(name for name in masters if name)
    many = "" if len(services) == 1 else "s"
    verb = "is master" if len(names) == 1 else "are masters"
    who = f", {' and '.join(names)} {verb}" if names else ""
    who += "".join(f", {name} is the database's writer" for name in situation.database.writers)
    return {"level": "ok", "text": f"All is well: {len(services)} service{many}, {up} of {len(servers)} servers{who}."}


def _routers(situation: Situation) -> Iterator[Finding]:
    for router in situation.configuration.routers:
        yield from _router(situation, router)


def _router(situation: Situation, router: Router) -> Iterator[Finding]:
    directors = [one for one in situation.directors if one.name in router.priorities]
    on = {one.name: one.routers[router.name] for one in directors}
    masters = [name for name, one in on.items() if one.state == "master"]
    sure = all(_is_sure(one, router.name, directors) for one in directors)
    if len(masters) > 1:
        yield Finding(
            "critical",
            "two_masters",
            f"{' and '.join(masters)} are both master of {router.name}.",
            "Adverts are lost: check the network and the firewall between them (VRRP, protocol 112).",
            masters,
            [{"router": router.name}],
        )
    if not masters and sure:
        yield Finding(
            "critical",
            "no_master",
            f"No director is master of {router.name}.",
            "Look into keepalived's journal on the directors: journalctl -u keepalived.",
            list(on),
            [{"router": router.name}],
        )
    for vip in router.vips:
        yield from _vip(situation, vip, router, on, sure)
    for name, one in on.items():
        if one.state == "fault":
            yield Finding(
                "critical",
                "fault",
                f"{router.name} is in state FAULT on {name}.",
                f"An interface or a tracked script of {name} has failed: look into keepalived's journal there.",
                [name],
                [{"node": name, "router": router.name, "state": "fault"}],
            )


def _is_sure(one: Director, router: str, directors: Sequence[Director]) -> bool:
    """Tell whether a director has spoken since the last change of any other; a dead one has nothing to say."""
    if one.reach == "down":
        return True
    if one.notify_age is None or one.routers[router].state == "unknown":
        return False
    changes = [other.routers[router].since_age for other in directors if other is not one]
    return all(change is None or one.notify_age <= change for change in changes)


def _vip(situation: Situation, vip: str, router: Router, on: dict[str, Vrrp], sure: bool) -> Iterator[Finding]:
    about = {"router": router.name, "vip": vip}
    holders = [name for name, one in on.items() if one.holds(vip)]
    stray = [name for name in holders if on[name].state != "master"]
    if len(holders) > 1:
        yield Finding(
            "critical",
            "vip_twice",
            f"{' and '.join(holders)} both hold {vip}.",
            "Requests go to either. Restart keepalived of the one that is not master.",
            holders,
            [about],
        )
    for name in stray:
        yield Finding(
            "critical",
            "vip_without_master",
            f"{name} holds {vip} and is not master of {router.name} ({on[name].state}).",
            f"Start or restart keepalived on {name}; it takes the address away where another is master.",
            [name],
            [{**about, "node": name, "interface": _interface(situation, name, vip)}],
        )
    if not holders and sure and not any(one.held and one.holds(vip) is None for one in on.values()):
        yield Finding(
            "critical",
            "vip_nowhere",
            f"No director holds {vip}.",
            "Look into keepalived's journal on the directors, and at ip address there.",
            list(on),
            [about],
        )


def _interface(situation: Situation, node: str, vip: str) -> str:
    places = latest(situation.seen(node)).by("ha_web_vip_held", "vip", "interface")
    return next(interface for address, interface in places if address == vip)


def _silent(node: str) -> dict[str, str]:
    """Return the one alert of a node without figures, which lasts while "unknown" becomes "down"."""
    return {"code": "node_down", "node": node}


def _directors(situation: Situation) -> Iterator[Finding]:
    for one in situation.directors:
        if one.reach == "down":
            yield Finding(
                "critical",
                "director_down",
                f"{one.name} does not answer: {one.error}.",
                f"Start {one.name}, or fix its network. Its state is not known.",
                [one.name],
                [_silent(one.name)],
            )
        elif one.refused and one.reach == "unknown":
            yield _no_exporter("node", one.name, one.error, "prometheus-node-exporter")
        elif one.reach == "unknown":
            yield Finding(
                "warning",
                "director_unknown",
                f"The state of {one.name} is not known: {one.error or 'it has not answered yet'}.",
                f"Wait some seconds. If it stays so, check that {one.name} runs.",
                [one.name],
                [_silent(one.name)],
            )
        else:
            yield from _reached(situation, one)


def _reached(situation: Situation, one: Director) -> Iterator[Finding]:
    if one.keepalived == "down":
        parts = latest(situation.seen(one.name)).by("ha_web_keepalived_up", "part")
        yield Finding(
            "critical",
            "keepalived_down",
            f"keepalived of {one.name} does not run.",
            f"Start it on {one.name}: systemctl start keepalived. Its journal shows why it stopped.",
            [one.name],
            [{"node": one.name, "part": part} for (part,), up in parts.items() if not up],
        )
    masters = [pool.master_of(router.name, situation.directors) for router in situation.configuration.routers]
    for age, what, unit in (
        (one.notify_age, "state of keepalived", "ha-web-notify"),
        (one.ipvs_age, "kernel's table", "ha-web-ipvs-reader"),
    ):
        if age is None:
            yield Finding(
                "critical" if None in masters or one.name in masters else "warning",
                "stale",
                f"The {what} on {one.name} is not known: its metrics are stale or missing.",
                f"Look at the unit {unit} on {one.name}.",
                [one.name],
                [{"node": one.name, "unit": unit}],
            )
    if one.standby:
        yield Finding(
            "warning",
            "standby",
            f"{one.name} is on standby: it takes no address while another director can.",
            f"Move the addresses back when {one.name} is well.",
            [one.name],
        )


def _no_exporter(job: str, node: str, error: str, unit: str) -> Finding:
    return Finding(
        "warning",
        "exporter_down",
        f"{node}: the {job} exporter returns no metrics: {error or 'it or its daemon is down'}.",
        f"{node} itself is up. Check the unit {unit} there.",
        [node],
        [_silent(node) if job == "node" else {"node": node, "job": job}],
    )


def _tables(situation: Situation) -> Iterator[Finding]:
    differing = [one["name"] for one in situation.state["directors"] if one["table"] == "differs"]
    if differing:
        yield Finding(
            "critical",
            "tables_differ",
            f"The tables of {' and '.join(differing)} have differed for more than 5 s.",
            "A failover would change who is served. Compare their weights; run site.yml, or drain and restore again.",
            differing,
            [dict(zip(KEY, key)) for key in pool.differences(situation.directors)],
        )
    for one in situation.directors:
        # In the kernel a sorry server has the port of its service.
        sorry = {service.sorry_server.rpartition(":")[0] for service in situation.configuration.services}
        odd = [key for key in one.table or {} if not (key[0] and key[2]) and key[3].rpartition(":")[0] not in sorry]
        if odd:
            yield Finding(
                "warning",
                "undeclared",
                f"{one.name} has undeclared entries in its IPVS table ({len(odd)}): {_some(odd)}.",
                "Declare it in the inventory, or remove it with site.yml.",
                [one.name],
            )


def _some(keys: Sequence[Key]) -> str:
    words = [f"{address} of {endpoint}"[:100] for _service, endpoint, _server, address in sorted(keys)[:3]]
    return ", ".join(words) + (" and others" if len(keys) > 3 else "")


def _services(situation: Situation) -> Iterator[Finding]:
    for service in situation.configuration.services:
        word = pool.authority(situation.configuration, service, situation.directors)
        if word and service.servers and service.endpoints:
            yield from _service(service, word)
        yield from _failing(service, word, situation.directors)
        yield from _drifted(service, situation.directors)


def _service(service: Service, word: Director) -> Iterator[Finding]:
    live = pool.live(word, service)
    fewest = min(live, key=len)
    if not fewest:
        yield Finding(
            "critical",
            "all_down",
            f"{service.name} has no server with any weight: "
            + (f"sorry server {service.sorry_server} answers." if service.sorry_server else "clients get no answer."),
            "Fix or restore one of its servers.",
            [server.name for server in service.servers],
            [{"service": service.name}],
        )
    elif min(sum(weights.values()) for weights in live) < service.quorum:
        yield Finding(
            "critical",
            "below_quorum",
            f"{service.name} has less weight than its quorum of {service.quorum}.",
            "Fix or restore more of its servers.",
            [server.name for server in service.servers],
            [{"service": service.name}],
        )
    if len(fewest) == 1 and len(service.servers) > 1:
        [name] = fewest
        yield Finding(
            "warning",
            "last_server",
            f"{name} is the last server of {service.name}.",
            "Fix or restore another before anything happens to it.",
            [name],
            [{"service": service.name}],
        )


def _failing(service: Service, word: Director | None, directors: Sequence[Director]) -> Iterator[Finding]:
    served = word is None or all(pool.live(word, service))
    for server in service.servers:
        # What a backup alone cannot reach is lost at the next failover.
        witnesses = [
            one.name
            for one in directors
            if one.checks.get((service.name, server.name)) is False
            or (one is word and pool.state(one, service, server) == "down")
        ]
        if witnesses:
            yield Finding(
                "warning" if served else "critical",
                "server_down",
                f"{server.name} ({server.address}) fails the health checks of {service.name}.",
                f"Look at the web server on {server.name}, and into keepalived's journal on {' and '.join(witnesses)}.",
                [server.name],
                [{"service": service.name, "server": server.name}],
            )


def _drifted(service: Service, directors: Sequence[Director]) -> Iterator[Finding]:
    for one in directors:
        for server in service.servers:
            weight = pool.drifted(one, service, server)
            if weight is not None:
                yield Finding(
                    "warning",
                    "weight_drift",
                    f"{server.name} has the weight {weight} in {service.name} on {one.name}; declared is"
                    f" {server.weight}, and its track file does not say so either.",
                    f"Restore {server.name}, or run site.yml.",
                    [one.name, server.name],
                )


def _database(situation: Situation) -> Iterator[Finding]:
    """Find what is wrong with it. These findings speak for the hosts and units of the nodes that they name."""
    cluster = situation.database
    if not cluster.members:
        return
    if cluster.writerless:
        yield _no_writer(cluster)
        return
    if len(cluster.writers) > 1:
        yield Finding(
            "critical",
            "two_writers",
            f"{' and '.join(cluster.writers)} are both the database's writer.",
            f"Each holds {situation.configuration.database_vip}. Check that keepalived runs on them, and the network"
            " and the firewall between them (VRRP, protocol 112).",
            cluster.writers,
            [{}],
        )
    if cluster.absent or 0 < (cluster.votes or 0) < len(cluster.voters):
        yield _degraded(cluster)
    for name, one in cluster.members.items():
        if one.state == "stale" and name not in cluster.absent:
            yield Finding(
                "warning" if cluster.writers else "critical",
                "database_stale",
                f"The state of the database on {name} is not known: its metrics are stale or missing.",
                f"Look at the unit {_WATCHER} on {name}: without it, {name} cannot be the writer.",
                [name],
                [{"code": "stale", "node": name, "unit": _WATCHER}],
            )
        # A donor may fall behind while another joins.
        elif one.lasting_lag >= _LAG and not (one.state == "donor" and cluster.absent):
            yield Finding(
                "warning",
                "database_lag",
                f"The database on {name} stays behind, now by {one.lag} transactions: writes may have to wait for it.",
                f"Look at the load and the disk of {name}, and for long transactions or tables without a primary key.",
                [name],
                [{"node": name}],
            )


def _no_writer(cluster: Database) -> Finding:
    names = [name for name, one in cluster.voters.items() if one.state != "ok"]
    remedy = (
        "No member that serves has the VIP. Look into the journals on the members: journalctl --unit=keepalived"
        f" --unit={_WATCHER}."
        if cluster.votes
        else "Start what is off; journalctl --unit=mariadb on each member shows what it waits for. If none serves"
        " then, run the playbook lvs.ha_web.database_recover."
    )
    if any(one.state == "stale" for one in cluster.members.values()):
        remedy += f" Where metrics are missing, look at the unit {_WATCHER}."
    text = f"The database has no writer: {_voters(cluster, names)}."
    return Finding("critical", "no_writer", text, remedy, names, [{}, *_unreached(cluster, names)])


def _degraded(cluster: Database) -> Finding:
    votes = "is not complete" if cluster.votes is None else f"has {cluster.votes} of {len(cluster.voters)} votes"
    why = f": {_voters(cluster, cluster.absent)}" if cluster.absent else ""
    # Galera goes on with more than half of the votes that it had last. One that joins votes, and cannot serve.
    spare = (cluster.votes or 0) > 2 and sum(one.state in SERVING for one in cluster.members.values()) > 1
    outlook = "It survives the next loss" if spare else "The next loss can stop it"
    remedies = [
        f"start {name}, or fix its network"
        if cluster.voters[name].state in ("down", "unknown")
        else f"on {name}, journalctl --unit={'mariadb' if name in cluster.members else 'ha-web-garbd'} shows why"
        for name in cluster.absent
    ]
    remedy = "; ".join(remedies) or "on the members, journalctl --unit=mariadb shows whom they miss"
    return Finding(
        "warning",
        "database_degraded",
        f"The database {votes}{why}. {outlook}.",
        f"{remedy[0].upper()}{remedy[1:]}.",
        cluster.absent or [name for name, one in cluster.members.items() if one.state in SERVING],
        [{}, *_unreached(cluster, cluster.absent)],
    )


def _voters(cluster: Database, names: Sequence[str]) -> str:
    return ", ".join(f"{name} {_VOTERS[cluster.voters[name].state]}" for name in names)


def _unreached(cluster: Database, names: Sequence[str]) -> list[dict[str, str]]:
    return [_silent(name) for name in names if cluster.voters[name].state in ("down", "unknown")]


def _explained(situation: Situation) -> set[str]:
    """Return the nodes whose part in the database has a finding already."""
    voters = situation.database.voters
    named = {name for one in _database(situation) for name in one.nodes}
    return {name for name in named if voters[name].state not in SERVING}


def _copies(situation: Situation) -> Iterator[Finding]:
    replicas = situation.replicas
    if lost := storage.lost(replicas):
        left, down = len(replicas) - len(lost), [name for name in lost if replicas[name].state == "down"]
        why = ", ".join(f"{name} does not answer" if name in down else f"a brick of {name} is stopped" for name in lost)
        serves = left >= storage.QUORUM
        yield Finding(
            "warning" if serves else "critical",
            "storage_degraded" if serves else "storage_no_quorum",
            f"Replicated storage has {left} of {len(replicas)} copies: {why}. "
            + ("The next loss stops it." if serves else "It serves nobody."),
            f"Start {' and '.join(down)}, or put another host in its place and run site.yml."
            if down
            else "Run site.yml, which also refills a new disk. The reason is in /var/log/glusterfs/bricks.",
            lost,
            [{}],
        )


def _bricks(situation: Situation) -> Iterator[Finding]:
    replicas = situation.replicas
    if files := sorted({f"{path} in {volume}" for one in replicas.values() for volume, path in one.unhealed}):
        yield Finding(
            "warning",
            "storage_unhealed",
            f"Files of replicated storage do not heal: {', '.join(files[:5])}.",
            'See "Files that do not heal" in docs/storage.md. Until then no host can be updated.',
            [name for name, one in replicas.items() if one.unhealed],
            [{}],
        )
    for name, one in replicas.items():
        if one.filling:
            room = f"{(one.room_bytes or 0) / 2**20:,.0f} MiB are left until it refuses writes"
            yield Finding(
                "warning" if one.room_bytes else "critical",
                "storage_filling",
                f"The disk of replicated storage on {name} fills: {room if one.room_bytes else 'it refuses writes'}.",
                "Enlarge the disk, or delete files through a web server's mount, never in a brick.",
                [name],
                [{"node": name}],
            )
        elif one.state == "stale":
            yield Finding(
                "warning",
                "storage_stale",
                f"The state of replicated storage on {name} is not known: its metrics are stale or missing.",
                f"Look at the unit {_STORAGE_WATCHER} on {name}.",
                [name],
                [{"code": "stale", "node": name, "unit": _STORAGE_WATCHER}],
            )


def _shares(situation: Situation) -> Iterator[Finding]:
    for share in situation.configuration.shares:
        without = [
            node["name"]
            for node in situation.state["web"]
            if latest(situation.seen(node["name"])).one("ha_web_storage_mounted", path=share.path) == 0
        ]
        if without:
            yield Finding(
                "critical",
                "storage_gone",
                f"{share.path} is not mounted on {', '.join(without)}.",
                f"Check its server {share.server}, and the unit ha-web-storage on those nodes.",
                without,
                [{"node": name, "path": share.path} for name in without],
            )


def _hosts(situation: Situation) -> Iterator[Finding]:
    """Find nodes that do not answer. Directors have findings of their own."""
    tiers = [tier.name for tier in situation.configuration.plain_tiers() if tier.name not in _REDUNDANT]
    explained = _explained(situation)
    for node in situation.configuration.nodes:
        if "web" in node.groups:
            yield from _node(situation, node.name, "web", "warning")
        # One finding for all of its other tiers, named after the innermost.
        told = TIERS if node.name in explained else ()
        if needed := [name for name in tiers if name in node.groups and name not in told]:
            yield from _node(situation, node.name, needed[-1], "critical")
        elif node.groups and set(node.groups) <= set(_REDUNDANT):
            yield from _node(situation, node.name, _REDUNDANT[node.groups[0]], "warning")


def _daemons(situation: Situation) -> Iterator[Finding]:
    """Find stopped units and silent exporters on nodes that answer."""
    explained = _explained(situation)
    for node in situation.configuration.nodes:
        if reach(situation.seen(node.name)) != "ok":
            continue
        reported = {pattern for tier in node.groups for pattern in _WATCHED.get(tier, ())}
        reported.update(UNITS if node.name in explained else ())
        for tier in (one for one in situation.configuration.tiers if one.name in node.groups):
            inactive = [one for one in units(tier, node.name, situation.scrapes) if one.state != "running"]
            for unit in inactive:
                if unit.state == "stopped" and unit.pattern not in reported:
                    reported.add(unit.pattern)
                    yield _stopped(node.name, unit.name)
            # An exporter may be silent because its daemon is stopped, or still starting.
            if all(unit.pattern in _WATCHED.get(tier.name, ()) for unit in inactive):
                for name, word in exporters(tier, node.name, situation.scrapes).items():
                    if word == "down":
                        yield _no_exporter(name, node.name, "", f"of {name} or its exporter")


def _stopped(node: str, unit: str) -> Finding:
    return Finding(
        "critical",
        "unit_down",
        f"{unit} is not running on {node}.",
        f"Start it on {node}: systemctl start {unit}. journalctl -u {unit} shows why it stopped.",
        [node],
        [{"node": node, "unit": unit}],
    )


def _node(situation: Situation, name: str, kind: str, level: str) -> Iterator[Finding]:
    seen = situation.seen(name)
    why = seen.error or "it has not answered yet"
    if reach(seen) == "down":
        yield Finding(
            level,
            f"{kind}_down",
            f"{name} does not answer: {why}.",
            f"Start {name}, or fix its network.",
            [name],
            [_silent(name)],
        )
    elif reach(seen) == "unknown":
        yield Finding(
            "warning",
            f"{kind}_unknown",
            f"The state of {name} is not known: {why}.",
            f"Check that {name} runs, and the unit prometheus-node-exporter on it.",
            [name],
            [_silent(name)],
        )


def _machines(situation: Situation) -> Iterator[Finding]:
    nodes = {node.name: situation.seen(node.name) for node in situation.configuration.nodes}
    for name, seen in nodes.items():
        yield from _disks(name, latest(seen))
        yield from _certificates(name, latest(seen), situation.state["at"])
    for name, seconds in clock_errors(nodes, situation.state["at"]).items():
        if abs(seconds) > _CLOCK:
            yield Finding(
                "warning",
                "clock_wrong",
                f"The clock of {name} is {abs(seconds):.0f} s {'ahead of' if seconds > 0 else 'behind'} the others.",
                f"Look at the time service on {name}: timedatectl.",
                [name],
                [{"node": name}],
            )


def _disks(node: str, figures: Figures) -> Iterator[Finding]:
    sizes, free, read_only = (
        figures.by(f"node_filesystem_{what}", "mountpoint") for what in ("size_bytes", "avail_bytes", "readonly")
    )
    stopped = {
        max((mount for (mount,) in sizes if PurePosixPath(path).is_relative_to(mount)), key=len, default="")
        for (path,), refuses in figures.by("ha_web_read_only", "path").items()
        if refuses
    }
    for (mount,), size in sizes.items():
        if mount in stopped:
            yield Finding(
                "critical",
                "read_only",
                f"The file system {mount} of {node} is read-only.",
                f"Look for errors of the disk on {node}: journalctl -k. Then check the file system, and reboot.",
                [node],
                [{"node": node, "path": mount}],
            )
        elif not read_only.get((mount,)) and free.get((mount,), size) < _FULL * size:
            yield Finding(
                "warning",
                "disk_full",
                f"The disk of {node} is full: less than {_FULL:.0%} of {mount} is left.",
                f"Free some space on {node}: du -x {mount} | sort -n | tail shows what takes it.",
                [node],
                [{"node": node, "path": mount}],
            )


def _certificates(node: str, figures: Figures, now: float) -> Iterator[Finding]:
    remedy = "Renew it and run site.yml."
    for (path,), end in figures.by("ha_web_certificate_expiry_timestamp_seconds", "path").items():
        days, about = math.ceil((end - now) / 86400), {"node": node, "path": path}
        if days <= 0:
            text = f"The certificate {path} on {node} has expired: browsers refuse it."
            # The warning goes on: its end would be told as good news.
            alerts = [about, {**about, "code": "certificate_ends"}]
            yield Finding("critical", "certificate_ended", text, remedy, [node], alerts)
        elif days <= _RENEW_DAYS:
            text = f"The certificate {path} on {node} expires within {days} day{'s' * (days > 1)}."
            yield Finding("warning", "certificate_ends", text, remedy, [node], [about])


def _history(situation: Situation) -> Iterator[Finding]:
    if situation.state["prometheus"] == "down":
        node = situation.configuration.node
        yield Finding(
            "warning",
            "prometheus_down",
            f"Prometheus on {node} does not answer: there is no history, and nobody is alerted.",
            f"Look at the unit prometheus on {node}.",
            [node],
        )
