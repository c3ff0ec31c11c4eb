# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""PHP-FPM's pools and where their sessions are, from the role's variables to the directives of php-fpm.conf."""

from __future__ import annotations

import difflib
import ipaddress
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any
from urllib.parse import quote as encode

from ...module_utils._php_sessions import DATABASE_SESSIONS, LOCAL_SESSIONS
from ...module_utils._problems import Problem
from ...module_utils._users import WEB_USER
from .._fields import CORRECT, PORTS, REQUEST_TIME, Entry, Problems, entries, escaped, quote, quote_name, whole
from .._mail.relay import read_relay
from .._sizing import USUAL_WORKERS

PING_PATH = "/health"
SOCKET = "/run/php/ha-web-{name}.sock"
LOG = "/var/log/ha-web-php-{name}.{kind}.log"
SHARED_SESSIONS = "/srv/ha-web/shared/sessions"
# Of the role eaccelerator: the functions, and what has a pool load them.
EACCELERATOR = "/usr/local/share/ha-web/eaccelerator"
EACCELERATOR_POOLS = "/etc/ha-web-eaccelerator"

POOL_KEYS = (
    *("name", "user", "group", "uid", "gid", "socket", "socket_owner"),
    *("pm", "max_children", "start_servers", "min_spare_servers", "max_spare_servers", "process_idle_timeout"),
    *("max_requests", "request_terminate_timeout", "slow_log_timeout", "access_log", "status_path"),
    *("chdir", "open_basedir", "env", "php_value", "php_admin_value", "settings"),
    *("eaccelerator_api", "sessions_of"),
)
SESSION_KEYS = {
    "files": ("store", "lifetime", "path"),
    "shared": ("store", "lifetime", "path"),
    "database": ("store", "lifetime", "path", "lock_wait"),
    "memcached": ("store", "lifetime", "servers", "timeout", "lock_wait"),
    "redis": ("store", "lifetime", "server", "user", "password", "database", "timeout", "lock_wait"),
}
# Which keys each process manager knows beside max_children.
PM_KEYS = {
    "dynamic": ("start_servers", "min_spare_servers", "max_spare_servers"),
    "static": (),
    "ondemand": ("process_idle_timeout",),
}
# Variables of earlier versions, and what replaces them.
OBSOLETE = {
    "php_socket": "Write it as the key socket of a pool: php_pools: [{name: www, socket: ...}].",
    "php_pool_settings": "Write them as keys of a pool, without pm.: php_pools: [{name: www, max_children: 16}].",
}
# What the role writes itself, and the key for it.
_OWNED = {
    "user": "user",
    "group": "group",
    "listen": "socket",
    "listen.owner": "socket_owner",
    "listen.group": "socket_owner",
    "pm": "pm",
    **{f"pm.{key}": key for keys in PM_KEYS.values() for key in keys},
    "pm.max_children": "max_children",
    "pm.max_requests": "max_requests",
    "pm.status_path": "status_path",
    "request_terminate_timeout": "request_terminate_timeout",
    "request_slowlog_timeout": "slow_log_timeout",
    "slowlog": "slow_log_timeout",
    "access.log": "access_log",
    "chdir": "chdir",
}
_POOLS = "php_pools"
_SETTINGS = "php_settings"
_SESSIONS = "php_sessions"
_POOL_EXAMPLE = "{name: www, max_children: 16}"
_USER = re.compile(r"[a-z_][a-z0-9_-]{0,31}")
_SETTING = re.compile(r"[A-Za-z_][A-Za-z0-9_.-]*")
_DIRECTIVE = re.compile(r"[a-z_.]+(\[[A-Za-z0-9_.-]+\])?")
_VARIABLE = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
_HOST = re.compile(r"[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?")
_SERVER = re.compile(r"(?P<host>\[[0-9a-fA-F:.]+\]|[^\[\]:]+)(:(?P<port>[0-9]{1,5}))?")
_VERSION = re.compile(r"[0-9]+\.[0-9]+")
_VALIDATION = "opcache.validate_permission"
_OFF = ("0", "off", "no", "false", "none", "null", "")
# What PHP evaluates where no quotes stand around it: words such as Off, constants and what joins them.
_OPERAND = r"[ ~!(]*([A-Z][A-Z0-9]*(_[A-Z0-9]+)+|[0-9]+)[ )]*"
_EVALUATED = re.compile(rf"(?i:on|off|yes|no|true|false|none|null)|{_OPERAND}([|&^]{_OPERAND})*")
_QUOTED = re.compile(r"\"[^\"\\]*\"|'[^']*'")
_SIZE = re.compile(r"(?P<size>[0-9.]+) ?(?P<unit>[KMGkmg])i?[Bb]")
_ERRORS = {
    *("E_ALL", "E_ERROR", "E_WARNING", "E_PARSE", "E_NOTICE", "E_STRICT", "E_DEPRECATED", "E_RECOVERABLE_ERROR"),
    *("E_CORE_ERROR", "E_CORE_WARNING", "E_COMPILE_ERROR", "E_COMPILE_WARNING"),
    *("E_USER_ERROR", "E_USER_WARNING", "E_USER_NOTICE", "E_USER_DEPRECATED"),
}


