# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A serving site changes its forwarding method, its servers' port, and a port from HTTP to HTTPS."""

from __future__ import annotations

import json
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path
from typing import Any

import pytest
from lab import playbook
from lab.cluster import Cluster
from lab.measure.load import Load
from lab.on_call import certificate

NAT = {"ha_web_nat_gateway": "10.90.3.254"}


@pytest.fixture(scope="module")
def cluster(small_cluster: Cluster) -> Cluster:
    playbook.output(small_cluster.engine, small_cluster.inventory, "lvs.ha_web.site")
    return small_cluster


def change(cluster: Cluster, *services: dict[str, Any], **variables: Any) -> None:
    """No request for port 80 fails meanwhile."""
    given = json.dumps({"ha_web_virtual_services": services, **variables})
    with Load(cluster, rate=10, timeout=10) as load:
        playbook.output(cluster.engine, cluster.inventory, "lvs.ha_web.site", "--extra-vars", given)
        for server in cluster.web:
            load.wait_for_answer_of(server, load.samples()[-1].at, 30)
    failed = [one for one in load.samples() if one.failed]
    print(f"{given}: {len(load.samples())} requests, {len(failed)} failed")
    assert not failed, (failed[:3], failed[-1])


@pytest.mark.parametrize(
    ("forwarding", "port", "variables", "flag"),
    [("nat", 80, NAT, "-m"), ("nat", 8000, NAT, "-m"), ("tun", 80, {}, "-i"), ("dr", 80, {}, "-g")],
)
def test_forwarding_and_port_change(cluster: Cluster, forwarding: str, port: int, variables: dict, flag: str) -> None:
    change(cluster, {"name": "web", "forwarding": forwarding, "real_servers": f"web:{port}"}, **variables)
    for node in cluster.directors:
        assert cluster.run(node, "ipvsadm --save --numeric").count(f":{port} {flag} -w 1") == len(cluster.web)
    for node in cluster.web:
        listening = cluster.run(node, "ss --listening --tcp --numeric")
        assert [one for one in (80, 8000) if f":{one} " in listening] == [port]


def test_server_leaves_one_of_two_ports_which_then_turns_to_https_and_nat(cluster: Cluster, tmp_path: Path) -> None:
    for name, text in zip(("certificate", "key"), certificate(30)):
        (tmp_path / name).write_text(text)

    def sites(port: int) -> list[dict[str, Any]]:
        tls = {"certificate": f"{tmp_path}/certificate", "key": f"{tmp_path}/key", "ports": [port]}
        return [{"name": "default", "tls": tls, "redirect": False}]

    web, other = {"name": "web"}, {"name": "other", "ports": [8443]}
    change(cluster, web, other)
    with Load(cluster, rate=10, timeout=10, port=8443) as load:
        change(cluster, web, {**other, "real_servers": ["web2"]})
    assert not [one for one in load.samples() if one.failed]
    other |= {"check": "https", "forwarding": "nat"}
    change(cluster, web, other, nginx_sites=sites(8443), **NAT)
    ask = f"curl --silent --show-error --insecure --fail --max-time 10 https://{cluster.vip}:8443/static.txt"
    with ThreadPoolExecutor() as pool:
        run = pool.submit(change, cluster, web, {**other, "real_servers": "web:8444"}, nginx_sites=sites(8444), **NAT)
        while not wait([run], 0.3).done:
            cluster.run(cluster.client, ask)
        run.result()
    assert cluster.run(cluster.client, ask)
