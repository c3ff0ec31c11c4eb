# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""How a host's memory is divided between MariaDB, OPcache and PHP's workers. Sizes are in MiB.

They go in steps, so that a new kernel, which leaves a little more or less, restarts nothing.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

USUAL_WORKERS, FEWEST_WORKERS = 16, 4
_WORKERS_PER_CORE = 4
# One that runs WordPress with a shop, without what all share.
_WORKER = 64
_STEP = 128
# The system, nginx and Apache; then further roles, MariaDB without its buffer pool.
_BASE = 256
_OF_ROLES = {"mariadb": 192, "glusterfs": 64, "monitor": 192, "exporter": 64}
_OF_GLUSTERFS_MOUNT = 48
# A mount hangs if 32 processes are signalled while they wait for locks.
_WORKERS_ON_GLUSTERFS = 30
_CONNECTIONS, _SPARE_CONNECTIONS = 500, 20


def buffer_pool_mib(memory_mib: int, shared: bool) -> int:
    """Half of the host's memory, or a quarter beside PHP."""
    return max(1, memory_mib // (4 if shared else 2) // _STEP) * _STEP


def opcache_mib(memory_mib: int, applications: int) -> int:
    """A step for each application, up to a sixth of the host."""
    return max(1, min(applications, memory_mib // 6 // _STEP, 16)) * _STEP


def database_connections(topology: Mapping[str, Any]) -> int:
    """Two for each of the usual workers, if every application has a pool of its own."""
    pools = len(topology.get("groups", {}).get("web", ())) * max(1, len(topology.get("applications", ())))
    return -(-(2 * USUAL_WORKERS * pools + _SPARE_CONNECTIONS) // _CONNECTIONS) * _CONNECTIONS


def workers_of_host(memory_mib: int, opcache: int, node: Mapping[str, Any]) -> int:
    """Return how many fit, of all pools together."""
    return (_left(memory_mib, node) - opcache) // _STEP * _STEP // _WORKER


def php_mib(memory_mib: int, node: Mapping[str, Any]) -> int:
    """Return the most that PHP-FPM may take. The others seldom use all that is counted for them."""
    return max(2, max(_left(memory_mib, node), memory_mib * 2 // 5) // _STEP) * _STEP


def image_mib(php: int) -> int:
    """Return how much of it one process may give to ImageMagick, which keeps larger pictures on the disk."""
    return max(1, min(php // 3 // _STEP, 8)) * _STEP


def workers_of_pool(cores: int, pools: int, node: Mapping[str, Any], topology: Mapping[str, Any]) -> int:
    """Return how many are of use. More than the usual ones only as far as storage and database bear them."""
    limits = [_WORKERS_PER_CORE * cores]
    if _on_glusterfs(node):
        limits.append(_WORKERS_ON_GLUSTERFS // pools)
    if topology.get("database", {}).get("members"):
        servers = len(topology["groups"]["web"]) or 1
        limits.append((database_connections(topology) - _SPARE_CONNECTIONS) // (2 * servers * pools))
    return max(USUAL_WORKERS, min(limits))


def _left(memory_mib: int, node: Mapping[str, Any]) -> int:
    roles = node.get("roles", ())
    taken = _BASE + sum(_OF_ROLES.get(role, 0) for role in roles) + _OF_GLUSTERFS_MOUNT * _on_glusterfs(node)
    return memory_mib - taken - (buffer_pool_mib(memory_mib, shared=True) if "mariadb" in roles else 0)


def _on_glusterfs(node: Mapping[str, Any]) -> int:
    return sum(one.get("type") == "glusterfs" for one in node.get("mounts", ()))
