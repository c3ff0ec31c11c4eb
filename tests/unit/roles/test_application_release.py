# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the role application concludes from the results of a release's steps."""

from __future__ import annotations

from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from lab.settings import REPO

SKIPPED = {"skipped": True}


def load(name: str) -> Any:
    return DataLoader().load_from_file(str(REPO / "roles/application" / name), trusted_as_template=True)


def value(name: str, **results: Any) -> Any:
    variables = {**load("vars/main.yml"), **{f"__application_{key}": one for key, one in results.items()}}
    return Templar(DataLoader(), variables).template(variables[f"__application_{name}"])


def test_the_same_failure_is_reported_once() -> None:
    prepared = [{"host": "a", "msg": "full"}, {"host": "b"}, {"host": "c", "msg": "full"}, {"msg": "lost"}]
    warm = {"trials": [SKIPPED], "warm_ups": [SKIPPED]}
    failed = value("failed", preparations=prepared, **warm, holds=[{**SKIPPED, "msg": "not asked"}], once=SKIPPED)
    *_earlier, task = (one for one in load("tasks/release.yml")[1]["block"] if "lvs.ha_web.fail" in one)
    variables = {"__application_plan": {"name": "shop", "release": "two"}, "__application_problems": failed}
    message = Templar(DataLoader(), variables).template(task["lvs.ha_web.fail"]["msg"])
    assert message == "shop: no server was switched to two.\nOn a, c: full\nOn a server: lost"


def test_the_schedule_leaves_time_to_reach_all_servers() -> None:
    holds = [{"began": 10, "ended": 12}, {"began": 12, "ended": 14}]
    assert value("schedule", holds=holds, once={"ended": 30}) == {"at": 37, "lead": 7}
    assert value("schedule", holds=holds, once=SKIPPED) == {"at": 21, "lead": 7}
