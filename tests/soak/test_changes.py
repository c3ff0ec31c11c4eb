# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Drawn inventories, each deployed after the last on a serving cluster: no request fails, and no upload is missing."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import time
from functools import partial
from pathlib import Path
from random import Random
from typing import Any

import pytest
from lab import playbook
from lab.cluster import Cluster
from lab.faults.scene import TOLERANCE_S
from lab.measure.load import Load
from lab.measure.watch import Watch
from lab.node_program import NodeProgram
from lab.report import LabError, wait_for
from lab.settings import REPO

BY_HAND = """
vrrp_instance VI_1 {{
    state {state}
    interface eth0
    virtual_router_id 60
    priority {priority}
    advert_int 1
    authentication {{
        auth_type PASS
        auth_pass 1111
    }}
    virtual_ipaddress {{
        10.90.3.100
    }}
}}
virtual_server 10.90.3.100 80 {{
    delay_loop 2
    lb_algo rr
    lb_kind DR
    protocol TCP
    real_server 10.90.3.21 80 {{
        TCP_CHECK {{
        }}
    }}
    real_server 10.90.3.22 80 {{
        weight 2
        TCP_CHECK {{
        }}
    }}
}}
"""
SITE = REPO / "playbooks/site.yml"
HERE = Path(__file__).with_name("changes")
BLOG = "blog.example.test"
SEEDS = [int(seed) for seed in os.environ.get("SEEDS", "").split()] or list(range(30))
VIP = "10.90.3.100"
OTHERS = ("10.90.3.99", "10.90.3.101", "fd00:90:3::100")
# The old holder gives the VIP up when it hears the new one.
MOVES_S = 0.1 + TOLERANCE_S


class Site:
    """The cluster with a shop, the inventory that was deployed last, and the uploads that the shop has confirmed."""

    def __init__(self, cluster: Cluster, folder: Path) -> None:
        self.cluster, self.folder, self.uploads, self.copies = cluster, folder, [0], False
        for root in (folder / "source", folder / "source/public"):
            (root / "files/uploads").mkdir(parents=True)
            (root / "files/uploads/0").write_text("0\n")
            shutil.copy(HERE / "index.php", root)
        sign = (
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop -keyout key -out crt"
        )
        subprocess.run(sign.split(), cwd=folder, check=True, capture_output=True)
        self.variables = {"ha_web_applications": [self.application("shop", "shop", shared=["files"])]}

    def application(self, name: str, greeting: str, public: str = "", **keys: Any) -> dict[str, Any]:
        files = {str(Path(public, "config.php")): f"<?php return '{greeting}';", **keys.pop("files", {})}
        return {
            "name": name,
            "source": f"{self.folder}/source",
            "public": public,
            "files": files,
            "user": False,
            **keys,
        }

    def run(self, variables: dict[str, Any], *arguments: str, name: str = "site") -> str:
        given = ("--extra-vars", json.dumps(variables), *arguments)
        return playbook.output(self.cluster.engine, self.cluster.inventory, f"lvs.ha_web.{name}", *given)

    def change(self, variables: dict[str, Any]) -> None:
        """Where the run first asks about files, nothing has changed yet. From then on they are copied."""
        try:
            self.run(variables, *["--extra-vars=application_copy=true"] * self.copies)
        except LabError as refusal:
            if self.copies or "application_copy=true" not in str(refusal):
                raise
            assert not any(playbook.recap(str(refusal)).values())
            self.copies = True
            self.change(variables)
        self.variables = variables

    def remove_old_folders(self) -> None:
        """So that a later change can use their names again."""
        mounted = self.cluster.run("web1", "cut -d' ' -f1 /proc/mounts")
        for share in self.cluster.run("store1", "ls /srv/ha-web/exports").split():
            if f":/{share}\n" not in mounted:
                self.cluster.run("store1", f"rm -r /srv/ha-web/exports/{share}")

    def missing(self, node: str) -> set[int]:
        shop = self.variables["ha_web_applications"][0]
        folder = f"/srv/applications/{shop['name']}/current/{shop['public']}/files/uploads"
        return set(self.uploads) - set(
            map(int, self.cluster.run(node, f"runuser -u www-data -- sh -c 'cat {folder}/*'").split())
        )


@pytest.fixture(scope="module")
def cluster(small_cluster: Cluster) -> Cluster:
    return small_cluster


