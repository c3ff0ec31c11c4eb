# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Two clusters of one inventory, one of them without a web server."""

from __future__ import annotations

import json
import re

import pytest
from lab import playbook
from lab.bench import site as bench_site
from lab.cluster import Cluster
from lab.faults import masters
from lab.report import wait_for
from lab.settings import IN_NODES, REPO

FOLDER = REPO / "tests/soak/clusters"
POST = ["post1", "post2"]
FTP, FTP_BY_NAT = "10.90.9.111", "10.90.9.112"


@pytest.fixture(scope="module")
def shop():
    made = Cluster(FOLDER / "inventory")
    bench_site.anew(made, print)
    playbook.output(made.engine, made.inventory, FOLDER / "daemons.yml")
    yield made
    playbook.output(made.engine, made.inventory, REPO / "molecule/shared/destroy.yml")


@pytest.fixture(scope="module")
def office(shop):
    return Cluster(shop.inventory, 1)


def run(cluster, name, *arguments, how=playbook.output):
    return how(cluster.engine, cluster.inventory, f"lvs.ha_web.{name}", *arguments)


def who(cluster, protocol, address=""):
    return sorted(set(cluster.python(cluster.client, IN_NODES / "speak.py", protocol, address or cluster.vip).split()))


def web_servers(cluster):
    cluster.wait_until_healthy()
    said = cluster.run(cluster.client, f"curl -sf --fail-early -H 'Connection: close' {cluster.vip}/static.txt?[1-30]")
    return sorted({line.split()[-1] for line in said.splitlines()})


@pytest.mark.step
def test_one_run_deploys_both(shop):
    said = run(shop, "site")
    assert len(set(re.findall(r"password +([A-Za-z0-9]{24})", said))) == 2


def test_each_serves_and_has_its_own_secret(shop, office):
    secrets = [shop.run(node, "cat /etc/ha-web-monitor/secret") for node in (*shop.directors, *office.directors)]
    assert [one == secrets[0] for one in secrets] == [True, True, True, False]
    assert web_servers(shop) == shop.web
    office.wait_until_healthy()


def test_one_alone_is_as_it_was_deployed_together(office):
    assert playbook.recap(run(office, "site", "--limit=office")) == dict.fromkeys(["lvs1", *POST], 0)


def test_a_web_server_takes_mail_too(shop):
    assert who(shop, "smtp") == ["node3"]


@pytest.mark.parametrize(
    ("protocol", "unit"), [("smtp", "opensmtpd"), ("imap", "dovecot"), ("dns", "dnsmasq"), ("dns-tcp", "dnsmasq")]
)
def test_both_servers_answer_and_one_whose_daemon_stops_leaves(office, protocol, unit):
    office.wait_until_healthy()
    assert who(office, protocol) == POST
    without(office, "post1", unit, protocol)
    assert who(office, protocol) == ["post2"]
    office.run("post1", f"systemctl start {unit}")


def without(office, node, unit, name):
    service = next(one for one in office.topology["virtual_services"] if one["name"] == name)
    listing = "ipvsadm -Ln --{protocol}-service {address}:{port}".format(**service)
    office.run(node, f"systemctl stop {unit}")
    wait_for(f"{node} out of {name}", lambda: office.address(node) not in office.run("lvs1", listing), 30)


@pytest.mark.parametrize(
    ("protocol", "name", "address"), [("ftp", "ftp", FTP), ("ftp-active", "ftp", FTP), ("ftp", "ftp-nat", FTP_BY_NAT)]
)
def test_data_connections_of_ftp_reach_the_same_server(office, protocol, name, address):
    office.wait_until_healthy()
    (first,) = who(office, protocol, address)
    without(office, first, "vsftpd", name)
    assert sorted([first, *who(office, protocol, address)]) == POST
    office.run(first, "systemctl start vsftpd")


def test_a_drain_finds_the_cluster_by_the_server(office):
    office.wait_until_healthy()
    run(office, "drain", "-e", "node=post2", "-e", "keepalived_drain_timeout=3")
    assert who(office, "smtp") == ["post1"]
    run(office, "restore", "-e", "node=post2")
    assert who(office, "smtp") == POST


def test_the_audit_asks_which_and_knows_mail_servers(office):
    assert "works on one cluster" in run(office, "audit", how=playbook.refused)
    said = run(office, "audit", "--limit=office")
    assert "No finding." in said and re.search(r"post2 .* servers", said)


def test_direct_routing_through_a_router_is_refused(office):
    far = {"ha_web_virtual_services": [{"name": "far", "ports": [25], "real_servers": [{"address": "198.51.100.9"}]}]}
    said = run(
        office,
        "site",
        "--limit=lvs1",
        "--check",
        "-e",
        json.dumps(far),
        "-e",
        '{"ha_web_nat_gateway": null}',
        how=playbook.refused,
    )
    assert "lvs1 reaches 198.51.100.9 through a router" in " ".join(said.split())


def test_one_is_uninstalled_and_the_other_serves(shop, office):
    run(office, "uninstall", "--limit=office", "-e", "uninstall_confirm=true")
    for node in POST:
        assert office.vip not in office.run(node, "ip address")
        assert office.run(node, "find /etc /usr/local /var/lib -maxdepth 4 -name '*ha[-_]web*'") == ""
        office.run(node, "systemctl is-active dovecot")
    assert web_servers(shop) == shop.web


def test_one_of_three_hosts_loses_power(shop):
    for outcome in masters.dies_and_returns(shop, print):
        print(outcome)
