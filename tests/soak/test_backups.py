# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""WordPress on three hosts is backed up, damaged, and lost with all its hosts."""

from __future__ import annotations

import re
import shlex
import shutil
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from lab import backup_server, playbook
from lab.cluster import Cluster
from lab.edited_site import EditedSite
from lab.measure import people
from lab.measure.database import Database
from lab.measure.monitor import OPERATOR, Monitor, alerts, codes
from lab.measure.monitor_page import photograph
from lab.on_call import SHARED
from lab.report import wait_for
from lab.settings import BUILD
from lab.tools.applications import archive

HOSTS = ("host1", "host2", "host3")
UPLOADS, SCANS = "/srv/ha-web/blog-wp-content-uploads", "/srv/ha-web/scans"
POSTS = 8
ROWS = "mariadb-dump --skip-lock-tables --compact --no-create-info --skip-triggers --order-by-primary"
# Options that WordPress writes when it is visited.
REWRITTEN = "^.[0-9]+,'(_transient_|_site_transient_|cron')"
FILER = """
set -e
mkdir /srv/scans
install -o www-data -g www-data -m 600 /etc/services /srv/scans/private
chown www-data: /srv/scans
chmod 700 /srv/scans
echo '/srv 10.90.23.0/24(rw,root_squash,no_subtree_check,fsid=0)' > /etc/exports
systemctl restart nfs-server
"""
EXTRAS = """
USE blog;
CREATE VIEW titles AS SELECT post_title FROM wp_posts;
CREATE FUNCTION twice(n INT) RETURNS INT DETERMINISTIC RETURN 2 * n;
CREATE TRIGGER trimmed BEFORE INSERT ON wp_links FOR EACH ROW SET NEW.link_name = TRIM(NEW.link_name);
"""


class Site(EditedSite):
    # Cookies and uploads of the editor, and the checksums of the last backup.
    editor = ""
    saved: dict[str, str]

    @property
    def monitor(self) -> Monitor:
        return Monitor(self.cluster, OPERATOR)

    @property
    def rows(self) -> int:
        return int(self.cluster.run("host1", f"{ROWS} blog | grep -c '^('"))

    def sql(self, statements: str) -> list[list[str]]:
        return Database(self.cluster).sql("host1", f"SET wsrep_sync_wait = 1; {statements}")

    def checksums(self, host: str = "host1", database: str = "blog") -> dict[str, str]:
        """Of each table's rows, by way of their text: CHECKSUM TABLE differs between versions."""
        tables = self.cluster.run(host, f"mariadb -Nre 'SET wsrep_sync_wait = 1; SHOW TABLES FROM {database}'").split()
        lasting = f"""grep '^(' | grep -Ev "{REWRITTEN}" | sha256sum"""
        script = "; ".join(f"echo {one} $({ROWS} {database} {one} | {lasting})" for one in tables)
        return dict(line.split(maxsplit=1) for line in self.cluster.run(host, script).splitlines())

    def files(self, host: str = "host1") -> str:
        listing = "find . -mindepth 1 -printf '%p %U %G %m\\n' | sort; find . -type f -exec sha256sum {} + | sort"
        return self.cluster.run(host, f"cd {UPLOADS} && {listing}")

    def editor_returns(self) -> None:
        """With the cookies of before, so the salts are the same. All uploads come through the VIP."""
        self.cluster.python(self.cluster.client, people.PROGRAM, "again", self.cluster.vip, self.editor)

    def fails(self, host: str, command: str) -> str:
        """Return its errors, which are one line."""
        [line] = self.cluster.run(host, f"! ha-web-backup {command} 2>&1 >/dev/null").splitlines()
        return line

    def monitor_says(self, code: str, words: str) -> None:
        def says(state: dict) -> bool:
            return any(one["code"] == code and words in one["text"] for one in state["causes"])

        self.monitor.wait_until(words, says, 120)


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    made = Site("backups", Path(__file__).parent / "backups/hosts.yml")
    made.variables["ha_web_applications"][0]["source"] = str(shutil.copy(archive("wordpress"), BUILD / "backups"))
    made.variables["monitor_users"] = [{"name": OPERATOR[0], "role": "operator", "password": OPERATOR[1]}]
    with made.nodes():
        made.cluster.run("client", FILER)
        made.variables["ha_web_backup"] = backup_server.start(made.cluster)
        yield made


