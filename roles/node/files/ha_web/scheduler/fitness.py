# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Why this server may not run something now. Each reason reads on after "because"; it is empty where there is none."""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils import _copy
from ansible_collections.lvs.ha_web.plugins.module_utils._application import live
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import standing
from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import NEXT_DEBIAN

from ..updates import state as updates
from . import settings
from .settings import Settings, Task
from .store import Version

# Beside the applications, the subject of which servers compare versions.
TASKS = ""
MAINTENANCE = "its application is in maintenance"
# The reasons that are no fault, and the state of a task with each.
INTENDED = {MAINTENANCE: "maintenance", _copy.REASON: "off"}


def own_versions(known: Settings) -> dict[str, Version]:
    """Return what this server has, by subject."""
    found = {TASKS: Version(known.version, known.written)}
    for name, application in known.applications.items():
        release = live.release(application)
        found[name] = Version(release, live.record(application, release)["serial"], live.is_paused(application))
    return found


def compare(known: Settings, own: Mapping[str, Version], published: Mapping[str, Mapping[str, Version]]) -> None:
    """Note for all programs of this server what follows from the versions of the others."""
    found: dict[str, dict[str, str]] = {"newer": {}, "migrating": {}}
    for subject, mine in own.items():
        for host, other in published.get(subject, {}).items():
            if host in known.hosts and host != known.host:
                if other.serial > mine.serial and other.name != mine.name:
                    found["newer"][subject] = host
                if other.paused:
                    found["migrating"][subject] = host
    if found != _others():
        replace(str(settings.RUN / "others.json"), json.dumps(found), durable=False)


def outdated(known: Settings) -> str:
    """A server that has missed a run of site would start tasks that are no longer declared."""
    newer = _others()["newer"].get(TASKS)
    return f"{known.host} has older tasks than {newer}" if newer else ""


def hindrance(known: Settings, name: str) -> str:
    """Of an application's tasks and workers; without a name, of the cluster's tasks."""
    if _copy.is_copy():
        return _copy.REASON
    if (own := standing()).doubt or "web" in own.tiers:
        return f"{known.host} {own.doubt or 'is in quarantine'}"
    # Where its update has stopped, a server that is alone does what it can.
    if (phase := updates.load().phase) and (phase != updates.STOPPED or len(known.hosts) > 1):
        return f"{known.host} is being updated"
    if os.path.exists(NEXT_DEBIAN):
        return f"{known.host} is being upgraded to the next Debian"
    others = _others()
    for one in [name] if name else known.applications:
        if live.is_paused(known.applications[one]) or one in others["migrating"]:
            return f"{one} is being migrated"
    return _application_hindrance(known, name, others["newer"].get(name, "")) if name else ""


def _application_hindrance(known: Settings, name: str, newer: str) -> str:
    application = known.applications[name]
    if os.path.exists(application.maintenance_page):
        return MAINTENANCE
    if not live.release(application) or Path(application.home, "retired").exists():
        return f"{known.host} has no release of {name}"
    if newer:
        return f"{known.host} has an older release than {newer}"
    return missing_share(known, application.mounts.values())


def task_hindrance(known: Settings, task: Task) -> str:
    """A backup is left to a server that has all its shares, and the newest releases."""
    reason = hindrance(known, task.application)
    if reason or task.backs_up is None:
        return reason
    newer = [host for name, host in _others()["newer"].items() if name in known.applications]
    return f"{known.host} has an older release than {newer[0]}" if newer else missing_share(known, task.backs_up)


def missing_share(known: Settings, mount_points: Iterable[str]) -> str:
    """Without a question to the storage, which may be silent."""
    mounts = Path("/proc/self/mounts").read_text(encoding="utf-8", errors="replace")
    for path in (one for one in mount_points if one in known.shares):
        if f" {path} " not in mounts or os.path.exists(known.shares[path]):
            return f"{known.host} lacks the share {path}"
    return ""


def _others() -> dict[str, dict[str, str]]:
    with suppress(FileNotFoundError):
        return dict(json.loads((settings.RUN / "others.json").read_bytes()))
    return {"newer": {}, "migrating": {}}
