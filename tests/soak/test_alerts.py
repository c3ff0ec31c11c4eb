# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Mail with a login, a webhook, reminders and the heartbeat, from three hosts to servers in the client node."""

from __future__ import annotations

import json
import re
import shlex
from contextlib import contextmanager

import pytest
from lab.measure.mail_provider import NAME, PASSWORD, USER, Provider
from lab.report import wait_for
from lab.settings import IN_NODES

SECRET = "4f1c-not-for-logs"
FOLDER, TRUSTED = "/etc/lab-alerts", "/usr/local/share/ca-certificates/lab-alerts.crt"
INTERVAL = 15
FAILING = "(mail|webhook|heartbeat)_failing"
SERVERS = f"""set -e
mkdir --parents {FOLDER} && cd {FOLDER} && : >got
openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out certificate -days 2 -subj /CN=lab \\
    -addext subjectAltName=IP:$address
systemd-run --collect --unit lab-receiver --property StandardOutput=append:{FOLDER}/got \\
    --property StandardError=journal python3 -c "$program" 8443 {FOLDER}/certificate {FOLDER}/key
"""


class Outside:
    """What has arrived there."""

    def __init__(self, site):
        self.site, self.cluster, self.provider = site, site.cluster, Provider(site.cluster)
        address = self.provider.address
        program = shlex.quote((IN_NODES / "receiver.py").read_text())
        self.run(f"address={address} program={program}\n{SERVERS}")
        self.certificate = self.run(f"cat {FOLDER}/certificate")
        login = {"user": USER, "password": PASSWORD, "ca": self.provider.declared["ca"]}
        self.declared = {
            "monitor_mail": {"to": "ops@example.test", "relay": NAME, **login},
            "monitor_webhook": f"https://{address}:8443/hook/{SECRET}",
            "monitor_heartbeat": {"url": f"https://{address}:8443/ping/{SECRET}", "interval": INTERVAL},
            "monitor_reminder": "1m",
        }

    def run(self, script):
        return self.cluster.run(self.cluster.client, script)

    def everywhere(self, script):
        return [self.cluster.run(host, script) for host in self.cluster.web]

    def now(self):
        return float(self.run("date +%s.%N"))

    def got(self, kind, since):
        lines = map(json.loads, self.run(f"cat {FOLDER}/got").splitlines())
        return [one for one in lines if one["path"] == f"/{kind}/{SECRET}" and one["at"] > since]

    def message(self, event, since, words=""):
        def found():
            return [one for one in self.got("hook", since) if one["event"] == event and words in one["title"]]

        [first, *_later] = wait_for(f"the message: {event} {words}", found, 300, every=2)
        print(f"after {first['at'] - since:.0f} s from {first['host']}: {first['title']}\n{first['text']}")
        return first

    def beats(self, hosts, since):
        wanted = {self.cluster.address(host) for host in hosts}
        wait_for(f"heartbeats of {hosts}", lambda: wanted <= {x["from"] for x in self.got("ping", since)}, 180, every=2)
        print(f"heartbeats of {hosts}, the first after {self.got('ping', since)[0]['at'] - since:.0f} s")

    def findings(self):
        return self.cluster.run("host2", "curl --silent --fail http://127.0.0.1:9443/findings")


@contextmanager
def without_php(outside):
    try:
        outside.everywhere("systemctl stop 'php*-fpm.service'")
        yield
    finally:
        outside.everywhere("systemctl start $(basename /lib/systemd/system/php*-fpm.service)")


@pytest.fixture(scope="module")
def outside(public_site):
    made = Outside(public_site)
    try:
        assert SECRET not in public_site.run("site", "--tags=monitor", "--diff", "-v", **made.declared)
        yield made
    finally:
        made.cluster.mend()
        public_site.run("site", "--tags=monitor")
        made.everywhere(f"rm --force {TRUSTED} && update-ca-certificates --fresh")
        made.run("systemctl stop lab-receiver mail-provider")
    places = "/etc/systemd/system /etc/ha-web-monitor /run/ha-web* /var/lib/prometheus/node-exporter"
    names = r"-regex '.*/\(ha.web.\(monitor-\)?\|channels/\)\(webhook\|heartbeat\).*' -o -name mail.json"
    assert made.everywhere(f"find {places} {names}") == ["", "", ""]


@pytest.mark.step
def test_certificate_is_checked_and_a_test_alert_arrives(outside):
    for what in ("post to the webhook", "deliver the heartbeat"):
        words = f"cannot {what}: its certificate is not trusted"
        wait_for(words, lambda words=words: words in outside.findings(), 90, every=2)
    assert SECRET not in outside.findings()
    assert outside.run(f"cat {FOLDER}/got") == ""

    outside.everywhere(f"echo '{outside.certificate}' >{TRUSTED} && update-ca-certificates")
    outside.beats(outside.cluster.web, 0)
    for host in ("host1", "host2"):
        since = outside.now()
        print(outside.cluster.run(host, "ha-web test-alert"))
        assert outside.message("test", since)["host"] == host
    outside.provider.expect("Test alert", count=2)
    wait_for("no finding", lambda: not re.search(FAILING, outside.findings()), 90, every=2)


def test_fault_is_told_once_while_the_heartbeat_stops(outside):
    since = outside.now()
    with without_php(outside):
        stopped = outside.now()
        fault = outside.message("fault", since, "Critical")
        # Each channel looks at its own times.
        outside.provider.expect("Critical: ")
        assert outside.got("ping", stopped + INTERVAL) == []
        assert "The heartbeat has stopped" in fault["text"]
        ended = outside.now()
    outside.beats(outside.cluster.web, ended)
    outside.message("resolved", ended)
    titles = [one["title"] for one in outside.got("hook", since) if one["event"] != "reminder"]
    assert len(titles) == len(set(titles)), titles
    wait_for("the mail of the end", lambda: outside.provider.mails("Resolved: "), 120, every=2)


def test_heartbeat_messages_and_reminders_go_on_without_the_first_host(outside):
    outside.cluster.kill("host1")
    since = outside.now()
    outside.beats(["host2", "host3"], since)
    assert outside.message("fault", since, "host1")["host"] == "host2"
    assert outside.message("reminder", since, "host1")["host"] == "host2"
    outside.cluster.power_on("host1")
    back = outside.now()
    outside.beats(["host1"], back)
    outside.message("resolved", back, "host1")


def test_no_secret_is_in_a_log_or_a_command_line(outside):
    shown = "journalctl --since -1h --output cat; ps -eo args; cat /etc/ha-web-monitor/config.json"
    shown += "; cat /var/lib/prometheus/node-exporter/*.prom"
    assert not any(SECRET in text for text in outside.everywhere(shown))
    inside = "nsenter --mount --target $(systemctl show --property MainPID --value ha-web-monitor)"
    assert outside.everywhere(f"{inside} ls /etc/ha-web-monitor/channels") == ["", "", ""]


def test_units_feed_their_watchdogs(outside):
    show = "systemctl show --value --property {} ha-web-monitor-{}"

    def shown(name):
        return [
            outside.cluster.run("host2", show.format(name, one)).strip() for one in ("mail", "webhook", "heartbeat")
        ]

    before = shown("WatchdogTimestampMonotonic")
    wait_for("all to feed", lambda: not set(before) & set(shown("WatchdogTimestampMonotonic")), 120, every=2)
    assert shown("NRestarts") == ["0", "0", "0"]
