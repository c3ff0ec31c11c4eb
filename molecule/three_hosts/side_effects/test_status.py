# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""ha-web status and ha-web logs without a monitor, their playbooks, and watchers that hang."""

from __future__ import annotations

import json
import re

import pytest
from lab import playbook
from lab.faults.hosts import wait_until_whole
from lab.measure import status
from lab.measure.database import Database
from lab.report import wait_for
from lab.settings import SLACK_S

WATCHERS = "ha-web-storage ha-web-database-watcher ha-web-glusterfs-watcher ha-web-local-reads ha-web-reset"
RESTARTED_WITHIN_S = 40 + 3 * SLACK_S


def run(cluster, name, **variables):
    return playbook.output(cluster.engine, cluster.inventory, f"lvs.ha_web.{name}", "-e", json.dumps(variables))


def is_well(cluster):
    return status.wait_until(cluster, "host2", "no fault", lambda seen: not seen["faults"])


def test_status_is_what_the_hosts_have(cluster, tmp_path):
    writer = Database(cluster).wait_until_whole()
    is_well(cluster)
    try:
        said = run(cluster, "status", node="host3", status_json=str(tmp_path / "status"))
    finally:
        # The playbook's error does not name them.
        seen = json.loads((tmp_path / "status").read_text())
        assert not seen["faults"], [one["text"] for one in seen["faults"]]
    assert "No faults." in said
    release = cluster.run("host1", "basename $(readlink /srv/applications/blog/current)").strip()
    assert seen["host"] == "host3" and len(seen["text"].splitlines()) < 24
    assert seen["vips"][cluster.vip] == cluster.holders()
    assert seen["pool"]["web"] == dict.fromkeys(cluster.web, "up")
    assert seen["database"]["writers"] == [writer]
    assert seen["releases"] == {"blog": dict.fromkeys(cluster.web, release)}


def test_next_command_ends_the_fault(cluster):
    def ejected(seen):
        return seen["pool"]["web"]["host3"] != "up" and "no_report" not in [one["code"] for one in seen["faults"]]

    cluster.run("host3", "systemctl stop nginx")
    seen = status.wait_until(cluster, "host1", "the ejection", ejected)
    print(seen["text"])
    [fault] = [one for one in seen["faults"] if one["code"] == "unit_down"]
    cluster.run(fault["on"], fault["command"])
    is_well(cluster)


def test_restart_loop_is_found_without_an_exporter(cluster):
    def found(seen):
        return {one["on"] for one in seen["faults"] if one["code"] == "unit_restarting"} == set(hosts)

    hosts = ("host1", "host2")
    for host in hosts:
        cluster.run(host, "systemd-run --unit=ha-web-loop -p Restart=always -p StartLimitIntervalSec=0 sleep 1")
    try:
        status.wait_until(cluster, "host3", "the loops", found)
    finally:
        for host in hosts:
            cluster.run(host, "systemctl stop ha-web-loop")


def test_stranger_gets_no_report(cluster):
    ask = f"timeout 3 bash -c 'cat </dev/tcp/{cluster.address('host1')}/8850' 2>/dev/null; true"
    assert cluster.run(cluster.client, ask) == ""


def test_logs_of_all_hosts_are_merged_by_time(cluster):
    for host in (order := ["host3", "host1", "host2"]):
        # nginx logs whole seconds.
        cluster.run(host, "curl --silent --head --globoff 'localhost/readme.html?{{merged}}'; sleep 1")
    for host in order:
        wait_for("nginx's buffer", lambda on=host: "merged" in cluster.run(on, "ha-web logs blog --requests"), 20)
    said = run(cluster, "logs", application="blog", requests=True, since="5m", lines=1000)
    assert re.findall(r"Z (\w+) request: .*\?\{\{merged\}\}", said)[-3:] == order


def test_frozen_watchers_are_restarted_and_logs_follow_it(cluster):
    def started():
        shown = cluster.run("host3", f"systemctl show --value --property=ExecMainStartTimestampMonotonic {WATCHERS}")
        return [int(one) / 1e6 for one in shown.split()]

    follow = "--unit=lab-follow -p RuntimeMaxSec=300 -p StandardOutput=truncate:/run/followed ha-web logs storage -fn0"
    cluster.run("host3", f"systemd-run {follow}")
    freeze = f"systemctl kill --kill-whom=main --signal=STOP {WATCHERS}"
    at = float(cluster.run("host3", f"{freeze} && python3 -c 'import time; print(time.monotonic())'"))
    wait_for("new watchers", lambda: min(started()) > at, 60, every=2)
    print("restarted after", [round(one - at) for one in started()])
    assert max(started()) - at < RESTARTED_WITHIN_S
    is_well(cluster)
    followed = cluster.run("host3", "systemctl stop lab-follow; cat /run/followed")
    assert "ha-web-storage.service: Watchdog timeout" in followed and "database" not in followed


@pytest.mark.soak
def test_frozen_daemons_with_longer_watchdogs_are_restarted(cluster):
    units = "ha-web-scheduler ha-web-keep"

    def processes():
        return set(cluster.run("host3", f"systemctl show --value --property=MainPID {units}").split())

    frozen = processes()
    assert "0" not in frozen
    cluster.run("host3", f"systemctl start ha-web-queue && systemctl kill --signal=STOP ha-web-queue {units}")
    # The queue is started by a request that waits for it.
    queue = cluster.run("host3", "systemctl show --value --property=Listen ha-web-queue.socket").split()[0]
    assert "Apache" in cluster.run("host3", f"curl --silent --head --max-time 80 --unix-socket {queue} localhost")
    assert "Watchdog timeout" in cluster.run("host3", "journalctl --unit=ha-web-queue")
    wait_for("new daemons", lambda: processes().isdisjoint({*frozen, "0"}), 190, every=5)
    is_well(cluster)


@pytest.mark.soak
def test_status_says_for_whom_the_database_waits(cluster):
    for host in cluster.web:
        cluster.run(host, "systemctl stop mariadb")
    cluster.shut_down("host3")
    for host in ("host1", "host2"):
        cluster.run(host, "systemctl start --no-block mariadb")
    try:
        seen = status.wait_until(cluster, "host1", "the wait", lambda seen: seen["database"]["waits_for"])
        print(screen := cluster.run("host1", "TIMEFORMAT=%R bash -c 'time ha-web status' 2>&1; true"))
        assert "waits for host3" in screen and float(screen.split()[-1]) < 3 + SLACK_S
        assert seen["hosts"]["host3"] == "down" and "database_recover -e without=host3" in seen["text"]
        assert "waits for host3" in playbook.refused(cluster.engine, cluster.inventory, "lvs.ha_web.status")
        assert "NO LOGS of host3: unreachable" in run(cluster, "logs", tier="database")
    finally:
        cluster.power_on("host3")
    wait_until_whole(cluster)
