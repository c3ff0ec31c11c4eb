# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A serving WordPress is restored on another host at another address: first as a copy, then as its successor."""

from __future__ import annotations

from pathlib import Path

import pytest
from lab import backup_server
from lab.authority import Authority
from lab.cluster import Cluster
from lab.edited_site import EditedSite
from lab.measure import status
from lab.measure.mail_provider import Provider
from lab.report import wait_for
from lab.tools.applications import archive

HOME, TITLE = "/srv/applications/blog", "Written at the original"
CURL = "curl --silent --insecure --max-time 90 --resolve blog.example.test:443:{} https://blog.example.test"
# The nodes have the keys of SSH and the stand-in certificate from their common image.
KEYS = f"""find /etc /var/lib/ha-web* -type f -size -20k -exec grep -l -e '-BEGIN .*PRIVATE KEY' {{}} + |
    grep --invert-match -e ssh_host_ -e snakeoil | xargs sha256sum {HOME}/secret"""
REPOSITORY = "find /vault -type f | sort"


class Site(EditedSite):
    """The inventory ends as that of the copy. ``cluster`` stays the original, and ``stored`` lists its repository."""

    copy: Cluster
    provider: Provider
    stored: str

    def php(self, host, code):
        return self.cluster.run(
            host, f"""cd {HOME}/current; runuser -u app-blog -- php -r 'require "wp-load.php"; {code}'"""
        )

    def heartbeats(self, cluster):
        lines = cluster.run("client", "journalctl --unit=heartbeats --output=cat").splitlines()
        return sum(line.startswith(f"{cluster.address(cluster.web[0])} ") for line in lines)

    def task_mails(self, host):
        name = self.cluster.run(host, "hostname").strip()
        return len(self.provider.mails(f"Task of {name}"))


@pytest.fixture(scope="module")
def site():
    made = Site("copies", Path(__file__).with_name("copies") / "hosts.yml")
    made.variables["ha_web_applications"][0]["source"] = str(archive("wordpress"))
    with made.nodes():
        cluster = made.cluster
        made.provider, authority = Provider(cluster), Authority(cluster, 0, 90 * 86400)
        authority.introduce(["live", "staging"])
        cluster.run("staging", f"echo {made.provider.address} {made.provider.declared['host']} >>/etc/hosts")
        cluster.run("client", "systemd-run --unit=heartbeats --working-directory=/mnt python3 -m http.server")
        made.variables |= authority.variables | {"ha_web_mail_relay": made.provider.declared}
        made.variables["ha_web_backup"] = backup_server.start(cluster, append_only=True)
        made.run()
        backup_server.wait_for_first_backup(cluster, ["live"])
        made.php("live", f'update_option("blogname", "{TITLE}");')
        cluster.run("live", "ha-web-backup backup")

        hosts = made.groups["web"]["hosts"]
        hosts.clear()
        hosts |= made.groups.pop("spare")["hosts"]
        made.variables |= {"ha_web_vip": "10.90.43.101", "ha_web_database_vip": "10.90.43.111"}
        made.copy = Cluster(made.inventory)
        yield made


@pytest.mark.step
def test_it_serves_the_data_and_has_none_of_the_keys(site):
    cluster = site.cluster
    site.stored = cluster.run("client", REPOSITORY)
    assert "THIS IS A COPY" in site.run("backup_restore", restore_site=True)
    for one in (cluster, site.copy):
        assert TITLE in cluster.run("client", f"{CURL.format(one.vip)}/")
    theirs, own = (dict(map(str.split, cluster.run(host, KEYS).splitlines())) for host in ("live", "staging"))
    print(*theirs.values(), sep="\n")
    assert any("acme" in path for path in theirs.values())
    assert [own[one] for one in own.keys() & theirs.keys()] == []


def test_it_does_not_act_while_the_original_does(site):
    cluster = site.cluster
    assert site.php("staging", "echo wp_get_environment_type();") == "staging"
    site.php(
        "staging", 'wp_mail("ops@example.test", "Of the copy", "Hi"); mail("ops@example.test", "Of the copy", "Hi");'
    )
    assert "this cluster is a copy" in cluster.run("staging", "! ha-web-backup backup 2>&1")
    before = site.task_mails("live"), site.heartbeats(cluster)
    wait_for("two more runs of the original's task", lambda: site.task_mails("live") >= before[0] + 2, 180, every=5)
    assert site.heartbeats(cluster) > before[1]
    assert (site.task_mails("staging"), site.heartbeats(site.copy), site.provider.mails("Of the copy")) == (0, 0, [])
    units = "journalctl --field=_SYSTEMD_UNIT; journalctl --field=UNIT"
    assert ["ha-web-task@" in cluster.run(host, units) for host in ("live", "staging")] == [True, False]
    assert cluster.run("client", REPOSITORY) == site.stored
    assert status.wait_until(cluster, "staging", "a report", lambda seen: seen["copy"])["copy"] == ["staging"]


def test_as_the_successor_it_acts_with_the_secret_of_the_original(site):
    cluster = site.cluster
    secret = cluster.run("live", f"cat {HOME}/secret")
    cluster.kill("live")
    site.run("site", restore_as="successor")
    assert cluster.run("staging", f"cat {HOME}/secret") == secret
    assert site.php("staging", "echo wp_get_environment_type();") == "production"
    wait_for(
        "its task's mail and its heartbeat", lambda: site.task_mails("staging") and site.heartbeats(site.copy), 180
    )
    backup_server.wait_for_first_backup(cluster, ["staging"])
    assert site.provider.mails("Of the copy") == []
