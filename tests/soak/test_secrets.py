# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""renew_secrets under visitors: what was valid before is worthless after, and nothing brings it back."""

from __future__ import annotations

import json
import re
import shlex

import pytest
from lab import playbook
from lab.measure import people
from lab.measure.people import Habits, People
from lab.report import wait_for

NAME, HOME = "blog.example.test", "/srv/applications/blog"
CURL = f"curl --silent --max-time 90 --header 'Host: {NAME}'"
HOLDER = "ha-web-test-connection"
REPOSITORY = "/srv/ha-web/shared/restic"


@pytest.fixture
def site(public_site):
    return public_site


def setting(cluster, name):
    """The one value that all servers have."""
    texts = (cluster.run(host, f"cat {HOME}/current/wp-config.php") for host in cluster.web)
    [value] = {re.search(rf"'{name}', '(\w+)'", text)[1] for text in texts}
    return value


def client(cluster, password):
    return f"mariadb --host={cluster.topology['database']['vip']} --user=blog --password={password} --skip-ssl"


def accepts(cluster, password):
    said = cluster.run("host1", f"{client(cluster, password)} --execute 'SELECT 1' 2>&1 || true")
    assert said.strip().endswith("1") or "Access denied" in said, said
    return "Access denied" not in said


def is_logged_in(cluster, login):
    cookies = shlex.quote("; ".join(f"{name}={value}" for name, value in json.loads(login)[0].items()))
    url = f"http://{cluster.vip}/wp-admin/admin-ajax.php?action=rest-nonce"
    return cluster.run(cluster.client, f"{CURL} --cookie {cookies} '{url}'").strip() != "0"


def log_in(cluster):
    return cluster.python(cluster.client, people.PROGRAM, "login", cluster.vip)


def count(cluster):
    jar = "--cookie /tmp/secrets.jar --cookie-jar /tmp/secrets.jar"
    return int(cluster.run(cluster.client, f"{CURL} {jar} 'http://{cluster.vip}/count.php?in=session'"))


def visitors(cluster, **more):
    return People(
        cluster, people.first_upload(cluster, NAME), Habits(NAME, "private", {"uncached": 3, "download": 4, **more})
    )


def test_check_mode_and_refusals_change_nothing(site):
    before = setting(site.cluster, "DB_PASSWORD"), setting(site.cluster, "AUTH_KEY")
    assert "WOULD RENEW" in site.run("renew_secrets", "--check")
    assert "There is no application 'shop'" in site.refused("renew_secrets", application="shop")
    assert "and host3 cannot, or the limit" in site.refused("renew_secrets", "--limit=host1,host2")
    assert (setting(site.cluster, "DB_PASSWORD"), setting(site.cluster, "AUTH_KEY")) == before


def test_server_that_cannot_be_reached_stops_the_run(site, monkeypatch):
    monkeypatch.setitem(site.groups["web"]["hosts"]["host1"], "ansible_host", "ha-web-visits-absent")
    assert "and host1 cannot, or the limit" in site.refused("renew_secrets")


def test_renewal_fails_no_request_and_makes_all_that_leaked_worthless(site):
    cluster = site.cluster
    password, key, login = setting(cluster, "DB_PASSWORD"), setting(cluster, "AUTH_KEY"), log_in(cluster)
    assert (is_logged_in(cluster, login), accepts(cluster, password)) == (True, True)
    assert count(cluster) + 1 == count(cluster)
    sleeps = f"{client(cluster, password)} --execute 'SELECT SLEEP(900)'"
    cluster.run("host2", f"systemd-run --collect --unit={HOLDER} {sleeps}")
    with visitors(cluster) as users:
        said = site.run("renew_secrets", "-v", grace=20)
    print(f"{len(users.requests)} requests", said[said.index("RENEWED") :])
    assert users.failed() == []
    new = setting(cluster, "DB_PASSWORD"), setting(cluster, "AUTH_KEY")
    assert not [one for one in (password, key, *new) if one in said]
    assert (accepts(cluster, password), accepts(cluster, new[0])) == (False, True)
    assert cluster.run("host2", f"systemctl is-active {HOLDER} || true").strip() == "inactive"
    assert (is_logged_in(cluster, login), is_logged_in(cluster, log_in(cluster)), count(cluster)) == (False, True, 1)
    for host in cluster.web:
        former = json.loads(cluster.run(host, f"cat {HOME}/former-secrets.json"))
        assert former[0]["values"]["AUTH_KEY"] == key != new[1]

    def last_run():
        return cluster.run("host1", "mariadb --execute 'SELECT last_started, last_problem FROM ha_web_scheduler.tasks'")

    before = last_run()
    wait_for("a run of cron", lambda: last_run() != before and last_run().endswith("\t\n"), 180)


