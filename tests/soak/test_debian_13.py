# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""docs/debian-13.md as it stands, on a WordPress of three hosts with Debian 12, under visitors and an editor."""

from __future__ import annotations

import re
import shlex
from contextlib import ExitStack
from types import SimpleNamespace

import pytest
from lab import playbook
from lab.faults.hosts import wait_until_whole
from lab.measure import people, status
from lab.measure.database import Database
from lab.measure.mail_provider import NAME, Provider
from lab.measure.people import LEISURELY, UPLOADS, People
from lab.measure.storage import Storage
from lab.report import LabError, wait_for
from lab.settings import BUILD, REPO
from lab.visited_site import VisitedSite

DEBIAN = "debian-13.md"
HOSTS = ("host1", "host2", "host3")
LOG = {"ANSIBLE_LOG_PATH": str(BUILD / "debian-13/terminal.log")}
APT = "DEBIAN_FRONTEND=noninteractive apt-get --quiet --yes"
# The lab's image has more than deployed hosts. With a package such as php-fpm, apt itself brings the new PHP.
UNUSED = "redis-server redis-tools memcached nfs-kernel-server pebble restic tcpdump galera-arbitrator-4"
AS_DEPLOYED = f"{APT} purge {UNUSED} php8.2-redis php8.2-memcached $(apt-mark showmanual | grep ^php- | grep -vx '%s')"
AS_DEB822 = r"""set -e; cd /etc/apt
awk '/^deb/ {print "Types: deb\nURIs:", $2, "\nSuites:", $3, "\nComponents:", $4, "\n"}' sources.list \
    >sources.list.d/debian.sources
rm sources.list
"""
PLUGIN = "wp-content/mu-plugins/counter.php"
# An error since PHP 8.3.
TOO_OLD = "<?php function lab_counter() { static $count = 0; static $count = 1; }"
TASK = {"name": "version", "schedule": "* * * * *", "command": "php -r 'echo \"PHP \", PHP_VERSION, PHP_EOL;'"}
OF_OLD_PHP = "/etc/php/8.2/*/conf.d/*ha-web* /etc/php/8.2/fpm/php-fpm.conf /etc/tmpfiles.d/php8.2*"
BOOT = "systemctl show --property=UserspaceTimestamp"
SOURCES = "cat /etc/apt/sources.list /etc/apt/sources.list.d/*.sources 2>/dev/null; true"


@pytest.fixture(scope="module")
def site():
    made = VisitedSite("debian-13")
    del made.groups["outside"]["hosts"]["plain"]
    made.variables["lab_release"] = "bookworm"
    made.blog["tasks"] = [TASK]
    made.blog["files"][PLUGIN] = TOO_OLD
    with made.nodes():
        made.provider = Provider(made.cluster)
        made.variables["ha_web_mail_relay"] = made.provider.declared
        for host in HOSTS:
            made.cluster.return_after_reboot(host)
            made.cluster.run(host, AS_DEPLOYED % ("php-fpm" if host == "host2" else ""))
        made.cluster.run("host2", AS_DEB822)
        made.deploy()
        wait_until_whole(made.cluster)
        yield made


@pytest.fixture(scope="module")
def reader(site):
    """The editor logs in once, before the first step."""
    writer = Database(site.cluster).wait_until_whole()
    first = [host for host in HOSTS if host != writer][-1]
    with ExitStack() as stack:
        users = stack.enter_context(People(site.cluster, people.first_upload(site.cluster, LEISURELY.site), LEISURELY))
        yield SimpleNamespace(site=site, users=users, leave=stack.close, first=first)


def commands(reader, page, number):
    """Return playbook and arguments of each command of a step."""
    text = (REPO / "docs" / page).read_text().replace("host3", reader.first)
    [step] = re.findall(rf"^## {number}\b.*?(?=^## |\Z)", text, re.M | re.S)
    [block] = re.findall(r"^```sh\n(.*?)^```$", step, re.M | re.S)
    return [shlex.split(line.removeprefix("ansible-playbook -i inventory ")) for line in block.splitlines()]


def follow(reader, page, number):
    engine, inventory = reader.site.cluster.engine, reader.site.inventory
    return "".join(playbook.output(engine, inventory, *one, **LOG) for one in commands(reader, page, number))


def releases(site):
    return {host: Database(site.cluster).debian(host) for host in HOSTS}


def weights(site, host):
    tables = (site.cluster.run(one, "ipvsadm --list --numeric") for one in HOSTS if one != host)
    return {int(one) for table in tables for one in re.findall(rf"{site.cluster.address(host)}:\d+ +\w+ +(\d+)", table)}


def serves(reader):
    wait_until_whole(reader.site.cluster)
    print(f"{len(reader.users.requests)} requests")
    assert reader.users.failed() == []


def test_obstacles_are_named_while_the_host_serves(reader):
    site, host = reader.site, reader.first
    before = site.cluster.run(host, SOURCES)
    site.cluster.run(host, "apt-mark hold nginx && echo vm.swappiness=60 >>/etc/sysctl.conf")
    site.variables["php_version"] = "8.2"
    try:
        with pytest.raises(LabError) as refused:
            follow(reader, DEBIAN, 2)
    finally:
        del site.variables["php_version"]
        site.cluster.run(host, "apt-mark unhold nginx && sed --in-place '$d' /etc/sysctl.conf")
    said = " ".join(str(refused.value).split())
    for words in ("on hold: nginx", "does not read /etc/sysctl.conf", "Debian 13 has no php8.2-fpm"):
        assert words in said
    assert site.cluster.run(host, SOURCES) == before
    assert 0 not in weights(site, host)


