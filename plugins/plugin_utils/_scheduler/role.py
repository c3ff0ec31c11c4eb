# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call. The topology has checked tasks and workers."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import asdict, replace
from datetime import datetime, timedelta, timezone
from typing import Any

from ...module_utils._application.model import Application
from ...module_utils._galera.layout import SCHEDULER_DATABASE
from ...module_utils._problems import Problem
from ...module_utils._track_paths import share_away
from .._application.role import configured
from .._backup.role import scheduled_tasks
from .._fields import Problems, quote
from .._mariadb.accounts import derived_password
from .._role import Role
from . import declaration
from .schedule import is_over


def configure(role: Role) -> dict[str, Any]:
    """``settings`` is JSON for the programs on the node, and holds secrets."""
    purged = [one.name for one in role.applications if one.cache and one.shared]
    applications = [x for x in configured(role, role.applications) if x.tasks or x.workers or x.name in purged]
    secrets = role.variable("__mariadb_secrets", {})
    vip = role.topology["database"]["vip"]
    login = {"host": vip, "user": SCHEDULER_DATABASE, "password": derived_password(secrets, SCHEDULER_DATABASE)}
    settings = {
        "host": role.host,
        "hosts": list(role.topology["groups"]["web"]),
        **role.topology["scheduler"],
        "database": {**login, "database": SCHEDULER_DATABASE} if vip else None,
        "shares": {one["path"]: share_away(one["path"]) for one in role.node["mounts"]},
        "applications": {one.name: _without_own_secrets(one) for one in applications},
        "all_applications": [one.name for one in role.applications],
        "tasks": _tasks(role),
        "workers": {
            f"{one.name}:{worker['name']}:{number + 1}": {**worker, "application": one.name}
            for one in applications
            for worker in one.workers
            for number in range(worker["processes"])
        },
    }
    return {"errors": "", "purged": purged, "settings": json.dumps(settings, indent=1)}


def doubts(role: Role) -> Iterator[Problem]:
    """No error: a task for one day is right until then, and must not stop the runs after it."""
    # In every zone.
    today = (datetime.now(timezone.utc) - timedelta(hours=12)).date()
    for key, task in _tasks(role).items():
        if is_over(task["schedule"], today):
            words = f"schedule {quote(task['schedule'])} is over, and never comes again."
            yield Problem(f"task {key}", words, "Remove the task, or correct the year.")


def _tasks(role: Role) -> dict[str, dict[str, Any]]:
    listed = role.variable(declaration.VARIABLE) or []
    own = declaration.tasks(Problems(), declaration.VARIABLE, listed, with_user=True) + scheduled_tasks(role)
    return {
        **{task["name"]: {**task, "application": ""} for task in own},
        **{f"{x.name}:{task['name']}": {**task, "application": x.name} for x in role.applications for task in x.tasks},
    }


def _without_own_secrets(one: Application) -> dict[str, Any]:
    """What only the controller or the first installation needs stays away. The rest is needed to mask output."""
    told = {name: value for name, value in one.install_env.items() if not name.startswith("HA_WEB_ADMIN_")}
    files = dict.fromkeys(one.files, "")
    return asdict(
        replace(one, source="", ref="", access=[], install="", install_env=told, files=files, tasks=[], workers=[])
    )