@dataclass(frozen=True)
class Sessions:
    """Where sessions are; times in seconds."""

    store: str = "files"
    lifetime: int = 1440
    path: str = LOCAL_SESSIONS
    servers: Sequence[str] = ()
    user: str = ""
    password: str = field(default="", repr=False)
    database: int = 0
    timeout: float = 1.0
    lock_wait: int = 5
    # Where the role keeps a folder for each pool: files or shared, as the stores; empty where it keeps none.
    folders: str = "files"


@dataclass(frozen=True)
class Pool:
    """One pool, whose directives are those of php-fpm.conf, ready to be written."""

    name: str
    user: str
    group: str
    uid: int | None
    gid: int | None
    socket: str
    max_children: int
    session_path: str
    # For how long a session on shared storage stays after its last use.
    session_minutes: int
    # A file of further directives that another role writes, or an empty string.
    include: str
    directives: Mapping[str, str]


def read(values: Mapping[str, Any]) -> tuple[list[Pool], list[Problem]]:
    """Read the role's variables by their names without php_; what is wrong is left out and reported."""
    problems = Problems()
    sessions = _sessions(problems, values.get("sessions"))
    sessions = replace(sessions, folders=values.get("session_folders", sessions.folders))
    time = problems.integer("ha_web_request_time", "", values.get("request_time"), REQUEST_TIME, 60)
    # The slow log stops a worker by a signal. If that one waits for a lock, GlusterFS 10 deadlocks all who want it.
    slow = 0 if values.get("mounts_glusterfs") or 0 < time <= 5 else 5
    pools = _pools(problems, values.get("pools"), sessions, time, slow)
    _settings(problems, values.get("settings"), len({pool.user for pool in pools}) > 1)
    _settings(problems, values.get("cli_settings") or {}, item="php_cli_settings")
    read_relay(problems, values.get("mail_relay"))
    version = str(values.get("version") or "")
    if version and not _VERSION.fullmatch(version):
        problems.add("php_version", f"{quote(version)} is not a version.", 'Write it as the packages do: "8.2".')
    extensions = values.get("extensions")
    if not isinstance(extensions, list) or not all(isinstance(one, str) for one in extensions):
        problems.add("php_extensions", "not a list of names.", "Write [mysql, redis].")
    return pools, problems.found


def store_of(sessions: Any) -> str:
    return _sessions(Problems(), sessions).store


def leaves_store_open(sessions: Any) -> bool:
    """Tell whether php_sessions leaves it to the cluster where they are."""
    return sessions is None or (isinstance(sessions, dict) and not {"store", "path"} & set(sessions))


def unknown_packages(wanted: Sequence[str], known: Collection[str], version: str) -> Iterator[Problem]:
    """Packages that apt does not know; nothing is said where it was not asked."""
    if not known or set(wanted) <= set(known):
        return
    if f"php{version}-fpm" not in known:
        found = sorted(name[3:-4] for name in known if re.fullmatch(r"php[0-9.]+-fpm", name))
        offers = (
            f"Available: {', '.join(found)}." if found else "No version is available: are the package lists complete?"
        )
        yield Problem("php_version", f"PHP {version} is not available from apt.", offers)
        return
    for name in wanted:
        if name not in known:
            near = difflib.get_close_matches(name, [one for one in known if one.startswith("php")], 1)
            hint = (
                f"Did you mean {near[0]}?" if near else "Write the package's name, or what follows php-VERSION in it."
            )
            yield Problem("php_extensions", f"package {name} is not available from apt.", hint)


