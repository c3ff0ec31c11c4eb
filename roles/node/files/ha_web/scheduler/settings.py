# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the role tells the programs, and where they keep things."""

from __future__ import annotations

import json
from dataclasses import dataclass, fields
from pathlib import Path
from typing import Any, TypeVar

from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import GATES, HOMES, Application

FILE = Path("/etc/ha-web-scheduler/settings.json")
STATE = Path("/var/lib/ha-web-scheduler")
RUN = Path("/run/ha-web-scheduler")
_Entry = TypeVar("_Entry", Application, "Task", "Worker")


@dataclass(frozen=True)
class Task:
    """As docs/tasks.md describes it. Without an application it is the cluster's."""

    name: str
    application: str
    command: str
    schedule: str
    calendars: list[str]
    timeout: int
    overlap: bool
    start_within: int
    missed: str
    servers: str
    user: str
    # Of a backup, the mount points of its shares.
    backs_up: list[str] | None = None


@dataclass(frozen=True)
class Worker:
    """One process of a worker."""

    name: str
    application: str
    command: str
    processes: int
    stop_timeout: int


@dataclass(frozen=True)
class Settings:
    """Tasks and workers are by the instances of their units."""

    host: str
    hosts: list[str]
    version: str
    written: int
    # Who runs the tasks, where there is no database.
    server: str
    database: dict[str, Any] | None
    # By mount point, the file that exists while the share is away.
    shares: dict[str, str]
    applications: dict[str, Application]
    tasks: dict[str, Task]
    workers: dict[str, Worker]

    def is_claimed_in_database(self, task: Task) -> bool:
        """Otherwise the server keeps its own record."""
        return task.servers == "one" and bool(self.database)

    def runs_here(self, task: Task) -> bool:
        """Tell whether this server may ever start it."""
        return task.servers == "all" or self.server in ("", self.host)


def load(file: Path | None = None) -> Settings:
    """Return the settings."""
    file = file or FILE
    data = json.loads(file.read_bytes())
    # Those without tasks or workers still pause the cluster's tasks with their migrations.
    plain = {name: Application(name, f"{HOMES}/{name}", f"{GATES}/{name}.gate") for name in data["all_applications"]}
    return Settings(
        **{key: data[key] for key in ("host", "hosts", "version", "server", "database", "shares")},
        written=int(file.stat().st_mtime),
        applications=plain | _entries(Application, data["applications"]),
        tasks=_entries(Task, data["tasks"]),
        workers=_entries(Worker, data["workers"]),
    )


def _entries(kind: type[_Entry], data: dict[str, dict[str, Any]]) -> dict[str, _Entry]:
    """Without the keys of a later release: tasks and workers go on through an upgrade."""
    known = {one.name for one in fields(kind)}
    return {name: kind(**{key: one[key] for key in known & one.keys()}) for name, one in data.items()}
