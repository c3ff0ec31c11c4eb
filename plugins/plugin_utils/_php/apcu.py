# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""All pools of PHP-FPM have one APCu, which knows no users. So it is open to one application at most."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ...module_utils._application.model import Application

_SWITCH = "apc.enabled"
# They ignore that switch.
_FUNCTIONS = (
    *("add", "cache_info", "cas", "clear_cache", "dec", "delete", "entry"),
    *("exists", "fetch", "inc", "key_info", "sma_info", "store"),
)
_CLOSED = {"disable_functions": ",".join(f"apcu_{name}" for name in _FUNCTIONS), "disable_classes": "APCUIterator"}


def apart(pools: list[Any], applications: Sequence[Application]) -> list[Any]:
    """Return the pools, with APCu closed in those of applications that have neighbours.

    It stays open where only one user's applications ask for it, and in a pool that asks for it by its own keys.
    """
    if len({one.user for one in applications}) < 2:
        return pools
    asking = {one.user for one in applications if any(name.endswith("apcu") for name in one.extensions)}
    closed = {one.user for one in applications if one.uid and asking != {one.user}}
    return [_closed(one) if isinstance(one, dict) and str(one.get("name")) in closed else one for one in pools]


def _closed(pool: dict[str, Any]) -> dict[str, Any]:
    fixed = pool.get("php_admin_value") or {}
    if pool.get("eaccelerator_api") or not isinstance(fixed, dict) or fixed.get(_SWITCH):
        return pool
    lists = {name: ",".join(filter(None, (str(fixed.get(name) or ""), ours))) for name, ours in _CLOSED.items()}
    return {**pool, "php_admin_value": {**fixed, **lists, _SWITCH: False}}
