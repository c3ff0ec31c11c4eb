# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Sessions in the cluster's database. Each pool prepends a script that starts their handler, and then its own."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...module_utils._application.model import is_below
from ...module_utils._galera.layout import SESSIONS_DATABASE
from ...module_utils._problems import Problem
from .._fields import named, whole
from .._mariadb.accounts import derived_password
from .._role import Role
from .pools import DATABASE_SESSIONS, LOCAL_SESSIONS, SHARED_SESSIONS, Pool

_PREPEND = "auto_prepend_file"
_KINDS = ("php_admin_value", "php_value")
_LOCK_WAIT_S = 60


def variables(values: Mapping[str, Any], mounts: Sequence[str]) -> dict[str, Any]:
    """Return what changes in the role's variables. ``prepended`` has by pool what the inventory prepends."""
    former = SHARED_SESSIONS if any(is_below(SHARED_SESSIONS, path) for path in mounts) else LOCAL_SESSIONS
    of_all = values["settings"].get(_PREPEND) if isinstance(values["settings"], dict) else None
    pools, prepended = [], {}
    for pool in values["pools"]:
        if not isinstance(pool, dict) or not all(isinstance(pool.get(kind) or {}, dict) for kind in _KINDS):
            pools.append(pool)
            continue
        kind = next((kind for kind in _KINDS if _PREPEND in (pool.get(kind) or {})), _KINDS[-1])
        own, name = pool.get(kind) or {}, str(pool.get("name"))
        script = str(own.get(_PREPEND, of_all) or "").strip("\"'")
        prepended[name] = "" if script.lower() == "none" else script
        pools.append({**pool, kind: {**own, _PREPEND: _script(name)}})
    return {"pools": pools, "prepended": prepended, "sessions": {"path": former, **values["sessions"]}}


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
            yield Problem(item, "cannot read the handler of sessions in the database.", remedy)
        if starts.lower() in ("1", "on", "true", "yes"):
            remedy = "Call session_start() in an auto_prepend_file."
            yield Problem(item, "session.auto_start comes before the handler of sessions in the database.", remedy)


def scripts(role: Role, values: Mapping[str, Any], pools: Sequence[Pool]) -> Iterator[dict[str, Any]]:
    """Yield what the script of each pool holds. All pools have one login, and a key each."""
    secrets = role.variable("__mariadb_secrets", {})
    for pool in pools:
        owner = named(values["pools"], pool.name).get("sessions_of") or pool.name
        key_name = f"sessions of {owner} as {pool.user}"
        yield {
            "pool": pool.name,
            "key_name": key_name,
            "former_files": f"{values['sessions']['path']}/{pool.name}",
            "path": _script(pool.name),
            "group": pool.group,
            "vip": role.topology.get("database", {}).get("vip", ""),
            "database": SESSIONS_DATABASE,
            "password": derived_password(secrets, SESSIONS_DATABASE),
            "key": derived_password(secrets, key_name),
            "lifetime": pool.session_minutes * 60,
            "lock_wait": whole(values["sessions"].get("lock_wait")) or _LOCK_WAIT_S,
            "then": values["prepended"].get(pool.name, ""),
        }


def _setting(pool: Pool, of_all: Mapping[str, Any], name: str) -> str:
    own = (pool.directives[key] for kind in _KINDS if (key := f"{kind}[{name}]") in pool.directives)
    return str(next(own, of_all.get(name) or "")).strip('"')


def _script(pool: str) -> str:
    return f"{DATABASE_SESSIONS}/pool-{pool}.php"
