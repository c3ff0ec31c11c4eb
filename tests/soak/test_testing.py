# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Bare hosts with Debian testing, which has no release number, and other versions than any release."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from lab import playbook
from lab.bench.site import serves
from lab.edited_site import EditedSite
from lab.engine import engine
from lab.settings import REPO


@pytest.fixture(scope="module")
def site() -> Iterator[EditedSite]:
    engine.give_image(engine.up(print), "testing", "bare", print)
    made = EditedSite("testing", REPO / "tests/soak/testing/hosts.yml")
    made.variables["lab_release"] = "testing"
    with made.nodes():
        yield made


@pytest.mark.step
def test_deployment(site: EditedSite) -> None:
    assert "VERSION_ID" not in site.cluster.run("web1", "cat /etc/os-release")
    site.run("site", "--check", "--diff")
    assert "untried" not in site.run()
    serves(site.cluster)
    assert site.cluster.run("web1", "findmnt --noheadings --output FSTYPE /srv/ha-web/shared").strip() == "nfs4"
    print(site.cluster.run("web1", "dpkg-query --show nginx apache2 'php*.*-fpm' python3"))


def test_second_run_and_audit_find_nothing(site: EditedSite) -> None:
    assert not any(playbook.recap(site.run()).values())
    site.run("audit")


def test_uninstall(site: EditedSite) -> None:
    site.run("uninstall", uninstall_confirm=True)
    assert not site.cluster.run("web1", "find /etc /usr/sbin -name '*ha-web*' -o -name 'php-fpm*' -o -name nginx")
