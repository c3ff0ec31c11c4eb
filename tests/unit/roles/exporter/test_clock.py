# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""When a clock that nothing sets is reported."""

import math

import pytest
from ha_web.exporter import clock


@pytest.mark.parametrize(
    ("synchronised", "container", "patience", "values"),
    [(False, False, 0, ["1"]), (True, False, 0, ["0"]), (False, True, 0, []), (False, False, math.inf, [])],
)
def test_neither_in_a_container_nor_after_a_boot(monkeypatch, synchronised, container, patience, values):
    monkeypatch.setattr(clock, "is_synchronised", lambda: synchronised)
    monkeypatch.setattr(clock, "CONTAINER", __file__ if container else f"{__file__}/none")
    monkeypatch.setattr(clock, "PATIENCE_S", patience)
    assert [line.split()[1] for line in clock.text().splitlines() if not line.startswith("#")] == values
