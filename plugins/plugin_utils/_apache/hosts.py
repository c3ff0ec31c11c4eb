# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Apache's virtual hosts, from the role's variables to what apache2.conf is written from."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ...module_utils._problems import Problem
from .._fields import PORTS, REQUEST_TIME, Entry, Problems, entries, escaped, quote, quote_name, whole
from .._php.pools import SOCKET
from . import access

VIRTUAL_HOST_KEYS = (
    *("name", "server_names", "address", "port", "document_root", "directory_index", "front_controller"),
    *("php_pool", "php_socket", "php_timeout", "allow_override", "options", "headers", "aliases", "access", "env"),
    *("no_php", "published", "raw"),
)
# The workers of event, and what they are by default.
MPM = {
    "start_servers": 2,
    "min_spare_threads": 25,
    "max_spare_threads": 75,
    "threads_per_child": 25,
    "max_request_workers": 300,
    "max_connections_per_child": 0,
}
LOOPBACK = "127.0.0.1"
# Where the connections of ha-web-queue come from.
QUEUE_SOURCE = "127.0.80.80"
# Variables of ports on the loopback that are no virtual host of the user's.
OWN_PORTS = ("status_port", "tls_port")
# Where WordPress and Drupal keep what their visitors send.
UPLOADS = ("/wp-content/uploads", "/sites/default/files")

_HOSTS = "apache_virtual_hosts"
_EXAMPLE = "{name: api, port: 8082, php_pool: api}"
SERVER_NAME = re.compile(r"(\*\.)?[A-Za-z0-9_]([A-Za-z0-9_-]*\.?[A-Za-z0-9_-])*")
_OPTION = re.compile(r"[+-]?[A-Za-z]+")
_HEADER = re.compile(r"[A-Za-z0-9-]+")
_VARIABLE = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
_FOLDER = re.compile(r"/[A-Za-z0-9_.,:=@+~/-]*")
_FILE_NAME = re.compile(r"[A-Za-z0-9_.-]+")
_OVERRIDE = re.compile(r"[A-Za-z]+(=[A-Za-z,]+)?( [A-Za-z]+(=[A-Za-z,]+)?)*")
_MODULE = re.compile(r"[a-z0-9_]+")
# What ss says of one listener: address and port, then who it is.
_LISTENER = re.compile(r"^\S+\s+\S+\s+\S+\s+(?P<address>\S+):(?P<port>[0-9]+)\s+\S+(\s+(?P<who>.*))?$")
# PHP-FPM's pools by their names; None where nobody declares any. The role php tells what is wrong with them.
_Pools = Mapping[str, Mapping[str, Any]] | None


@dataclass(frozen=True)
class VirtualHost:
    """One virtual host; php_socket is empty where it has no PHP.

    The fields with defaults are internal, and for applications. With root_scripts_only, no script runs that
    somebody else owns. access_only has the folders, by URL, in which an .htaccess can only say who gets in.
    htaccess has those that the application names for that; nginx serves none of their files.
    With in_release, that holds for each folder below the document root too. cached has the folders whose
    files nginx may cache, each with the folders above it. private_files has the patterns of files that nobody gets.
    settled has the paths for which the inventory says who gets in. While guarded_mark exists, nginx caches no file.
    """

    name: str
    server_names: Sequence[str]
    address: str
    port: int
    document_root: str
    directory_index: Sequence[str]
    front_controller: str
    php_pool: str
    php_socket: str
    php_timeout: int
    no_php: Sequence[str]
    published: Sequence[str]
    allow_override: str
    options: Sequence[str]
    headers: Mapping[str, str]
    aliases: Mapping[str, str]
    access: Sequence[Mapping[str, Any]]
    env: Mapping[str, str]
    raw: Sequence[str]
    root_scripts_only: bool = False
    access_only: Mapping[str, str] = field(default_factory=dict)
    htaccess: Sequence[str] = ()
    in_release: bool = False
    cached: Mapping[str, Sequence[str]] = field(default_factory=dict)
    private_files: Sequence[str] = ()
    rewrites: Sequence[Mapping[str, Any]] = ()
    settled: Sequence[str] = ()
    guarded_mark: str = ""

    @property
    def endpoint(self) -> str:
        return endpoint(self.address, self.port)


