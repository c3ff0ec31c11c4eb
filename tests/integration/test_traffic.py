# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Uploads, the page cache and the queue, in nginx, Apache and PHP-FPM.

The files are the ones that tests/unit/roles/test_exposure_conf.py has the roles make of its inventory TRAFFIC.
"""

from __future__ import annotations

import http.client
import json
import os
import shutil
import ssl
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from pathlib import Path
from typing import NamedTuple

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs.layout import local_copy
from web_daemons import FILES, daemon, make_certificate, php_fpm, request_queue, web_servers

SHARE, HOMES = Path("/srv/traffic"), Path("/srv/applications")
LINK = Path(local_copy(str(SHARE)))
SETTINGS = json.loads((FILES / "traffic-programs.json").read_text())
LOCK = SETTINGS["cache_lock"][0]
FRIEND, STRANGER = "127.0.0.2", "127.0.0.3"
# It counts its runs, and waits for as long as a file says so.
PAGE = """<?php
$name = '/srv/traffic/runs/' . basename(strtok($_SERVER['REQUEST_URI'], '?'));
file_put_contents($name, '.', FILE_APPEND);
while (file_exists("$name.held")) { usleep(50000); }
isset($_GET['header']) && header($_GET['header']);
str_ends_with($name, 'moved') && header('Location: http://blog.test/new');
file_exists("$name.broken") && http_response_code(500);
isset($_SERVER['HTTP_IF_NONE_MATCH']) && http_response_code(304);
echo $_SERVER['REQUEST_METHOD'] === 'POST'
    ? "$_SERVER[REMOTE_ADDR] $_SERVER[REQUEST_SCHEME] " . strlen(file_get_contents('php://input'))
    : trim("$_SERVER[REQUEST_URI] " . ($_SERVER['HTTP_COOKIE'] ?? ''));
