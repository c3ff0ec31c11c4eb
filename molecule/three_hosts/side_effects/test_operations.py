# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The routine playbooks on hosts that do everything: they never take two at once."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from lab import playbook
from lab.cluster import Cluster
from lab.faults.hosts import wait_until_whole
from lab.measure.database import Database, Writes
from lab.measure.load import Load
from lab.measure.monitor import OPERATOR, Monitor, causes, codes, of
from lab.measure.monitor_mail import Mailbox
from lab.measure.monitor_page import photograph
from lab.measure.people import People
from lab.measure.storage import Storage

pytestmark = pytest.mark.soak
REBOOT = """
- ansible.builtin.command: docker restart --time=60 {{ hostvars[inventory_hostname].ansible_host }}
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}
- ansible.builtin.wait_for_connection:
- ansible.builtin.command: systemctl start nginx
"""
MONITORED = {
    "ha_web_monitor": True,
    "monitor_users": [{"name": OPERATOR[0], "role": "operator", "password": OPERATOR[1]}],
}


def run(cluster: Cluster, book: str, **variables: object) -> str:
    return playbook.output(cluster.engine, cluster.inventory, f"lvs.ha_web.{book}", "-e", json.dumps(variables))


def refused(cluster: Cluster, book: str, *arguments: str) -> str:
    return " ".join(playbook.refused(cluster.engine, cluster.inventory, f"lvs.ha_web.{book}", *arguments).split())


def test_second_run_changes_nothing(cluster: Cluster) -> None:
    said = run(cluster, "site")
    assert not any(playbook.recap(said).values())
    assert "stand-in" not in said
    assert "No finding." in run(cluster, "audit")


def test_neither_a_socket_unit_nor_ipv6_leads_to_the_database(cluster: Cluster) -> None:
    states = cluster.run("host2", "systemctl is-enabled mariadb.socket mariadb-extra.socket; true")
    assert states.split() == ["masked", "masked"]
    for host in ("host1", "host2"):
        address = f"fd00:16::{host[-1]}/64"
        cluster.run(host, f"sysctl net.ipv6.conf.eth0.disable_ipv6=0 && ip address add {address} dev eth0 nodad")
    # Nothing listens, so whatever passes the filters is refused at once. The firewall would drop it all.
    cluster.run("host2", "systemctl stop ha-web-keep ha-web-firewall")
    knock = "timeout 3 bash -c '>/dev/tcp/fd00:16::2/{}' 2>/dev/null; echo $?"
    try:
        assert [cluster.run("host1", knock.format(port)).strip() for port in (3307, 3306, 24007)] == ["1", "124", "124"]
    finally:
        cluster.run("host2", "systemctl start ha-web-firewall ha-web-keep")
        for host in ("host1", "host2"):
            cluster.run(host, f"ip address delete fd00:16::{host[-1]}/64 dev eth0")


def test_update_waits_for_the_other_hosts(cluster: Cluster) -> None:
    assert "which hold data" in refused(cluster, "rolling_update", "-e", "batch=2")
    cluster.run("host3", "systemctl stop ha-web-glusterfs-bricks")
    assert "is offline" in refused(cluster, "rolling_update", "--limit=host1")
    cluster.run("host3", "systemctl start ha-web-glusterfs-bricks")
    Storage(cluster).wait_until_whole()
    cluster.run("host3", "systemctl stop mariadb")
    assert "has 2 of 3 votes" in refused(cluster, "rolling_update", "-e", "tier=directors", "--limit=host2")
    cluster.run("host3", "systemctl start --no-block mariadb")
    wait_until_whole(cluster)


def test_writer_that_stops_fails_no_new_connection_of_its_own_host(cluster: Cluster) -> None:
    """Those come from the VIP, which leaves while they wait."""
    database = Database(cluster)
    writer = database.wait_until_whole()
    with Writes(database, writer, connect_timeout=20) as writes:
        stopped = cluster.command_at(writer, "systemctl stop mariadb")
        writes.wait_until_written(stopped, 30, without=writer)
        failed = writes.wait_for_answers(60)
    cluster.run(writer, "systemctl start --no-block mariadb")
    wait_until_whole(cluster)
    assert failed == []