def endpoint(address: str, port: int) -> str:
    """As Apache and people write it."""
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


def read(values: Mapping[str, Any]) -> tuple[list[VirtualHost], list[Problem]]:
    """Read the role's variables by their names without apache_; what is wrong is left out and reported.

    ``pools`` are PHP-FPM's where somebody declares them, as the role php takes them; ``shares`` the folders of shared
    storage and all others that applications write to; ``applications`` the names of those.
    """
    problems = Problems()
    pools = None
    if isinstance(values.get("pools"), list):
        pools = {str(pool.get("name")): pool for pool in values["pools"] if isinstance(pool, dict)}
    port = problems.integer("apache_port", "", values.get("port"), PORTS, 8080)
    time = problems.integer("ha_web_request_time", "", values.get("request_time"), REQUEST_TIME, 60)
    # PHP-FPM looks at times every now and then.
    patience = time + 10 if time else REQUEST_TIME[1]
    root = _root(Entry(problems, "apache_document_root", values, values))
    override = _override(Entry(problems, "apache_allow_override", values, values), "None")
    defaults = {"port": port, "document_root": root, "allow_override": override, "php_timeout": patience}
    hosts: list[VirtualHost] = []
    if not values.get("virtual_hosts"):
        problems.add(_HOSTS, "no virtual hosts.", f"Write at least one: [{_EXAMPLE}].")
    for name, entry in entries(problems, _HOSTS, values.get("virtual_hosts") or [], VIRTUAL_HOST_KEYS, _EXAMPLE):
        host = _host(entry, name, defaults, pools, values.get("shares") or [])
        if name in (values.get("applications") or []):
            host = _of_application(host, values.get("shares") or [])
        for other in hosts:
            _same(entry, host, other)
        hosts.append(host)
    _mpm(problems, values.get("mpm"), pools)
    _others(problems, values)
    return hosts, problems.found


def taken(
    hosts: Sequence[VirtualHost], own: Mapping[str, int], listeners: Sequence[Mapping[str, Any]]
) -> Iterator[Problem]:
    """Ports at which nginx listens for a virtual service, on all addresses; ``own`` are the role's, by variable."""
    ports = {whole(one["port"]) for one in listeners}
    for host in hosts:
        if host.port in ports:
            yield Problem(
                f'{_HOSTS} "{host.name}"',
                f"a virtual service uses port {host.port} on all addresses of the host.",
                "Give it, or apache_port, another port.",
            )
        for name, port in own.items():
            if host.port == port and _overlap(host.address, LOOPBACK):
                yield Problem(name, f'"{host.name}" listens at port {port}.', "Choose another.")
    for name, port in own.items():
        if port in ports:
            yield Problem(name, f"a virtual service uses port {port}.", "Choose another.")


def occupied(hosts: Sequence[VirtualHost], own: Mapping[str, int], found: str) -> Iterator[Problem]:
    """Ports that another daemon has: Apache would find out at the reload, and end."""
    wanted = {(host.address, host.port): f'{_HOSTS} "{host.name}"' for host in hosts}
    wanted |= {(LOOPBACK, port): name for name, port in own.items() if port}
    for line in found.splitlines():
        listener = _LISTENER.match(line.strip())
        if not listener or '"apache2"' in (listener["who"] or ""):
            continue
        address = listener["address"].partition("%")[0].strip("[]")
        for (wish, port), item in wanted.items():
            if port == int(listener["port"]) and _overlap(wish, address):
                who = re.search(r'"([^"]+)"', listener["who"] or "")
                yield Problem(
                    item,
                    f"{who[1] if who else 'another daemon'} listens at {endpoint(address, port)} already.",
                    "Choose another port, or stop it.",
                )


def _overlap(one: str, other: str) -> bool:
    anybody = ("*", "::", "0.0.0.0")
    return one == other or one in anybody or other in anybody


