# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which restarts are a loop: for the monitor, for ha-web status, and at the end of site."""

from __future__ import annotations

import random
import re
from dataclasses import dataclass

import pytest
from ha_web.exporter.restarts import LOOP, Loops, daemons
from ha_web.exporter.units import Units, looping_in
from ha_web.status.steady import unsteady

FOR_EVER = 10**9


@dataclass
class Systemd:
    """A unit is started at 0. It ends after each ``run`` seconds, so many ``times``, and is back a second later."""

    run: float
    times: int = FOR_EVER
    name: str = "ha-web-releases"
    now: float = 0

    @property
    def restarts(self) -> int:
        return min(int(self.now // (self.run + 1)), self.times)

    def __call__(self, verb: str, *_arguments: str) -> str:
        started = self.restarts * (self.run + 1)
        up = self.restarts == self.times or self.now - started < self.run
        if verb == "list-units":
            return f"{self.name}.service loaded active running\n" * up
        return (
            f"Id={self.name}.service\nNames={self.name}.service\nUnitFileState=enabled\nRestart=always\n"
            f"ActiveState={'active' if up else 'activating'}\nSubState={'running' if up else 'auto-restart'}\n"
            f"NRestarts={self.restarts}\nInactiveExitTimestampMonotonic={int(started * 1e6)}\n"
        )

    def journal(self, _name: str) -> list[float]:
        return [(self.run + 1) * (count + 1) for count in range(self.restarts)][-LOOP:]

    def sleep(self, seconds: float) -> None:
        self.now += seconds

    def verdict(self) -> list[str]:
        return unsteady(lambda: daemons([], self), Loops(self.journal), lambda: self.now, self.sleep)


def reported(systemd: Systemd, patterns: list[str]) -> dict[int, bool]:
    units, seen = Units(patterns, systemd), {}
    for now in range(0, 2400, 15):
        systemd.now = now
        text = units.metrics(now)
        seen[now] = f'ha_web_unit_restarting{{unit="{systemd.name}"}} 1' in text
        assert not (seen[now] and re.search('state="(running|starting)"', text))
    return seen


@pytest.mark.parametrize("patterns", [["ha-web-releases"], []], ids=["of a tier", "any other"])
def test_a_loop_is_reported_without_a_gap(patterns):
    draw = random.Random(1)
    for run in (1, 14, 29, 180, *(draw.uniform(0.1, 180) for _one in range(20))):
        seen = reported(Systemd(run), patterns)
        assert all(looping for now, looping in seen.items() if now >= LOOP * (run + 1) + 60), run


@pytest.mark.parametrize("run", [1, 3000])
def test_a_report_takes_the_loops_from_the_exporter_and_asks_for_no_counts(run):
    systemd, asked = Systemd(run), []
    exporter = Units([systemd.name], systemd)
    for systemd.now in range(0, 122, 2):
        recent = exporter.metrics(systemd.now)
    report = Units([systemd.name], lambda verb, *more: asked.append(verb) or systemd(verb, *more))
    assert report.metrics(systemd.now, 0, looping_in(recent)) == recent
    assert (asked, "restarting" in recent.replace("ha_web_unit_restarting", "")) == (["list-units"], run == 1)


@pytest.mark.parametrize(
    "systemd", [Systemd(1, LOOP - 1), Systemd(300), Systemd(1, name="ha-web-worker@shop:queue:1")], ids=str
)
def test_what_is_no_loop(systemd):
    assert not any(reported(systemd, []).values())


def test_a_loop_that_has_ended_is_forgotten_soon():
    seen = reported(Systemd(1, 50), ["ha-web-releases"])
    assert seen[90] and not any(looping for now, looping in seen.items() if now > 130)


@pytest.mark.parametrize(("times", "expected"), [(FOR_EVER, {"ha-web-releases"}), (LOOP, set())])
def test_one_look_is_enough(times, expected):
    systemd = Systemd(60, times, now=1000)
    assert Loops(systemd.journal).look(daemons([], systemd), systemd.now) == expected


@pytest.mark.parametrize(("run", "now"), [(0.1, 0), (1, 0), (8, 2), (25, 40), (100, 1000), (180, 5000)])
def test_site_fails_for_a_loop(run, now):
    assert Systemd(run, now=now).verdict() == ["ha-web-releases"]


@pytest.mark.parametrize(("times", "now", "ends"), [(0, 3, 10), (0, 11, 11), (1, 5, 32), (20, 500, 500)])
def test_site_waits_only_for_young_processes(times, now, ends):
    systemd = Systemd(1, times, now=now)
    assert (systemd.verdict(), systemd.now) == ([], ends)
