# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the tests of this scenario share."""

from __future__ import annotations

import pytest
from lab.cluster import Cluster
from lab.measure import people
from lab.scenario import cluster, pytest_runtest_makereport

__all__ = ["cluster", "pytest_runtest_makereport"]


@pytest.fixture(scope="session")
def upload(cluster: Cluster) -> str:
    """Of a WordPress that is installed."""
    return people.install(cluster)
