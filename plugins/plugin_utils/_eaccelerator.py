# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""eAccelerator's directives, for itself on PHP 5 or in the words of OPcache and APCu on PHP 7 and 8."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from ..module_utils._problems import report
from ._fields import Entry, Problems, quote, quote_name, whole
from ._inventory import plain
from ._php import pools as _php
from ._php.role import variables as php_variables
from ._role import Role

PROVIDERS = ("auto", "native", "compat")

# Before a host is asked: what matters is that every supported Debian has PHP 8.
_ASSUMED_PHP = "8.2"
_SETTINGS = "eaccelerator_settings"
_PROVIDER = "eaccelerator_provider"
_MEGABYTES = (8, 1_048_576)
# Of a password; openssl reads no more.
_LEAST, _MOST = 8, 256
_SECRET_LENGTH = 16
_USER = re.compile(r"[A-Za-z0-9._@-]{1,64}")
_NAME_SPACE = re.compile(r"[A-Za-z0-9_.-]{0,64}")
_NO_PREPEND = ("", "none")

# What OPcache and APCu cannot do, and what to do instead.
_REFUSED = {
    "shm_max": ("the size of a key is bounded by the memory for all of them", "Set shm_size."),
    "compress": ("neither OPcache nor APCu compresses", "Set shm_size to what it needs uncompressed."),
    "compress_level": ("neither OPcache nor APCu compresses", "Set shm_size to what it needs uncompressed."),
    "keys": ("keys are only kept in APCu's memory", "Nothing else is needed: they never were on disk by default."),
    "sessions": ("PHP handles sessions itself", "Choose their store with php_sessions."),
    "content": ("cached pages are only kept in APCu's memory", "Nothing else is needed."),
}
BLACKLIST = f"{_php.EACCELERATOR_POOLS}/blacklist"
KNOWN = (
    *("enable", "optimizer", "shm_size", "check_mtime", "filter", "shm_ttl", "shm_prune_period", "shm_only"),
    *("cache_dir", "debug", "log_file", "allowed_admin_path", "name_space"),
)
_SWITCHES = ("enable", "optimizer", "check_mtime", "shm_only")
_NEEDED = {
    "archive": (r"(/|https?://).+", "a URL, or an absolute path on the controller"),
    "sha256": (r"[0-9A-Fa-f]{64}", "the archive's checksum in 64 hexadecimal digits"),
    "php_config": (r"/\S+", "the absolute path of php-config"),
    "ini": (r"/\S+\.ini", "an absolute path that ends in .ini"),
    "service": (r"\S+", "the unit of that PHP-FPM"),
    "socket": (r"/.+|.+:[0-9]+", "the path of a pool's socket, or host:port"),
}
NATIVE_KEYS = (*_NEEDED, "flags", "user", "autoconf")


@dataclass(frozen=True)
class Directive:
    """One of eAccelerator's, as it is set, and what became of it."""

    name: str
    value: str
    becomes: str


@dataclass(frozen=True)
class Prepend:
    """What a pool with the API loads before each script; before is what it would load without."""

    pool: str
    before: str


@dataclass
class Compat:
    """What is written for PHP-FPM: settings of php.ini, what OPcache leaves alone, and who has the API."""

    ini: dict[str, str] = field(default_factory=dict)
    excluded: list[str] = field(default_factory=list)
    directives: list[Directive] = field(default_factory=list)
    prepends: list[Prepend] = field(default_factory=list)
    admin_path: str = _php.EACCELERATOR
    cache_dir: str = ""
    log_file: str = ""
    name_space: str = ""
    socket: str = ""
    user: str = ""
    group: str = ""
    # Settings of ini that the pool at the socket has otherwise.
    overridden: list[str] = field(default_factory=list)


def configure(role: Role, version: str | None = None) -> dict[str, Any]:
    """``version`` is that of PHP on the host; it is empty if the user's own PHP does not answer."""
    php = php_variables(role.other("php"))
    if version is None:
        if "php_config" in (role["native"] or {}):
            return {"errors": ""}
        version = php["version"] or _ASSUMED_PHP
    errors, configuration = _read(
        {**role, "port": whole(role.variable("ha_web_eaccelerator_port")), "php": php}, version
    )
    return {"errors": errors, **configuration}


