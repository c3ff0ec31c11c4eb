# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Certificates by ACME on three hosts that balance and serve, from Debian's pebble."""

from __future__ import annotations

import re
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from lab import backup_server, playbook
from lab.authority import ROOTS, Authority
from lab.edited_site import EditedSite
from lab.measure.monitor import OPERATOR, Monitor, alerts
from lab.measure.monitor_mail import Mailbox
from lab.measure.tls_visitors import served_by_all, shown, visitors
from lab.on_call import SHOP, certificate
from lab.report import wait_for
from lab.settings import BUILD

THREE = ["host1", "host2", "host3"]
WWW, ADDED, ASTRAY, BELOW = "www.example.test", "example.test", "astray.example.test", "any.wild.example.test"
LIFETIME_S = 210
EXTERNAL_ACCOUNT = {"key_id": "lab", "key": "c2VjcmV0IG9mIHRoZSBsYWIncyBzZWNvbmQgYXV0aG9yaXR5"}
HOOK = """#!/bin/sh
echo "$1 $3"
test "$1" = begin && verb=set-txt || verb=clear-txt
curl --silent --fail --data "{\\"host\\": \\"_acme-challenge.$3.\\", \\"value\\": \\"$5\\"}" "$DNS_CONTROL/$verb"
"""
OWN = dict(zip(("certificate", "key"), certificate(60)))
OWN_SITE = {"name": "shop", "server_names": [SHOP], "tls": OWN}
TRACES = "find /etc /usr/lib /usr/local /var/lib /run -xdev -name '*ha?web?acme*' ! -path '*/systemd/timers/*'"


class Site(EditedSite):
    short: Authority
    long: Authority
    mailbox: Mailbox
    application: dict[str, Any]

    def finding(self, code: str, words: str) -> str:
        def found(state: dict[str, Any]) -> str:
            return next((x["text"] for x in state["findings"] if x["code"] == code and words in x["text"]), "")

        text = Monitor(self.cluster, OPERATOR).wait_until(f"{code}: {words}", found, 150)
        print(text)
        return str(text)

    def is_well(self) -> None:
        def well(state: dict[str, Any]) -> bool:
            return not [one for one in state["findings"] if one["code"].startswith("certificate_")]

        Monitor(self.cluster, OPERATOR).wait_until("valid certificates", well, 600)

    def plain(self, name: str, path: str = "/") -> str:
        ask = f"curl --silent --header 'Host: {name}' --write-out ' %{{http_code}} %{{redirect_url}}'"
        return self.cluster.run("client", f"{ask} 'http://{self.cluster.vip}{path}'")


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    made = Site("certificates", Path(__file__).with_name("certificates") / "hosts.yml")
    source = BUILD / "certificates/source"
    source.mkdir(exist_ok=True)
    (source / "index.php").write_text("<?php echo 'hello';")
    made.application = {"name": "app", "source": str(source), "server_names": [WWW], "tls": "acme"}
    with made.nodes():
        made.short = Authority(made.cluster, 0, LIFETIME_S)
        made.long = Authority(made.cluster, 1, 90 * 86400, EXTERNAL_ACCOUNT)
        made.short.introduce([*THREE, "host4"])
        made.cluster.run("client", f"echo '{OWN['certificate']}' >>{ROOTS}")
        made.mailbox = Mailbox(made.cluster)
        made.variables |= {"ha_web_applications": [made.application], "monitor_mail": made.mailbox.declared}
        made.variables |= made.short.variables
        made.variables["nginx_sites"] = [OWN_SITE]
        yield made


def test_nothing_is_ordered_without_the_terms_or_in_check_mode(site: Site) -> None:
    assert "set acme_agree_terms: true" in site.refused("validate", acme_agree_terms=False)
    said = site.run("site", "--check", "--diff", "--tags=nginx")
    assert "ha-web-acme.timer" in said
    assert "PRIVATE KEY" not in said
    assert not site.cluster.run("host1", TRACES)
    assert site.short.orders() == 0


