# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Long runs by their names."""

from __future__ import annotations

import pytest
from lab.commands import lanes, soak
from lab.report import LabError


def test_every_scenario_and_every_long_test_is_a_part() -> None:
    assert {*lanes.scenarios(), "controllers"} <= set(soak.parts())


@pytest.mark.parametrize("part", ["", "nothing"])
def test_an_unknown_part_is_told_which_there_are(part: str) -> None:
    with pytest.raises(LabError, match=r"make soak PART=NAME, where NAME is .*faults.*controllers"):
        soak.run(part)
