# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the tests of this scenario share."""

from __future__ import annotations

import pytest
from lab.cluster import Cluster
from lab.in_nodes.people import SITE
from lab.measure import people
from lab.provider import Provider
from lab.scenario import cluster, pytest_runtest_makereport

__all__ = ["cluster", "pytest_runtest_makereport"]


@pytest.fixture(scope="session")
def upload(cluster: Cluster) -> str:
    return people.first_upload(cluster, SITE)


@pytest.fixture
def provider(cluster: Cluster) -> Provider:
    """It sends the floating address to the master."""
    found = Provider(cluster)
    found.wait_for_holder("host1")
    return found
