# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A serving 0.6.0 with two applications gets safe defaults by one run; then ordinary accidents happen to it."""

from __future__ import annotations

import re
import shlex
from contextlib import contextmanager

import pytest
from lab import dashboard_packages
from lab.dashboard import CLIENT_ADDRESS
from lab.dashboard_updates import UpdateServer
from lab.faults.hosts import wait_until_whole
from lab.measure import people, status
from lab.measure.database import Database
from lab.measure.people import UPLOADS, Habits, People
from lab.measure.storage import Storage
from lab.report import LabError, wait_for
from lab.settings import IN_NODES
from lab.tools import applications
from lab.visited_site import MOUNT, VisitedSite

BLOG, SHOP = "blog.example.test", "shop.example.test"
HABITS = Habits(BLOG, "private", {"download": 4, "session": 2, "post": 60, "upload": 60})
SUBSCRIBERS = """CREATE TABLE blog.wp_subscribers (id INT AUTO_INCREMENT PRIMARY KEY, email TEXT) ENGINE=MyISAM;
    INSERT INTO blog.wp_subscribers (email) VALUES ('first@example.test'), ('second@example.test')"""
# As a plugin's converter: it takes memory beside memory_limit.
GREEDY = "<?php exec('php hoard.php', $lines, $code); http_response_code($code ? 500 : 200);"
HOARD = "<?php ini_set('memory_limit', '-1'); for (;;) { $all[] = str_repeat('x', 1 << 24); }"
CACHE = "<?php echo apcu_store('secret', 1) ? 'open' : 'closed';"
PHOTO = """php -d memory_limit=1G -r '$photo = imagecreatetruecolor(8000, 6000);
    imagefilledellipse($photo, 4000, 3000, 5000, 4000, 0x3366cc); imagejpeg($photo, "/root/photo.jpg");'"""
SESSIONS = "/etc/ha-web-php-sessions"
QUARANTINE = "/etc/ha-web/quarantine.json"
KILLED = "cat /sys/fs/cgroup/system.slice/{}.service/memory.events"


@contextmanager
def former_release(shop, **variables):
    made = VisitedSite("defaults")
    del made.groups["outside"]["hosts"]["plain"], made.blog["sessions"]
    made.variables |= {"ha_web_firewall": False, **variables}
    pages = {"index": "shop", "count": (IN_NODES / "count.php").read_text(), "greedy": GREEDY, "hoard": HOARD}
    for name, text in pages.items():
        (shop / f"{name}.php").write_text(text)
    made.blog["files"]["cache.php"] = CACHE
    made.variables["ha_web_applications"].append(
        {"name": "shop", "source": str(shop), "server_names": [SHOP], "extensions": ["apcu"]}
    )
    with made.nodes():
        made.deploy("0.6.0")
        wait_until_whole(made.cluster)
        yield made


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with former_release(tmp_path_factory.mktemp("shop")) as made:
        yield made


def ask(cluster, name, path, host="", options=""):
    """Return the status and the page."""
    url = f"http://{cluster.address(host) if host else cluster.vip}{path}"
    said = cluster.run(cluster.client, f"curl -s -m 100 -H 'Host: {name}' -w '%{{http_code}}' {options} '{url}'; true")
    return int(said[-3:]), said[:-3]


def count(cluster, name, session, host=""):
    return ask(cluster, name, "/count.php?in=session", host, f"--cookie PHPSESSID={session}")[1]


def new_session(cluster, name):
    return re.search(r"PHPSESSID=(\w+)", ask(cluster, name, "/count.php?in=session", options="--include")[1])[1]


def subscribers(cluster):
    database, read = Database(cluster), "SET wsrep_sync_wait = 1; SELECT COUNT(*) FROM blog.wp_subscribers"
    return sorted(int(database.sql(member, read)[0][0]) for member in database.members)


def succeeds(cluster, user, command):
    return (
        cluster.run("host1", f"cd /; runuser -u {user} -- sh -c {shlex.quote(command)} >/dev/null 2>&1; echo $?")
        == "0\n"
    )


def upgrade_without_a_failed_request_or_a_loss(site):
    cluster, database, storage = site.cluster, Database(site.cluster), Storage(site.cluster)
    database.sql(database.holders()[0], SUBSCRIBERS)
    session = new_session(cluster, SHOP)
    assert (subscribers(cluster), count(cluster, BLOG, new_session(cluster, SHOP))) == ([0, 0, 2], "2")
    with People(cluster, people.first_upload(cluster, BLOG), HABITS) as users:
        site.run()
    print(f"{len(users.requests)} requests, the longest {max(one.end - one.at for one in users.requests):.1f} s")
    # systemd hides a daemon's crash by restarting it.
    assert [cluster.run(host, "journalctl --quiet --grep '^Traceback'; true") for host in cluster.web] == [""] * 3
    storage.wait_until_whole()
    assert users.failed() + users.losses({host: storage.digests(host, UPLOADS) for host in storage.hosts}, ()) == []
    assert subscribers(cluster) == [2, 2, 2]
    assert [count(cluster, SHOP, session, host) for host in cluster.web] == ["2", "3", "4"]
    status.wait_until(cluster, "host1", "no fault", lambda seen: not seen["faults"])
    assert "No finding." in site.run("audit")


