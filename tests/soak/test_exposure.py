# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Three hosts on a public network, for years: wrong passwords, open ports, logs, time and the monitor's certificate."""

from __future__ import annotations

import ipaddress
import json
import re
from contextlib import contextmanager

import pytest
from lab import playbook
from lab.measure import people
from lab.measure.monitor import Monitor
from lab.report import wait_for
from lab.settings import IN_NODES

TLS = "/etc/ha-web-monitor/tls"
# ha-web-sites follows the former log of requests too, until the next rotation.
LOGS_IN_USE = (
    "find /proc/[0-9]*/fd -lname '/var/log/*' -printf '%l\\n' 2>/dev/null | grep -v -e journal -e requests.log.1"
)


@pytest.fixture
def cluster(public_site):
    return public_site.cluster


@pytest.fixture
def monitor(public_site):
    [user] = public_site.variables["monitor_users"]
    return Monitor(public_site.cluster, (user["name"], user["password"]))


@contextmanager
def client_addresses(cluster, count):
    addresses = [str(ipaddress.ip_address(cluster.vip) + 50 + number) for number in range(count)]
    change = f"for one in {' '.join(addresses)}; do ip address {{}} $one/32 dev eth0; done"
    cluster.run(cluster.client, change.format("replace"))
    try:
        yield addresses
    finally:
        cluster.run(cluster.client, change.format("delete"))


def guess(cluster, seconds, at_once, sources):
    said = cluster.python(cluster.client, IN_NODES / "wrong_logins.py", cluster.vip, seconds, at_once, *sources)
    print(said)
    return json.loads(said)


def peers_answer(monitor):
    return [one["error"] for one in monitor.ask("/api/configuration").json["directors"]] == [""] * 3


def test_one_address_is_stopped_while_visitors_and_the_editor_are_served(cluster):
    with client_addresses(cluster, 1) as sources:
        got = guess(cluster, 300, 60, sources)
        assert cluster.python(cluster.client, people.PROGRAM, "login", cluster.vip)
    assert set(got["logins"]) == {"200", "429"}
    assert set(got["pages"]) == {"200"}


def test_many_addresses_wait_while_visitors_are_served(cluster):
    """They are twice as many as the workers of all hosts."""
    with client_addresses(cluster, 96) as sources:
        got = guess(cluster, 60, 96, sources)
    assert got["logins"]["200"] >= 96
    assert set(got["pages"]) == {"200"}


def test_limits_are_changed_and_removed(public_site, cluster):
    def refused(path, source):
        post = f"curl --silent --output /dev/null --write-out '%{{http_code}} ' --interface {source} --data log=nobody"
        ask = f"{post} --header 'Host: blog.example.test' http://{cluster.vip}{path}"
        return cluster.run(cluster.client, f"for _ in $(seq 9); do {ask}; done").count("429")

    with client_addresses(cluster, 2) as [stranger, office]:
        limits = {"logins": ["/count.php"], "login_rate": "1r/m", "login_burst": 1, "login_exempt": [office]}
        public_site.blog |= limits
        try:
            public_site.run("site", "--tags=nginx")
            assert (refused("/count.php", stranger) >= 3, refused("/count.php", office)) == (True, 0)
            assert refused("/wp-login.php", stranger) >= 3
        finally:
            for key in limits:
                del public_site.blog[key]
            public_site.run("site", "--tags=nginx")
        assert (refused("/count.php", stranger), refused("/wp-login.php", stranger)) == (0, 0)


def test_strangers_reach_only_the_site_and_the_monitors_login(cluster):
    listening = "".join(cluster.run(host, "ss --no-header --listening --tcp --numeric") for host in cluster.web)
    ports = set(re.findall(r":(\d+) ", listening))
    assert ports >= {"3306", "9100", "9113", "9117", "9145", "24007"}
    knock = f'for port in {" ".join(ports)}; do (timeout 10 bash -c ">/dev/tcp/%s/$port" && echo $port) & done; wait'
    assert set(cluster.run(cluster.client, knock % cluster.vip).split()) == {"80", "443", "9443"}
    assert set(cluster.run(cluster.client, knock % cluster.address("host2")).split()) <= {"22", "80", "443", "9443"}


