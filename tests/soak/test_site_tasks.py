# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Tasks, workers and commands of a WordPress with HTTPS: what they are told, and a run that does not end."""

from __future__ import annotations

import copy
import json
from collections.abc import Iterator

import pytest
from lab.measure.monitor import Monitor, codes
from lab.report import wait_for
from lab.visited_site import VisitedSite

TAGS = "--tags=application,scheduler"
URL, NOTES = "https://blog.example.test", "/var/tmp/told-"
PLUGIN = f"""<?php
PHP_SAPI === 'cli' && add_action('init', fn () => file_put_contents(
    '{NOTES}' . (getenv('HA_WEB_TASK') ?: getenv('HA_WEB_WORKER') ?: getenv('WHO') ?: 'other'),
    json_encode([is_ssl(), site_url(), content_url(), $_SERVER['HTTP_HOST'], ini_get('user_agent')]) . "\\n"));
"""
POOLS = [{"name": "www", "php_admin_value": {"user_agent": "of the pool"}}]
CONSUMER = {"name": "consumer", "schedule": "*:*:0/10 Europe/Berlin", "start_within": 10, "command": "sleep 7200 &"}


def on_all(site: VisitedSite, script: str) -> list[str]:
    return [line for host in site.cluster.web for line in site.cluster.run(host, script).splitlines()]


@pytest.fixture(scope="module")
def site(public_site: VisitedSite) -> Iterator[VisitedSite]:
    before, blog = copy.deepcopy(public_site.blog), public_site.blog
    blog |= {"url": URL, "tasks": [CONSUMER], "workers": [{"name": "queue", "command": "php wp-load.php; sleep 7200"}]}
    blog["files"]["wp-content/mu-plugins/told.php"] = PLUGIN
    try:
        public_site.run("site", TAGS, php_pools=POOLS)
        yield public_site
    finally:
        blog.clear()
        blog |= before
        public_site.run("site", TAGS)
        on_all(public_site, f"systemctl stop 'ha-web-task@blog:consumer:*'; rm --force {NOTES}*")


@pytest.mark.parametrize("who", ["cron", "queue", "run"])
def test_each_has_the_scheme_and_the_settings_of_the_site(site: VisitedSite, who: str) -> None:
    if who == "run":
        site.run("run", application="blog", command="WHO=run php wp-load.php", php_pools=POOLS)
    expected = [True, URL, f"{URL}/wp-content", "blog.example.test", "of the pool"]
    wait_for(
        f"the note of {who}",
        lambda: expected in map(json.loads, on_all(site, f"cat {NOTES}{who} || true")),
        180,
        every=5,
    )


def test_monitor_tells_of_times_that_are_lost_and_its_remedy_ends_the_run(site: VisitedSite) -> None:
    [user] = site.variables["monitor_users"]
    monitor = Monitor(site.cluster, (user["name"], user["password"]))
    [finding] = monitor.wait_until(
        "lost times", lambda seen: [one for one in seen["findings"] if "blog:consumer has lost" in one["text"]], 200
    )
    host = finding["text"].removesuffix(".").rpartition(" ")[2]
    site.cluster.run(host, finding["remedy"].partition("there: ")[2])
    monitor.wait_until("the next run", lambda seen: "task_late" not in codes(seen), 120)
