# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The tools while something else is wrong: they do their work or say what stops them, and visitors are served."""

from __future__ import annotations

import os
import re
import signal
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from lab import playbook
from lab.measure.monitor import OPERATOR
from lab.on_call import SHOP, Desk
from lab.report import wait_for

KEEPALIVED = "/etc/keepalived/keepalived.conf"
# The same versions again, with all that their scripts do at an upgrade.
UPGRADE = r"""
running() { systemctl is-active --quiet "$1" && echo "$2"; }
php=$(basename /etc/php/*)
DEBIAN_FRONTEND=noninteractive nice apt-get install --reinstall --yes --quiet nftables prometheus-node-exporter \
  $(running keepalived 'keepalived ipvsadm nginx'; running nginx "nginx apache2 php$php-fpm"
    running nfs-server nfs-kernel-server)
"""


def not_done(said: str) -> set[str]:
    return {name for names in re.findall(r"NOT DONE: ([\w, ]+)\. Fix", said) for name in names.split(", ")}


def test_nodes_are_off(desk: Desk) -> None:
    """The master, a web server and the storage: everybody else is deployed and drained."""
    off = "web3", "store1", "lvs1"
    size = desk.change()
    desk.turn_off(*off)
    with desk.visitors():
        for node in off:
            desk.monitor_says(node, "does not answer")
        assert not_done(desk.refused("site")) == set(off)
        assert desk.changed(size) == ["web1", "web2"]
        assert "lvs1 does not answer: drain again when it is back" in desk.run("drain", "-e", "node=web1")
        assert desk.weights("web1") == {0}
        assert "web2 is the last server with any weight" in desk.refused("drain", "-e", "node=web2")
        assert "no other director is ready" in desk.refused("switchover")
        assert "lvs1 does not answer: restore again when it is back" in desk.run("restore", "-e", "node=web1")


def test_a_director_that_may_still_send_is_not_passed_over(desk: Desk, tmp_path: Path) -> None:
    """It holds the VIP, and Ansible does not reach it."""
    cut_off = desk.copy(tmp_path)
    cut_off.edit_hosts(desk.cluster.container_name("lvs1"), "nowhere")
    with desk.visitors():
        assert "lvs1 cannot be reached, and may hold the VIP of web" in cut_off.refused("drain", "-e", "node=web1")
    assert not desk.cluster.unhealthy()


def test_nodes_reboot_in_the_middle_of_site(desk: Desk) -> None:
    """A web server that has got its new file, and the backup. Both serve after their boot; the next run finishes."""
    cluster, size = desk.cluster, desk.change()
    # Health checks are patient here.
    with desk.visitors(outage_s=12), ThreadPoolExecutor() as pool:
        site = pool.submit(desk.refused, "site")
        written = f"grep {size} /etc/nginx/nginx.conf || true"
        wait_for("the new file on web2", lambda: site.done() or cluster.run("web2", written), 900, every=1)
        list(pool.map(cluster.kill, ("web2", "lvs2")))
        assert not_done(site.result()) == {"web2", "lvs2"}
    with desk.visitors():
        cluster.mend()
        cluster.wait_until_healthy(180)
        desk.run("site")
        assert desk.changed(size) == cluster.web
        desk.run("audit")


def test_two_deploy_at_once(desk: Desk, tmp_path: Path) -> None:
    """The second stops before it changes anything. One that is killed keeps nobody out."""
    cluster, size = desk.cluster, desk.change()
    other = desk.copy(tmp_path)
    other.change()
    with desk.visitors():
        with playbook.under_way(cluster.engine, desk.inventory, "lvs.ha_web.site", "--tags=nginx") as first:
            wait_for("the claim", lambda: cluster.run("lvs1", "cat /run/ha-web-claim"), 300, every=0.2)
            # Or it might end before the second has come to its claim.
            os.killpg(first.pid, signal.SIGSTOP)
            said = other.refused("site", "--tags=nginx")
            os.killpg(first.pid, signal.SIGCONT)
            assert first.wait(600) == 0
        assert "is changing this cluster" in said and not re.search("changed=[1-9]", said)
        assert desk.changed(size) == cluster.web
        with playbook.under_way(cluster.engine, desk.inventory, "lvs.ha_web.site"):
            wait_for("the claim", lambda: cluster.run("lvs1", "cat /run/ha-web-claim"), 300, every=0.2)
        desk.run("site", "--tags=nginx")
    assert not cluster.run("lvs1", "cat /run/ha-web-claim")


def wait_for_watchdogs(desk: Desk) -> None:
    """Until each has been fed anew, by the process that ran before."""

    def shown(name: str) -> list[str]:
        units = "$(cd /etc/systemd/system; grep --files-with-matches WatchdogSec ha-web-*.service)"
        return desk.cluster.run("web1", f"systemctl show --value --property={name} {units}").split()

    fed, processes = set(shown("WatchdogTimestampMonotonic")) - {"0"}, shown("MainPID")
    wait_for("the watchdogs to be fed", lambda: fed.isdisjoint(shown("WatchdogTimestampMonotonic")), 130, every=5)
    assert fed and shown("MainPID") == processes


