# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""WordPress on three hosts sends through a provider that demands TLS and a login."""

from __future__ import annotations

import json
import re

import pytest
from lab.measure.mail_provider import NAME, PASSWORD, SENDER, Provider
from lab.report import wait_for

RELAY = "ha_web_mail_relay"
RESET = (
    "curl --silent --output /dev/null --write-out '%{http_code} %{redirect_url}' --header 'Host: blog.example.test'"
    " --data user_login=editor 'http://127.0.0.1/wp-login.php?action=lostpassword'"
)
TASK = {
    "name": "report",
    "schedule": "* * * * *",
    "command": """php -r 'require "wp-load.php"; exit(wp_mail("ops@example.test", "Of a task", "Hello") ? 0 : 1);'""",
}


@pytest.fixture(scope="module")
def site(public_site):
    return public_site


@pytest.fixture(scope="module")
def provider(site):
    yield Provider(site.cluster)
    for name in (RELAY, "monitor_mail"):
        site.variables.pop(name, None)
    site.blog.pop("tasks", None)


def php_mail(site, host, subject, more=""):
    code = f'exit(mail("ops@example.test", "{subject}", "Hello"{more}) ? 0 : 1);'
    site.cluster.run(host, f"setpriv --reuid=www-data --regid=www-data --clear-groups --no-new-privs php -r '{code}'")


def change(site, provider, node, **keys):
    site.variables[RELAY] = {key: value for key, value in {**provider.declared, **keys}.items() if value}
    site.run("site", "--tags=mail", f"--limit={node}")


def try_mail(site, host):
    return site.cluster.run(host, "ha-web test-mail ops@example.test 2>&1; echo exit $?")


def faults(site):
    site.cluster.run("host1", "systemctl start ha-web-mail-queue")
    return {
        one["code"]: one["text"]
        for one in json.loads(site.cluster.run("host3", "ha-web status --json; true"))["faults"]
    }


def test_mail_server_of_the_host_is_not_replaced(site, provider):
    site.cluster.run("host2", "ln --symbolic /bin/true /usr/sbin/sendmail")
    try:
        said = site.refused("site", "--tags=mail", **{RELAY: provider.declared})
    finally:
        site.cluster.run("host2", "rm /usr/sbin/sendmail")
    assert "host2 has a mail server of its own" in said
    site.cluster.run("host1", "test ! -e /etc/postfix")


@pytest.mark.step
def test_relay_is_added_to_a_serving_site(site, provider):
    site.variables |= {RELAY: provider.declared, "monitor_mail": "ops@example.test"}
    site.blog["tasks"] = [TASK]
    said = site.run("site", "--tags=mail", "--check", "--diff")
    site.cluster.run("host1", "test ! -e /etc/postfix")
    said += site.run("site", "--diff", "--tags=php,scheduler,monitor")
    assert PASSWORD[:6] not in said
    for host in site.cluster.web:
        assert try_mail(site, host).endswith("exit 0\n")
    for mail in provider.expect("Test mail", 3):
        assert (mail["X-MailFrom"], mail["X-Logged-In"]) == (SENDER, "True")


def test_password_reset_and_mail_of_a_task_arrive(site, provider):
    for host in site.cluster.web:
        assert "checkemail=confirm" in site.cluster.run(host, RESET)
    for mail in provider.expect("Password Reset", 3):
        assert mail["From"] == f"WordPress <{SENDER}>"
    wait_for("the task's mail", lambda: provider.mails("Of a task"), 180, every=3)
    site.cluster.run("host2", "php -r 'exit(apcu_enabled() && ini_get(\"mysqlnd.net_read_timeout\") == 3600 ? 0 : 1);'")


def test_alert_arrives(site, provider):
    site.cluster.run("host3", "ha-web test-alert")
    [mail] = provider.expect("Test alert")
    assert (mail["From"].addresses[0].addr_spec, mail["X-Logged-In"]) == (SENDER, "True")


def test_php_cannot_read_the_password(site, provider):
    search = (
        "grep --recursive --files-with-matches --no-messages '#wörd' /etc /var/lib/ha-web /var/spool /var/log/*.log"
    )
    for host in site.cluster.web:
        assert site.cluster.run(host, f"{search}; true").split() == ["/etc/postfix/ha-web-login"]
        assert site.cluster.run(host, f"runuser --user www-data -- {search}; true") == ""


def test_mail_outlasts_a_relay_that_is_down(site, provider):
    before = len(provider.mails("Password Reset"))
    provider.stop()
    assert "checkemail=confirm" in site.cluster.run("host1", RESET)
    php_mail(site, "host1", "While down")
    assert "Not sent: connect to" in try_mail(site, "host1")
    site.cluster.run("host1", "systemctl stop ha-web-mail")
    assert "host1" in faults(site)["mail_queue_down"]
    site.cluster.run("host1", "systemctl start ha-web-mail")
    wait_for("the finding", lambda: "Connection refused" in faults(site).get("mail_queue_stuck", ""), 420, every=10)
    provider.start()
    provider.expect("While down", seconds=400)
    provider.expect("Password Reset", before + 1, seconds=400)
    wait_for("the end of the finding", lambda: "mail_queue_stuck" not in faults(site), 400, every=3)


def test_mail_waits_until_the_setting_is_corrected(site, provider):
    """On Debian 13. The last setting has TLS from the first byte."""
    change(site, provider, "host2", password="wrong", sender="site@elsewhere.test")
    php_mail(site, "host2", "Refused at first")
    assert "SASL authentication failed" in try_mail(site, "host2")
    change(site, provider, "host2", host="other.example.test", sender="site@elsewhere.test")
    assert "certificate not verified" in try_mail(site, "host2")
    change(site, provider, "host2", sender="site@elsewhere.test")
    assert "said: 550" in try_mail(site, "host2")
    assert not provider.mails("Refused at first")
    change(site, provider, "host2", host=f"{NAME}:465")
    provider.expect("Refused at first")
    change(site, provider, "host2")


def test_second_run_and_audit_find_nothing(site, provider):
    assert not re.search("changed=[1-9]", site.run("site", "--tags=mail"))
    site.run("audit", "--limit=host1,host2")


def test_postfix_stays_until_its_queue_is_empty(site, provider):
    """The setting of earlier releases takes its place."""
    provider.stop()
    php_mail(site, "host1", "Last in the queue")
    site.cluster.run("host1", "postsuper -h ALL")
    provider.start()
    site.variables[RELAY] = f"{provider.address}:2525"
    del site.blog["tasks"], site.variables["monitor_mail"]
    assert "host1 keeps Postfix for the" in " ".join(site.run().split())
    for host in ("host2", "host3"):
        site.cluster.run(host, "test ! -e /etc/postfix && test ! -e /usr/sbin/postfix")
    for number, (more, sender) in enumerate(
        [
            ("", "www-data@host2.blog.example.test"),
            (', "From: Shop <shop@example.test>"', "shop@example.test"),
            (', "From: shop@example.test", "-fbounces@example.test"', "bounces@example.test"),
        ]
    ):
        php_mail(site, "host2", f"Directly {number}", more)
        [mail] = provider.expect(f"Directly {number}")
        assert (mail["X-MailFrom"], mail["X-Greeting"]) == (sender, "host2.blog.example.test")
    assert try_mail(site, "host2").endswith("exit 0\n")

    site.cluster.run("host1", "postsuper -H ALL")
    del site.variables[RELAY]
    site.run()
    provider.expect("Last in the queue")
    site.cluster.run("host1", "test ! -e /etc/postfix && test ! -e /usr/local/sbin/ha-web-sendmail")