@pytest.fixture(scope="module")
def site(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Site:
    made = Site(cluster, tmp_path_factory.mktemp("site"))
    made.run(made.variables)
    return made


def drawn_directors(random: Random, ports: list[int]) -> dict[str, Any]:
    """The VIP that is asked for is in all of them."""
    addresses = [VIP, *random.sample(OTHERS, random.randint(0, len(OTHERS)))]
    random.shuffle(addresses)
    six = any(":" in address for address in addresses)
    version = random.choice([2, 3, 3])
    router = {
        "vrid": random.choice([51, 52]),
        "mode": random.choice(["unicast", "unicast", "multicast"]),
        "version": version,
        "advert_interval": 1 if version == 2 else random.choice([0.1, 0.1, 0.5]),
        "master": random.choice(["lvs1", "lvs2"]),
        "preempt": random.choice([True, True, False]),
        **({"authentication": "s3cret"} if version == 2 and random.random() < 0.5 else {}),
    }
    routers = [{"name": "four", "family": "ipv4", **router}]
    variables: dict[str, Any] = {}
    if six:
        own = {key: value for key, value in router.items() if key != "authentication"}
        routers.append({"name": "six", "family": "ipv6", **own, "version": 3, "advert_interval": 0.5})
        variables["ha_web_sync_groups"] = [{"name": "all", "routers": ["four", "six"]}]
    # Each check by HTTP has PHP work, and all nodes share one processor.
    services = [{"name": f"web-{number}", "address": one, "check": "tcp"} for number, one in enumerate(addresses)]
    services[addresses.index(VIP)] = {"name": f"web-{addresses.index(VIP)}", "address": VIP, "ports": ports}
    if random.random() < 0.3:
        services[addresses.index(VIP)] |= {"sorry_server": "store1"}
    return {
        **variables,
        "ha_web_vip": None,
        "ha_web_virtual_routers": routers,
        "ha_web_virtual_services": services,
        "ha_web_firewall": random.random() < 0.5,
    }


def drawn_web_servers(random: Random, site: Site, tls: bool) -> dict[str, Any]:
    """The shop is in all of them, under one of two names, and answers to any host name."""
    name, public = random.choice(["shop", "shop", "store"]), random.choice(["", "", "public"])
    pools = [{"name": "www", "max_children": random.choice([8, 16])}, *[{"name": "own"}] * random.randint(0, 1)]
    applications = [
        site.application(
            name,
            f"shop {random.randint(1, 2)}",
            public,
            shared=[str(Path(public, random.choice(["files", "files", "files/uploads"])))],
            local=random.choice([[], ["var"], ["var/cache"]]),
            files=random.choice([{}, {str(Path(public, "adminer.php")): "<?php echo 'adminer';"}]),
        )
    ]
    sites: list[dict[str, Any]] = [{"name": name}]
    hosts: list[dict[str, Any]] = [{"name": name, "php_pool": pools[-1]["name"]}]
    if tls:
        certificate = {"certificate": f"{site.folder}/crt", "key": f"{site.folder}/key"}
        sites[0] |= {"tls": certificate, "redirect": random.choice(["https", "https", False])}
    if random.random() < 0.7:
        applications.append(site.application("blog", "blog", server_names=[BLOG], local=["log"]))
        if random.random() < 0.5:
            pools.append({"name": "blog", "user": "ha-blog", "uid": 2001, "gid": 2001, "max_children": 2})
            hosts.append({"name": "blog", "php_pool": "blog"})
    if random.random() < 0.5:
        sites.append({"name": "manual", "server_names": ["manual.example.test"]})
        hosts.append({"name": "manual", "server_names": ["manual.example.test"]})
    return {
        "ha_web_applications": applications,
        "nginx_sites": sites,
        "apache_virtual_hosts": hosts,
        "php_pools": pools,
        "ha_web_shares": random.choice([[], [{"name": "media"}], [{"name": "media", "mount": "/srv/media"}]]),
    }


def has_blog(variables: dict[str, Any]) -> bool:
    return any(one["name"] == "blog" for one in variables["ha_web_applications"])


@pytest.mark.parametrize("seed", SEEDS)
def test_change(cluster: Cluster, site: Site, seed: int) -> None:
    random, began = Random(seed), time.monotonic()
    tls = random.random() < 0.5
    ports = [80, *[443] * tls, *[8000] * random.randint(0, 1)]
    variables = drawn_directors(random, ports) | drawn_web_servers(random, site, tls)
    print(f"{seed=} {json.dumps(variables)}")
    holder, visits = wait_for("one holder", cluster.the_holder, 30), []
    arguments = (VIP, BLOG) if has_blog(site.variables) and has_blog(variables) else (VIP,)
    visitors = NodeProgram(cluster, cluster.client, HERE / "visitors.py", arguments, visits.append)
    try:
        with Watch(cluster, 1200, tables_every=1) as watch, Load(cluster, "/health", rate=5, longest=1200) as load:
            site.change(variables)
            # Whoever is preferred takes the VIPs 5 s later.
            load.wait_for_requests(5 * 7)
            load.stop()
            shared = watch.shared_vip_s(holder)
    finally:
        visitors.end(30)
    visits = list(map(json.loads, visits))
    site.uploads += [one["number"] for one in visits if one["what"] == "upload" and not one["error"]]
    requests = len(load.samples()) + len(visits)
    print(f"{seed=}: {requests} requests, {len(site.uploads)} uploads, {shared=}, {time.monotonic() - began:.0f} s")
    # Who is sent to HTTPS in the instant in which it is turned off is refused there.
    failed = [
        one for one in visits if one["error"] and (tls or "ConnectionRefused" not in one["error"] or not one["tls"])
    ]
    failed += [one for one in load.samples() if one.failed]
    assert not failed, (len(failed), failed[:5], failed[-1])
    assert shared < MOVES_S
    assert cluster.the_holder()
    assert not [(node, number) for node in cluster.web for number in site.missing(node)]
    assert not [node for node in cluster.directors if " -w 0" in cluster.run(node, "ipvsadm --save --numeric")]
    shop = variables["ha_web_applications"][0]
    adminer = cluster.run("web1", f"find /srv/applications/{shop['name']}/ -name adminer.php")
    assert len(adminer.split()) == len(shop["files"]) - 1
    site.remove_old_folders()


def test_share_that_would_leave_its_files_behind_is_refused(site: Site) -> None:
    moved = {"ha_web_shares": [{"name": "shared", "path": "/srv/ha-web/exports/other"}]}
    with pytest.raises(LabError, match=r"exports/other\s+has\s+none") as refusal:
        site.run(site.variables | moved)
    assert not any(playbook.recap(str(refusal.value)).values())


def test_nothing_is_left_to_do(site: Site) -> None:
    assert not any(playbook.recap(site.run(site.variables)).values())
    assert "No finding." in site.run(site.variables, name="audit")


def test_pair_made_by_hand_is_taken_over(cluster: Cluster, tmp_path: Path) -> None:
    run = partial(playbook.output, cluster.engine)
    run(cluster.inventory, SITE)
    run(cluster.inventory, "lvs.ha_web.uninstall", "--limit=directors", "-e", "uninstall_confirm=true")
    for node, state, priority in (("lvs1", "MASTER", 150), ("lvs2", "BACKUP", 100)):
        text = BY_HAND.format(state=state, priority=priority)
        cluster.run(node, f"cat >/etc/keepalived/keepalived.conf <<'END'\n{text}\nEND\nsystemctl restart keepalived")
    wait_for("lvs1 to hold the VIP", lambda: cluster.the_holder() == "lvs1", 30)
    look = "ipvsadm --save --numeric | sort"
    wait_for("its servers", lambda: cluster.run("lvs1", look).count("-a ") == 2, 30)
    before = cluster.run("lvs1", look)

    nodes = {node: {"ansible_host": cluster.container_name(node)} for node in cluster.directors}
    reached = {"ansible_connection": "docker", "ansible_python_interpreter": "/usr/bin/python3"}
    (tmp_path / "nodes.yml").write_text(json.dumps({"all": {"hosts": nodes, "vars": reached}}))
    print(run(tmp_path, "lvs.ha_web.adopt", "-e", f"write_to={tmp_path}/site.yml"))
    by_hand = cluster.run("lvs1", "cat /etc/keepalived/keepalived.conf")
    assert playbook.recap(run(tmp_path, SITE, "--check", "--diff", "-e", '{"ha_web_monitor": false}'))["lvs1"]
    assert cluster.run("lvs1", "cat /etc/keepalived/keepalived.conf") == by_hand
    with Watch(cluster) as watch, Load(cluster, rate=50) as load:
        run(tmp_path, SITE, "-e", '{"ha_web_monitor": false}')
        load.wait_for_requests(50 * 8)
        load.stop()
        assert not [one for one in load.samples() if one.failed]
        assert watch.shared_vip_s("lvs1") < MOVES_S
    assert cluster.run("lvs1", look) == before