def eaccelerator_errors(values: Mapping[str, Any], version: str) -> str:
    return _read(plain(values), version)[0]


def eaccelerator_configuration(values: Mapping[str, Any], version: str) -> dict[str, Any]:
    return _read(plain(values), version)[1]


def _read(values: Mapping[str, Any], version: Any) -> tuple[str, dict[str, Any]]:
    problems = Problems()
    chosen = _provider(problems, values["provider"], str(version))
    if chosen == "native":
        configuration = {"ini": _native(problems, values["settings"])}
        if values.get("native"):
            _build(problems, values["native"])
    else:
        configuration = asdict(_compat(problems, values))
    errors = report(problems.found, "the settings of eAccelerator", "nothing was changed") if problems.found else ""
    return errors, {"provider": chosen, **configuration}


def _provider(problems: Problems, wanted: Any, version: str) -> str:
    """Return the provider for this version of PHP; if none fits, the wanted one.

    An empty version means that the user's PHP does not answer. The build reports that.
    """
    chosen = problems.choice(_PROVIDER, "provider", wanted, PROVIDERS)
    if not version:
        return "native"
    numbers = tuple(whole(part) or 0 for part in version.split(".")[:2])
    original, fork, today = (5, 1) <= numbers <= (5, 3), (5, 4) <= numbers <= (5, 6), numbers >= (7, 4)
    remedies = {
        ("auto", fork): "Use PHP 5.3 or 7.4, or provider native with the archive of a fork that works on it.",
        ("native", today): "Use provider compat, which uses OPcache and APCu.",
        ("compat", original or fork): "Use provider native, or PHP 7.4 or newer.",
    }
    fault = "eAccelerator does not build on it"
    if numbers == (5, 4):
        fault = "only eAccelerator 1.0-dev builds on it, and closures crash its workers"
    for (choice, unfit), remedy in remedies.items():
        if chosen == choice and unfit:
            what = "this provider needs PHP 7.4" if choice == "compat" else fault
            problems.add(_PROVIDER, f"{choice} on PHP {version}: {what}.", remedy)
    if not (original or fork or today):
        problems.add(_PROVIDER, f"no provider supports PHP {version}.", "Use PHP 5.1 to 5.3, or 7.4 or newer.")
    if chosen == "auto":
        chosen = "native" if original or fork else "compat"
    return chosen


def _compat(problems: Problems, values: Mapping[str, Any]) -> Compat:
    """Read the role's variables by their names without eaccelerator_, and php, those of the role php without php_."""
    made = Compat()
    settings = _entry(problems, values.get("settings"), refuse=True)
    pools, _reported_by_its_role = _php.read(values["php"])
    of_php = values["php"].get("settings")
    of_php = of_php if isinstance(of_php, dict) else {}
    made.prepends = list(_prepends(problems, values["php"].get("pools"), of_php))
    _translate(settings, made, len({pool.user for pool in pools}) > 1)
    _against(problems, made, settings, of_php)
    _choose(problems, made, values.get("control_pool") or "", pools, of_php)
    _reached(problems, made, pools, of_php)
    _control(problems, values)
    if values.get("native"):
        problems.add(
            "eaccelerator_native", "is for PHP 5, but the provider is compat.", "Remove it, or use provider native."
        )
    return made


def _native(problems: Problems, settings: Any) -> dict[str, str]:
    """The directives as eAccelerator itself reads them."""
    entry = _entry(problems, settings, refuse=False)
    found = {}
    for name, value in entry.values.items():
        if isinstance(value, (list, dict)) or not str(value).isprintable() or '"' in str(value):
            entry.problem(f"{name} is not one line.", "Write a word, a number or a boolean.")
        elif value is not None:
            found[name] = _shown(value)
    if entry.get("cache_dir"):
        entry.path("cache_dir", entry.get("cache_dir"))
    # In quotes PHP would take "on" for 0 in some of them.
    found |= {name: _shown(_switch(entry, name, True)) for name in _SWITCHES if name in found}
    if found.get("check_mtime") == "0" and found.get("shm_only") != "1" and not found.get("allowed_admin_path"):
        entry.problem(
            "without check_mtime old scripts are served from the disk, even after a restart, and nothing may clear it.",
            "Set shm_only: true, or allowed_admin_path to a script that calls eaccelerator_clear().",
        )
    return found