def _same(entry: Entry, host: VirtualHost, other: VirtualHost) -> None:
    if host.name and host.name == other.name:
        entry.problem("an earlier virtual host has this name.", "Give each a name of its own.")
    if host.port == other.port and host.address != other.address and _overlap(host.address, other.address):
        entry.problem(
            f'"{other.name}" listens at {other.endpoint}, which {host.endpoint} includes, or the other way round.',
            "Use one of them.",
        )
    if (host.address, host.port) != (other.address, other.port):
        return
    mine, theirs = ({one.lower() for one in names} for names in (host.server_names, other.server_names))
    for name in sorted(mine & theirs):
        entry.problem(f'"{other.name}" has the server name {name} at {host.endpoint}.', "Name it once at each port.")
    if not mine:
        entry.problem(
            f'"{other.name}" comes first at {host.endpoint}: this one would get no requests.',
            "Give it server_names, or a port of its own.",
        )


def _host(entry: Entry, name: str, defaults: Mapping[str, Any], pools: _Pools, shares: Sequence[str]) -> VirtualHost:
    pool, socket = _php(entry, pools)
    front = entry.match("front_controller", access.URL, "a path below the document root", "Write /index.php.")
    if front and not socket:
        entry.problem("a front controller, and no PHP.", "Give php_pool, or remove front_controller.")
    indexes = ["index.php", "index.html"] if socket else ["index.html"]
    root = _root(entry) if "document_root" in entry else defaults["document_root"]
    aliases = _aliases(entry)
    uploads = [*UPLOADS, *shared({"": root, **aliases}, shares)]
    return VirtualHost(
        name=name,
        server_names=_words(entry, "server_names", SERVER_NAME, "a host name", []),
        address=entry.address("address") or LOOPBACK,
        port=entry.integer("port", PORTS, defaults["port"]),
        document_root=root,
        directory_index=_words(entry, "directory_index", _FILE_NAME, "a file's name", indexes),
        front_controller=front,
        php_pool=pool,
        php_socket=socket,
        php_timeout=entry.integer("php_timeout", (1, 86400), defaults["php_timeout"]),
        no_php=[one.rstrip("/") for one in _words(entry, "no_php", _FOLDER, "the path of a folder", uploads)],
        published=[one.rstrip("/") for one in _words(entry, "published", _FOLDER, "the path of a URL", [])],
        allow_override=_override(entry, defaults["allow_override"]),
        options=_options(entry),
        headers=_texts(entry, "headers", _HEADER, "Write {X-Frame-Options: DENY}."),
        aliases=aliases,
        access=access.read(entry),
        env=_texts(entry, "env", _VARIABLE, "Write {APP_ENV: production}."),
        raw=_raw(entry),
    )


def _of_application(host: VirtualHost, shares: Sequence[str]) -> VirtualHost:
    """Root owns all of a release, so what somebody else owns was written by PHP. An empty no_php trusts that too."""
    urls = [*shared({"": host.document_root, **host.aliases}, shares), *host.no_php]
    access_only = _access_only(host, urls, trusted=not host.no_php)
    return replace(host, root_scripts_only=bool(host.no_php), access_only=access_only, in_release=True)


def with_htaccess(host: VirtualHost, urls: Sequence[str]) -> VirtualHost:
    """Let the .htaccess files in these folders of a release say who gets in."""
    return replace(host, htaccess=urls, access_only={**host.access_only, **_access_only(host, urls, trusted=True)})


def _access_only(host: VirtualHost, urls: Sequence[str], trusted: bool) -> dict[str, str]:
    if trusted and host.allow_override != "None":
        # They stay with allow_override, which does not reach aliases.
        urls = [url for url in urls if _alias(host, url)]
    return {url: _path(host, url) for url in urls}


