# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The life of a virtual router with hosts of its own, beside a serving site."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest
from lab import playbook
from lab.bench.site import anew
from lab.cluster import Cluster
from lab.measure.load import Load
from lab.on_call import SHARED
from lab.report import wait_for

VIP, HANDMADE_VIP = "10.90.14.110", "10.90.14.120"
HOSTS = ("cache1", "cache2", "lvs1")
ROUTER = {"name": "cache", "hosts": ["cache"], "vips": [VIP]}
RENAMED = {**ROUTER, "name": "sessions", "vrid": 160}
WITH_DIRECTOR = {**RENAMED, "hosts": ["lvs1", "cache1"]}
CONF = "/etc/keepalived/keepalived.conf"
HANDMADE = f"vrrp_instance own {{\ninterface eth0\nvirtual_router_id 77\nvirtual_ipaddress {{\n{HANDMADE_VIP}\n}}\n}}\n"
# The old holder gives the VIP up when it hears the new one.
MOVES_S = 0.5


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    made = Cluster(Path(__file__).with_name("routers"))
    anew(made, print)
    made.run("cache2", f"printf %s '{HANDMADE}' >{CONF}; systemctl enable --now keepalived")
    playbook.output(made.engine, made.inventory, "lvs.ha_web.site")
    yield made
    playbook.output(made.engine, made.inventory, SHARED / "destroy.yml")


@pytest.fixture
def retired(tmp_path: Path) -> str:
    """The option that puts cache2 into that group."""
    (tmp_path / "retired.ini").write_text("[retired]\ncache2\n")
    return f"--inventory={tmp_path}/retired.ini"


def run(cluster: Cluster, book: str | Path, router: dict[str, Any], *arguments: str) -> str:
    given = json.dumps({"ha_web_virtual_routers": [router]})
    return playbook.output(cluster.engine, cluster.inventory, book, "--extra-vars", given, *arguments)


def holders(cluster: Cluster, vip: str = VIP) -> list[str]:
    return [one for one in HOSTS if cluster.run(one, f"ip -oneline address show to {vip}")]


@contextmanager
def ends_on(cluster: Cluster, holder: str) -> Iterator[None]:
    """Meanwhile the site serves, and the router's VIP never has two holders for longer than a move takes."""
    count = len(holders(cluster))
    for node in HOSTS:
        cluster.run(node, "systemd-run --unit=addresses --collect sh -c 'exec ip -ts monitor address >/run/addresses'")
    try:
        with Load(cluster, "/static.txt", rate=5, timeout=10) as load:
            yield
            wait_for(f"{VIP} on {holder} alone", lambda: holders(cluster) == [holder], 30)
    finally:
        said = "".join(cluster.run(node, "systemctl stop addresses; cat /run/addresses") for node in HOSTS)
    assert not [one for one in load.samples() if one.failed]
    events = sorted(line for line in said.splitlines() if f" {VIP}/" in line)
    for line, following in pairwise(events):
        count += -1 if "Deleted" in line else 1
        begin, end = (datetime.fromisoformat(one.split()[0].strip("[]")) for one in (line, following))
        assert count < 2 or (end - begin).total_seconds() < MOVES_S, events


def test_check_mode_shows_a_new_router_and_changes_nothing(cluster: Cluster) -> None:
    said = run(cluster, "lvs.ha_web.site", ROUTER, "--check", "--diff")
    assert "+vrrp_instance cache" in said
    assert not holders(cluster)
    assert cluster.run("cache2", f"cat {CONF}") == HANDMADE


@pytest.mark.step
def test_router_is_added(cluster: Cluster) -> None:
    with ends_on(cluster, "cache1"):
        run(cluster, "lvs.ha_web.site", ROUTER)
    for node in ("cache1", "cache2"):
        assert not cluster.run(node, "tail -n +4 /proc/net/ip_vs 2>/dev/null; true")
    assert not any(playbook.recap(run(cluster, "lvs.ha_web.site", ROUTER)).values())
    run(cluster, "lvs.ha_web.audit", ROUTER)


def test_rolling_update_restarts_its_hosts(cluster: Cluster) -> None:
    def processes() -> list[str]:
        return [cluster.run(node, "systemctl show --property=MainPID keepalived") for node in ("cache1", "cache2")]

    before = processes()
    with ends_on(cluster, "cache1"):
        run(cluster, "lvs.ha_web.rolling_update", ROUTER, "-etier=routers", "-ekeepalived_restart=true")
    assert all(old != new for old, new in zip(before, processes()))


@pytest.mark.step
def test_role_alone_renames_it_and_changes_its_vrid(cluster: Cluster, tmp_path: Path) -> None:
    book = tmp_path / "own.yml"
    book.write_text("- {hosts: cache, roles: [lvs.ha_web.keepalived]}\n")
    with ends_on(cluster, "cache1"):
        run(cluster, book, RENAMED)
    for node in ("cache1", "cache2"):
        assert "vrrp_instance sessions" in cluster.run(node, f"cat {CONF}")


@pytest.mark.step
def test_director_replaces_a_host_whose_own_keepalived_is_restored(cluster: Cluster, retired: str) -> None:
    with ends_on(cluster, "lvs1"):
        run(cluster, "lvs.ha_web.site", WITH_DIRECTOR, retired)
    assert cluster.run("cache2", f"cat {CONF}") == HANDMADE
    wait_for("the hand-made router's VIP", lambda: holders(cluster, HANDMADE_VIP) == ["cache2"], 30)
    assert not cluster.run("cache2", "ls /etc/systemd/system | grep ha-web; nft list tables | grep ha_web; true")
    run(cluster, "lvs.ha_web.audit", WITH_DIRECTOR)


def test_rehearsal_beside_it(cluster: Cluster, tmp_path: Path) -> None:
    run(cluster, "lvs.ha_web.rehearse_failover", WITH_DIRECTOR, "-erehearse_confirm=true", f"-erehearse_out={tmp_path}")
    cluster.wait_until_healthy()
    wait_for(f"{VIP} on lvs1 alone", lambda: holders(cluster) == ["lvs1"], 30)


def test_uninstall(cluster: Cluster, retired: str) -> None:
    run(cluster, "lvs.ha_web.uninstall", WITH_DIRECTOR, retired, "-euninstall_confirm=true")
    assert not holders(cluster)
    for node in HOSTS:
        assert not cluster.run(node, "ls -d /var/lib/ha-web /etc/systemd/system/*ha-web* 2>/dev/null; true")
    assert holders(cluster, HANDMADE_VIP) == ["cache2"]
