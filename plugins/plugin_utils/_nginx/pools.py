# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The pools that requests are passed to."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from .._fields import PORTS, REQUEST_TIME, Entry, Problems, entries, ip, quote, whole
from . import fields
from .model import Pool, Server

POOL_KEYS = (
    *("name", "servers", "balance", "hash_key", "keepalive"),
    *("connect_timeout", "read_timeout", "send_timeout", "retry", "tries"),
)
SERVER_KEYS = ("server", "weight", "backup", "max_fails", "fail_timeout", "max_conns")
# The item of the pool that is Apache on this host, and the pool of what it serves from shared storage.
APACHE = "nginx_apache_port"
STORAGE = "apache_storage"
# The pool of the applications' logins.
LOGINS = "apache_logins"
# Of the name of a pool that is asked over TLS what came over TLS.
TLS_TWIN = "_tls"
# Where the requests of a pool wait for which Apache has no worker.
QUEUE = "/run/ha-web-queue-{}.sock"
BALANCES = ("round_robin", "least_conn", "ip_hash", "hash")
# Not non_idempotent: a request that changes something is never sent twice.
RETRIES = (
    *("error", "timeout", "invalid_header", "http_500", "http_502", "http_503", "http_504"),
    *("http_403", "http_404", "http_429", "off"),
)
HASH_KEY = re.compile(r"[A-Za-z0-9$_{}:/.-]+")
_SERVER = re.compile(r"(?:\[(?P<bracketed>[^]]+)\]|(?P<host>[^:]+)):(?P<port>[0-9]{1,5})")
_UNIX = re.compile(r"unix:/[A-Za-z0-9_./@+-]+")
_EXAMPLE = "{name: api, servers: ['192.0.2.31:8080']}"

# A host's address, empty where the inventory has no such host.
AddressOf = Callable[[str], str]


def read_pools(problems: Problems, values: Mapping[str, Any], address_of: AddressOf) -> list[Pool]:
    """The pools of Apache exist unless others of their names are declared."""
    named = entries(problems, "nginx_pools", values["pools"], POOL_KEYS, _EXAMPLE)
    found = [_pool(name, entry, address_of) for name, entry in named if name]
    declared = {pool.name for pool in found}
    ours = [
        _pool(name, Entry(problems, item, given, POOL_KEYS), address_of)
        for name, item, given in _of_apache(problems, values)
        if name not in declared
    ]
    return [*ours, *found]


def queue_places(values: Mapping[str, Any]) -> dict[str, int]:
    """Return by pool how many requests ha-web-queue passes on at once. nginx fills the other places itself."""
    most, ports = whole(values["apache_connections"]) or 0, 2 if whole(values["apache_tls_port"]) else 1
    places = _places(most, values) if most and values["queue"] else {}
    return {name: max(1, one - ports * _direct(one)) for name, one in places.items()}