"""


class Answer(NamedTuple):
    status: int
    # Empty where nginx has read the brick, or Apache was asked without a cache.
    cache: str
    text: str


@pytest.fixture(scope="module", autouse=True)
def servers():
    make_certificate()
    for name in ("blog", "routed", "raw", "nfs"):
        release = HOMES / name / "current"
        for path, text in {"index.php": PAGE, ".ha-web-release": str(release), ".ha-web-pages": ""}.items():
            put(release / path, text)
        put(release / ".htaccess", "# Of the release")
        (release / "content").mkdir()
        (release / "content/up").symlink_to(SHARE)
    (SHARE / "runs").mkdir(parents=True)
    shutil.chown(SHARE / "runs", "www-data")
    for folder in (LINK.parent, Path(LOCK).parent):
        folder.mkdir(exist_ok=True)
    with (
        php_fpm(file="traffic-php-fpm.conf"),
        web_servers("traffic"),
        request_queue(**SETTINGS["queue"]),
        daemon(f"umask 0; exec python3 -m ha_web cache-lock {' '.join(SETTINGS['cache_lock'])}", LOCK),
    ):
        yield
    for folder in (SHARE, HOMES, LINK.parent):
        shutil.rmtree(folder)


@pytest.fixture
def brick():
    LINK.symlink_to(SHARE)
    yield
    LINK.unlink()


@pytest.fixture
def folder():
    """A new one in the share, and its URL."""
    name = os.urandom(4).hex()
    return SHARE / name, f"/content/up/{name}"


def put(file, text):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)


def send(site, path, *, source=STRANGER, body=None, tls=False, **headers):
    more = {"context": ssl._create_unverified_context()} if tls else {}
    kind = http.client.HTTPSConnection if tls else http.client.HTTPConnection
    connection = kind("127.0.0.1", timeout=60, source_address=(source, 0), **more)
    connection.request("POST" if body else "GET", path, body, {"Host": f"{site}.test", **headers})
    return connection


def receive(connection):
    with closing(connection):
        response = connection.getresponse()
        text = response.getheader("Location", response.read().decode())
        return Answer(response.status, response.getheader("X-Cache", ""), text)


def ask(site, path, **more):
    return receive(send(site, path, **more))


def until(condition, seconds=30):
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def runs(name):
    file = SHARE / "runs" / name
    return len(file.read_text()) if file.exists() else 0


def connections(socket):
    return subprocess.check_output(["ss", "--no-header", "--unix", "src", socket], text=True).count("\n")


@contextmanager
def marked(name):
    (SHARE / "runs" / name).touch()
    try:
        yield
    finally:
        (SHARE / "runs" / name).unlink()


# Uploads from the brick


@pytest.mark.parametrize("site", ["blog", "routed"])
def test_brick_is_read_while_it_is_linked_and_has_the_file(folder, site):
    there, url = folder
    for name in ("a/Grüße 1%.JPG", "new.jpg", "film.mp4"):
        put(there / name, "mount")
    for name in ("a/Grüße 1%.JPG", "film.mp4"):
        put(there / "brick" / there.name / name, "brick")
    names = ("a/Gr%C3%BC%C3%9Fe%201%25.JPG?ver=1", "new.jpg", "film.mp4")
    assert [ask(site, f"{url}/{name}").text for name in names] == ["mount"] * 3
    LINK.symlink_to(there / "brick")
    try:
        assert [ask(site, f"{url}/{name}").text for name in names] == ["brick", "mount", "brick"]
        assert ask(site, f"{url}/film.mp4", Range="bytes=1-2") == (206, "", "ri")
        assert ask(site, f"{url}/nothing.jpg").text == f"{url}/nothing.jpg"
    finally:
        LINK.unlink()


@pytest.mark.parametrize(
    "name", ["private/a.jpg", ".glusterfs/a.jpg", "a/.b.jpg", "backup.zip", "x.php/a.jpg", "wp-snapshots/a.png"]
)
def test_what_apache_refuses_is_not_read_from_the_brick(brick, name):
    put(SHARE / name, "a secret")
    assert {ask(site, f"/content/{up}/{name}").status for site in ("blog", "routed") for up in ("up", "%75p/")} == {403}


def test_links_and_drawings_are_left_to_apache(brick, folder):
    there, url = folder
    put(there / "a.svg", "<svg/>")
    (there / "link.jpg").symlink_to("a.svg")
    assert ask("blog", f"{url}/link.jpg").cache == "MISS"
    until(lambda: ask("blog", f"{url}/a.svg").cache == "HIT")
    with closing(send("blog", f"{url}/a.svg")) as connection:
        assert connection.getresponse().getheader("Content-Security-Policy") == "sandbox"


def test_rewritten_request_gets_the_new_file(brick):
    for file in (SHARE / "instead.png", SHARE / "replaced.png", HOMES / "blog/current/replaced.php"):
        put(file, file.name)
    assert {ask("blog", path).text for path in ("/content/up/replaced.png", "/replaced.php")} == {"instead.png"}


def test_rules_of_the_virtual_host_hold(brick, folder):
    there, url = folder
    put(there / "a.png", "a secret")
    assert [ask("raw", f"{url}/a.png", source=one).status for one in [FRIEND] * 5 + [STRANGER]] == [200] * 5 + [403]


# And from the cache

RULES = [
    f"Require ip {FRIEND}",
    f"<RequireAll>\r\nRequire all granted\r\n\trequire not ip {STRANGER}\r\n</RequireAll>",
    f"<Files *.jpg>\nDeny from {STRANGER}\n</Files>",
    f"Order allow,deny\nAllow from \\\n{FRIEND}",
]


@pytest.mark.parametrize("site", ["blog", "nfs"])
@pytest.mark.parametrize("place", ["a/b/c/d", "a", ".", "release"])
def test_protected_file_is_given_to_no_stranger(brick, folder, site, place):
    there, url = folder
    put(there / "a/b/c/d/e.jpg", "a secret")
    htaccess = (HOMES / site / "current/content" if place == "release" else there / place) / ".htaccess"
    try:
        for rules in RULES:
            put(htaccess, rules)
            statuses = [ask(site, f"{url}/a/b/c/d/e.jpg", source=one).status for one in [FRIEND] * 4 + [STRANGER]]
            assert statuses == [200] * 4 + [403], rules
    finally:
        htaccess.unlink()


def test_changes_end_a_cached_copy(folder):
    """A friend keeps asking, and PHP answers 304 for the deleted file: neither may renew a copy."""
    there, url = folder
    put(there / ".htaccess", "<Files *.php>\nRequire all denied\nDeny from all\n</Files>\n# Require ip 192.0.2.1")
    names = ("changed.jpg", "deleted.jpg", "in/protected.jpg")
    for name in names:
        put(there / name, "old")
    until(lambda: [ask("nfs", f"{url}/{name}").cache for name in names] == ["HIT"] * 3)
    put(there / "changed.jpg", "new")
    (there / "deleted.jpg").unlink()
    put(there / "in/.htaccess", RULES[0])
    until(lambda: ask("nfs", f"{url}/changed.jpg").text == "new")
    for name in names[1:]:
        until(lambda: ask("nfs", f"{url}/{name}", source=FRIEND).cache != "HIT")  # noqa: B023
    for _one in range(3):
        assert ask("nfs", f"{url}/in/protected.jpg", source=FRIEND).text == "old"
        assert ask("nfs", f"{url}/in/protected.jpg").status == 403
        assert ask("nfs", f"{url}/deleted.jpg").cache != "HIT"


def test_missing_large_and_partial_files_are_not_cached(folder):
    there, url = folder
    assert {ask("nfs", f"{url}/a.jpg").cache for _one in range(4)} == {"MISS"}
    put(there / "a.jpg", "x" * 10**7)
    assert {(one.cache, len(one.text)) for one in (ask("nfs", f"{url}/a.jpg") for _one in "abc")} == {("MISS", 10**7)}
    assert ask("nfs", f"{url}/a.jpg", Range="bytes=5-6") == (206, "", "xx")


# Pages


def test_tracking_neither_bypasses_nor_splits_nor_reaches_a_stored_page():
    cookies = "sbjs_session=1; currency=USD; __cf_bm=2; own_x=3; cookieyes-consent=4"
    assert ask("blog", "/a?utm_source=x&utm_id&p=1&fbclid=y&q=%26&ref=z", Cookie=cookies) == (
        *(200, "MISS"),
        "/a?p=1&q=%26 currency=USD",
    )
    assert ask("blog", "/a?p=1&q=%26&gclid=1", Cookie="currency=USD; unknown=1").cache == "HIT"
    assert ask("blog", "/gr%C3%BC%C3%9Fe/?fbclid=1", Cookie="_ga=1") == (200, "MISS", "/gr%C3%BC%C3%9Fe/")
    assert ask("blog", "/gr%C3%BC%C3%9Fe/").cache == "HIT"


@pytest.mark.parametrize(
    "path", ["/b?xutm_a=1", "/b?refs=1", "/b?a=utm_x", "/b%2Fc?ref=1", "/x/../b?ref=1", "//b?ref=1"]
)
def test_other_requests_reach_php_as_they_are(path):
    assert ask("blog", path) == (200, "MISS", path)


@pytest.mark.parametrize("cookies", ["login=1; _ga=2", "unknown=1; _ga=2", "_ga=2; nameless"])
def test_page_that_is_not_stored_gets_all(cookies):
    assert ask("blog", "/c?utm_source=x", Cookie=cookies).text == f"/c?utm_source=x {cookies}"


def test_redirect_keeps_the_campaign():
    assert ask("blog", "/moved?utm_source=a%20b").text == "http://blog.test/new?utm_source=a%20b"
    assert ask("blog", "/moved").text == "http://blog.test/new"


def test_many_visitors_of_a_cold_or_expired_page_cause_one_request():
    for _state in ("cold", "expired"):
        until(lambda: ask("routed", "/cold", Cookie="unknown=1").cache != "HIT")
        before = runs("cold")
        with marked("cold.held"):
            visitors = [send("routed", f"/cold?fbclid={number}") for number in range(20)]
            until(lambda: connections(LOCK) == 19)
        assert {receive(one).text for one in visitors} == {"/cold"}
        assert runs("cold") == before + 1


def test_another_visitor_fetches_the_page_if_the_first_leaves():
    with marked("left.held"):
        first = send("blog", "/left")
        until(lambda: runs("left"))
        others = [send("blog", "/left") for _one in range(5)]
        until(lambda: connections(LOCK) == 5)
        first.close()
    assert {receive(one).text for one in others} == {"/left"}
    assert runs("left") <= 2


@pytest.mark.parametrize("header", ["X-Accel-Expires:0", "Set-Cookie:a", "Cache-Control:private", "Content-Type:a/b"])
def test_visitors_of_a_page_that_is_not_stored_do_not_wait_for_each_other(header):
    name = header.partition(":")[0]
    path = f"/{name}?header={header}"
    assert [ask("blog", path).cache for _one in "ab"] == ["MISS"] * 2
    with marked(f"{name}.held"):
        visitors = [send("blog", path) for _one in "abc"]
        # A waiter is let go after 10 s.
        until(lambda: runs(name) == 5, 9)
    assert [receive(one).cache for one in visitors] == ["MISS"] * 3


def test_pages_are_served_and_kept_for_outages_without_the_lock_too():
    assert ask("routed", "/kept").cache == "MISS"
    with marked("kept.broken"):
        until(lambda: ask("routed", "/kept") == (200, "STALE", "/kept"))
    os.rename(LOCK, f"{LOCK}.away")
    try:
        assert [ask("routed", "/kept")[:2] for _one in "ab"] == [(200, "EXPIRED"), (200, "HIT")]
    finally:
        os.rename(f"{LOCK}.away", LOCK)


# The queue


def test_overload_waits_while_health_and_files_are_answered(folder):
    """Apache has 20 workers. Those who leave meanwhile cost PHP nothing."""
    there, url = folder
    put(there / "a.txt", "a file")
    queue = SETTINGS["queue"]["sockets"][0]
    with marked("busy.held"):
        visitors = [send("blog", "/busy", body=b"x" * 300000, tls=bool(number % 2)) for number in range(40)]
        until(lambda: connections(queue) == 36)
        with closing(send("blog", "/abandoned", body=b"x")):
            until(lambda: connections(queue) == 37)
        with ThreadPoolExecutor(20) as gallery:
            assert set(gallery.map(lambda _one: ask("blog", f"{url}/a.txt", tls=True).text, range(40))) == {"a file"}
        assert ask("blog", "/health").text == "ok"
    assert [receive(one).text for one in visitors] == [f"{STRANGER} http 300000", f"{STRANGER} https 300000"] * 20
    until(lambda: not connections(queue))
    assert (runs("busy"), runs("abandoned")) == (40, 0)
