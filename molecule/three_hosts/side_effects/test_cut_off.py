# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A host that was cut off has made itself master, and has no server. Its return must not turn clients away."""

from __future__ import annotations

import pytest
from lab.cluster import Cluster
from lab.faults.cut_off import director_returns
from lab.faults.hosts import wait_until_whole

pytestmark = pytest.mark.soak


@pytest.mark.parametrize("host", ["host1", "host2"], ids=["master", "backup"])
def test_return_fails_no_request(cluster: Cluster, host: str) -> None:
    wait_until_whole(cluster)
    requests = director_returns(cluster, host, "/readme.html")
    print(f"{len(requests)} requests, the slowest took {max(one.took for one in requests):.1f} s")
    assert [one for one in requests if one.failed] == []
    wait_until_whole(cluster)