def places(host: VirtualHost) -> dict[str, list[Any]]:
    """Return what apache2.conf has rules for, by kind. Only ``uploads`` are URLs.

    ``written`` are the folders of access_only that PHP writes to. Those of ``below_rules`` are subject to the rewrite
    rules of the document root too. ``guarded`` has the folders below which Apache refuses what rules guard, each with
    its URL and the first level at which it looks.
    """
    written = {url: path for url, path in host.access_only.items() if url not in host.htaccess}
    overrides = host.allow_override != "None"
    guarded = {url: (path, url, 0) for url, path in host.access_only.items() if url in written or url}
    if host.in_release and not overrides:
        whole = {"": (host.document_root, "", 0 if "" in written else 1)}
        guarded = whole | {url: one for url, one in guarded.items() if _alias(host, url)}
    return {
        "guarded": [one for url, one in guarded.items() if not any(_is_inside(host, url, x) for x in guarded)],
        "uploads": list(dict.fromkeys([*host.no_php, *written])) if host.no_php else [],
        "written": list(dict.fromkeys(written.values())),
        "below_rules": [path for url, path in written.items() if overrides and url and not _alias(host, url)],
        "published_files": [_path(host, url) for url in host.published],
    }


def _is_inside(host: VirtualHost, url: str, folder: str) -> bool:
    return url.startswith(f"{folder}/") and _alias(host, url) == _alias(host, folder)


def _path(host: VirtualHost, url: str) -> str:
    alias = _alias(host, url)
    return {**host.aliases, "": host.document_root}[alias] + url.removeprefix(alias)


def _alias(host: VirtualHost, url: str) -> str:
    """The first alias that a URL lies in, as Apache chooses it; empty for the document root."""
    return next((alias for alias in host.aliases if alias and f"{url}/".startswith(f"{alias}/")), "")


def _php(entry: Entry, pools: _Pools) -> tuple[str, str]:
    """The name of the pool, and its socket."""
    if "php_socket" in entry:
        if "php_pool" in entry:
            entry.problem("php_pool and php_socket.", "Give one of them.")
        return "", entry.path("php_socket", entry.get("php_socket"))
    pool = entry.get("php_pool", "www")
    if pool is False or pool == "":
        return "", ""
    if not isinstance(pool, str) or not _FILE_NAME.fullmatch(pool):
        entry.problem(f"php_pool {quote(pool)} is not the name of a pool.", "Write it, or false for no PHP.")
        return "", ""
    if pools is not None and pool not in pools:
        entry.problem(f'unknown php_pool "{pool}".', f"php_pools has: {', '.join(pools)}; false is no PHP.")
    return pool, str((pools or {}).get(pool, {}).get("socket") or SOCKET.format(name=pool))


def _root(entry: Entry) -> str:
    return entry.path("document_root", entry.get("document_root", "/var/www/html"))


def _override(entry: Entry, default: str) -> str:
    return entry.match("allow_override", _OVERRIDE, "what AllowOverride takes", "Write None, All or FileInfo.", default)


def _words(entry: Entry, key: str, pattern: re.Pattern[str], what: str, default: Sequence[str]) -> list[str]:
    return entry.words(key, pattern, what, "Correct it, or remove it.") if key in entry else list(default)


def _options(entry: Entry) -> list[str]:
    words = _words(entry, "options", _OPTION, "an option", ["FollowSymLinks"])
    if len({word[0] in "+-" for word in words}) > 1:
        entry.problem("options with and without a sign.", "Sign all of them or none, as Apache requires.")
    return words or ["None"]


def _texts(entry: Entry, key: str, pattern: re.Pattern[str], remedy: str) -> dict[str, str]:
    found = {}
    for name, value in entry.mapping(key).items():
        text = str(value)
        if not pattern.fullmatch(name):
            entry.problem(f"{key} has the name {quote_name(name)}.", remedy)
        elif value is None or isinstance(value, (list, dict)) or not text.isprintable() or "${" in text:
            entry.problem(f"{key} {name} cannot be written to apache2.conf.", "Write one line, without ${.")
        else:
            found[name] = escaped(text)
    return found


def _aliases(entry: Entry) -> dict[str, str]:
    found = {}
    for url, directory in entry.mapping("aliases").items():
        if access.URL.fullmatch(url):
            found[url.rstrip("/")] = entry.path(f"aliases {url}", directory)
        else:
            entry.problem(f"aliases has {quote(url)}.", "Write {/media: /srv/media}.")
    return found