@pytest.mark.step
def test_deployment_creates_the_repository(site: Site) -> None:
    said = site.run()
    assert "is a new, empty repository" in said
    assert "KEEP OUTSIDE THE CLUSTER" in said
    assert site.variables["ha_web_backup"]["password"] not in said
    site.editor = site.cluster.python("client", people.PROGRAM, "fill", site.cluster.vip, POSTS).strip()
    site.sql(EXTRAS)
    site.monitor.wait_until("the first backup", lambda seen: (seen["backups"] or {}).get("kept"), 300)


def test_timers_back_up_and_prove_while_a_host_is_off(site: Site) -> None:
    declared = site.variables["ha_web_backup"]
    declared |= {"schedule": "*/2 * * * *", "proof_schedule": "1-59/2 * * * *", "keep": {"last": 2}}
    site.run("site", "--tags=backup")
    # A stopped task has 5 s to unlock the repository. On a busy lab that may not do, and the others wait 30 minutes.
    site.cluster.run("host1", "systemctl stop ha-web-scheduler")
    running = "systemctl list-units --no-legend --state=active 'ha-web-task@*'"
    wait_for("the tasks of host1 to end", lambda: not site.cluster.run("host1", running), 300, every=2)
    site.cluster.shut_down("host1")
    off = time.time()

    def both(seen: dict) -> bool:
        return all(((seen["backups"] or {}).get(kind, {}).get("last") or 0) > off for kind in ("backup", "proof"))

    site.monitor.wait_until("a backup and its proof", both, 600)
    site.cluster.power_on("host1")
    Database(site.cluster).wait_until_whole(300)
    del declared["schedule"], declared["proof_schedule"]
    site.run("site", "--tags=backup")
    site.monitor.wait_until("no finding", lambda seen: not seen["findings"], 400)
    photograph(site.monitor, "", "monitor-backups")


def test_wrong_password(site: Site) -> None:
    declared = site.variables["ha_web_backup"]
    said = site.refused("site", "--tags=backup", ha_web_backup={**declared, "password": "a typing error"})
    assert said.count("does not take the password") >= 1
    assert "The settings of backups were not changed" in said
    change = "echo {} > /run/new && ha-web-backup restic key passwd --new-password-file=/run/new"
    site.cluster.run("host2", change.format("changed-by-somebody"))
    assert site.fails("host2", "backup").startswith(
        f"The repository {declared['repository']} does not take the password."
    )
    site.monitor_says("backup_failed", "does not take the password")
    declared["password"] = "changed-by-somebody"
    site.run("site", "--tags=backup")


def test_absent_repository_is_not_made_anew(site: Site) -> None:
    site.cluster.run("client", "mount -t tmpfs -o uid=vault none /vault")
    for host in HOSTS[:2]:
        assert "does not exist" in site.fails(host, "backup")
        site.cluster.run(host, "systemctl start ha-web-backup-refresh")
    site.monitor_says("backup_repository", "does not exist")
    wait_for(
        "the alert", lambda: ("HaWebBackupRepository", "absent") in alerts(site.cluster, "host1", "cause"), 90, every=2
    )
    assert "WARNING: nothing is backed up" in site.run("site", "--tags=backup")
    assert not site.cluster.run("client", "ls /vault")
    site.cluster.run("client", "umount /vault")


@pytest.mark.step
def test_full_repository(site: Site) -> None:
    site.cluster.run("client", "! dd if=/dev/zero of=/vault/rest bs=1M 2>/dev/null && truncate --size=-1M /vault/rest")
    site.cluster.run("host1", f"runuser -u app-blog -- sh -c 'head -c 3M /dev/urandom > {UPLOADS}/large'")
    for host in HOSTS[:2]:
        site.cluster.run(host, "systemctl start ha-web-backup-refresh")
        assert " is full. " in site.fails(host, "backup")
    site.monitor_says("backup_failed", "is full")
    site.cluster.run("client", "rm /vault/rest")