# Before the fixture `site`, whose nodes have the same names.
def test_upgrade_keeps_sessions_that_were_in_the_database(tmp_path):
    with former_release(tmp_path, php_sessions={"store": "database"}) as made:
        upgrade_without_a_failed_request_or_a_loss(made)


@pytest.mark.step
def test_upgrade_fails_no_request_and_loses_nothing(site):
    upgrade_without_a_failed_request_or_a_loss(site)


def test_sessions_are_on_every_host_and_of_one_application(site):
    cluster = site.cluster
    for own, other in ((BLOG, SHOP), (SHOP, BLOG)):
        session = new_session(cluster, own)
        assert [count(cluster, own, session, host) for host in cluster.web] == ["2", "3", "4"]
        assert count(cluster, other, session) == "1"
    assert ask(cluster, BLOG, "/cache.php") == (200, "closed")


def test_nothing_on_a_host_shows_an_application_to_another(site):
    cluster = site.cluster
    own, other = map(cluster.address, ("host1", "host2"))
    metrics = [f"{own}:9100/metrics", f"{other}:9100/metrics", f"{own}:9117/metrics", f"{own}:9145/output"]
    commands = [
        *(f"ls {path}" for path in ("/srv/applications/blog/current/", MOUNT, "/srv/ha-web/shared/sessions/app-blog")),
        *(f"cat {path}" for path in ("/run/ha-web-scheduler/output", "/var/log/nginx/access.log")),
        *(f"curl -fsm 20 {url}" for url in (*metrics, "127.0.0.1:9090/-/ready")),
    ]
    assert [one for one in commands if not succeeds(cluster, "root", one)] == []
    # Apache is www-data, and reads these by a group that no other process of that user has.
    assert [
        (user, one) for user in ("app-shop", "www-data", "nobody") for one in commands if succeeds(cluster, user, one)
    ] == []
    assert cluster.run(cluster.client, f"curl -fsm 3 {metrics[0]}; true") == ""


def test_a_share_with_the_wrong_owner_is_a_finding_and_is_repaired(site):
    cluster, paid = site.cluster, f"{MOUNT}/paid/book.pdf"
    cluster.run("host1", f"mkdir -p {MOUNT}/paid && echo paid >{paid} && chown -R www-data: {MOUNT}")
    status.wait_until(cluster, "host1", "the finding", lambda seen: "belongs to another user" in str(seen["faults"]))
    assert "belongs to another user than that of blog" in site.refused("audit")
    site.run()
    assert [succeeds(cluster, user, f"cat {paid}") for user in ("app-blog", "www-data")] == [True, False]
    assert ask(cluster, BLOG, "/wp-content/uploads/paid/book.pdf") == (200, "paid\n")


def test_broken_settings_of_the_quarantine_are_repaired(site):
    cluster, outdate = site.cluster, "echo >>/etc/systemd/system/ha-web-quarantine.service"
    cluster.run("host1", outdate)
    cluster.run("host2", f"{outdate}; echo [ >{QUARANTINE}")
    cluster.run("host3", f"systemctl stop ha-web-quarantine; rm {QUARANTINE}")
    for options in (["--check"], []):
        said = site.run("site", "--tags=quarantine", *options)
        early = said.partition("Restart the quarantine service if")[2].partition("PLAY [")[0]
        assert re.findall(r"changed: \[(\w+)", early) == ["host1"]
    wait_until_whole(cluster)
    assert "No finding." in site.run("audit")


def test_a_security_release_goes_live_by_itself_and_deploy_keeps_it(site, tmp_path):
    cluster, version = site.cluster, "6.1.90"
    release = dashboard_packages.core(applications.unpacked("wordpress", tmp_path), version)
    read = f"grep --count \"'{version}'\" /srv/applications/blog/current/wp-includes/version.php; true"

    def is_live():
        return {cluster.run(host, read) for host in cluster.web} == {"1\n"}

    with People(cluster, people.first_upload(cluster, BLOG), HABITS) as users:
        UpdateServer(cluster, CLIENT_ADDRESS).play_wordpress_org("blog", release)
        status.wait_until(cluster, "host1", "the offer", lambda seen: seen["wordpress"]["blog"]["pending"])
        wait_for("the release", is_live, 600, every=5)
    assert users.failed() == []
    assert version in site.run("deploy")
    assert is_live()
    status.wait_until(cluster, "host1", "nothing pending", lambda seen: not seen["wordpress"]["blog"]["pending"])