def test_monitor_is_only_for_those_named(public_site, cluster, monitor):
    with client_addresses(cluster, 1) as [friend]:
        try:
            public_site.run("site", "--tags=firewall", firewall_monitor_from=[friend, "2001:db8::/32"])
            assert monitor.ask("/").status == 0
            wait_for("the monitor's hosts to ask each other", lambda: peers_answer(monitor.by(friend)), 60)
        finally:
            public_site.run("site", "--tags=firewall")
    assert monitor.ask("/").status == 200


@pytest.mark.parametrize("host", ["host1", "host2"])
def test_every_log_is_rotated_and_written_again(cluster, host):
    logs = cluster.run(host, LOGS_IN_USE).split()
    assert {"/var/log/nginx/access.log", "/var/log/apache2/error.log", "/var/log/glusterfs/glusterd.log"} <= set(logs)
    said = cluster.run(host, "logrotate --debug /etc/logrotate.conf 2>&1")
    assert set(logs) <= set(re.findall(r"considering log (\S+)", said))
    # The lab's images lack the init script by which Debian tells nginx.
    print(cluster.run(host, "logrotate --force /etc/logrotate.conf 2>&1; nginx -s reopen"))
    wait_for("the daemons to open the new logs", lambda: set(cluster.run(host, LOGS_IN_USE).split()) <= set(logs), 90)
    cluster.run(host, "curl --silent --fail --output /dev/null 'http://127.0.0.1/wp-login.php?rotated'")
    written = "grep --files-with-matches rotated /var/log/nginx/access.log /var/log/apache2/access.log | wc --lines"
    wait_for("the request in the new logs", lambda: int(cluster.run(host, written)) == 2, 30)


def test_host_gets_a_time_service_and_the_timer_of_logrotate(public_site, cluster):
    """A node that passes for a machine. The service itself knows better, and leaves the engine's clock alone."""
    has_service = "dpkg-query --show systemd-timesyncd >/dev/null 2>&1 && systemctl is-enabled systemd-timesyncd; true"
    assert not cluster.run("host3", has_service)
    disguise = "/usr/local/bin/systemd-detect-virt"
    cluster.run("host3", f"ln --symbolic /bin/false {disguise} && systemctl unmask logrotate.timer")
    try:
        public_site.run("site", "--tags=status", "--limit=host3")
        assert cluster.run("host3", f"{has_service}; systemctl is-active logrotate.timer").split() == [
            "enabled",
            "active",
        ]
        cluster.run("host3", "systemctl disable systemd-timesyncd")
        assert not any(playbook.recap(public_site.run("site", "--tags=status", "--limit=host3")).values())
    finally:
        cluster.run("host3", f"rm {disguise}; dpkg --purge systemd-timesyncd; systemctl mask --now logrotate.timer")


def test_monitor_renews_its_certificate_and_stays_known(public_site, cluster, monitor):
    shown = f"openssl s_client -connect {cluster.address('host2')}:9443 </dev/null 2>/dev/null | openssl x509"
    lasts = f"{shown} -noout -checkend {800 * 86400} >/dev/null && echo yes; true"
    renew = "systemctl is-active ha-web-monitor-certificate.timer && systemctl start ha-web-monitor-certificate"
    before = cluster.run("host2", f"cat {TLS}/certificate.pem")
    cluster.run("host2", renew)
    assert cluster.run("host2", f"cat {TLS}/certificate.pem") == before
    aged = "openssl req -x509 -config request.conf -key key.pem -days 59 -out certificate.pem"
    cluster.run("host2", f"cd {TLS} && {aged} && systemctl reload ha-web-monitor-front")
    wait_for("the old certificate", lambda: not cluster.run("host2", lasts), 30)
    cluster.run("host2", renew)
    wait_for("the new certificate", lambda: cluster.run("host2", lasts), 30)
    wait_for("host1 to ask the others", lambda: peers_answer(monitor.at(cluster.address("host1"))), 60)
    assert not any(playbook.recap(public_site.run("site", "--tags=monitor", "--check")).values())
