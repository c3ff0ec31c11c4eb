# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a WordPress of 0.5.0 on three hosts has stored opens whole after an upgrade, and its backup restores."""

from __future__ import annotations

import re

import pytest
from lab import backup_server
from lab.authority import ROOTS, Authority
from lab.faults.hosts import wait_until_whole
from lab.measure import people
from lab.measure.database import Database
from lab.measure.people import UPLOADS
from lab.measure.storage import Storage
from lab.report import wait_for
from lab.visited_site import MONTH, MOUNT, VisitedSite

RELEASE, NAME = "0.5.0", "blog.example.test"
TASK = {"name": "count", "schedule": "* * * * *", "command": "echo $HA_WEB_PLANNED >>wp-content/uploads/planned"}
KEYS = "cd /var/lib/ha-web-acme; grep -rl 'PRIVATE KEY\\|CERTIFICATE' . | sort | xargs sha256sum"
SECRETS = "sha256sum /srv/applications/blog/secret /etc/ha-web-database/secret; readlink /srv/applications/blog/current"
POSTS = "SELECT COUNT(*) FROM blog.wp_posts; CHECKSUM TABLE blog.wp_posts, blog.wp_postmeta, blog.wp_users"


def stored(cluster):
    """Return what all hosts have alike."""
    wait_until_whole(cluster)
    first, *others = (
        {
            "rows": Database(cluster).sql(host, POSTS),
            "uploads": {x: digest for x, digest in Storage(cluster).digests(host, UPLOADS).items() if MONTH in x},
            "keys": cluster.run(host, KEYS).splitlines(),
            "secrets": cluster.run(host, SECRETS),
        }
        for host in cluster.web
    )
    assert others == [first] * 2
    return first


def planned(cluster):
    return cluster.run("host1", f"cat {MOUNT}/planned; true").split()


def front_page(cluster):
    return cluster.run(cluster.client, f"curl -fsS --cacert {ROOTS} --resolve {NAME}:443:{cluster.vip} https://{NAME}/")


@pytest.fixture(scope="module")
def site():
    made = VisitedSite("stored-site")
    del made.groups["outside"]["hosts"]["plain"]
    made.blog |= {"server_names": [NAME], "cache": False, "tasks": [TASK]}
    made.variables["nginx_sites"][0]["tls"] = "acme"
    with made.nodes():
        cluster = made.cluster
        made.authority = Authority(cluster, 0, 90 * 86400)
        made.authority.introduce(cluster.web)
        made.variables |= {**made.authority.variables, "ha_web_backup": backup_server.start(cluster)}
        made.deploy(RELEASE)
        cluster.python(cluster.client, people.PROGRAM, "fill", cluster.vip, 3)
        wait_for("a run of the task", lambda: planned(cluster), 120, every=2)
        [made.backup] = re.findall(r"Made the backup (\w+)", cluster.run("host1", "ha-web-backup backup"))
        made.before = stored(cluster)
        assert len(made.before["uploads"]) >= 3
        assert len(made.before["keys"]) == 2, "the keys, and one certificate"
        yield made


@pytest.mark.step
def test_database_bricks_keys_and_tasks_stay(site):
    cluster, orders = site.cluster, site.authority.orders()
    site.run()
    assert stored(cluster) == site.before
    assert site.authority.orders() == orders
    assert "</html>" in front_page(cluster)
    runs = len(planned(cluster))
    wait_for("another run of the task", lambda: len(planned(cluster)) > runs, 120, every=2)
    times = planned(cluster)
    assert len(set(times)) == len(times)
    assert "No finding." in site.run("audit")


def test_its_backup_is_verified_and_restores(site):
    cluster = site.cluster
    assert re.search(rf"{site.backup}.* can be restored", " ".join(site.run("backups", prove_now=True).split()))
    Database(cluster).sql("host1", "DELETE FROM blog.wp_posts; DROP TABLE blog.wp_postmeta")
    cluster.run("host1", f"rm --recursive {MOUNT}/{MONTH}")
    site.run("backup_restore", restore_database="blog", restore_from=site.backup, restore_overwrite=True)
    site.run("backup_restore", restore_folder=f"{MOUNT}/{MONTH}", restore_from=site.backup)
    assert stored(cluster) == site.before
    assert "</html>" in front_page(cluster)


def test_new_backups_continue_its_series(site):
    assert "Made the backup" in site.run("backups", backup_now=True)
    listed = site.cluster.run("host2", "ha-web-backup restic snapshots --json")
    assert site.backup in listed
    assert len(set(re.findall(r'"hostname":"([^"]+)"', listed))) == 1