def test_new_secrets_end_all_sessions_without_a_reload_of_php(site):
    def reloads():
        return [cluster.run(host, "grep --count Reloading /var/log/php*-fpm.log") for host in cluster.web]

    cluster = site.cluster
    session, before = new_session(cluster, SHOP), reloads()
    site.run("renew_secrets", grace=10)
    assert [count(cluster, SHOP, session, host) for host in cluster.web] == ["1", "1", "1"]
    assert reloads() == before


def test_a_pool_that_cannot_read_the_secrets_of_its_sessions_serves_and_says_so(site):
    cluster, file = site.cluster, f"{SESSIONS}/pool-app-shop.json"
    session = new_session(cluster, SHOP)
    cluster.run("host1", f"chgrp root {file}")
    assert ask(cluster, SHOP, "/", "host1") == (200, "shop")
    assert count(cluster, SHOP, session, "host1") != "2"
    assert cluster.run("host1", "grep -rl 'cannot read the pool.s JSON file' /var/log/apache2 /var/log/nginx; true")
    site.run("site", "--tags=php")
    assert count(cluster, SHOP, session, "host1") == "2"


@pytest.mark.parametrize("page", ["greedy", "hoard"])
def test_a_request_that_runs_out_of_memory_fails_alone(site, page):
    cluster = site.cluster
    for host in cluster.web:
        assert ask(cluster, SHOP, f"/{page}.php", host)[0] >= 500
        assert ask(cluster, SHOP, "/", host) == (200, "shop")
        assert "oom_kill 0" not in cluster.run(host, KILLED.format("php*-fpm"))
        assert "oom_kill 0" in cluster.run(host, KILLED.format("mariadb"))


@pytest.mark.parametrize("host", ["host1", "host2"], ids=["debian_12", "debian_13"])
def test_a_photo_of_48_megapixels_works_or_fails_alone_and_leaves_nothing(site, host):
    """In the embedded engine it can take longer than a request may."""
    cluster, left = site.cluster, "find /var/lib/php/ha-web-tmp -name 'magick-*'"
    cluster.run(cluster.client, PHOTO)
    before = cluster.run(host, f"{KILLED.format('php*-fpm')} | grep 'oom_kill '")
    try:
        print(cluster.python(cluster.client, people.PROGRAM, "photo", cluster.address(host), "/root/photo.jpg"))
    except LabError:
        wait_for("its end", lambda: cluster.run(host, "grep 'v2/media.*timed out' /var/log/php*-fpm.log; true"), 60)
    assert cluster.run(host, f"{KILLED.format('php*-fpm')} | grep 'oom_kill '") == before
    assert [ask(cluster, name, "/", host)[0] for name in (BLOG, SHOP)] == [200, 200]
    status.wait_until(cluster, "host1", "no fault", lambda seen: not seen["faults"])
    cluster.run(host, f"{left} -exec touch --date=-6min {{}} +; systemctl start ha-web-php-pictures")
    assert cluster.run(host, f"systemctl is-active ha-web-php-pictures.timer; {left}") == "active\n"


@pytest.mark.parametrize("unit", ["php*-fpm", "apache2", "nginx"])
def test_daemons_that_are_killed_on_all_hosts_come_back(site, unit):
    cluster = site.cluster
    for host in cluster.web:
        cluster.run(host, f"systemctl kill --signal=KILL '{unit}.service'")
    wait_for("the pages", lambda: all(ask(cluster, SHOP, "/", host) == (200, "shop") for host in cluster.web), 60)


def test_a_restart_loop_is_a_fault_and_fails_site(site):
    cluster, folder = site.cluster, "/run/systemd/system/ha-web-sites.service.d"
    broken = r"[Service]\nExecStart=\nExecStart=/bin/sleep 2\n"
    cluster.run("host3", f"mkdir -p {folder}; printf '{broken}' >{folder}/broken.conf; systemctl daemon-reload")
    try:
        cluster.run("host3", "systemctl restart ha-web-sites")
        # The exporter counts restarts once a minute.
        status.wait_until(cluster, "host1", "the loop", lambda seen: "unit_restarting" in str(seen["faults"]), 120)
        assert "ha-web-sites ends and is started again" in site.refused("site", "--tags=status")
    finally:
        cluster.run("host3", f"rm -r {folder}; systemctl daemon-reload")
    site.run("site", "--tags=status")


def test_logs_are_held_to_their_size(site):
    logs = "/var/log/nginx/flood.log /srv/applications/blog/local/wp-content/wflogs/debug.log"
    site.cluster.run("host2", f"truncate --size=1100M {logs}; chown app-blog {logs}")
    sizes = f"stat --format=%s {logs}"
    wait_for("the cut", lambda: max(map(int, site.cluster.run("host2", sizes).split())) <= 2**28, 120, every=2)
    site.cluster.run("host2", f"rm {logs}")