def _places(most: int, values: Mapping[str, Any]) -> dict[str, int]:
    """Logins, and who waits for storage, leave room for pages, and all for health checks."""
    places = {STORAGE: -(-most // 3)} if values["shares"] else {}
    # Without the queue, one login too many would get 502.
    queued = most and values["queue"] and any(one.application.logins for one in values["applications"].values())
    if queued and (for_logins := whole(values["login_connections"])):
        places[LOGINS] = for_logins
    return {"apache": max(min(most, 1), most - sum(places.values())), **places}


def _direct(places: int) -> int:
    """Few, since whoever gets one of these overtakes the queue."""
    return -(-places // 6)


def _of_apache(problems: Problems, values: Mapping[str, Any]) -> Iterator[tuple[str, str, dict[str, Any]]]:
    """Name, variable and keys of each pool that is Apache on this host."""
    plain = problems.integer("nginx_apache_port", "", values["apache_port"], PORTS, 8080)
    tls = problems.integer("nginx_apache_tls_port", "", values["apache_tls_port"], (0, PORTS[1]), 0)
    health = problems.integer("nginx_apache_health_port", "", values["apache_health_port"], (0, PORTS[1]), 0)
    most = problems.integer("nginx_apache_connections", "", values["apache_connections"], (0, 65535), 0)
    problems.integer("nginx_login_connections", "", values["login_connections"], (0, 65535), 0)
    # PHP ends a request that takes too long, and Apache tells it 10 s later at the latest.
    time = problems.integer("ha_web_request_time", "", values["request_time"], REQUEST_TIME, 60)
    patience = f"{time + 20}s" if time else "1d"
    ports = {suffix: port for suffix, port in (("", plain), (TLS_TWIN, tls)) if port}
    queued = queue_places(values)
    for suffix, port in ports.items():
        for name, places in _places(most, values).items():
            server = {"server": f"127.0.0.1:{port}", "max_conns": places}
            keys: dict[str, Any] = {"servers": [server], "read_timeout": patience}
            if name in queued:
                server |= {"max_conns": _direct(places), "max_fails": 0}
                keys["servers"].append({"server": f"unix:{QUEUE.format(name)}", "max_fails": 0, "backup": True})
                # The handshake of TLS and the request wait there too. What has timed out is not queued again.
                keys |= {"connect_timeout": patience, "send_timeout": patience, "retry": ["error"]}
            yield name + suffix, "nginx_shares" if name == STORAGE else f"nginx_apache{suffix}_port", keys
    # An Apache of somebody else, or of an earlier release, answers at its one port.
    servers: list[dict[str, Any]] = [{"server": f"127.0.0.1:{plain}", "max_fails": 0, "backup": bool(health)}]
    if health:
        servers.insert(0, {"server": f"127.0.0.1:{health}", "max_fails": 0})
    yield "apache_health", "nginx_apache_health_port", {"servers": servers, "retry": ["error", "http_403", "http_404"]}


def _pool(name: str, entry: Entry, address_of: AddressOf) -> Pool:
    balance = entry.choice("balance", BALANCES, BALANCES[0])
    key = entry.match("hash_key", HASH_KEY, "a key", "Write variables of nginx: $request_uri.")
    if balance == "hash" and "hash_key" not in entry:
        entry.problem("hash has no hash_key.", "Write what chooses the server: hash_key: $request_uri.")
    if balance != "hash" and "hash_key" in entry:
        entry.problem(f"hash_key with balance {balance}.", "Remove it, or write balance: hash.")
    servers = _servers(entry, address_of)
    if balance in ("ip_hash", "hash") and any(server.backup for server in servers):
        entry.problem(f"a backup with balance {balance}.", "Remove it, or use round_robin or least_conn.")
    if servers and all(server.backup for server in servers):
        entry.problem("all servers are backups.", "Remove backup from at least one.")
    retry = fields.strings(entry, "retry") or ["error", "timeout"]
    for one in retry:
        if one not in RETRIES:
            entry.problem(f"retry: unknown {quote(one)}.", f"Use some of: {', '.join(RETRIES)}.")
    return Pool(
        item=entry.item,
        name=name,
        servers=servers,
        balance={"round_robin": "", "hash": f"hash {fields.text(key)} consistent;"}.get(balance, f"{balance};"),
        keepalive=entry.integer("keepalive", fields.COUNTS, 32),
        connect_timeout=fields.time(entry, "connect_timeout", "5s"),
        read_timeout=fields.time(entry, "read_timeout", "60s"),
        send_timeout=fields.time(entry, "send_timeout", "60s"),
        retry=retry,
        tries=entry.integer("tries", (0, 1000), 2),
    )


def _servers(entry: Entry, address_of: AddressOf) -> list[Server]:
    found: list[Server] = []
    for value in entry.items("servers"):
        values = {"server": value} if isinstance(value, str) else value
        if not isinstance(values, dict) or not isinstance(values.get("server"), str):
            entry.problem(f"server {quote(value)} has no address.", "Write '192.0.2.31:8080', or {server: ...}.")
            continue
        one = Entry(entry.problems, f"{entry.item}, server {values['server']}", values, SERVER_KEYS)
        address, host, port = _address(one, values["server"], address_of)
        parameters = []
        for key, default in (("weight", 1), ("max_fails", 1), ("max_conns", 0)):
            number = one.integer(key, (1 if key == "weight" else 0, 65535), default)
            parameters += [f"{key}={number}"] if number != default else []
        if "fail_timeout" in one:
            parameters.append(f"fail_timeout={fields.time(one, 'fail_timeout', '10s')}")
        backup = one.boolean("backup", False)
        if address and any(other.address == address for other in found):
            entry.problem(f"server {address} is listed twice.", "Remove one, or give it a weight.")
        found.append(Server(address, host, port, [*parameters, *(["backup"] if backup else [])], backup))
    if not entry.items("servers"):
        entry.problem("no servers.", "Write servers: ['192.0.2.31:8080'].")
    return found


def _address(entry: Entry, value: str, address_of: AddressOf) -> tuple[str, str, int]:
    if _UNIX.fullmatch(value):
        return value, "", 0
    found = _SERVER.fullmatch(value)
    if not found or not PORTS[0] <= int(found["port"]) <= PORTS[1]:
        entry.problem(
            "is not an address with a port.",
            "Write '192.0.2.31:8080', '[2001:db8::1]:8080', 'web1:8080' or 'unix:/path'.",
        )
        return "", "", 0
    name = found["bracketed"] or found["host"]
    host = ip(name) or ip(address_of(name))
    if not host:
        entry.problem(
            f"{quote(name)} is neither an address nor a host of the inventory.",
            "Write its address: nginx does not start if a name cannot be resolved.",
        )
    return f"[{host}]:{found['port']}" if ":" in host else f"{host}:{found['port']}", host, int(found["port"])