@pytest.mark.step
def test_application_that_is_too_old_keeps_the_host_out(reader):
    site, host = reader.site, reader.first
    with pytest.raises(LabError, match="blog answers / with status 500"):
        follow(reader, DEBIAN, 2)
    assert releases(site) == {one: 13 if one == host else 12 for one in HOSTS}
    assert "PHP 8.4" not in site.cluster.run(host, "journalctl --output=cat --grep='^PHP 8'; true")


@pytest.mark.step
def test_first_host_returns_with_the_corrected_application(reader):
    site, host = reader.site, reader.first
    site.blog["files"][PLUGIN] = "<?php"
    site.run("site", "--tags=application")
    assert weights(site, host) <= {0}
    boot = site.cluster.run(host, BOOT)
    follow(reader, DEBIAN, 2)
    assert site.cluster.run(host, BOOT) == boot
    serves(reader)


@pytest.mark.step
def test_second_host_loses_power_while_apt_runs(reader):
    cluster, hosts = reader.site.cluster, [one for one in HOSTS if one != reader.first]
    unpacked = "grep --count 'status unpacked mariadb-server-core.* 1:11' /var/log/dpkg.log; true"
    with playbook.under_way(cluster.engine, reader.site.inventory, *commands(reader, DEBIAN, 3)[0], **LOG) as run:

        def half_upgraded():
            assert run.poll() is None
            return [host for host in hosts if int(cluster.run(host, unpacked))]

        [host] = wait_for("the new MariaDB", half_upgraded, 3600, every=2)
        assert host not in Database(cluster).holders()
        cluster.kill(host)
    cluster.power_on(host)
    cluster.run(host, "systemctl is-system-running --wait; ! systemctl is-active mariadb glusterd")
    assert cluster.run(host, "dpkg --audit")


@pytest.mark.step
def test_other_hosts(reader):
    follow(reader, DEBIAN, 3)
    assert set(releases(reader.site).values()) == {13}
    serves(reader)


@pytest.mark.step
def test_site_changes_nothing_and_audit_finds_nothing(reader):
    said = follow(reader, DEBIAN, 4)
    assert not re.search("changed=[1-9]", said)
    assert "No finding." in said
    status.wait_until(reader.site.cluster, "host1", "no fault", lambda seen: not seen["faults"])


@pytest.mark.parametrize("host", HOSTS)
def test_host_runs_only_the_new_versions(reader, host):
    cluster = reader.site.cluster
    [[version]] = Database(cluster).sql(host, "SELECT VERSION()")
    assert version.startswith("11.8.")
    assert "already upgraded" in cluster.run(host, "mariadb-upgrade --check-if-upgrade-is-needed; true")
    assert cluster.run(host, "glusterfsd --version").startswith("glusterfs 11.")
    assert cluster.run(host, "ha-web updates reboot-reasons").strip() == ""
    assert cluster.run(host, f"ls {OF_OLD_PHP} 2>/dev/null; true") == ""
    assert cluster.run(host, "systemctl list-units --failed --plain --no-legend") == ""
    assert "bookworm" not in cluster.run(host, SOURCES)


def test_tasks_run_and_mail_arrives(reader):
    site = reader.site
    asked = "journalctl --output=cat --since=-2min --grep='^PHP 8'; true"
    wait_for("a task", lambda: any("PHP 8.4" in site.cluster.run(host, asked) for host in HOSTS), 180, every=5)
    for host in HOSTS:
        # Docker writes this file at each boot.
        site.cluster.run(host, f"echo {site.provider.address} {NAME} >>/etc/hosts")
        site.cluster.run(host, """runuser --user www-data -- php -r 'mail("ops@example.test", "Upgraded", "Hello");'""")
    site.provider.expect("Upgraded", len(HOSTS))


def test_writer_that_leaves_forwards_no_new_connection(site):
    """By stale ARP entries it could go in a circle, and fail when its time to live ends."""
    cluster, vip = site.cluster, site.cluster.topology["database"]["vip"]
    host = next(one for one in HOSTS if one not in Database(cluster).holders())
    route, element = f"{vip} via {cluster.address(host)}", f"element inet ha_web_database closing {{ {vip} }}"

    def is_forwarded():
        before = cluster.run(host, count := "nstat --ignore --noupdate --zeros IpForwDatagrams | grep Ip")
        knock = f"timeout 1 bash -c '>/dev/tcp/{vip}/3306'"
        cluster.run(cluster.client, f"ip route add {route}; {knock}; ip route delete {route}")
        return cluster.run(host, count).split()[1] != before.split()[1]

    cluster.run(host, f"nft add {element}")
    assert not is_forwarded()
    cluster.run(host, f"nft delete {element}")
    assert is_forwarded()


def test_no_request_has_failed_and_nothing_is_lost(reader):
    serves(reader)
    reader.leave()
    storage = Storage(reader.site.cluster)
    assert reader.users.failed() == []
    assert reader.users.losses({host: storage.digests(host, UPLOADS) for host in HOSTS}, ()) == []