@pytest.mark.step
def test_first_run_ends_with_one_certificate_on_all_servers(site: Site) -> None:
    assert f"ok: {WWW} is valid until" in site.run()
    served_by_all(site.cluster, WWW, THREE)
    assert site.short.orders() == 1
    assert site.plain(WWW, "/a?b").endswith(f" 301 https://{WWW}/a?b")
    assert re.fullmatch(r"a-_1\.[\w-]{43} 200 ", site.plain(WWW, "/.well-known/acme-challenge/a-_1"))
    assert " 200 " not in site.plain(WWW, "/.well-known/acme-challenge/a%3Cb%3E")
    assert not site.cluster.run("host1", "find /var/lib/ha-web-acme /etc/ha-web-acme -maxdepth 1 -perm /077")


def test_five_renewals_under_visitors_with_a_host_off_for_two(site: Site) -> None:
    cluster, before = site.cluster, site.short.orders()
    with visitors(cluster, WWW) as visits:
        serials = [visits[0].serial]

        def renewed(servers: list[str]) -> None:
            def new() -> str:
                now = {shown(visits, WWW).get(server) for server in servers}
                return str(now.pop()) if len(now) == 1 and now.isdisjoint([None, *serials]) else ""

            serials.append(wait_for(f"renewal {len(serials)} on {servers}", new, 2 * LIFETIME_S, every=1))

        renewed(THREE)
        cluster.shut_down("host2")
        renewed(["host1", "host3"])
        renewed(["host1", "host3"])
        # Its own certificate has expired by now, and no visitor may see it.
        cluster.power_on("host2")
        wait_for("host2 with the newest", lambda: shown(visits, WWW)["host2"] == serials[-1], 120)
        renewed(THREE)
        renewed(THREE)
    print(f"certificates: {serials}; orders: {site.short.orders() - before}")
    assert site.short.orders() - before == 5
    assert f"{WWW}: stored the certificate of" in cluster.run("host2", "journalctl -u ha-web-acme -u ha-web-acme-boot")


@pytest.mark.step
def test_another_ca_more_names_and_a_name_that_fails(site: Site) -> None:
    """The shop changes from its own certificate to ACME, and a wildcard is added."""
    site.long.point(ASTRAY, site.cluster.address("host1").rpartition(".")[0] + ".50")
    site.application["server_names"] = [WWW, ASTRAY, ADDED]
    # With more names, turns of 20 s would take all of the nodes' one processor, and checks would run out of time.
    web = {"name": "web", "ports": [80, 443], "check": {"interval": 3, "timeout": 10}}
    site.variables |= site.long.variables | {"acme_interval": 60, "ha_web_virtual_services": [web]}
    site.variables |= {"acme_dns_hook": HOOK, "acme_environment": {"DNS_CONTROL": site.long.dns_control}}
    site.variables["nginx_sites"] = [{"name": "shop", "server_names": [SHOP, "*.wild.example.test"], "tls": "acme"}]
    with visitors(site.cluster, SHOP) as visits:
        said = site.run("site", "--diff", "--tags=nginx,apache,keepalived")
    assert f"WARNING: {ASTRAY} has no certificate. Its last order failed: the CA says:" in " ".join(said.split())
    assert not [secret for secret in ("PRIVATE KEY", EXTERNAL_ACCOUNT["key"]) if secret in said]
    assert served_by_all(site.cluster, SHOP, THREE) != visits[0].serial
    for name in (WWW, ADDED, BELOW):
        served_by_all(site.cluster, name, THREE)
    assert "done wild.example.test" in site.cluster.run("host1", "journalctl -t ha-web-acme-hook")
    # Nobody is sent to a stand-in.
    assert site.plain(ASTRAY) == "hello 200 "
    assert site.plain(ADDED).endswith(f" 301 https://{ADDED}/")


def test_monitor_alert_mail_and_audit_tell_of_the_name_that_fails(site: Site) -> None:
    assert "connection refused" in site.finding("certificate_missing", f"{ASTRAY} has no certificate. The last order")
    wanted = ("HaWebCertificateMissing", ASTRAY)
    wait_for("the alert", lambda: wanted in alerts(site.cluster, "host1", "name", "firing"), 120, every=2)

    def mailed() -> list[str]:
        return [one["Subject"] for one in site.mailbox.take() if "has no certificate" in one["Subject"]]

    # Nobody is alarmed about the other new names.
    [subject] = wait_for("the mail", mailed, 180, every=3)
    assert f"Critical: {ASTRAY} has no" in subject and "the CA says" in subject
    assert re.search(f"{ASTRAY}:? has no certificate", site.refused("audit"))


