# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A director without a server lets clients wait for some seconds, and then refuses them."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

from lab.cluster import Cluster
from lab.report import wait_for

ENDPOINTS = ("10.91.16.100:80", "[fd00:91:16::100]:80")
TRACK_FILES = "/var/lib/ha-web/track/servers/dr/* /var/lib/ha-web/track/servers/dr6/*"
CURL_REFUSED = 7


def ask(cluster: Cluster, endpoint: str) -> tuple[int, float]:
    """Return curl's exit code and its seconds, once the service has no server."""
    weighted = f"ipvsadm --list --numeric --tcp-service '{endpoint}' | awk 'NR > 3 && $4'"
    wait_for(f"no server for {endpoint}", lambda: not cluster.run(cluster.preferred_master, weighted), 20)
    curl = f"curl --silent --max-time 30 --write-out '%{{exitcode}} %{{time_total}}' 'http://{endpoint}/'; true"
    code, seconds = cluster.run(cluster.client, curl).split()
    return int(code), float(seconds)


def test_refusal_is_delayed(cluster: Cluster) -> None:
    cluster.run(cluster.preferred_master, f"echo -100000 | tee {TRACK_FILES}")
    try:
        with ThreadPoolExecutor() as pool:
            answers = list(pool.map(lambda endpoint: ask(cluster, endpoint), ENDPOINTS))
    finally:
        cluster.run(cluster.preferred_master, f"echo 0 | tee {TRACK_FILES}")
    cluster.wait_until_healthy()
    assert all(code == CURL_REFUSED and seconds > 4 for code, seconds in answers), answers