def _build(problems: Problems, values: Mapping[str, Any]) -> None:
    """Check eaccelerator_native, as far as that is possible without the node."""
    entry = Entry(problems, "eaccelerator_native", values, NATIVE_KEYS)
    for name, (pattern, what) in _NEEDED.items():
        if entry.get(name):
            entry.match(name, re.compile(pattern), what, "Correct it.")
        else:
            entry.problem(f"{name} is missing.", f"Give {what}.")
    entry.words("flags", re.compile(".+"), "an argument of ./configure", "Write it as one line of text.")
    entry.word("user")
    if not re.fullmatch(r"([0-9]\.[0-9]+)?", str(values.get("autoconf", ""))):
        entry.problem(f"autoconf {quote(values['autoconf'])} is not a version.", 'Write "2.69", or "" for the newest.')


def _entry(problems: Problems, value: Any, *, refuse: bool) -> Entry:
    if not isinstance(value, dict):
        problems.add(_SETTINGS, "not a mapping.", "Write {shm_size: 64}.")
        value = {}
    entry = Entry(problems, _SETTINGS, value, [*KNOWN, *_REFUSED])
    for name, (reason, remedy) in _REFUSED.items() if refuse else ():
        if name in entry:
            entry.problem(f"{name} has no equivalent: {reason}.", f"Remove it. {remedy}")
    return entry


def _prepends(problems: Problems, pools: Any, of_all: Mapping[str, Any]) -> Iterator[Prepend]:
    """Of the pools that have the API."""
    for pool in pools if isinstance(pools, list) else []:
        if isinstance(pool, dict) and pool.get("eaccelerator_api"):
            own = {**(pool.get("php_value") or {}), **(pool.get("php_admin_value") or {})}
            if [one for one in pool.get("settings") or {} if "[auto_prepend_file]" in one]:
                item = f'php_pools "{pool.get("name")}"'
                problems.add(item, "settings has auto_prepend_file.", "Write it under php_value or php_admin_value.")
            before = str(own.get("auto_prepend_file", of_all.get("auto_prepend_file", "")))
            yield Prepend(str(pool.get("name")), "" if before in _NO_PREPEND else before)


def _choose(
    problems: Problems, made: Compat, wanted: str, pools: Sequence[_php.Pool], of_all: Mapping[str, Any]
) -> None:
    """The control pool reports and clears the cache: the wanted one, or the first that may read the status scripts."""
    chosen = [pool for pool in pools if _may_read(pool, made.admin_path, of_all) and wanted in ("", pool.name)]
    if chosen:
        pool = chosen[0]
        made.socket, made.user, made.group = pool.socket, pool.user, pool.group
        for setting in made.ini:
            own = {value for name, value in pool.directives.items() if re.fullmatch(rf"php_.*\[{setting}\]", name)}
            # Where every script of the pool may ask OPcache, the control page may too.
            if (setting, own) == ("opcache.restrict_api", {'""'}):
                made.overridden.append(setting)
            elif own:
                problems.add(
                    f'php_pools "{pool.name}"',
                    f"overrides {setting}, but is the control pool.",
                    "Remove it, or name another pool in eaccelerator_control_pool.",
                )
    elif wanted and wanted not in [pool.name for pool in pools]:
        known = ", ".join(pool.name for pool in pools)
        problems.add("eaccelerator_control_pool", f"there is no pool {quote(wanted)}.", f"Use one of: {known}.")
    elif pools:
        who = f"pool {wanted}" if wanted else "every pool"
        problems.add(
            "php_pools",
            f"open_basedir or chroot keeps {who} from reading the cache's status scripts.",
            f"Add {made.admin_path} to open_basedir of {wanted or 'one'}.",
        )


def _reached(problems: Problems, made: Compat, pools: Sequence[_php.Pool], of_all: Mapping[str, Any]) -> None:
    """A pool that may not read its API answers every request with an error."""
    for pool in pools:
        if pool.include and not all(
            _may_read(pool, path, of_all) for path in (_php.EACCELERATOR, _php.EACCELERATOR_POOLS)
        ):
            problems.add(
                f'php_pools "{pool.name}"',
                "open_basedir or chroot keeps it from loading the functions of eaccelerator_api.",
                f"Write open_basedir as a key of the pool, which adds {_php.EACCELERATOR}; leave out chroot.",
            )


