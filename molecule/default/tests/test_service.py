# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The service as the outside client sees it, and the directors taken together."""

from __future__ import annotations

import uuid

import pytest
from lab.cluster import Cluster
from lab.measure import access_log, opcode_cache, outage
from lab.measure.load import PATIENCE_S, Load

CURL = "curl --silent --show-error --fail --max-time 5"


@pytest.fixture(scope="module")
def asked(cluster: Cluster) -> str:
    """The path of PHP pages that every real server has served, and no request failed meanwhile."""
    path = f"/?{uuid.uuid4().hex}"
    with Load(cluster, path) as load:
        for server in cluster.real_servers:
            load.wait_for_answer_of(server, 0, 60)
        load.stop()
        reading = outage.read(load.samples(), PATIENCE_S)
    assert not reading.failed, reading
    return path


def test_page_is_made_by_php_and_knows_the_client(cluster: Cluster, client_address: str) -> None:
    page = cluster.run(cluster.client, f"{CURL} http://{cluster.vip}/")
    fields = dict(line.split(": ", 1) for line in page.splitlines())
    assert fields.pop("node") in cluster.web
    assert fields == {"client": client_address, "sapi": "fpm-fcgi"}


def test_nginx_and_apache_of_every_web_node_log_the_client(cluster: Cluster, asked: str, client_address: str) -> None:
    for node in cluster.real_servers:
        apache = cluster.run(node, f"grep -F '{asked}' /var/log/apache2/access.log").splitlines()
        for logged in (access_log.lines(cluster, [node], asked), apache):
            assert {line.split()[0] for line in logged} == {client_address}, node


@pytest.mark.usefixtures("asked")
def test_pages_come_from_the_opcode_cache(cluster: Cluster) -> None:
    def counts() -> list[int]:
        caches = [opcode_cache.snapshot(cluster, node) for node in cluster.web]
        return [sum(one[key] for one in caches) for key in ("hits", "misses")]

    before = counts()
    cluster.run(cluster.client, f"{CURL} --header 'Connection: close' 'http://{cluster.vip}/?[1-100]'")
    hits, misses = (now - then for then, now in zip(before, counts(), strict=True))
    assert hits >= 100 and misses < 30


def test_static_file_is_served(cluster: Cluster) -> None:
    answer = cluster.run(cluster.client, f"{CURL} http://{cluster.vip}/static.txt")
    assert answer in {f"a file of {node}\n" for node in cluster.web}


def test_exactly_one_director_holds_the_vip(cluster: Cluster) -> None:
    assert cluster.holders() == [cluster.preferred_master]


def test_all_directors_have_the_same_table(cluster: Cluster) -> None:
    tables = [state.table for state in cluster.running_directors().values()]
    assert tables == [cluster.declared_table] * len(cluster.directors)
