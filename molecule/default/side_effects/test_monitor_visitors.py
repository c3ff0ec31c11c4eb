# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The monitor knows what visitors get, and tells a person."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

import pytest
from lab import playbook
from lab.cluster import Cluster
from lab.measure.load import Load
from lab.measure.monitor import Monitor, alerts, causes, of
from lab.measure.monitor_mail import Mailbox
from lab.measure.monitor_page import SECONDS, View, weights
from lab.report import wait_for
from playwright.sync_api import expect

FAILING = "/var/www/html/failing.php"
LOG = "/var/log/nginx/ha-web-requests.log"


@pytest.fixture(scope="module", autouse=True)
def failing_page(cluster: Cluster) -> Iterator[None]:
    for node in cluster.web:
        cluster.run(node, f"echo '<?php http_response_code(500);' >{FAILING}")
    yield
    for node in cluster.web:
        cluster.run(node, f"rm {FAILING}")


def counted(cluster: Cluster, node: str) -> dict[str, int]:
    text = cluster.run(node, "cat /run/ha-web-sites/figures")
    found = re.findall(r'requests_total\{site="(.*)",result="(.*)"\} (\d+)', text)
    return {f"{site} {result}": int(number) for site, result, number in found}


def ask(cluster: Cluster, node: str, path: str, times: int, options: str = "") -> None:
    address = cluster.vip if node == cluster.client else "127.0.0.1"
    cluster.run(node, f"curl --silent {options} --header Connection:close 'http://{address}{path}?[1-{times}]'")


def run(cluster: Cluster, book: str, *arguments: str, **variables: Any) -> int:
    """Return how many tasks have changed something."""
    words = (*arguments, "-e", json.dumps(variables))
    return sum(playbook.changes(cluster.engine, cluster.inventory, f"lvs.ha_web.{book}", *words).values())


def is_well(monitor: Monitor) -> None:
    monitor.wait_until("a state without findings", lambda state: not state["findings"], 120)


@pytest.mark.parametrize("node", ["web1", pytest.param("web2", marks=pytest.mark.soak)])
def test_each_visit_counts_once(cluster: Cluster, node: str) -> None:
    wanted = counted(cluster, node)
    ask(cluster, node, "/health", 3)
    ask(cluster, node, "/failing.php", 3, "--user-agent KeepAliveClient")
    ask(cluster, node, "/.git", 7, "--header Host:stranger.example")
    # As logrotate does it.
    cluster.run(node, f"mv {LOG} {LOG}.1 && install -o www-data -g adm -m 640 /dev/null {LOG} && nginx -s reopen")
    ask(cluster, node, "/index.php", 2)
    wanted["default nginx"] += 7
    wanted["default pool"] += 2
    wait_for(f"the counts {wanted}", lambda: counted(cluster, node) == wanted, 20)


def test_failing_pages_are_a_finding_and_eject_nobody(cluster: Cluster, monitor: Monitor, look: View) -> None:
    ask(cluster, cluster.client, "/failing.php", 9)
    state = monitor.wait_until("failing pages", lambda seen: causes(seen) == [("pages_failing", set())] and seen)
    assert of(state["sites"], "default")["state"] == "failing"
    assert set(weights(cluster, "lvs1").values()) == {1}
    page = look("site/default")
    expect(page.locator("#verdict")).to_contain_text("Pages of default fail")
    expect(page.locator("main .uplot")).to_have_count(4, timeout=SECONDS)
    wait_for("the alert", lambda: ("HaWebPagesFailing", "default") in alerts(cluster, "lvs2", "site"), 30, every=1)
    ask(cluster, cluster.client, "/index.php", 200)
    is_well(monitor)


@pytest.mark.soak
def test_page_that_is_renewed_in_the_background_is_not_stale(cluster: Cluster) -> None:
    run(cluster, "site", "--tags=nginx", nginx_sites=[{"name": "default", "cache": "1s"}])
    cluster.run("web1", "echo '<?php echo microtime();' >/var/www/html/clock.php")
    before = counted(cluster, "web1")
    # grep finds nothing until the page has expired.
    renewed = f"curl --silent --output /dev/null http://127.0.0.1/clock.php; grep STALE {LOG} || true"
    wait_for("a renewal", lambda: cluster.run("web1", renewed), 30)
    # What comes last in the log is counted last.
    ask(cluster, "web1", "/.git", 1)
    wait_for("the counts", lambda: counted(cluster, "web1")["default nginx"] > before["default nginx"], 20)
    after = counted(cluster, "web1")
    cluster.run("web1", "rm /var/www/html/clock.php")
    run(cluster, "site", "--tags=nginx")
    assert after["default cached"] > before["default cached"]
    assert after["default stale"] == before["default stale"]


@pytest.mark.soak
def test_sites_come_and_go(cluster: Cluster, monitor: Monitor) -> None:
    for name, log_format in (("shop", "json"), ("store", "text")):
        sites = [{"name": "default"}, {"name": name, "server_names": ["*.example.test"]}]
        run(cluster, "site", "--tags=nginx", nginx_sites=sites, nginx_log_format=log_format)
        ask(cluster, cluster.client, "/index.php", 30, "--header Host:www.example.test")
        monitor.wait_until(
            f"the requests of {name}",
            lambda seen, name=name: [(x["name"], x["requests_per_second"]) for x in seen["sites"][1:]] == [(name, 1)],
        )
    run(cluster, "site", "--tags=nginx")
    monitor.wait_until("one site", lambda seen: [one["name"] for one in seen["sites"]] == ["default"])


@pytest.mark.soak
def test_one_mail_for_each_cause_and_one_when_it_is_over(cluster: Cluster, monitor: Monitor) -> None:
    box = Mailbox(cluster)
    assert run(cluster, "site", "--tags=monitor", "--check", monitor_mail=box.declared)
    run(cluster, "site", "--tags=monitor", monitor_mail={**box.declared, "to": "ops@elsewhere.test"})
    monitor.wait_until("the refusal", lambda seen: causes(seen) == [("mail_failing", {"mail_failing"})])
    assert run(cluster, "site", "--tags=monitor", monitor_mail=box.declared)
    assert not run(cluster, "site", "--tags=monitor", monitor_mail=box.declared)
    run(cluster, "audit", "--limit=directors,web1", monitor_mail=box.declared)
    is_well(monitor)

    with Load(cluster, "/failing.php", rate=2, longest=400):
        assert "monitor on lvs1" in box.expect("Critical: Pages of default fail on all servers.")
        wait_for("the alert", lambda: ("HaWebPagesFailing", "default") in alerts(cluster, "lvs2", "site", "firing"), 60)
        wait_for("lvs2 to know", lambda: "pages_failing" in cluster.run("lvs2", "cat /run/ha-web-monitor-mail/*"), 30)
        cluster.kill("lvs1")
        assert "monitor on lvs2" in box.expect("Critical: lvs1 does not answer")
    ask(cluster, cluster.client, "/index.php", 9)
    assert "- lvs1 does not answer" in box.expect("Resolved: Pages of default fail")
    cluster.power_on("lvs1")
    box.expect("Resolved: lvs1 does not answer")

    run(cluster, "site", "--tags=monitor")
    is_well(monitor)
    assert box.take() == []
    traces = "find /etc/systemd/system /run/ha-web* /var/lib/prometheus/node-exporter -name 'ha?web*mail*'"
    assert [cluster.run(node, traces) for node in cluster.directors] == ["", ""]