@pytest.mark.step
def test_backup_by_hand_clears_the_monitor(site: Site) -> None:
    site.cluster.run("host3", "systemctl start ha-web-backup-refresh")
    site.saved = site.checksums()
    said = site.run("backups", backup_now=True, prove_now=True)
    assert re.search(r"database blog \(13 tables\).*share scans \(1 file\)", said)
    assert f"can be restored: {site.rows:,} rows, {POSTS + 2} files, 1 release." in said
    site.monitor.wait_until("no finding", lambda seen: not any("backup" in one for one in codes(seen)), 60)
    assert not any(playbook.recap(site.run("site", "--tags=backup,mariadb", "--check")).values())
    site.run("audit")


def test_brick_is_read_only_while_it_is_healed(site: Site) -> None:
    run, volume, late = site.cluster.run, "ha-web-blog-wp-content-uploads", f"{UPLOADS}/late"
    latest = "latest --tag=part=share/blog-wp-content-uploads"
    assert "through its mount" not in run("host2", "ha-web-backup backup")
    assert ".glusterfs" not in run("host2", f"ha-web-backup restic ls {latest}")
    run("host1", f"gluster volume heal {volume} disable")
    rule = "ip daddr 10.90.23.12 tcp dport 24100-24299 reject with tcp reset"
    run("host1", f"nft 'add table ip cut; add chain ip cut out {{ type filter hook output priority 0; {rule}; }}'")
    run("host1", f"echo late > {late}; nft delete table ip cut")
    run("host2", f"test ! -e /srv/ha-web/bricks/{volume}/late")
    assert "was read through its mount, which is slow: " in run("host2", "ha-web-backup backup")
    assert run("host2", f"ha-web-backup restic dump {latest} {late}").strip() == "late"
    run("host1", f"rm {late}; gluster volume reset {volume} cluster.self-heal-daemon")
    wait_for("healing", lambda: "through its mount" not in run("host2", "ha-web-backup backup"), 300, every=5)


@pytest.mark.step
def test_database_comes_back(site: Site) -> None:
    site.sql("DROP TABLE blog.wp_users")
    assert "has 12 tables. Nothing was restored" in site.refused("backup_restore", restore_database="blog")
    site.run("backup_restore", restore_database="blog", restore_into="aside")
    assert site.checksums(database="aside") == site.saved
    assert "What is overwritten is in the backup" in site.run(
        "backup_restore", restore_database="blog", restore_overwrite=True
    )
    assert site.checksums("host2") == site.saved
    site.editor_returns()


def test_folders_come_back(site: Site) -> None:
    files = site.files()
    site.cluster.run("host2", f"rm -r {UPLOADS}/2*; runuser -u www-data -- rm {SCANS}/private")
    link = "/srv/applications/blog/current/wp-content/uploads"
    said = site.run("backup_restore", restore_folder=link)
    assert f"{POSTS} files restored" in said
    assert site.files("host3") == files
    site.run("backups", restore_folder="scans", restore_from=re.findall(r"From the backup (\w+)", said)[0])
    site.cluster.run("client", "cmp /etc/services /srv/scans/private")


def test_another_repository_with_fewer_parts_and_the_way_back(site: Site) -> None:
    declared, listing = site.variables["ha_web_backup"], "find /vault/site -type f | sort"
    before = site.cluster.run("client", listing)
    fewer = {"databases": ["aside"], "shares": ["blog-wp-content-uploads"], "exclude": ["large"], "keep": {"last": 1}}
    site.run("site", "--tags=backup", ha_web_backup={**declared, **fewer, "repository": f"{declared['repository']}2"})
    backup_server.wait_for_first_backup(site.cluster, HOSTS)
    for host in HOSTS[:2]:
        site.cluster.run(host, "ha-web-backup backup")
    [_site, only] = site.cluster.run("host3", "ha-web-backup list").splitlines()
    assert re.search(rf"UTC  database aside \(13 tables\), share blog-\S+ \({POSTS} files\), application blog", only)
    assert "new, empty repository" not in site.run("site", "--tags=backup")
    assert site.cluster.run("client", listing) == before
    assert "database blog (13 tables)" in site.cluster.run("host3", "ha-web-backup list")