def test_run_that_is_killed_leaves_the_site_serving_and_is_finished_by_the_next(site):
    cluster = site.cluster
    first = setting(cluster, "DB_PASSWORD")
    with visitors(cluster) as users:
        task = "Read the application's secret, or generate it"
        with playbook.held(task, cluster.engine, site.inventory, "lvs.ha_web.renew_secrets"):
            pass
        site.run("site", "--tags=application,mariadb")
        second = setting(cluster, "DB_PASSWORD")
        assert (second != first, accepts(cluster, first), accepts(cluster, second)) == (True, True, True)
        site.run("renew_secrets", application="blog")
    assert users.failed() == []
    assert (accepts(cluster, first), accepts(cluster, second)) == (False, False)


def test_server_with_former_secrets_gets_the_new_ones_and_spreads_none(site):
    cluster = site.cluster
    before = setting(cluster, "DB_PASSWORD"), setting(cluster, "AUTH_KEY")
    former = json.loads(cluster.run("host1", f"cat {HOME}/former-secrets.json"))[-1]["secret"]
    cluster.run(
        "host1", f"echo {former} >{HOME}/secret; rm {HOME}/former-secrets.json /etc/ha-web-database/renewals.json"
    )
    site.run("site", "--tags=application,mariadb")
    assert (setting(cluster, "DB_PASSWORD"), setting(cluster, "AUTH_KEY")) == before
    assert accepts(cluster, before[0])
    kept = f"cat {HOME}/secret {HOME}/former-secrets.json /etc/ha-web-database/renewals.json | sha256sum"
    assert len({cluster.run(host, kept) for host in cluster.web}) == 1


@pytest.fixture
def further_clients(site):
    """Backups and a worker."""
    tags = "--tags=mariadb,php,scheduler,backup"
    backups = {"repository": REPOSITORY, "password": "of the lab's repository"}
    site.variables["ha_web_backup"] = backups
    site.blog["workers"] = [{"name": "idle", "command": """php -r 'require "wp-load.php"; sleep(3600);'"""}]
    try:
        site.run("site", tags)
        yield
    finally:
        del site.variables["ha_web_backup"], site.blog["workers"]
        site.run("site", tags)
        site.cluster.run("host1", f"rm -rf {REPOSITORY}")


@pytest.mark.usefixtures("further_clients")
def test_sessions_in_the_database_backups_and_workers_go_on(site):
    def passwords():
        files = "/etc/ha-web-php-sessions/pool-app-blog.json /etc/ha-web-backup/settings.json"
        return set(re.findall(r'"([0-9a-f]{32})"', cluster.run("host2", f"cat {files}")))

    def worker():
        return cluster.run("host1", "pgrep --full '^php -r require' || true").strip()

    cluster = site.cluster
    assert count(cluster) + 1 == count(cluster)
    before, process = passwords(), wait_for("the worker", worker, 60)
    with visitors(cluster, session=2) as users:
        site.run("renew_secrets", grace=10)
    assert users.failed() == []
    assert (len(before), before & passwords(), count(cluster), count(cluster)) == (3, set(), 1, 2)
    wait_for("a new worker", lambda: worker() not in ("", process), 60)
    assert "Made the backup" in cluster.run("host2", "ha-web-backup backup")