def ini(value: Any) -> str:
    """A value as php.ini and php-fpm.conf have it, so that PHP evaluates what is meant so, and nothing else."""
    if isinstance(value, bool):
        return "On" if value else "Off"
    text = str(value)
    return text if _EVALUATED.fullmatch(text) or _QUOTED.fullmatch(text) else escaped(text)


def _misread(name: str, value: Any) -> tuple[str, str] | None:
    """What PHP would take for another value, and say nothing; with the remedy."""
    text = str(value)
    size = _SIZE.fullmatch(text)
    if size:
        return f"{name} {text} has a unit that PHP does not know.", f"Write {size['size']}{size['unit'].upper()}."
    if name == "error_reporting" and not isinstance(value, bool) and whole(text) is None:
        unknown = sorted({*re.findall(r"\w*[A-Za-z]\w*", text)} - _ERRORS)
        if unknown or not _EVALUATED.fullmatch(text) or text.count("(") != text.count(")"):
            what = (
                f"has {unknown[0]}, which PHP does not know" if unknown else f"{quote(text)} is not a valid error level"
            )
            return f"{name} {what}.", "Write it as in php.ini: E_ALL & ~E_DEPRECATED."
    return None


def _settings(problems: Problems, value: Any, several_users: bool = False, item: str = _SETTINGS) -> None:
    if not isinstance(value, dict):
        problems.add(item, "not a mapping.", "Write {memory_limit: 256M}.")
        return
    for name, setting in value.items():
        if not _SETTING.fullmatch(name):
            problems.add(item, f"{quote(name)} is not a valid setting name.", "Write it as in php.ini: memory_limit.")
        elif isinstance(setting, (list, dict)) or not str(setting).isprintable():
            problems.add(item, f"{name} is not one line.", "Write a word, a number or a boolean.")
        elif misread := _misread(name, setting):
            problems.add(item, *misread)
    if several_users and str(value.get(_VALIDATION, True)).lower() in _OFF:
        problems.add(
            item,
            f"{_VALIDATION} is off while pools have several users.",
            "Remove it: with it off, a pool runs cached scripts that only the user of another may read.",
        )


def _pools(problems: Problems, value: Any, sessions: Sessions, time: int, slow: int) -> list[Pool]:
    if not value:
        problems.add(_POOLS, "no pools.", f"Write at least one: [{_POOL_EXAMPLE}].")
        return []
    pools: list[Pool] = []
    for name, entry in entries(problems, _POOLS, value, POOL_KEYS, _POOL_EXAMPLE):
        if name == "global":
            entry.problem("this name is reserved by php-fpm.", "Choose another.")
        pool = _pool(entry, name, sessions, time, slow)
        for other in pools:
            if name and name == other.name:
                entry.problem("another pool has the same name.", "Give each a name of its own.")
            elif pool.socket == other.socket:
                entry.problem(f"pool {other.name} has the socket {pool.socket}.", "Give each one of its own.")
            if pool.user == other.user and pool.uid != other.uid:
                entry.problem(f"pool {other.name} gives user {pool.user} another uid.", "Give both the same.")
        pools.append(pool)
    return pools