def test_whole_site_comes_back_on_bare_hosts(site: Site) -> None:
    cluster = site.cluster
    site.saved, files = site.checksums(), site.files()
    cluster.run("host2", "ha-web-backup backup")
    known = "cat /srv/applications/blog/secret /var/lib/ha-web-backup/site; readlink /srv/applications/blog/current"
    before = cluster.run("host1", known)
    for host in HOSTS:
        cluster.kill(host)
        cluster.engine.client().containers.get(cluster.container_name(host)).remove(v=True)
    Path(site.variables["ha_web_applications"][0]["source"]).unlink()
    site.variables["lab_image"] = "bare"
    del site.variables["packages_cache_valid_time"]
    playbook.output(cluster.engine, site.inventory, SHARED / "create.yml", f"--limit=localhost,{','.join(HOSTS)}")
    site.cluster = cluster = Cluster(cluster.inventory)

    began = time.monotonic()
    said = site.run("backup_restore", restore_site=True)
    print(f"The whole site was restored onto bare hosts in {time.monotonic() - began:.0f} s.")
    print(said[said.rindex("RESTORED") :])
    for host in HOSTS:
        assert (site.checksums(host), site.files(host), cluster.run(host, known)) == (site.saved, files, before)
    assert site.sql("SELECT blog.twice(COUNT(*)) > 0 FROM blog.titles; SHOW TRIGGERS FROM blog")[1][0] == "trimmed"
    site.editor_returns()
    print(f"It has {site.rows} rows and {POSTS} uploads.")
    assert "Made the backup" in cluster.run("host3", "ha-web-backup backup")


def test_copy_does_not_act_until_it_succeeds(site: Site) -> None:
    cluster, home = site.cluster, "/srv/applications/blog"
    listing, secret = "find /vault -type f | sort", cluster.run("host1", f"cat {home}/secret")
    kind = f"""cd {home}/current && php -r 'require "wp-load.php"; echo wp_get_environment_type();'"""
    site.run("backup_restore", restore_site=True, restore_as="copy", restore_overwrite=True)
    stored = cluster.run("client", listing)
    for host in HOSTS:
        assert cluster.run(host, f"cat {home}/secret") != secret
        assert cluster.run(host, f"ls /etc/ha-web-backup; {kind}") == "staging"
    assert "this cluster is a copy" in site.fails("host2", "backup")
    site.monitor.wait_until("tasks that are off", lambda seen: {one["state"] for one in seen["tasks"]} == {"off"}, 120)
    assert cluster.run("client", listing) == stored

    site.run("site", restore_as="successor")
    assert [cluster.run(host, f"cat {home}/secret; {kind}") for host in HOSTS] == [f"{secret}production"] * 3
    site.editor_returns()
    assert "Made the backup" in cluster.run("host3", "ha-web-backup backup")


def test_removal_leaves_the_repository(site: Site) -> None:
    listing = "find /vault -type f | sort"
    before = site.cluster.run("client", listing)
    del site.variables["ha_web_backup"]
    site.run("site", "--tags=backup,mariadb")
    left = shlex.join(["find", "/etc", "/usr/lib", "/usr/local", "/usr/bin", "/var/lib", "-maxdepth", "3"])
    for host in HOSTS:
        assert not site.cluster.run(host, f"{left} -name '*ha?web?backup*' -o -name restic")
    assert not site.sql("SELECT user FROM mysql.user WHERE user = 'ha_web_backup'")
    assert site.cluster.run("client", listing) == before
    site.editor_returns()
