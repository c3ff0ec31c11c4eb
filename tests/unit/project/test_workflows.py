# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The workflows take their jobs from make."""

from __future__ import annotations

import json
import subprocess

import yaml
from lab.commands import lanes, soak
from lab.settings import REPO


def test_the_workflow_runs_every_check_scenario_and_soak() -> None:
    command = ["make", "--silent", "--no-print-directory", "--old-file=venv", "jobs"]
    listed = json.loads(subprocess.run(command, cwd=REPO, capture_output=True, check=True).stdout)
    assert {"lint", "unit", "sanity"} <= set(listed["quick"])
    assert {"integration", *(f"molecule SCENARIO={name}" for name in lanes.scenarios())} <= set(listed["lab"])
    assert listed["soaks"] == [f"soak PART={name}" for name in soak.everything()]
    jobs = yaml.safe_load((REPO / ".github/workflows/ci.yml").read_text())["jobs"]
    for name in ("quick", "lab"):
        assert list(jobs[name]["strategy"]["matrix"].values()) == [f"${{{{ fromJSON(needs.list.outputs.{name}) }}}}"]