def _pool(entry: Entry, name: str, sessions: Sessions, time: int, slow: int) -> Pool:
    """``time`` and ``slow`` are the defaults of request_terminate_timeout and slow_log_timeout."""
    remedy = "Use small letters, digits, hyphens and underscores."
    user = entry.match("user", _USER, "the name of a user", remedy, WEB_USER)
    group = entry.match("group", _USER, "the name of a group", remedy, user)
    owner = entry.match("socket_owner", _USER, "the name of a user", remedy, WEB_USER)
    if "root" in (user, group):
        entry.problem("would run as root.", "Choose an unprivileged user, such as ha-" + (name or "api") + ".")
    uid, gid = (entry.integer(key, (1, 65533), 0) or None for key in ("uid", "gid"))
    if sessions.folders == "shared" and user != WEB_USER and not uid:
        entry.problem(
            f"sessions are shared, but user {user} has no fixed uid.",
            "Set uid, the same on all web servers: shared storage identifies users by number.",
        )
    socket = _path(entry, "socket", SOCKET.format(name=name))
    children, manager = _manager(entry)
    terminate = entry.integer("request_terminate_timeout", REQUEST_TIME, time)
    slow = entry.integer("slow_log_timeout", REQUEST_TIME, slow)
    if 0 < terminate <= slow:
        entry.problem(
            f"slow_log_timeout {slow} is not below request_terminate_timeout {terminate}.",
            "Lower the first, or turn it off with 0: such a request ends before it is logged.",
        )
    values = {
        "user": user,
        "group": group,
        "listen": socket,
        "listen.owner": owner,
        "listen.group": owner,
        "listen.mode": "0660",
        **manager,
        # Busy workers must not keep health checks and the database from the processor.
        "process.priority": "5",
        "pm.max_requests": str(entry.integer("max_requests", (0, 10**9), 1000)),
        "request_terminate_timeout": f"{terminate}s",
        "ping.path": PING_PATH,
        "ping.response": "ok",
    }
    if entry.get("status_path") is not False and (status := _path(entry, "status_path", f"/php-status-{name}")):
        values["pm.status_path"] = status
    if slow:
        values |= {"request_slowlog_timeout": f"{slow}s", "slowlog": LOG.format(name=name, kind="slow")}
    if entry.boolean("access_log", False):
        values["access.log"] = LOG.format(name=name, kind="access")
        values["access.format"] = '"%t %m %r%Q%q %s %{mili}dms %{kilo}MkB %C%%"'
    if "chdir" in entry:
        values["chdir"] = _path(entry, "chdir", "")
    path = f"{sessions.path}/{name}" if sessions.folders else ""
    values |= _php(entry, name, sessions, path, terminate)
    values |= _further(entry)
    include = f"{EACCELERATOR_POOLS}/{name}.conf" if entry.boolean("eaccelerator_api", False) else ""
    return Pool(name, user, group, uid, gid, socket, children, path, _session_minutes(values), include, values)


