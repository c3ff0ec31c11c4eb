# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What real sites need of nginx, Apache and PHP-FPM: patterns, rewrites, downloads, streams and types.

The files are the ones that tests/unit/roles/test_exposure_conf.py has the roles make of its inventory SITES.
"""

from __future__ import annotations

import http.client
import os
import shutil
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import NamedTuple

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs.layout import local_copy
from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import share_away
from web_daemons import FILES, daemon, php_fpm, web_servers

SHARE, HOMES = Path("/srv/sites"), Path("/srv/applications")
BRICK = Path(local_copy(str(SHARE)))
LOCK = ["/run/ha-web-cache-lock/ask.sock", "/run/ha-web-cache-lock/log.sock"]
FRIEND, STRANGER = "127.0.0.2", "127.0.0.3"
PAGE = '<?php echo trim(urldecode("$_SERVER[SCRIPT_NAME] $_SERVER[REQUEST_URI] " . http_build_query($_GET)));'
SCRIPTS = ("index", "item", "cart", "login", "admin/index", "admin/friends", "guarded/index", "views/a.blade")
STATIC = (
    *("lib/a.css", "lib/a b%20ü?.css", "lib/secret/a.css", "lib/friends.css", "replaced.css", "a.yml.css"),
    *("a.yml", "lib/in/B.YML", "lib/node_modules/a/b.js"),
)
RELEASE = {
    **{f"{name}.php": PAGE for name in SCRIPTS},
    **dict.fromkeys(STATIC, "a file"),
    ".ha-web-pages": "",
    "guarded/.htaccess": f"Require ip {FRIEND}",
    "opcache.php": """<?php