def shared(folders: Mapping[str, str], shares: Sequence[str]) -> Iterator[str]:
    """What lies on shared storage, by its URL. An application that is there as a whole is no upload."""
    for url, folder in folders.items():
        for share in shares:
            if share.startswith(f"{folder}/"):
                yield url + share.removeprefix(folder)
            elif url and f"{folder}/".startswith(f"{share}/"):
                yield url


def _raw(entry: Entry) -> list[str]:
    lines = entry.items("raw")
    if all(isinstance(line, str) and line.isprintable() for line in lines):
        return list(lines)
    entry.problem("raw is not a list of lines.", "Write a list of strings, one line of apache2.conf each.")
    return []


def _mpm_defaults(given: Mapping[str, Any]) -> dict[str, int]:
    """One process, unless the user shapes them. A full one stalls and closes its connections while others are idle."""
    if {*given} - {"max_request_workers"}:
        return MPM
    workers = max(1, whole(given.get("max_request_workers")) or MPM["max_request_workers"])
    spare = {"min_spare_threads": min(workers, MPM["min_spare_threads"]), "max_spare_threads": 2 * workers}
    return {**MPM, **spare, "start_servers": 1, "threads_per_child": workers}


def mpm(value: Any) -> dict[str, int]:
    """The workers, with defaults; server_limit leaves room for those that still finish after a reload."""
    given = value if isinstance(value, dict) else {}
    numbers = {key: whole(given.get(key, default)) or 0 for key, default in _mpm_defaults(given).items()}
    servers = -(-numbers["max_request_workers"] // max(numbers["threads_per_child"], 1))
    return {**numbers, "server_limit": servers * 2 if servers > 1 else 8}


def _mpm(problems: Problems, value: Any, pools: _Pools) -> None:
    if not isinstance(value, dict):
        problems.add("apache_mpm", "not a mapping.", "Write {max_request_workers: 300}.")
        return
    entry = Entry(problems, "apache_mpm", value, tuple(MPM))
    numbers = {
        key: entry.integer(key, (0 if key == "max_connections_per_child" else 1, 20000), default)
        for key, default in _mpm_defaults(value).items()
    }
    workers, threads = numbers["max_request_workers"], numbers["threads_per_child"]
    if workers % threads:
        entry.problem(
            f"max_request_workers {workers} is not a multiple of threads_per_child {threads}.",
            f"Write {(workers // threads + 1) * threads}.",
        )
    if numbers["max_spare_threads"] < numbers["min_spare_threads"] + threads:
        entry.problem(
            f"max_spare_threads {numbers['max_spare_threads']} is below min_spare_threads + threads_per_child.",
            f"Write {numbers['min_spare_threads'] + threads} or more: Apache would start and stop processes in turn.",
        )
    children = sum(whole(pool.get("max_children")) or 16 for pool in (pools or {}).values())
    if children > workers:
        entry.problem(
            f"{workers} workers hand requests to {children} of PHP-FPM: some would always be idle.",
            f"Raise max_request_workers to {-(-children // threads) * threads} or more, or lower max_children.",
        )


def _others(problems: Problems, values: Mapping[str, Any]) -> None:
    for name in OWN_PORTS:
        problems.integer(f"apache_{name}", "", values.get(name), (0, PORTS[1]), 0)
    modules = values.get("modules")
    if not isinstance(modules, list) or not all(isinstance(one, str) and _MODULE.fullmatch(one) for one in modules):
        problems.add("apache_modules", "not a list of names.", "Write them without mod_: [rewrite, expires].")
    else:
        for module in modules:
            if module.startswith("mpm_") or module == "php":
                problems.add(
                    "apache_modules", f"{module} conflicts with the event MPM.", "Remove it: PHP runs in PHP-FPM."
                )
    item, trusted = "apache_trusted_proxies", values.get("trusted_proxies")
    if not isinstance(trusted, list):
        problems.add(item, "not a list of addresses.", "Write [192.0.2.0/24].")
        return
    for one in trusted:
        network = problems.network(item, "", one)
        if network and not network.prefixlen:
            problems.add(
                item, f"{one} matches every address.", "List only your proxies: they can forge the client's address."
            )
