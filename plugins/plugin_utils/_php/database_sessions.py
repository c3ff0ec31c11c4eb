# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Sessions in the cluster's database. Each pool prepends a script that starts their handler, and then its own."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...module_utils._application.model import Application
from ...module_utils._galera.layout import SESSIONS_DATABASE
from ...module_utils._php_sessions import DATABASE_SESSIONS
from ...module_utils._problems import Problem
from .._application.users import usual_pool
from .._fields import named, whole
from .._mariadb.accounts import derived_password
from .._role import Role
from .pools import Pool

_PREPEND = "auto_prepend_file"
_KINDS = ("php_admin_value", "php_value")
_LOCK_WAIT_S = 60


def variables(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return what changes in the role's variables. ``prepended`` has by pool what the inventory prepends.

    Ours is one that no .user.ini replaces. It runs the script that such a file names, unless the inventory's is fixed.
    """
    of_all = values["settings"].get(_PREPEND) if isinstance(values["settings"], dict) else None
    pools, prepended = [], {}
    for pool in values["pools"]:
        if not isinstance(pool, dict) or not all(isinstance(pool.get(kind) or {}, dict) for kind in _KINDS):
            pools.append(pool)
            continue
        name, (fixed, usual) = str(pool.get("name")), (dict(pool.get(kind) or {}) for kind in _KINDS)
        script = str(fixed.get(_PREPEND, usual.pop(_PREPEND, of_all)) or "").strip("\"'")
        prepended[name] = {"then": "" if script.lower() == "none" else script, "fixed": _PREPEND in fixed}
        pools.append({**pool, "php_value": usual, "php_admin_value": {**fixed, _PREPEND: _script(name)}})
    return {"pools": pools, "prepended": prepended}


def problems(values: Mapping[str, Any], pools: Sequence[Pool]) -> Iterator[Problem]:
    """Yield what would keep a pool from its handler."""
    of_all = values["settings"] if isinstance(values["settings"], dict) else {}
    for pool in pools:
        item, further = f'php_pools "{pool.name}"', str(named(values["pools"], pool.name).get("settings"))
        folders, starts = (_setting(pool, of_all, name) for name in ("open_basedir", "session.auto_start"))
        if f"[{_PREPEND}]" in further:
            yield Problem(item, f"settings has {_PREPEND}.", "Write it under php_value or php_admin_value.")
        if "chroot" in pool.directives or (folders and DATABASE_SESSIONS not in folders):
            remedy = f"Write open_basedir as a key of the pool, which adds {DATABASE_SESSIONS}; leave out chroot."
            remedy += " Or choose another store in php_sessions."
            yield Problem(item, "cannot read the handler of sessions in the database.", remedy)
        if starts.lower() in ("1", "on", "true", "yes"):
            remedy = "Call session_start() in an auto_prepend_file, or choose another store in php_sessions."
            yield Problem(item, "session.auto_start comes before the handler of sessions in the database.", remedy)


def scripts(
    role: Role, values: Mapping[str, Any], pools: Sequence[Pool], applications: Sequence[Application]
) -> Iterator[dict[str, Any]]:
    """Yield what the script and the JSON file of each pool hold. All pools have one login, and a key each."""
    secrets = role.variable("__mariadb_secrets", {})
    hosts = role.variable("apache_virtual_hosts")
    origins = {one.user: usual_pool(one, hosts) for one in reversed(applications) if one.uid}
    for pool in pools:
        owner = named(values["pools"], pool.name).get("sessions_of") or origins.get(pool.name) or pool.name
        key_name = f"sessions of {owner} as {pool.user}"
        yield {
            "pool": pool.name,
            "key_name": key_name,
            "former_files": f"{values['sessions']['path']}/{pool.name}",
            "path": _script(pool.name),
            "settings": f"{DATABASE_SESSIONS}/pool-{pool.name}.json",
            "user": pool.user,
            "group": pool.group,
            "vip": role.topology.get("database", {}).get("vip", ""),
            "database": SESSIONS_DATABASE,
            "password": derived_password(secrets, SESSIONS_DATABASE),
            "key": derived_password(secrets, key_name),
            "lifetime": pool.session_minutes * 60,
            "lock_wait": whole(values["sessions"].get("lock_wait")) or _LOCK_WAIT_S,
            **values["prepended"].get(pool.name, {"then": "", "fixed": False}),
        }


def _setting(pool: Pool, of_all: Mapping[str, Any], name: str) -> str:
    own = (pool.directives[key] for kind in _KINDS if (key := f"{kind}[{name}]") in pool.directives)
    return str(next(own, of_all.get(name) or "")).strip('"')


def _script(pool: str) -> str:
    return f"{DATABASE_SESSIONS}/pool-{pool}.php"