def _manager(entry: Entry) -> tuple[int, dict[str, str]]:
    """How many workers, and the directives of the process manager."""
    kind = entry.choice("pm", tuple(PM_KEYS), "dynamic")
    children = entry.integer("max_children", (1, 100_000), USUAL_WORKERS)
    for other, keys in PM_KEYS.items():
        for key in keys:
            if other != kind and key in entry:
                entry.problem(f"{key} has no meaning with pm {kind}.", f"Remove it, or use pm: {other}.")
    values = {"pm": kind, "pm.max_children": str(children)}
    if kind == "ondemand":
        values["pm.process_idle_timeout"] = f"{entry.integer('process_idle_timeout', (1, 86400), 10)}s"
    if kind == "dynamic":
        whole_range = (1, 100_000)
        # PHP-FPM kills and replaces a spare worker that takes a second to end. On a busy host that never stops.
        most = entry.integer("max_spare_servers", whole_range, children)
        least = entry.integer("min_spare_servers", whole_range, max(min(children // 8, most), 1))
        start = entry.integer("start_servers", whole_range, min(max(children // 4, least), most))
        if not least <= start <= most <= children:
            entry.problem(
                f"min_spare_servers {least}, start_servers {start}, max_spare_servers {most}, max_children {children} "
                "are not in ascending order.",
                "Make each at most the next, or set only max_children.",
            )
        values |= {
            "pm.start_servers": str(start),
            "pm.min_spare_servers": str(least),
            "pm.max_spare_servers": str(most),
        }
    return children, values


def _php(entry: Entry, name: str, sessions: Sessions, path: str, terminate: int) -> dict[str, str]:
    """The environment and the settings of PHP. What the user writes wins over the sessions' settings."""
    prefix = entry.match("sessions_of", re.compile(r"[\w.-]+"), "the name of a pool", CORRECT, name)
    session = _session_settings(sessions, name, prefix, path, terminate)
    values = {f"php_value[{key}]": escaped(value) for key, value in session.items()}
    for key, pattern in (("env", _VARIABLE), ("php_value", _SETTING), ("php_admin_value", _SETTING)):
        for setting, value in entry.mapping(key).items():
            if not pattern.fullmatch(setting):
                entry.problem(
                    f"{key} has the name {quote_name(setting)}.", "Use letters, digits, dots and underscores."
                )
            elif key != "env" and setting == _VALIDATION:
                entry.problem(
                    f"{key} sets {setting}.", "Remove it: the role turns it on where pools have several users."
                )
            elif value is None or isinstance(value, (list, dict)):
                entry.problem(f"{key} {setting} is not one line.", "Write a word, a number or a boolean.")
            elif not str(value).isprintable() or "${" in str(value):
                entry.problem(
                    f"{key} {setting} has characters that php-fpm.conf cannot hold.", "Write one line, without ${."
                )
            elif key == "env":
                values[f"env[{setting}]"] = escaped(str(value))
            elif misread := _misread(setting, value):
                entry.problem(f"{key} {misread[0]}", misread[1])
            else:
                values[f"{key}[{setting}]"] = ini(value)
    directories = [_absolute(entry, "open_basedir", one) for one in entry.items("open_basedir")]
    if directories:
        directories += [DATABASE_SESSIONS] if sessions.store == "database" else []
        directories += [f"{sessions.path}/{name}"] if path or sessions.store == "database" else []
        directories += [EACCELERATOR, EACCELERATOR_POOLS] if entry.boolean("eaccelerator_api", False) else []
        values["php_admin_value[open_basedir]"] = escaped(":".join(directories))
    return values


def _further(entry: Entry) -> dict[str, str]:
    """Directives that the role has no key for."""
    values = {}
    for directive, value in entry.mapping("settings").items():
        if directive in _OWNED:
            entry.problem(f"settings has {directive}.", f"Use the pool's key {_OWNED[directive]}.")
        elif directive.startswith("ping."):
            entry.problem(f"settings has {directive}.", f"Remove it: the health checks rely on {PING_PATH}.")
        elif not _DIRECTIVE.fullmatch(directive) or isinstance(value, (list, dict)) or not str(value).isprintable():
            entry.problem(
                f"settings has {quote(directive)}.", "Write directives as in php-fpm.conf: rlimit_files: 4096."
            )
        else:
            values[directive] = ("yes" if value else "no") if isinstance(value, bool) else str(value)
    return values


def _path(entry: Entry, key: str, default: str) -> str:
    return _absolute(entry, key, entry.get(key)) if key in entry else default


def _absolute(entry: Entry, key: str, value: Any) -> str:
    return "/" if value == "/" else entry.path(key, value)


def _sessions(problems: Problems, value: Any) -> Sessions:
    if not isinstance(value, dict):
        problems.add(_SESSIONS, "not a mapping.", "Write {store: files}.")
        return Sessions()
    store = problems.choice(_SESSIONS, "store", value.get("store", "files"), tuple(SESSION_KEYS))
    for key in value:
        owners = [one for one, keys in SESSION_KEYS.items() if key in keys]
        if owners and store not in owners:
            problems.add(_SESSIONS, f"{key} has no meaning with store {store}.", "Remove it, or change the store.")
    known = {key for keys in SESSION_KEYS.values() for key in keys}
    entry = Entry(problems, _SESSIONS, value, sorted(known))
    local = LOCAL_SESSIONS if store == "files" else SHARED_SESSIONS
    servers = _servers(entry, store)
    user = entry.match("user", re.compile(r"[!-~]+"), "the name of a user", CORRECT)
    if user and "password" not in entry:
        entry.problem("user without password.", "Give both, or the password alone.")
    return Sessions(
        store=store,
        lifetime=entry.integer("lifetime", (60, 10**8), 1440),
        path=_path(entry, "path", local) or local,
        servers=servers,
        user=user,
        # Not told where it is wrong: it is a secret.
        password=str(entry.get("password", "")),
        database=entry.integer("database", (0, 10**6), 0),
        timeout=entry.seconds("timeout", (0.1, 60.0), 1.0),
        lock_wait=entry.integer("lock_wait", (1, 3600), 5),
        folders=store if store in ("files", "shared") else "",
    )


def _servers(entry: Entry, store: str) -> list[str]:
    port = {"redis": 6379, "memcached": 11211}.get(store)
    if port is None:
        return []
    key = "server" if store == "redis" else "servers"
    written = [entry.get("server")] if store == "redis" and "server" in entry else entry.items(key)
    if not written:
        entry.problem(
            f"store {store} without {key}.", f"Write {key}: " + ("HOST:6379." if port == 6379 else "[HOST:11211].")
        )
    servers = []
    for one in written:
        if server := _server(one, port):
            servers.append(server)
        else:
            entry.problem(f"{key} {quote(one)} is not a server.", f"Write HOST or HOST:{port}; [2001:db8::1]:{port}.")
    return servers


def _server(value: Any, port: int) -> str:
    """The server with its port, or an empty string."""
    found = _SERVER.fullmatch(value) if isinstance(value, str) else None
    if not found:
        return ""
    host, number = found["host"], int(found["port"] or port)
    if not PORTS[0] <= number <= PORTS[1]:
        return ""
    if host.startswith("["):
        try:
            host = f"[{ipaddress.IPv6Address(host[1:-1])}]"
        except ValueError:
            return ""
    elif not _HOST.fullmatch(host):
        return ""
    return f"{host}:{number}"


def _session_minutes(directives: Mapping[str, str]) -> int:
    """Nobody has declared PHP's usual 1440 s, and an application may set more by itself: they get a day."""
    keys = (f"php_{kind}[session.gc_maxlifetime]" for kind in ("admin_value", "value"))
    seconds = next((directives[key] for key in keys if key in directives), "").strip('"')
    return max(1, int(seconds) // 60) if seconds.isdigit() and seconds != "1440" else 1440


def _session_settings(sessions: Sessions, name: str, pool: str, path: str, terminate: int) -> dict[str, str]:
    """The settings of php.ini that put a pool's sessions where they belong. Pools do not see each other's."""
    common = {"session.gc_maxlifetime": str(sessions.lifetime)}
    if sessions.store in ("files", "shared"):
        # Debian's timer cleans its own directory alone, and turns PHP's collection off. On shared storage that takes a
        # request many seconds, so the role has a timer of its own for it.
        collection = {"session.gc_probability": str(int(sessions.store == "files")), "session.gc_divisor": "1000"}
        return {"session.save_handler": "files", "session.save_path": path, **common, **collection}
    if sessions.store == "database":
        # The handler takes over the sessions that it finds in this folder. Symfony and its like go on using it.
        collection = {"session.gc_probability": "1", "session.gc_divisor": "1000"}
        return {"session.save_path": f"{sessions.path}/{name}", **common, **collection}
    prefix = f"ha-web:{pool}:"
    if sessions.store == "memcached":
        # Each wait is twice the one before, up to a second: few of them, for a silent server costs its time at each.
        waits = [50, 100, 200, 400, 800] + [1000] * (sessions.lock_wait - 1)
        return {
            "session.save_handler": "memcached",
            "session.save_path": ",".join(sessions.servers),
            **common,
            "memcached.sess_prefix": prefix,
            "memcached.sess_locking": "1",
            "memcached.sess_lock_wait_min": str(waits[0]),
            "memcached.sess_lock_wait_max": "1000",
            "memcached.sess_lock_retries": str(len(waits)),
            "memcached.sess_connect_timeout": f"{sessions.timeout * 1000:.0f}",
            "memcached.sess_consistent_hash": "1",
            "memcached.sess_remove_failed_servers": "1",
            "memcached.sess_server_failure_limit": "1",
        }
    query = [f"timeout={sessions.timeout:g}", f"read_timeout={sessions.timeout:g}", f"database={sessions.database}"]
    query.append(f"prefix={encode(prefix, safe='')}")
    if sessions.user:
        query.append(f"auth[]={encode(sessions.user, safe='')}&auth[]={encode(sessions.password, safe='')}")
    elif sessions.password:
        query.append(f"auth={encode(sessions.password, safe='')}")
    wait_ms = 20
    return {
        "session.save_handler": "redis",
        "session.save_path": f"tcp://{''.join(sessions.servers)}?{'&'.join(query)}",
        **common,
        "redis.session.locking_enabled": "1",
        # The lock of a worker that died ends by itself, and no sooner than the longest request.
        "redis.session.lock_expire": str(terminate or 3600),
        "redis.session.lock_wait_time": str(wait_ms * 1000),
        "redis.session.lock_retries": str(sessions.lock_wait * 1000 // wait_ms),
    }
