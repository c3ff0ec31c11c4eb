# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the programs of a database member share."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

import pymysql

Config = dict[str, Any]

# Galera's note of the cluster's members, which it removes at a shutdown, and our second name for that file.
VIEW, KEPT_VIEW = "gvwstate.dat", "gvwstate.dat.kept"

_GROWTH_MIB = 64
_QUESTIONS = (
    "SHOW GLOBAL STATUS WHERE Variable_name IN ('wsrep_ready', 'wsrep_cluster_status', 'wsrep_cluster_size',"
    " 'wsrep_cluster_state_uuid', 'wsrep_local_state_comment', 'wsrep_local_index', 'wsrep_local_recv_queue',"
    " 'wsrep_last_committed', 'wsrep_evs_state', 'wsrep_incoming_addresses', 'wsrep_cluster_weight',"
    " 'Com_create_table', 'Com_alter_table')"
)


def read_config(path: str) -> Config:
    config: Config = json.loads(Path(path).read_text(encoding="utf-8"))
    return config


def status(connection: pymysql.Connection[Any]) -> dict[str, str]:
    """Return some status variables, those of Galera without their prefix."""
    with connection.cursor() as cursor:
        cursor.execute(_QUESTIONS)
        return {name.removeprefix("wsrep_"): value for name, value in cursor.fetchall()}


def serves(found: dict[str, str]) -> bool:
    """A port tells nothing. A donor goes on serving, and is Joined for a moment afterwards."""
    current = found.get("local_state_comment") in ("Synced", "Donor/Desynced", "Joined")
    return current and found["ready"] == "ON" and found["cluster_status"] == "Primary"


def free_mib(config: Config) -> int:
    disk = os.statvfs(config["data"])
    return disk.f_bavail * disk.f_frsize >> 20


def is_full(config: Config) -> bool:
    """Tell whether InnoDB may fail to grow a file."""
    return free_mib(config) < min(config["reserve_mib"], _GROWTH_MIB)
