# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Clusters that several soaks share, and the steps that a test needs when it runs alone."""

from __future__ import annotations

from pathlib import Path

import pytest
from lab import playbook
from lab.bench.site import anew
from lab.cluster import Cluster
from lab.on_call import SHARED, deployed, desk
from lab.visited_site import VisitedSite

__all__ = ["deployed", "desk"]


@pytest.fixture(scope="session")
def small_cluster():
    """Its nodes. Each soak deploys its own inventory over what the one before has left."""
    made = Cluster(Path(__file__).with_name("changes") / "inventory")
    anew(made, print)
    yield made
    playbook.output(made.engine, made.inventory, SHARED / "destroy.yml")


@pytest.fixture(scope="session")
def public_site():
    """WordPress on three hosts, with firewall, monitor and cron. Each soak leaves it serving."""
    made = VisitedSite("public")
    del made.groups["outside"]["hosts"]["plain"]
    with made.nodes():
        made.deploy()
        yield made


def site_of(test):
    return test.path, test.callspec.params.get("site") if hasattr(test, "callspec") else None


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(items):
    """Put back the steps before the tests that -k has chosen."""
    every = list(items)
    yield
    steps = [one for one in every if one.get_closest_marker("step")]
    needed = [
        one
        for test in items
        for one in (*steps, test)
        if site_of(one) == site_of(test) and every.index(one) <= every.index(test)
    ]
    items[:] = dict.fromkeys(needed)