@pytest.mark.step
def test_servers_get_the_certificate_by_themselves_once_the_name_is_right(site: Site) -> None:
    site.long.point(ASTRAY, "")
    site.is_well()
    served_by_all(site.cluster, ASTRAY, THREE)
    assert site.plain(ASTRAY).endswith(f" 301 https://{ASTRAY}/")


@pytest.mark.step
def test_ca_that_is_down_takes_no_site_down_and_keeps_no_new_server_out(site: Site) -> None:
    """New keys make all certificates due. A name is removed in the same run."""
    site.move("web", "host4")
    site.application["server_names"] = [WWW, ADDED]
    site.variables["acme_key_generation"] = 2
    # An order must end within half a turn, or the next server repeats it. Four hosts on one processor need that long.
    site.variables["acme_interval"] = 120
    orders = site.long.orders() + len([WWW, ADDED, SHOP, BELOW])
    with visitors(site.cluster, WWW) as visits:
        with site.long.down():
            assert "is out of reach" in site.run()
            site.finding("certificate_not_renewed", f"{site.long.variables['acme_directory']} is out of reach")
            wait_for("an answer of host4", lambda: "host4" in shown(visits, WWW), 60)
            assert len({one.serial for one in visits}) == 1
        site.is_well()
        wait_for("the new certificate on all", lambda: visits[0].serial not in shown(visits, WWW).values(), 480)
    # The names take turns.
    wait_for("an order for each name", lambda: site.long.orders() >= orders, 480, every=5)
    journals = [site.cluster.run(host, "journalctl -u ha-web-acme --since=-20min") for host in (*THREE, "host4")]
    assert site.long.orders() == orders, "".join(journals)
    assert ASTRAY not in site.cluster.run("host2", "ls /var/lib/ha-web-acme/certificates")


def test_second_run_changes_nothing_and_the_audit_agrees(site: Site) -> None:
    orders = site.long.orders()
    assert not any(playbook.recap(site.run("site", "--tags=nginx")).values())
    site.run("audit")
    assert site.long.orders() == orders


def test_servers_without_a_database_make_one_backup_that_brings_the_certificates_back(site: Site) -> None:
    cluster, servers = site.cluster, [*THREE, "host4"]
    serial, orders = served_by_all(cluster, WWW, servers), site.long.orders()
    for host in servers:
        cluster.run(host, "systemctl stop ha-web-acme.timer ha-web-acme")
    del site.variables["acme_interval"]
    site.variables["ha_web_backup"] = backup_server.start(cluster)
    site.run("site", "--tags=backup")
    backup_server.wait_for_first_backup(cluster, servers)
    # As the scheduler starts them.
    with ThreadPoolExecutor() as pool:
        first, second = pool.map(lambda host: cluster.run(host, "HA_WEB_PLANNED=60 ha-web-backup backup"), THREE[:2])
    assert ("Made the backup" in first, second) == (True, "Another server has made this backup.\n")
    for host in servers:
        cluster.run(host, "rm -r /var/lib/ha-web-acme")
    site.run("backups", restore_site=True, restore_overwrite=True)
    for host in servers:
        cluster.run(host, "nginx -t && systemctl restart nginx")
    assert (served_by_all(cluster, WWW, servers), site.long.orders()) == (serial, orders)


def test_own_certificate_takes_over_and_nothing_of_acme_stays(site: Site) -> None:
    """The new server is retired in the same run, and uninstalled then."""
    site.move("retired", "host4")
    del site.application["tls"]
    site.variables["nginx_sites"] = [OWN_SITE]
    with visitors(site.cluster, SHOP):
        site.run("site", "--tags=nginx,keepalived")
    assert not [site.cluster.run(host, TRACES) for host in THREE if site.cluster.run(host, TRACES)]
    assert site.plain(WWW) == "hello 200 "
    assert (
        site.cluster.run("host4", "systemctl is-active ha-web-acme.timer; ls /var/lib/ha-web-acme/keys.json || :")
        == "inactive\n"
    )
    site.run("uninstall", "--limit=host4", uninstall_confirm=True)
    assert not site.cluster.run("host4", TRACES)
