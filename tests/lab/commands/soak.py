# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Repeats, long runs, and what differs only in numbers: parts of about an hour, for which `make test` has no time."""

from __future__ import annotations

import subprocess
import sys

from .. import playbook
from ..engine import engine
from ..report import LabError, Steps
from ..settings import REPO
from ..tools import controller
from . import lanes

PYTEST = (sys.executable, "-m", "pytest", "-rP")
# Parts that need the same cluster, in an order in which they can share it. Each other part is about how its own
# cluster is deployed, changed or removed.
GROUPS = {
    "operations": ("on_call", "disks", "replacements"),
    "inventories": ("samples", "ports", "changes"),
    "public": ("alerts", "exposure", "site_tasks", "mail", "secrets"),
}
_FAILOVERS = "make bench-faults && molecule side-effect -s faults && molecule destroy -s faults"


def parts() -> dict[str, list[str]]:
    """Return the command of each part, by its name."""
    tests = (REPO / "tests/soak").glob("test_*.py")
    controllers = {"controllers": controller.NEWEST, **{f"controllers-{one}": one for one in controller.OLDER}}
    return {
        **{name: ["molecule", "test", f"--scenario-name={name}"] for name in lanes.scenarios()},
        "faults": ["make", "bench-faults"],
        "integration": ["make", "integration"],
        "monitor": ["molecule", "test", "--scenario-name=faults"],
        **{file.stem[5:]: [*PYTEST, str(file)] for file in sorted(tests)},
        **{name: [*PYTEST, "tests/soak/test_controllers.py", "-k", one] for name, one in controllers.items()},
    }


def groups() -> dict[str, list[str]]:
    """Return the command of each group, by its name."""
    files = {name: [*PYTEST, *(f"tests/soak/test_{one}.py" for one in group)] for name, group in GROUPS.items()}
    return {**files, "failovers": ["sh", "-c", _FAILOVERS]}


def everything() -> list[str]:
    """Return the groups, and the parts that are in none."""
    grouped = {"faults", "monitor"}.union(*GROUPS.values())
    return [*groups(), *(name for name in parts() if name not in grouped)]


def run(part: str, *arguments: str) -> int:
    """Run a part or a group, with more ``arguments`` for pytest; return its exit code.

    Raises:
        LabError: there is no such part.
    """
    known = parts() | groups()
    if part not in known:
        raise LabError(f"say which part: make soak PART=NAME, where NAME is {', '.join(known)}")
    if part in ("fuzz", "machines"):  # they need no engine
        return subprocess.run([*known[part], *arguments], cwd=REPO, check=False).returncode
    with Steps(1).step("engine") as detail:
        found = engine.up(detail)
    environment = {**playbook.environment(found), "HA_WEB_SOAK": "1"}
    return subprocess.run([*known[part], *arguments], cwd=REPO, env=environment, check=False).returncode