def _may_read(pool: _php.Pool, path: str, of_all: Mapping[str, Any]) -> bool:
    if "chroot" in pool.directives:
        return False
    names = ("php_admin_value[open_basedir]", "php_value[open_basedir]")
    value = next((pool.directives[name] for name in names if name in pool.directives), of_all.get("open_basedir"))
    folders = str(value or "").strip('"').split(":")
    return folders == [""] or any(f"{path}/".startswith(f"{folder.rstrip('/')}/") for folder in folders if folder)


def _translate(entry: Entry, made: Compat, several_users: bool) -> None:
    def becomes(name: str, value: Any, ini: Mapping[str, str] | None = None) -> None:
        made.ini.update(ini or {})
        text = ", ".join(f"{setting} = {wanted}" for setting, wanted in (ini or {}).items())
        made.directives.append(Directive(name, _shown(value), text or _WITHOUT[name]))

    enable, optimizer = _switch(entry, "enable", True), _switch(entry, "optimizer", True)
    becomes("enable", enable, {"opcache.enable": _shown(enable)})
    becomes("optimizer", optimizer, {} if optimizer else {"opcache.optimization_level": "0"})
    size = entry.integer("shm_size", (0, _MEGABYTES[1]), 0)
    if 0 < size < _MEGABYTES[0]:
        entry.problem(f"shm_size {size} is below OPcache's minimum.", f"Give it {_MEGABYTES[0]} (MB) or more, or 0.")
    keys = {"apc.shm_size": f"{size}M"} if made.prepends else {}
    becomes("shm_size", size, {"opcache.memory_consumption": str(size), **keys} if size else {})
    check = _switch(entry, "check_mtime", True)
    fresh = {"opcache.revalidate_freq": "0"} if check else {}
    becomes("check_mtime", check, {"opcache.validate_timestamps": _shown(check), **fresh})
    made.excluded = list(_excluded(entry))
    becomes("filter", entry.get("filter", ""), {"opcache.blacklist_filename": BLACKLIST} if made.excluded else {})
    ttl = entry.integer("shm_ttl", (0, 10**8), 0)
    becomes("shm_ttl", ttl, {"apc.ttl": str(ttl)} if ttl and made.prepends else {})
    becomes("shm_prune_period", entry.integer("shm_prune_period", (0, 10**8), 0))
    _files(entry, made, several_users)
    only = _switch(entry, "shm_only", not made.cache_dir)
    if only and made.cache_dir:
        entry.problem("shm_only with cache_dir.", "Remove one: with shm_only nothing is written to a disk.")
    becomes("shm_only", only)
    becomes("cache_dir", made.cache_dir, {"opcache.file_cache": made.cache_dir} if made.cache_dir else {})
    debug = _switch(entry, "debug", False)
    becomes("debug", debug, {"opcache.log_verbosity_level": "4"} if debug else {})
    becomes("log_file", made.log_file, {"opcache.error_log": made.log_file} if made.log_file else {})
    becomes("allowed_admin_path", made.admin_path, {"opcache.restrict_api": made.admin_path})
    made.name_space = entry.match("name_space", _NAME_SPACE, "a name space", "Use letters, digits, dots, hyphens.")
    becomes("name_space", made.name_space)


# Of directives without a setting of their own, what is true instead.
_WITHOUT = {
    "optimizer": "OPcache's own level",
    "shm_size": "OPcache's and APCu's own sizes",
    "filter": "every script is cached",
    "shm_ttl": "nothing leaves before it must; keys by their own time",
    "shm_prune_period": "nothing: room is made when it is needed",
    "shm_only": "whether cache_dir is set",
    "cache_dir": "no cache on disk",
    "debug": "errors alone are logged",
    "log_file": "the log of PHP-FPM",
    "name_space": "a part of each key, after the name of its pool",
}


def _shown(value: Any) -> str:
    return str(int(value) if isinstance(value, bool) else value)


def _switch(entry: Entry, name: str, default: bool) -> bool:
    """As in an ini file, where 1 and 0 are usual."""
    value = entry.get(name)
    return bool(whole(value)) if whole(value) in (0, 1) else entry.boolean(name, default)


