# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A first certificate by ACME. The next run of the role nginx removes it; the soak certificates has the rest."""

from __future__ import annotations

import json

import yaml
from lab import playbook
from lab.authority import Authority
from lab.cluster import Cluster
from lab.measure.tls_visitors import served_by_all
from lab.settings import REPO

NAME = "acme.example.test"


def test_one_order_gives_all_servers_the_certificate(cluster: Cluster) -> None:
    authority = Authority(cluster, 0, 90 * 86400)
    authority.introduce(cluster.web)
    sites = yaml.safe_load((cluster.inventory / "group_vars/web/nginx.yml").read_text())["nginx_sites"]
    variables = {
        **authority.variables,
        "nginx_sites": [*sites, {"name": "acme", "server_names": [NAME], "tls": "acme"}],
    }
    arguments = ("--tags=nginx,firewall", "--limit=web", "--extra-vars", json.dumps(variables))
    said = playbook.output(cluster.engine, cluster.inventory, REPO / "playbooks/site.yml", *arguments)
    assert f"ok: {NAME} is valid until" in said
    served_by_all(cluster, NAME, cluster.web, "/static.txt")
    assert authority.orders() == 1


def test_lab_refuses_any_other_ca(cluster: Cluster) -> None:
    said = cluster.run(cluster.web[0], "uacme --acme-url=https://127.0.0.1:1/dir --version || true")
    assert said == "the lab has no CA but its own\n"
