# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The routine playbooks on the overlay."""

import json
import re

from lab import playbook
from lab.faults.hosts import wait_until_whole
from lab.in_nodes.provider_api import TOKEN
from lab.measure.people import People
from lab.provider import FLOATING, PUBLIC, visit


def run(cluster, book, *arguments, **variables):
    given = (*arguments, "-e", json.dumps(variables))
    return playbook.output(cluster.engine, cluster.inventory, f"lvs.ha_web.{book}", *given)


def test_keys_are_renewed_under_visitors(cluster, provider, upload):
    def keys():
        return {cluster.run(host, "wg show hawebwg private-key").strip() for host in cluster.web}

    before, moves = keys(), provider.api()["moves"]
    with People(cluster, upload) as people:
        said = run(cluster, "renew_keys", "-vvv")
    print(f"{len(people.requests)} requests")
    assert len(before | keys()) == 6
    assert not any(key in said for key in before | keys())
    assert (people.failed(), provider.api()["moves"]) == ([], moves)
    assert "No finding." in run(cluster, "audit")


def test_audit_finds_changes_by_hand_and_site_repairs_them(cluster):
    cluster.run("host2", "sed -i s/hetzner/aws/ /etc/ha-web-floating-address/settings.json")
    cluster.run("host3", "sed -i s/^mtu=.*/mtu=1200/ /etc/ha-web/overlay.conf")
    said = playbook.refused(cluster.engine, cluster.inventory, "lvs.ha_web.audit")
    assert "settings.json" in said
    assert "overlay" in said.partition("Show the report")[2]
    assert TOKEN not in said + run(cluster, "site", "--tags=floating_address", "--diff", "-vvv")
    assert len({cluster.run(host, "grep ^mtu /etc/ha-web/overlay.conf") for host in cluster.web}) == 1


def test_drained_server_stays_an_entrance(cluster):
    run(cluster, "drain", node="host1")
    for address in (FLOATING, PUBLIC["host1"], PUBLIC["host2"]):
        assert "host1" not in " ".join(visit(cluster, address, times=9))
    run(cluster, "undrain", node="host1")


def test_switchover_moves_the_floating_address(cluster, provider, upload):
    with People(cluster, upload) as people:
        said = run(cluster, "switchover")
        assert provider.holder() == "host2"
        run(cluster, "switchover", back=True)
        provider.wait_for_holder("host1")
    print(re.findall(r"\d+ requests from outside.*", said))
    assert people.failed() == []


def test_rehearsal_measures_a_move(cluster, provider, tmp_path):
    before = len(provider.api()["moves"])
    options = {"rehearse_confirm": True, "rehearse_rate": 10, "rehearse_out": str(tmp_path)}
    said = run(cluster, "rehearse_failover", rehearse_kill="interface", rehearse_path="/health", **options)
    print(re.findall(r"(?m)^ +((?:outage|bound|failed|holder) .*)", said))
    assert f"http://{FLOATING}/health" in said
    assert "of tolerance: held" in said
    assert provider.api()["moves"][before][1] == PUBLIC["host2"]
    wait_until_whole(cluster)
