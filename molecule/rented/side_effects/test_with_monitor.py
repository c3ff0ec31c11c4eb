# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""With all parts on: what the internet and the provider see, and what the monitor shows."""

import json
import re

import pytest
from lab import playbook
from lab.measure.monitor import OPERATOR, Monitor
from lab.provider import ENTRANCES, FLOATING, HOSTS, OWN, PUBLIC, STATUS, ipv6, visit
from lab.report import wait_for


@pytest.fixture(scope="module", autouse=True)
def _monitor(cluster):
    user = {"name": OPERATOR[0], "role": "operator", "password": OPERATOR[1]}
    given = {"ha_web_monitor": True, "monitor_users": [user], "keepalived_restart": True}
    playbook.output(cluster.engine, cluster.inventory, "lvs.ha_web.site", "-e", json.dumps(given))


def test_monitor_asks_for_a_login_at_each_entrance(cluster):
    assert {cluster.run("client", f"{STATUS} https://{address}:9443/") for address in ENTRANCES} == {"401"}


def test_monitor_shows_the_holder(cluster, provider):
    monitor = Monitor(cluster, OPERATOR)
    monitor.wait_until("the holder", lambda seen: seen["floating_address"]["holder"] == provider.holder(), 60)


@pytest.mark.parametrize("host", HOSTS)
def test_only_ssh_site_and_monitor_answer(cluster, host):
    listening = cluster.run(host, "systemctl unmask ssh; ssh-keygen -A; systemctl start ssh && ss -Hltn")
    ports = " ".join(set(re.findall(r":(\d+) ", listening)))
    assert {"3306", "9100", "24007"} < set(ports.split())
    for address, expected in ((PUBLIC[host], {22, 80, 443, 9443}), (ipv6(host), {22})):
        knock = f'for port in {ports}; do timeout 5 bash -c ">/dev/tcp/{address}/$port && echo $port" & done; wait'
        assert set(map(int, cluster.run("client", knock).split())) == expected
    assert cluster.run("client", f'{STATUS} http://[{ipv6(host)}]/; echo " $?"') == "000 7\n"


def test_capture_at_the_router_has_nothing_in_clear(cluster, provider):
    """The same capture within the overlay shows that there was something to find."""
    words = {"wp_posts", "wp-content-uploads", "node_load1", "a file in clear"}
    places = {"router": "any", "host2": "haweb0"}
    for node, interface in places.items():
        capture = f"tcpdump -Z root -U -c 100000 -i {interface} -w /tmp/capture"
        cluster.run(node, f"rm -f /tmp/capture; systemd-run --collect --unit=capture -p RuntimeMaxSec=300 {capture}")
        wait_for("the capture", lambda node=node: cluster.run(node, "find /tmp -name capture -size +0"), 30)
    for host in HOSTS:
        visit(cluster, FLOATING, "/?s=anything", node=host)
    cluster.run("host2", "echo a file in clear >/srv/applications/blog/current/wp-content/uploads/clear.txt")
    cluster.run("host2", f"curl --silent http://{cluster.address('host1')}:9100/metrics >/dev/null")
    search = f"grep --text --only-matching -E '{'|'.join(words)}' /tmp/capture | sort --unique"
    wait_for("all of it within", lambda: set(cluster.run("host2", search).splitlines()) == words, 20)
    for node in places:
        cluster.run(node, "systemctl stop capture")
    assert provider.run(search) == ""
    hosts = f"({' or '.join({*ENTRANCES, OWN['host3']})})"
    between = provider.run(f"tcpdump -Z root -nr /tmp/capture 'ip and (src {hosts}) and (dst {hosts})'").splitlines()
    print(f"{len(between)} packets between the hosts")
    assert len(between) > 100
    assert [one for one in between if ".51820: UDP" not in one] == []
