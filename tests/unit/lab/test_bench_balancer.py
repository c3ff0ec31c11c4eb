# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the benchmark of balancers makes of its rates."""

from __future__ import annotations

from lab.bench.balancer import DIRECT, HTTP, LVS, TCP, compared


def test_costs_are_taken_within_a_round_and_against_the_faster_mode() -> None:
    microseconds = {DIRECT: [100, 200, 150], LVS: [110, 205, 170], TCP: [400, 500, 450], HTTP: [200, 300, 250]}
    rates = {way: [1e6 / one for one in times] for way, times in microseconds.items()}
    assert compared(rates) == (HTTP, "10 (5 to 20)", "100 (100 to 100)", "0.10", "1.47 (1.46 to 1.82)")


def test_a_peer_that_costs_nothing_gives_no_ratio() -> None:
    assert compared({DIRECT: [100], LVS: [90], TCP: [100]})[3] == "none"


def test_many_rounds_narrow_the_range() -> None:
    rates = {DIRECT: [1e4] * 100, LVS: [1e6 / (100 + cost) for cost in range(1, 101)], TCP: [1e3] * 100}
    assert compared(rates)[1].endswith("(40 to 61)")
