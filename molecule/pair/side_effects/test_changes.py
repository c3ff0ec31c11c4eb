# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A change of the serving cluster: it waits for no dead run, and meets no living one."""

from __future__ import annotations

import json

from lab import playbook
from lab.measure.load import Load

CLAIM = "/run/ha-web-claim"
ADDED_PORT = json.dumps({"ha_web_virtual_services": [{"name": "web", "ports": [80, 8000]}]})


def claim(cluster, seconds):
    """As a run on another controller leaves it."""
    until = float(cluster.run(cluster.directors[0], "python3 -c 'import time; print(time.monotonic())'")) + seconds
    run = {"id": "other", "who": "colleague@elsewhere", "machine": "elsewhere", "pid": 1, "born": "", "until": until}
    cluster.run(cluster.directors[0], f"echo '{json.dumps(run)}' >{CLAIM}")


def test_run_that_meets_another_changes_nothing(cluster):
    claim(cluster, 600)
    try:
        said = playbook.refused(cluster.engine, cluster.inventory, "lvs.ha_web.rolling_update")
    finally:
        claim(cluster, 0)
    assert "colleague@elsewhere is changing this cluster" in " ".join(said.split())
    assert not any(playbook.recap(said).values()), said


def test_run_that_cannot_claim_the_cluster_warns(cluster):
    for node in cluster.directors:
        cluster.run(node, f"rm -f {CLAIM}; mkdir {CLAIM}")
    try:
        said = playbook.output(cluster.engine, cluster.inventory, "lvs.ha_web.site", "--tags=always")
    finally:
        for node in cluster.directors:
            cluster.run(node, f"rmdir {CLAIM}")
    assert f"claim on {cluster.directors[-1]} was not updated" in said, said
    assert " ".join(said.split()).count("No director holds the claim of this run") == 1, said


def test_port_is_added_after_a_run_that_has_died(cluster):
    claim(cluster, 0)
    with Load(cluster, "/static.txt", rate=10) as load:
        tags = "--tags=firewall,nginx,handover,keepalived"
        playbook.output(cluster.engine, cluster.inventory, "lvs.ha_web.site", tags, "--extra-vars", ADDED_PORT)
    assert not [one for one in load.samples() if one.failed]
    with Load(cluster, "/static.txt", rate=10, port=8000) as load:
        for server in cluster.web:
            load.wait_for_answer_of(server, 0, 30)
    assert not cluster.run(cluster.directors[0], f"cat {CLAIM}")
