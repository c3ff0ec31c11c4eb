# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a node reports of its units, from what systemctl prints."""

from __future__ import annotations

import re
from dataclasses import dataclass

import pytest
from ha_web.exporter.units import GRACE_S, Units


def shown(name: str, active: str, file: str = "enabled", alias: str = "") -> str:
    return f"Id={name}.service\nNames={name}.service {alias}\nUnitFileState={file}\nActiveState={active}\n"


@dataclass
class Systemd:
    units: list[str]
    system: str = "running"

    def __call__(self, verb: str, *_arguments: str) -> str:
        return "\n".join(self.units) if verb == "show" else f"{self.system}\n"


def states(units: Units, now: float) -> dict[str, str]:
    return dict(re.findall(r'unit="(.+?)",state="(.+?)"', units.metrics(now)))


@pytest.mark.parametrize(
    ("pattern", "units", "expected"),
    [
        ("nginx", [shown("nginx", "reloading")], {"nginx": "running"}),
        ("nginx", [shown("nginx", "failed")], {"nginx": "stopped"}),
        ("nginx", [shown("nginx", "activating")], {"nginx": "stopped"}),
        ("nginx", [shown("nginx", "inactive", "masked")], {"nginx": "stopped"}),
        ("nginx", [shown("nginx", "inactive", "")], {}),
        ("nginx", [shown("nginx", "inactive", "disabled")], {}),
        ("nginx", [shown("nginx", "active", "disabled")], {"nginx": "running"}),
        ("nginx", [], {}),
        ("mysql", [shown("mariadb", "active", alias="mysql.service")], {"mariadb": "running"}),
        ("php*-fpm", [shown("php7.4-fpm", "inactive"), shown("php8.2-fpm", "active")], {"php8.2-fpm": "running"}),
        ("php*-fpm", [shown("php7.4-fpm", "active"), shown("php8.2-fpm", "failed")], {"php7.4-fpm": "running"}),
    ],
)
def test_a_lasting_state(pattern: str, units: list[str], expected: dict[str, str]) -> None:
    watched = Units([pattern], Systemd(units))
    watched.metrics(0)
    assert states(watched, GRACE_S) == expected


@pytest.mark.parametrize(("substate", "expected"), [("start", True), ("auto-restart", False)])
def test_a_slow_start_is_told_from_a_crash(substate: str, expected: bool) -> None:
    watched = Units(["mariadb"], Systemd([f"{shown('mariadb', 'activating')}SubState={substate}\n"]))
    assert ('ha_web_unit_activating{unit="mariadb"} 1' in watched.metrics(0)) == expected


def test_restarts_are_no_fault() -> None:
    systemd = Systemd([])
    watched = Units(["nginx"], systemd)
    for now, active, expected in ((0, "inactive", "starting"), (4, "active", "running"), (60, "inactive", "starting")):
        systemd.units = [shown("nginx", active)]
        assert states(watched, now) == {"nginx": expected}


def test_a_boot_is_no_fault() -> None:
    systemd = Systemd([shown("nginx", "inactive")], "starting")
    watched = Units(["nginx"], systemd)
    assert states(watched, 0) == states(watched, 90) == {"nginx": "starting"}
    systemd.system = "degraded"
    assert states(watched, 94) == {"nginx": "starting"}
    assert states(watched, 90 + GRACE_S) == {"nginx": "stopped"}
