# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What real sites need of nginx, Apache and PHP-FPM: patterns, rewrites, downloads, streams and types.

The files are the ones that tests/unit/roles/test_exposure_conf.py has the roles make of its inventory SITES.
"""

from __future__ import annotations

import http.client
import os
import shutil
import socket
import zlib
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import NamedTuple

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application import php
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs.layout import local_copy
from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import share_away
from web_daemons import FILES, daemon, php_fpm, web_servers

SHARE, HOMES = Path("/srv/sites"), Path("/srv/applications")
BRICK = Path(local_copy(str(SHARE)))
LOCK = ["/run/ha-web-cache-lock/ask.sock", "/run/ha-web-cache-lock/log.sock"]
FRIEND, STRANGER = "127.0.0.2", "127.0.0.3"
PAGE = '<?php echo trim(urldecode("$_SERVER[SCRIPT_NAME] $_SERVER[REQUEST_URI] " . http_build_query($_GET)));'
# It applies with allow_override.
FRONT_CONTROLLER = "RewriteEngine On\nRewriteBase /\n{0} !-f\n{0} !-d\nRewriteRule . /index.php [L]".format(
    "RewriteCond %{REQUEST_FILENAME}"
)
SCRIPTS = ("index", "item", "cart", "login", "admin/index", "admin/friends", "guarded/index", "views/a.blade")
STATIC = (
    *("lib/a.css", "lib/a b%20ü?.css", "lib/secret/a.css", "lib/friends.css", "replaced.css", "a.yml.css"),
    *("a.yml", "lib/in/B.YML", "lib/node_modules/a/b.js"),
)
TYPES = {
    **{"mjs": "text/javascript", "wasm": "application/wasm", "webmanifest": "application/manifest+json"},
    **{"avif": "image/avif", "webp": "image/webp", "woff2": "font/woff2", "ttf": "font/ttf", "vtt": "text/vtt"},
}
# It tells whether the cache is full, and whether it has all of this release.
FILL = """<?php
foreach (glob(__DIR__ . '/large/*') as $script) { include $script; }
echo json_encode([opcache_get_status(false)['cache_full'], opcache_is_script_cached($script)]);
"""
RELEASE = {
    **{f"{name}.php": PAGE for name in SCRIPTS},
    **dict.fromkeys(STATIC, "a file"),
    ".ha-web-pages": "",
    "guarded/.htaccess": f"Require ip {FRIEND}",
    "opcache.php": """<?php
set_error_handler(fn ($level, $text) => throw new ErrorException($text));
echo opcache_invalidate(__FILE__, true) ? 'forgotten' : 'kept';
""",
    "download.php": """<?php
header('Content-Type: ' . ($_GET['type'] ?? 'application/zip'));
header('Content-Length: 200000');
isset($_GET['header']) && header($_GET['header']);
echo str_repeat('x', $_GET['sent'] ?? 200000);
""",
    # It goes on when the test has read the first event.
    "events.php": """<?php
