# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What this host itself tells of its health and its work. Each reason reads on after "because"."""

from __future__ import annotations

import fcntl
import glob
import json
from collections.abc import Iterator
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils._application import declared, live, maintenance, php
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import GATES, HOMES
from ansible_collections.lvs.ha_web.plugins.module_utils._command import run
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs import health, layout, state

from ..files import text


def _units(*choice: str) -> list[str]:
    listed = run(["systemctl", "list-units", "--plain", "--no-legend", *choice])[1]
    return [line.split()[0] for line in listed.splitlines()]


def ailments() -> list[str]:
    """Return what health checks do not see. The findings know of the cluster's own units."""
    failed = [one for one in _units("--state=failed", "--type=service") if not one.startswith("ha-web-")]
    return [*(f"the unit {one} has failed" for one in failed), *_pages()]


def _pages() -> Iterator[str]:
    for one in declared.applications(HOMES):
        if (release := live.release(one)) and not maintenance.read(one)["page"]:
            yield from (f"{one.name} fails at {page}" for page in one.warm if php.page(one, release, page)[0] >= 500)


def work() -> str:
    """Return what a reboot would cut short."""
    if tasks := _units("--state=activating,active", "ha-web-task@*"):
        return f"{tasks[0]} runs"
    for path in glob.glob(f"{GATES}/*.turn"):
        with open(path, "rb") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
            except BlockingIOError:
                return f"a release of {Path(path).name.partition('.')[0]} is being installed"
    return ""


def unhealed() -> str:
    """Return why replicated storage cannot do without this host's bricks."""
    watched = json.loads(text(layout.STATUS) or "{}")
    for name, volume in state.pool(Path(layout.WORKING_DIRECTORY))["volumes"].items():
        pending = watched.get(name, {}).get("pending_files", 0)
        if volume["started"] and (found := health.problems(run, name, volume["bricks"], pending, ())):
            return found[0]
    return ""