def _files(entry: Entry, made: Compat, several_users: bool) -> None:
    def path(name: str) -> str:
        return entry.path(name, entry.get(name)) if entry.get(name, "") != "" else ""

    if cache := path("cache_dir"):
        # Below it: what is made private must be nobody else's.
        made.cache_dir = f"{cache}/ha-web-eaccelerator"
    made.log_file = path("log_file")
    made.admin_path = path("allowed_admin_path") or made.admin_path
    if made.cache_dir and several_users:
        entry.problem(
            "cache_dir while pools have several users: one could write what another runs.",
            "Remove cache_dir, or give all pools one user.",
        )
    if made.cache_dir and not _switch(entry, "check_mtime", True):
        entry.problem(
            "cache_dir without check_mtime: clearing the cache would leave old scripts on the disk.",
            "Remove one of them.",
        )


def _excluded(entry: Entry) -> Iterator[str]:
    """Patterns for OPcache, where one asterisk ends at a slash and two do not, and each stands for what begins so."""
    value = entry.get("filter", "")
    if not isinstance(value, str) or not (value.isprintable() or not value):
        entry.problem("filter is not one line of patterns.", 'Write "!/srv/app/cache/* !*.tpl.php".')
        return
    for pattern in value.split():
        if not pattern.startswith("!"):
            entry.problem(
                f"filter has {quote(pattern)}: OPcache supports only patterns that exclude scripts.",
                "Write what is not to be cached, each pattern with ! before it.",
            )
        elif not pattern[1:].startswith(("/", "*")):
            entry.problem(f"filter has {quote(pattern)}, which no path begins with.", "Begin it with !/ or !*.")
        elif re.search(r"[\[\]\\]", pattern):
            entry.problem(f"filter has {quote(pattern)}: OPcache supports only * and ?.", "Use only these.")
        else:
            path = pattern[1:].replace("*", "**")
            yield path if path.startswith("/") else f"/{path}"


def _against(problems: Problems, made: Compat, entry: Entry, of_php: Mapping[str, Any]) -> None:
    """What the user also says in php_settings wins over what nobody has asked for, and else contradicts it."""
    asked = {directive.becomes: directive.name for directive in made.directives if directive.name in entry}
    for setting in [one for one in made.ini if one in of_php]:
        name = next((name for text, name in asked.items() if f"{setting} = " in text), "")
        if setting == "opcache.restrict_api":
            problems.add(
                "php_settings", f"sets {setting}.", "Write the path as allowed_admin_path of eaccelerator_settings."
            )
        elif name:
            problems.add("php_settings", f"sets {setting}, and {_SETTINGS} {name}.", "Remove one of them.")
        else:
            shown = _shown(of_php[setting])
            written = f"{setting} = {made.ini.pop(setting)}"
            made.directives[:] = [
                replace(one, becomes="php_settings: " + one.becomes.replace(written, f"{setting} = {shown}"))
                if written in one.becomes
                else one
                for one in made.directives
            ]


def _control(problems: Problems, values: Mapping[str, Any]) -> None:
    port, users, secret = (values.get(key) for key in ("port", "control_users", "control_secret"))
    variable = "eaccelerator_control_users"
    if not port:
        for name, value in ((variable, users), ("eaccelerator_control_secret", secret)):
            if value:
                problems.add(name, "there is no control page.", "Set ha_web_eaccelerator_port, such as 8405.")
        return
    if not isinstance(users, dict) or not users:
        problems.add(variable, "the control page has no users.", "Write {NAME: PASSWORD}, from a vault.")
    for name, password in users.items() if isinstance(users, dict) else ():
        if not isinstance(name, str) or not _USER.fullmatch(name):
            problems.add(
                variable, f"{quote_name(name)} is not a valid user name.", "Use letters, digits, dots and hyphens."
            )
        elif not isinstance(password, str) or not _LEAST <= len(password) <= _MOST or not password.isprintable():
            problems.add(
                variable, f"the password of {name} cannot be used.", f"Use {_LEAST} to {_MOST} characters on one line."
            )
    if not isinstance(secret, str) or len(secret) < _SECRET_LENGTH:
        problems.add(
            "eaccelerator_control_secret",
            "is missing or too short: web servers sign their requests to each other with it.",
            f"Give {_SECRET_LENGTH} characters or more, the same on all, from a vault.",
        )