header("Content-Type: $_GET[type]");
isset($_GET['header']) && header($_GET['header']);
while (@ob_end_flush());
echo "data: 1\\n";
flush();
while (file_exists('/srv/sites/paused')) { usleep(20000); }
echo "data: 2\\n";
""",
    **{f"lib/a.{extension}": "a file" * 10 for extension in TYPES},
}
UPLOADS = {
    **dict.fromkeys(["a.png", "paid/a.png", "in/my-ID.png", "a.yml", "cache/a.html", "guarded/a.png"], "an upload"),
    "x.php": PAGE,
    **{"webp/a.jpg": "the original", "webp/a.jpg.webp": "the copy"},
    "webp/.htaccess": "RewriteEngine On\nRewriteCond %{HTTP_ACCEPT} webp\nRewriteRule (.+) $1.webp\nAddType a/b .c",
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
        put(release / ".htaccess", FRONT_CONTROLLER)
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
        ("/health", 200, "ok"),
        ("/routed/login.php", 200, "a route"),
    ],
)
def test_rewrites(path, status, text):
    answer = ask(path)
    assert (answer.status, answer.text.strip()) == (status, text)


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
    [
        *("/two/admin/friends.php", "/two/lib/friends.css", "/friends/login.php", "/page/friends/a"),
        *("/two/guarded/", "/two/guarded/a-page"),
    ],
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


@pytest.mark.parametrize("site", ["net", "plain"])
@pytest.mark.parametrize("query", ["", "type=text/html&header=Content-Disposition:attachment"])
def test_download_has_its_length_and_a_short_one_is_broken(site, query):
    whole = ask(f"/download.php?{query}", site, Cookie="a=b")
    assert (whole.headers["Content-Length"], len(whole.text)) == ("200000", 200000)
    for more in ({}, {"Accept-Encoding": "gzip"}):
        with pytest.raises(http.client.IncompleteRead):
            ask(f"/download.php?{query}&sent=100000", site, **more)


@pytest.mark.parametrize("query", ["", "header=Connection:keep-alive"])
def test_what_exceeds_a_length_is_no_answer_to_the_next_request(query):
    request = f"GET /download.php?sent=200100&{query} HTTP/1.1\r\nHost: plain.test\r\n\r\n"
    with socket.create_connection(("127.0.0.1", 8080), 30) as apache, apache.makefile("rb") as answers:
        apache.sendall(2 * request.encode())
        assert answers.read().count(b"HTTP/1.1 200") == 1


def test_page_is_whole_whatever_length_it_claims_and_keeps_its_connection():
    with closing(http.client.HTTPConnection("127.0.0.1", 8080, timeout=30)) as apache:
        apache.request("GET", "/download.php?type=text/html&sent=200100", headers={"Host": "plain.test"})
        page = apache.getresponse()
        assert (len(page.read()), page.will_close) == (200100, False)


@pytest.mark.parametrize("site", ["net", "plain"])
@pytest.mark.parametrize("query", ["type=text/event-stream", "type=text/html&header=X-Accel-Buffering:no"])
def test_events_arrive_while_their_script_runs(site, query):
    accepted = {"Accept": "text/event-stream", "Accept-Encoding": "gzip"}
    put(SHARE / "paused", "")
    with ExitStack() as stack:
        stack.callback((SHARE / "paused").unlink, missing_ok=True)
        # The second would wait for the cache's lock, for longer than this.
        streams = [stack.enter_context(asked(f"/events.php?{query}", site, timeout=8, **accepted)) for _ in range(2)]
        readers = [lines(one) for one in streams]
        assert [next(one) for one in readers] == [b"data: 1\n"] * 2
        (SHARE / "paused").unlink()
        assert [b"".join(one) for one in readers] == [b"data: 2\n"] * 2


def lines(response):
    """Yield what arrives, unpacked."""
    unpack = zlib.decompressobj(31).decompress if response.getheader("Content-Encoding") else bytes
    return filter(None, map(unpack, iter(response.read1, b"")))


@pytest.mark.parametrize("extension", TYPES)
@pytest.mark.parametrize("folder", ["/lib", "/two/lib"])
def test_types(folder, extension):
    assert ask(f"{folder}/a.{extension}").headers["Content-Type"] == TYPES[extension]


def test_modules_are_compressed():
    with asked("/lib/a.mjs", **{"Accept-Encoding": "gzip"}) as response:
        assert response.getheader("Content-Encoding") == "gzip"


def test_rules_for_webp_are_ignored_in_silence():
    log = Path("/var/log/apache2/error.log")
    before = log.read_bytes()
    assert ask("/up/webp/a.jpg", Accept="image/webp")[:2] == (200, "the original")
    assert log.read_bytes() == before


def test_two_releases_that_fill_the_opcache_do_so_until_the_old_one_is_forgotten():
    """Each has 70 MiB of scripts, as a shop does."""
    net = Application("net", str(HOMES / "net"), "", user="www-data")
    mark, seen = Path(net.current, ".ha-web-release"), []
    for release in map(net.folder, "23"):
        for number in range(1750):
            script = Path(release, f"large/{number}.php")
            put(script, f"<?php return '{number}{'x' * (40 << 10)}';")
            # Newer ones are not cached.
            os.utime(script, (1, 1))
        for folder in (release, net.current):
            put(Path(folder, "fill.php"), FILL)
        mark.write_text(release)
        seen.append(ask("/fill.php", Cookie="a=b").text)
    php.forget(net, [net.folder("2")])
    seen.append(ask("/fill.php", Cookie="a=b").text)
    mark.write_text(net.folder("1"))
    assert seen == ["[false,true]", "[true,false]", "[false,true]"]
