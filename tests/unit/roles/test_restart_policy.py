# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Every daemon is restarted after any death, for ever, and outlives a child that the kernel kills."""

from __future__ import annotations

import re

import pytest
from lab.settings import REPO

FOR_EVER = {"Restart=always", "StartLimitIntervalSec=0", "OOMPolicy=continue"}
SERVICES = {
    str(file.relative_to(REPO / "roles")): text
    for file in sorted(REPO.glob("roles/*/[tf]*/*"))
    if file.is_file() and "\n[Service]\n" in (text := file.read_text(encoding="utf-8"))
}
OWN = [name for name, text in SERVICES.items() if "\nDescription=" in text and "\nType=oneshot\n" not in text]
# Each serves one connection, or runs one task.
ONCE = {
    "handover/templates/ha-web-drain@.service.j2",
    "node/templates/report@.service.j2",
    "scheduler/templates/ha-web-task@.service.j2",
}
# Each ends when its work is done.
UNTIL_DONE = {
    "keepalived/templates/vrrp-guard.service.j2",
    "nginx/templates/queue.service.j2",
    "node/templates/updates.service.j2",
}
# Debian's units, with the role's drop-ins for them.
DEBIAN = {
    "apache2": ("apache", "apache2.service.conf"),
    "glusterd": ("glusterfs", "glusterd.conf"),
    "keepalived": ("keepalived", "unit.conf"),
    "mariadb": ("mariadb", "mariadb.service.conf"),
    "nfs-server": ("nfs", "restart.conf"),
    "nginx": ("nginx", "nginx.service.conf"),
    "php-fpm": ("php", "restart.conf", "memory.conf"),
    "prometheus": ("monitor", "prometheus.conf"),
    "prometheus-exporters": ("exporter", "exporter.conf"),
}


@pytest.mark.parametrize("name", sorted(set(OWN) - ONCE))
def test_a_unit_of_ours(name):
    wanted = {"Restart=on-failure", "StartLimitIntervalSec=0"} if name in UNTIL_DONE else FOR_EVER
    assert wanted <= set(SERVICES[name].splitlines())


@pytest.mark.parametrize("unit", DEBIAN)
def test_a_unit_of_debian(unit):
    role, *files = DEBIAN[unit]
    assert {line for one in files for line in SERVICES[f"{role}/templates/{one}.j2"].splitlines()} >= FOR_EVER
    assert all(f"src: {one}.j2" in (REPO / "roles" / role / "vars/main.yml").read_text() for one in files)


def test_no_role_starts_another_daemon():
    steps = "".join(file.read_text(encoding="utf-8") for file in REPO.glob("roles/*/vars/main.yml"))
    started = set(re.findall(r"\{name: (?!ha-web)([\w-]+), state: started", steps))
    # The site does without it for weeks.
    assert started - set(DEBIAN) == {"systemd-timesyncd"}


def test_no_limit_ends_the_attempts_of_a_unit_that_runs_once():
    assert not [name for name, text in SERVICES.items() if "\nRestart=" in text and "IntervalSec=0\n" not in text]