set_error_handler(fn ($level, $text) => throw new ErrorException($text));
echo opcache_invalidate(__FILE__, true) ? 'forgotten' : 'kept';
""",
}
UPLOADS = {
    **dict.fromkeys(["a.png", "paid/a.png", "in/my-ID.png", "a.yml", "cache/a.html", "guarded/a.png"], "an upload"),
    "x.php": PAGE,
    "guarded/.htaccess": "RewriteEngine On\nRewriteRule . - [F]",
}


class Answer(NamedTuple):
    status: int
    # Of a redirect its target.
    text: str
    headers: http.client.HTTPMessage


def put(file, text):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)


@pytest.fixture(scope="module", autouse=True, params=["sites", "sites-overriding"])
def servers(request, tmp_path_factory):
    for name in ("net", "plain"):
        release = HOMES / name / "releases/1"
        for path, text in {**RELEASE, ".ha-web-release": str(release)}.items():
            put(release / path, text)
        (HOMES / name / "current").symlink_to(release)
    (HOMES / "net/current/up").symlink_to(SHARE)
    for path, text in UPLOADS.items():
        put(SHARE / path, text)
        shutil.chown(SHARE / path, "www-data")
    for folder in (BRICK.parent, Path(LOCK[0]).parent):
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
    BRICK.symlink_to(SHARE)
    settings = tmp_path_factory.mktemp("php") / "php.ini"
    # As the role eaccelerator has it.
    settings.write_text("opcache.restrict_api = /nowhere\n" + (FILES / "sites-settings.ini").read_text())
    with (
        php_fpm(f"-c {settings}", "traffic-php-fpm.conf"),
        web_servers(request.param),
        daemon(f"umask 0; exec python3 -m ha_web cache-lock {' '.join(LOCK)}", LOCK[0]),
    ):
        yield request.param
    for folder in (SHARE, HOMES, BRICK.parent, Path(LOCK[0]).parent, "/var/cache/ha-web-nginx"):
        shutil.rmtree(folder)


@contextmanager
def asked(path, site="net", source=STRANGER, timeout=30, **headers):
    with closing(http.client.HTTPConnection("127.0.0.1", timeout=timeout, source_address=(source, 0))) as connection:
        connection.request("GET", path, headers={"Host": f"{site}.test", **headers})
        with connection.getresponse() as response:
            yield response


def ask(path, site="net", **more):
    with asked(path, site, **more) as response:
        return Answer(response.status, response.getheader("Location", response.read().decode()), response.headers)


@pytest.mark.parametrize("site", ["net", "plain"])
@pytest.mark.parametrize(
    "path",
    [
        *("/a.yml", "/a.yml?x", "/a%2Ey%6Dl", "//lib/../a.yml", "/a.yml/", "/a.yml/a.css", "/lib/in/B.YML"),
        *("/views/a.blade.php", "/views/a.blade.php/more", "/lib/node_modules/a/b.js", "/api/1/internal/2/x"),
        *("/index.php/API/1/2/internal/%0A/x/more", "/api%2F1%2finternal/2/x"),
        pytest.param(f"/api/{'internal/' * 1500}2/x", id="long"),
    ],
)
def test_patterns_of_private(site, path):
    assert ask(path, site).status == 403


@pytest.mark.parametrize("path", ["/up/a.yml", "/up/in/my-ID.png", "/up/in/my-%49D.png"])
def test_patterns_hold_among_uploads(path):
    assert (ask(path).status, ask("/up/a.png").status) == (403, 200)


@pytest.mark.parametrize("site", ["net", "plain"])
@pytest.mark.parametrize("path", ["/a.yml.css", "/export/no-file.yml", "/index.php/a.yml", "/api/1/internal/2/xy"])
def test_what_no_pattern_means_is_served(site, path):
    assert ask(path, site).status == 200


@pytest.mark.parametrize(
    ("path", "status", "text"),
    [
        ("/two/admin?a=b%20c", 301, "http://net.test/two/admin/?a=b%20c"),
        ("/two/admin/", 200, "/admin/index.php /two/admin/"),
        ("/two/login.php?a=1", 200, "/login.php /two/login.php?a=1 a=1"),
        ("/two/lib/a.css", 200, "a file"),
        ("/two/lib/a%20b%2520%C3%BC%3F.css", 200, "a file"),
        ("/two/up/a.png", 200, "an upload"),
        ("/two/a-page/", 200, "/index.php /two/a-page/"),
        ("/ITEM/a%20b%26c=d?e=f", 200, "/item.php /ITEM/a b&c=d?e=f id=a b&c=d&by=a rule&e=f"),
        ("/old/a%20b/%0D%0Ac", 302, "https://new.test/a%20b/%0d%0ac#top"),
        ("/old/a?b=c", 302, "https://new.test/a#top"),
        # Also where there is a file, and only once.
        ("/up/paid/a.png", 200, "/item.php /up/paid/a.png id=a.png"),
        ("/replaced.css", 200, "/index.php /replaced.css"),
        ("/loop", 200, "/index.php /loop"),
    ],
)
def test_rewrites(path, status, text):
    assert ask(path)[:2] == (status, text)


@pytest.mark.parametrize(
    "path",
    [
        *("/two/lib/secret/a.css", "/two/lib/in/B.YML", "/page/views/a.blade.php", "/page/api/1/internal/2/x"),
        *("/closed/lib/a.css", "/two/up/x.php", "/two/up/x.php/more", "/two/up/guarded/a.png", "/page/.ha-web-pages"),
    ],
)
def test_what_is_closed_stays_closed_at_both_ends_of_a_rewrite(path):
    assert ask(path).status == 403


@pytest.mark.parametrize(
    "path",
    ["/two/admin/friends.php", "/two/lib/friends.css", "/friends/login.php", "/page/friends/a", "/two/guarded/"],
)
def test_access_holds_at_both_ends_and_past_the_cache(path):
    assert [ask(path, source=one).status for one in (FRIEND, FRIEND, STRANGER)] == [200, 200, 403]


@pytest.mark.parametrize(
    ("path", "cached"),
    [("/item/1", True), ("/two/cart.php", False), ("/basket/item.php", False), ("/page/basket", False)],
)
def test_page_cache_goes_by_both_ends(path, cached):
    assert [ask(path).headers["X-Cache"] == "HIT" for _again in range(2)] == [False, cached]


def test_rewritten_files_are_treated_as_files():
    assert ask("/two/up/cache/a.html").headers["Content-Security-Policy"] == "sandbox"
    assert ask("/two/lib/a.css").headers["Cache-Control"] == ask("/lib/a.css").headers["Cache-Control"]
    away = Path(share_away(str(SHARE)))
    put(away, "")
    try:
        assert [ask(path).status for path in ("/two/up/a.png", "/two/lib/a.css")] == [503, 200]
    finally:
        away.unlink()


@pytest.mark.parametrize(
    "path", ["/admin/", "/two/admin/", "/held/login.php", "/held/a-page", "/page/held", "/index.php/held"]
)
def test_hold_goes_by_both_ends(path):
    gate = Path("/run/ha-web-gates/net.gate")
    gate.parent.mkdir(exist_ok=True)
    os.mkfifo(gate)
    with ExitStack() as stack:
        stack.callback(gate.unlink)
        pool = stack.enter_context(ThreadPoolExecutor())
        assert ask("/two/cart.php").status == 200
        answer = pool.submit(ask, path, Cookie="a=b")
        # It can be opened for writing only while somebody waits to read it.
        while not answer.done():
            try:
                os.close(os.open(gate, os.O_WRONLY | os.O_NONBLOCK))
            except OSError:
                continue
            break
        else:
            pytest.fail("it was not held")
        assert answer.result().status == 200


def test_application_may_have_its_scripts_forgotten():
    assert ask("/opcache.php")[:2] == (200, "forgotten")
    assert "restrict_api" in ask("/opcache.php", "plain").text
