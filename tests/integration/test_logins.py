# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The limits of logins, in nginx, Apache and PHP-FPM.

The files are the ones that tests/unit/roles/test_exposure_conf.py has the roles make of its inventory LOGINS.
"""

from __future__ import annotations

import http.client
import itertools
import json
import shutil
import ssl
import time
from contextlib import closing
from pathlib import Path

import pytest
from web_daemons import FILES, make_certificate, php_fpm, request_queue, web_servers

HOMES, RUNS = Path("/srv/applications"), Path("/srv/logins")
PROXY, EXEMPT = "127.0.0.2", "127.1.0.1"
# With ?held it says that it runs, and waits.
SCRIPT = f"""<?php
isset($_GET['held']) && file_put_contents('{RUNS}/runs', '.', FILE_APPEND);
while (isset($_GET['held']) && file_exists('{RUNS}/held')) {{ usleep(20000); }}
echo $_SERVER['SCRIPT_FILENAME'];
"""
# With a burst of 2.
LIMITED = [200, 200, 200, 429]
_NUMBERS = itertools.count(1)


@pytest.fixture(scope="module", autouse=True)
def servers():
    make_certificate()
    for name in ("usual", "off", "blog", "network", "bedrock", "routed", "raw"):
        release = HOMES / name / "current"
        (release / "web/wp").mkdir(parents=True)
        (release / ".ha-web-release").write_text(str(release))
        (release / ".ha-web-pages").touch()
        for folder, script in itertools.product(("", "web/wp"), ("index.php", "wp-login.php", "xmlrpc.php")):
            (release / folder / script).write_text(SCRIPT)
    RUNS.mkdir()
    shutil.chown(RUNS, "www-data")
    settings = json.loads((FILES / "logins-programs.json").read_text())
    with php_fpm(file="traffic-php-fpm.conf"), web_servers("logins"), request_queue(**settings["queue"]):
        yield
    for folder in (HOMES, RUNS):
        shutil.rmtree(folder)


def stranger():
    return f"127.0.1.{next(_NUMBERS)}"


def send(site, path, source, *, method="POST", tls=False, client=""):
    more = {"context": ssl._create_unverified_context()} if tls else {}
    kind = http.client.HTTPSConnection if tls else http.client.HTTPConnection
    connection = kind("127.0.0.1", timeout=60, source_address=(source, 0), **more)
    connection.request(method, path, "log=editor", {"Host": f"{site}.test", "X-Forwarded-For": client})
    return connection


def receive(connection):
    with closing(connection):
        response = connection.getresponse()
        return response.status, response.read().decode()


def statuses(site, path, source="", times=4, **more):
    source = source or stranger()
    return [receive(send(site, path, source, **more))[0] for _ in range(times)]


@pytest.mark.parametrize(
    ("site", "path"),
    [
        *itertools.product(["blog", "network", "routed", "raw"], ["/wp-login.php", "//wp-login.php?action=login"]),
        *itertools.product(["blog", "network"], ["/xmlrpc.php", "/wp-login.php/x", "/%77p-login%2Ephp"]),
        *itertools.product(["blog"], ["/./wp-login.php", "/a/../xmlrpc.php", "/account/", "/index.php/Account"]),
        *itertools.product(["network"], ["/site/wp-login.php", "/site/xmlrpc.php"]),
        *itertools.product(["bedrock"], ["/wp/wp-login.php", "/wp/xmlrpc.php"]),
    ],
)
def test_repeated_posts_are_refused(site, path):
    assert statuses(site, path) == LIMITED


@pytest.mark.parametrize("path", ["/wp-login.php/..%2Fx", "/wp-login.php/%2e%2e%2fx", "/a%2Fb/../wp-login.php"])
def test_path_that_only_apache_takes_for_the_login(path):
    assert receive(send("blog", path, stranger())) == (200, f"{HOMES}/blog/current/wp-login.php")
    assert statuses("blog", path) == LIMITED


@pytest.mark.parametrize("path", ["/wp-login.php", "/xmlrpc.php"])
def test_office_logs_in_at_once_and_a_script_is_stopped(path):
    source = stranger()
    office = [send("usual", path, source) for _ in range(60)]
    assert [receive(one)[0] for one in office] == [200] * 60
    assert 429 in statuses("usual", path, source, 30)


def test_refused_address_has_all_else():
    source = stranger()
    assert statuses("network", "/xmlrpc.php", source) == LIMITED
    assert statuses("network", "/other/xmlrpc.php", source, 1) == [429]
    assert statuses("network", "/wp-login.php", source, method="GET") == [200] * 4
    assert statuses("network", "/?next=/../wp-login.php", source) == [200] * 4
    assert statuses("network", "/wp-login.php", source) == statuses("blog", "/xmlrpc.php", source) == LIMITED


def test_exempt_or_turned_off():
    assert statuses("blog", "/xmlrpc.php", EXEMPT) == [200] * 4
    assert statuses("blog", "/xmlrpc.php", PROXY, client=EXEMPT) == [200] * 4
    assert statuses("blog", "/xmlrpc.php", client=EXEMPT) == LIMITED
    assert statuses("off", "/wp-login.php", times=70) == [200] * 70


@pytest.mark.parametrize(
    ("client", "same", "other"),
    [
        ("192.0.2.1", "::ffff:192.0.2.1", "::ffff:192.0.2.2"),
        ("2001:db8:a:a::1", "2001:db8:a:a:a0a::2", "2001:db8:a:b::1"),
    ],
)
def test_client_behind_a_proxy_counts_by_its_address_or_network(client, same, other):
    assert statuses("blog", "/wp-login.php", PROXY, client=client) == LIMITED
    assert statuses("blog", "/wp-login.php", PROXY, 1, client=same) == [429]
    assert statuses("blog", "/wp-login.php", PROXY, client=other) == LIMITED


def test_limits_of_routes_and_raw_still_hold():
    assert statuses("routed", "/xmlrpc.php", times=3) == [200, 200, 429]
    assert statuses("raw", "/wp-login.php?also=1", times=3) == [200, 200, 429]
    assert statuses("raw", "/?also=2", times=3, method="GET") == [200, 200, 429]


def test_no_way_leads_through_another_site():
    assert receive(send("blog", "http://off.test/wp-login.php", stranger())) == (
        200,
        f"{HOMES}/off/current/wp-login.php",
    )


def test_logins_of_many_addresses_wait_and_leave_workers_for_pages():
    """They are more than PHP's 16 workers."""
    runs = RUNS / "runs"
    (RUNS / "held").touch()
    try:
        logins = [send("usual", "/wp-login.php?held", stranger(), tls=number % 2) for number in range(30)]
        deadline = time.monotonic() + 30
        while not runs.exists() or len(runs.read_text()) < 4:
            assert time.monotonic() < deadline
            time.sleep(0.05)
        assert statuses("usual", "/", method="GET") == statuses("usual", "/", tls=True) == [200] * 4
        assert statuses("blog", "/wp-login.php", EXEMPT) == [200] * 4
        assert len(runs.read_text()) == 4
    finally:
        (RUNS / "held").unlink()
    assert [receive(one)[0] for one in logins] == [200] * 30