def test_clock_jumps_by_an_hour(desk: Desk) -> None:
    """All nodes have one clock. When it is back, a new file is older than the last reload."""
    cluster = desk.cluster
    if not cluster.engine.is_embedded:
        pytest.skip("the nodes' clock is that of Docker's machine")
    with desk.visitors():
        cluster.run("lvs1", "date --set='+1 hour'")
        try:
            desk.run("drain", "-e", "node=web1")
            assert re.search(r"store1 clock: 3\d{3}\..* ahead of", desk.findings("--limit=store1"))
            wait_for_watchdogs(desk)
        finally:
            cluster.run("lvs1", "date --set='-1 hour'")
        wait_for_watchdogs(desk)
        desk.run("restore", "-e", "node=web1")
        size = desk.change()
        desk.run("site", "--tags=nginx", "--limit=web1", "-e", "ha_web_reload_in_turn=true")
        assert desk.changed(size) == ["web1"]
        desk.monitor.wait_until("that all is well", lambda state: not state["findings"], 90)


def test_changed_by_hand_in_the_night(desk: Desk) -> None:
    cluster = desk.cluster
    before = cluster.run("lvs2", f"cat {KEEPALIVED}")
    with desk.visitors():
        cluster.run("lvs2", f"sed -i 's/^    priority .*/    priority 77/' {KEEPALIVED}; systemctl reload keepalived")
        for server, weight in ("web1", 5), ("web2", 0):
            cluster.run("lvs1", f"ipvsadm -e -t {cluster.endpoint} -r {cluster.address(server)} -g -w {weight}")
        cluster.run("lvs1", "sysctl --write net.ipv4.vs.expire_nodest_conn=0")
        desk.monitor_says("lvs1", "web1 has the weight 5")
        password = f's|^{OPERATOR[0]}:.*|{OPERATOR[0]}:$(openssl passwd -6 "at night")|'
        cluster.run("lvs1", f'sed -i "{password}" /etc/ha-web-monitor/users')
        assert desk.monitor.ask("/api/state").status == 401
        found = desk.findings("--limit=directors")
        desk.run("site")
        assert not cluster.unhealthy()
        assert cluster.run("lvs2", f"cat {KEEPALIVED}") == before
        assert desk.monitor.ask("/api/state").status == 200
        desk.run("audit", "--limit=directors")
    assert "is 'priority 77', declared is" in found
    assert "weight 5 in the kernel, 1 declared" in found
    assert "weight 0 in the kernel, 1 declared" in found
    assert "lvs1 net.ipv4.vs.expire_nodest_conn: is 0, must be 1" in found
    assert "lvs1 /etc/ha-web-monitor/users: " in found


def test_certificates_have_ended(desk: Desk) -> None:
    """The shop's, and one that the monitor has made for itself."""
    cluster = desk.cluster

    def browser() -> str:
        trusted = (desk.folder / "shop.crt").read_text()
        ask = f"curl -sS --cacert /tmp/shop.crt --resolve {SHOP}:443:{cluster.vip} https://{SHOP}/release.txt"
        return cluster.run(cluster.client, f"echo '{trusted}' >/tmp/shop.crt; {ask} 2>&1 || true")

    ended, key = desk.certify(-2)
    with desk.visitors():
        try:
            for node in cluster.web:
                cluster.run(node, f"echo '{ended}{key}' | tee /etc/nginx/tls/shop*; systemctl reload nginx")
            own = f"cd /etc/ha-web-monitor/tls && echo '{ended}' >certificate.pem && echo '{key}' >key.pem"
            cluster.run("lvs2", f"{own} && systemctl reload ha-web-monitor-front")
            wait_for("a browser's warning", lambda: "certificate has expired" in browser(), 30)
            # Its timer does so every hour.
            cluster.run("web1", "systemctl start ha-web-certificates")
            desk.monitor_says("web1", "certificate")
            found = desk.findings("--limit=web1,lvs2")
            said = desk.refused("site")
        finally:
            desk.certify(60)
        desk.run("site", "--tags=nginx,monitor")
        assert browser() == "release 1\n"
        cluster.run("lvs2", "openssl x509 -checkend 0 -in /etc/ha-web-monitor/tls/certificate.pem")
        desk.monitor.wait_until("that all is well", lambda state: not state["findings"], 90)
    assert re.search(r"lvs2 .*certificate.pem: .*expired 2 days ago", found)
    assert re.search(r"web1 role nginx: nothing to compare with: 1 error.*\n.*certificate has expired on", found)
    assert "certificate has expired on" in said
    assert not re.search(r"changed=[1-9]", said)


def test_packages_are_upgraded_everywhere_at_once(desk: Desk) -> None:
    """Restarts cost requests. All serves again by itself, and as it is declared."""
    cluster = desk.cluster
    nodes = [*cluster.directors, *cluster.web, *cluster.storage]
    with desk.visitors(outage_s=60), ThreadPoolExecutor(len(nodes)) as pool:
        list(pool.map(lambda node: list(cluster.stream(node, ["sh", "-c", UPGRADE])), nodes))
        cluster.wait_until_healthy(180)
    with desk.visitors():
        desk.run("site")
        desk.run("audit")


def test_switchover_after_a_flushed_ruleset_where_nobody_measures(desk: Desk) -> None:
    with desk.visitors():
        for node in desk.cluster.directors:
            desk.cluster.run(node, "nft flush ruleset")
        for holder, *arguments in (("lvs2",), ("lvs1", "-e", "back=true")):
            assert "nothing was measured" in desk.run("switchover", *arguments, "-e", "ha_web_probe_host=")
            assert desk.cluster.the_holder() == holder