def test_rolling_update_reboots_all_hosts_without_a_failed_request(
    cluster: Cluster, upload: str, tmp_path: Path
) -> None:
    (tmp_path / "reboot.yml").write_text(REBOOT)
    with People(cluster, upload) as people:
        run(cluster, "rolling_update", update_tasks=str(tmp_path / "reboot.yml"), update_roles=[])
    print(f"{len(people.requests)} requests")
    assert people.failed() == []
    wait_until_whole(cluster)


@pytest.mark.parametrize("host", ["host1", "host3"], ids=["master", "backup"])
def test_rehearsal_takes_any_host(cluster: Cluster, tmp_path: Path, host: str) -> None:
    """It asks for a file: ten pages of WordPress a second are more than the nodes' one processor makes."""
    options = {"rehearse_confirm": True, "rehearse_rate": 10, "rehearse_out": str(tmp_path)}
    said = run(cluster, "rehearse_failover", node=host, rehearse_path="/readme.html", **options)
    print(re.findall(r"(?m)^ +((?:outage|bound|failed|holder) .*)", said))
    assert "of tolerance: held" in said
    wait_until_whole(cluster)


@pytest.fixture(scope="module")
def box(cluster: Cluster) -> Mailbox:
    """The monitor is deployed, and writes to it."""
    made = Mailbox(cluster)
    run(cluster, "site", keepalived_restart=True, monitor_mail=made.declared, **MONITORED)
    return made


def test_monitor_says_when_the_next_loss_is_one_too_many(cluster: Cluster, box: Mailbox) -> None:
    monitor = Monitor(cluster, OPERATOR)
    assert monitor.wait_until("no finding", lambda seen: not seen["findings"] and seen, 120)["single_points"] == []
    cluster.shut_down("host3")
    state = monitor.wait_until(
        "the loss", lambda seen: {"storage_degraded", "database_degraded"} <= codes(seen) and seen, 60
    )
    assert [one["text"] for one in state["single_points"]] == [
        f"{host} has no stand-in left as database, as replicated storage." for host in ("host1", "host2")
    ]
    monitor.wait_until("one cause", lambda seen: [one["nodes"] for one in seen["causes"]] == [["host3"]], 60)
    assert "- Replicated storage has 2 of 3 copies" in box.expect("Critical: host3 does not answer")
    photograph(monitor, "", "monitor-cause")
    cluster.power_on("host3")
    monitor.wait_until("no finding", lambda seen: not seen["findings"], 400)
    box.wait_for("Resolved: host3 does not answer")


@pytest.mark.usefixtures("box")
def test_monitor_shows_release_and_maintenance(cluster: Cluster) -> None:
    monitor, home = Monitor(cluster, OPERATOR), "/srv/applications/blog"
    [release] = of(monitor.state()["sites"], "blog")["releases"]
    assert cluster.run("host1", f"readlink {home}/current").strip() == f"releases/{release['release']}"
    assert release["since"] == min(int(cluster.run(host, f"stat -c %Y {home}/current")) for host in cluster.web)
    try:
        cluster.run("host1", f"touch {home}/maintenance.html")
        monitor.wait_until("the difference", lambda seen: codes(seen) == {"maintenance_differs"})
        for host in cluster.web:
            cluster.run(host, f"touch {home}/maintenance.html")
        monitor.wait_until("the notice", lambda seen: seen["verdict"]["text"].endswith("In maintenance: blog."))
    finally:
        for host in cluster.web:
            cluster.run(host, f"rm --force {home}/maintenance.html")


@pytest.mark.usefixtures("upload")
def test_monitor_blames_the_database_for_failing_pages(cluster: Cluster, box: Mailbox) -> None:
    monitor = Monitor(cluster, OPERATOR)
    with Load(cluster, "/", rate=0.5, longest=900):
        for host in cluster.web:
            cluster.run(host, "systemctl stop mariadb")
        cause = ("no_writer", {"pages_failing", "tasks_stalled"})
        monitor.wait_until("one cause", lambda seen: causes(seen) == [cause], 90)
        assert "- Pages of blog fail" in box.expect("Critical: The database has no writer")
    # Pages that work cost more. Beside members that join, they would keep exporters from answering.
    with Load(cluster, "/", rate=0.1, longest=900):
        for host in cluster.web:
            cluster.run(host, "systemctl start --no-block mariadb")
        box.wait_for("Resolved: The database has no writer")
        photograph(monitor, "site/blog", "monitor-site")
    wait_until_whole(cluster)
