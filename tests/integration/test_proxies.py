# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a CDN, a CA, a director and strangers get from nginx, its caches, Apache and PHP-FPM.

The files are the ones that tests/unit/roles/test_exposure_conf.py has the roles make of its inventory PROXIED.
"""

from __future__ import annotations

import http.client
import shutil
import ssl
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from typing import NamedTuple

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._acme_paths import CERTIFICATES, NGINX_VARIABLES
from web_daemons import make_certificate, php_fpm, web_servers

ROOT = Path("/srv/exposure")
CDN, STRANGER = "127.0.0.2", "127.0.0.3"
VISITOR = "203.0.113.9"
CHALLENGES = "/.well-known/acme-challenge"
HOMES = Path("/srv/applications")
OF_THE_URL = ("X-Forwarded-Host", "X-Forwarded-Prefix", "X-Forwarded-Scheme", "X-Original-URL", "X-Rewrite-URL")
OF_THE_CLIENT = ("X-Forwarded-Server", "Forwarded", "Client-IP", "True-Client-IP", "CF-Connecting-IP")
TOLD = "<?php echo count(preg_grep('/forged/', getallheaders()));"
PRICE = """<?php echo $_SERVER['HTTP_CF_IPCOUNTRY'] ?? '-', $_COOKIE['currency'] ?? '-', $_COOKIE['my-language'] ?? '-',
    $_COOKIE['other'] ?? '';"""
# Slow enough for requests to meet, once it is withdrawn.
POST = "<?php if (is_file($file = __DIR__ . \"/$_GET[name].php\")) { usleep(300000); require $file; } echo 'the post';"
PAGES = {
    "shop": {"told.php": TOLD, "price.php": PRICE, "staff/page.php": "staff", "staff/.htaccess": f"Require ip {CDN}"},
    "office": {"index.php": "<?php echo $_SERVER['REMOTE_ADDR'];", "price.php": PRICE},
    "news": {"index.php": POST},
}


class Answer(NamedTuple):
    status: int
    # Of a redirect, where it leads.
    text: str


@pytest.fixture(scope="module", autouse=True)
def servers() -> Iterator[None]:
    make_certificate()
    files = {
        ROOT
        / "plain/who.php": "<?php echo $_SERVER['HTTPS'] ?? 'off', \" $_SERVER[SERVER_PORT] $_SERVER[REMOTE_ADDR]\";",
        ROOT / "plain/told.php": TOLD,
        **{ROOT / "plain" / name: "rows" for name in ("db.sql.gz", "sample.sql")},
        ROOT / "plain/file.txt": "a file",
        ROOT / "plain/folder/index.html": "a page",
        ROOT / f"plain{CHALLENGES}/in-root": "of the root",
        ROOT / f"plain{CHALLENGES}/.hidden": "a secret",
        ROOT / "tokens/token": "of the alias",
        ROOT / "guard.php": "<?php if ($_SERVER['SCRIPT_NAME'] == '/health') { http_response_code(401); exit; }",
        Path(CERTIFICATES, "acme.test.pem"): "".join(
            Path(f"/etc/ssl/example.{one}").read_text() for one in ("crt", "key")
        ),
        Path(NGINX_VARIABLES): 'map "" $acme_thumbprint { default print; } map "" $acme_issued { default 1; }',
    }
    for name, pages in PAGES.items():
        release = HOMES / name / "current"
        own = {**pages, ".ha-web-release": str(release), ".ha-web-pages": ""}
        files |= {release / path: text for path, text in own.items()}
    for file, text in files.items():
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    with php_fpm(f"-d auto_prepend_file={ROOT}/guard.php -d open_basedir=/srv"), web_servers("proxied"):
        yield
    for file in files:
        file.unlink()
    shutil.rmtree(ROOT)
    shutil.rmtree(HOMES)


def respond(site: str, path: str, source: str, proto: str, tls: bool) -> tuple[http.client.HTTPResponse, str]:
    connection: http.client.HTTPConnection
    if tls:
        context = ssl._create_unverified_context()
        connection = http.client.HTTPSConnection("127.0.0.1", timeout=10, source_address=(source, 0), context=context)
    else:
        connection = http.client.HTTPConnection("127.0.0.1", timeout=10, source_address=(source, 0))
    said = {"X-Forwarded-Proto": proto, "CF-Connecting-IP": VISITOR, "X-Real-IP": VISITOR} if proto else {}
    with closing(connection):
        connection.request("GET", path, headers={"Host": f"{site}.test", **said})
        response = connection.getresponse()
        return response, response.read().decode()


def ask(site: str, path: str, source: str = STRANGER, proto: str = "", tls: bool = False) -> Answer:
    response, text = respond(site, path, source, proto, tls)
    return Answer(response.status, response.getheader("Location", text))


@pytest.mark.parametrize("site", ["www", "acme"])
@pytest.mark.parametrize("proto", ["https", "HTTPS", "https, http"])
def test_visitor_with_https_is_served_through_the_plain_port(site: str, proto: str) -> None:
    assert ask(site, "/who.php", CDN, proto) == (200, f"on 443 {VISITOR}")
    assert ask(site, "/file.txt", CDN, proto) == (200, "a file")


@pytest.mark.parametrize("site", ["www", "acme"])
@pytest.mark.parametrize(("source", "proto"), [(CDN, "http"), (CDN, ""), (CDN, "httpsx"), (STRANGER, "https")])
def test_all_others_are_redirected(site: str, source: str, proto: str) -> None:
    assert ask(site, "/who.php?a", source, proto) == (301, f"https://{site}.test/who.php?a")


def test_stranger_cannot_say_who_it_is() -> None:
    assert ask("www", "/who.php", STRANGER, "http", tls=True) == (200, f"on 443 {STRANGER}")


@pytest.mark.parametrize("site", ["www", "acme"], ids=["routes", "no routes"])
def test_site_that_is_no_application_serves_no_dump(site: str) -> None:
    assert [ask(site, path, CDN, "https").status for path in ("/db.sql.gz", "/sample.sql")] == [403, 200]


def test_redirects_keep_the_visitors_scheme() -> None:
    assert ask("www", "/old", CDN, "https") == (302, "/new")
    assert ask("www", "/folder", CDN, "https") == (301, "https://www.test/folder/")


def test_hsts_goes_by_the_visitors_scheme() -> None:
    responses = [respond("www", "/file.txt", source, "https", tls=False)[0] for source in (CDN, STRANGER)]
    assert [one.getheader("Strict-Transport-Security") for one in responses] == ["max-age=31536000", None]


def test_cache_keeps_the_schemes_apart() -> None:
    answers = [ask("cached", "/page", CDN, proto, tls=True).text for proto in ("http", "https")]
    assert answers == ["certbot http", "certbot https"]


def test_proxy_gets_past_no_password_and_no_client_certificate() -> None:
    assert ask("password", "/who.php", CDN, "https").status == 401
    assert ask("password", f"/who.php/../{CHALLENGES}/token", CDN, "https").status == 404
    assert ask("certificate", "/who.php", CDN, "https").status == 301


@pytest.mark.parametrize(("source", "proto"), [(STRANGER, ""), (CDN, "http"), (CDN, "https")])
@pytest.mark.parametrize(
    ("site", "token", "text"),
    [
        ("www", "token", "certbot"),
        ("www", "in-root", "of the root"),
        ("password", "token", "certbot"),
        ("webroot", "in-root", "of the root"),
        ("certificate", "token", "of the alias"),
        ("moved", "token", "certbot"),
        ("acme", "token", "token.print"),
    ],
)
def test_challenges_are_answered_at_the_plain_port(site: str, token: str, text: str, source: str, proto: str) -> None:
    answer = ask(site, f"{CHALLENGES}/{token}", source, proto)
    assert answer.status == 200
    assert answer.text.startswith(text)


@pytest.mark.parametrize("token", ["token", ".hidden", ""])
def test_nothing_else_is_answered_there(token: str) -> None:
    """The route that takes everything is for those with the password."""
    assert ask("webroot", f"{CHALLENGES}/{token}").status == 404


@pytest.mark.parametrize("tls", [False, True])
@pytest.mark.parametrize("site", ["unknown", "password", "certificate", "moved", "acme"])
def test_health_is_exempt_from_redirects_and_from_what_php_prepends(site: str, tls: bool) -> None:
    assert ask(site, "/health", tls=tls) == (200, "ok")


def visit(site: str, path: str, *headers: str, source: str = STRANGER) -> tuple[str, str]:
    """Return what the cache has done, and the page or the status. A header may come twice."""
    with closing(http.client.HTTPConnection("127.0.0.1", timeout=10, source_address=(source, 0))) as connection:
        connection.putrequest("GET", path, skip_host=True)
        for line in (f"Host: {site}.test", *headers):
            connection.putheader(*line.split(": ", 1))
        connection.endheaders()
        response = connection.getresponse()
        text = response.read().decode()
        return response.getheader("X-Cache", ""), text if response.status == 200 else str(response.status)


@pytest.mark.parametrize("name", [*OF_THE_URL, *OF_THE_CLIENT, "X-Forwarded-Port", "x-forwarded-HOST"])
def test_only_a_proxy_tells_of_url_and_client(name: str) -> None:
    told = [visit("shop", "/told.php", f"{name}: forged", "Cookie: login=1", source=one)[1] for one in (STRANGER, CDN)]
    assert told == ["0", "1"]


@pytest.mark.parametrize("site", ["own", "socket"])
def test_also_where_a_site_sets_headers_of_its_own(site: str) -> None:
    context = ssl._create_unverified_context()
    with closing(http.client.HTTPSConnection("127.0.0.1", timeout=10, context=context)) as connection:
        forged = dict.fromkeys(("X-Forwarded-Host", "X-Forwarded-Port", "X-Other"), "forged")
        connection.request("GET", "/told.php", headers={"Host": f"{site}.test", **forged})
        assert connection.getresponse().read() == b"1"


@pytest.mark.parametrize("header", [*(f"{name}: forged" for name in OF_THE_URL), "Forwarded: for=a;host=forged"])
def test_what_a_proxy_passes_on_is_cached_for_nobody_else(header: str) -> None:
    path = f"/told.php?{header.partition(':')[0]}"
    assert visit("shop", path, header, source=CDN) == ("MISS", "1")
    assert visit("shop", path, source=CDN) == ("MISS", "0")


def test_visitors_of_a_proxy_share_a_page() -> None:
    states = [visit("shop", "/told.php?all", f"Forwarded: for={one};proto=http", source=CDN)[0] for one in "ab"]
    assert states == ["MISS", "HIT"]


def test_declared_headers_and_cookies_have_pages_of_their_own() -> None:
    pages = {
        ("CF-IPCountry: US",): "US--",
        ("CF-IPCountry: DE",): "DE--",
        ("Cookie: currency=USD",): "-USD-",
        ("Cookie: _ga=1; my-language=de; currency=USD", "CF-IPCountry: DE"): "DEUSDde",
        (): "---",
    }
    for state in ("MISS", "HIT"):
        assert [visit("shop", "/price.php", *headers) for headers in pages] == [(state, x) for x in pages.values()]
    assert visit("shop", "/price.php", "Cookie: other=1; currency=USD") == ("HIT", "-USD-")


@pytest.mark.parametrize(
    "headers",
    [
        ("CF-IPCountry: US", "Cookie: currency=USD; other=1"),
        ("CF-IPCountry: US", "Cookie: currency=USD; my.language=1; currency=EUR"),
        ("CF-IPCountry: US", "CF-IPCountry: DE", "Cookie: currency=USD"),
    ],
    ids=["unknown cookie", "cookie twice", "header twice"],
)
def test_no_page_is_stored_under_the_key_of_another(headers: tuple[str, ...]) -> None:
    path = f"/price.php?{len(''.join(headers))}"
    visit("shop", path, *headers)
    assert visit("shop", path, "CF-IPCountry: US", "Cookie: currency=USD")[1] == "USUSD-"


def test_declared_cookie_is_no_login() -> None:
    cookies = ("currency=USD", "currency=USD", "currency=USD; other=1", "currencyx=1")
    states = [visit("office", "/price.php", f"Cookie: {one}")[0] for one in cookies]
    assert states == ["MISS", "HIT", "BYPASS", "BYPASS"]


def test_pages_by_address() -> None:
    for state in ("MISS", "HIT"):
        assert [visit("office", "/", source=one) for one in (CDN, STRANGER)] == [(state, CDN), (state, STRANGER)]
    assert [visit("shop", "/staff/page.php", source=one)[1] for one in (CDN, STRANGER)] == ["staff", "403"]


def test_withdrawn_page_does_not_return() -> None:
    ways = {
        "deleted": "http_response_code(404);",
        "forbidden": "http_response_code(403);",
        "login": "header('Location: /login');",
        "password": "header('Cache-Control: private');",
    }
    for name, code in ways.items():
        assert visit("news", f"/?name={name}") == ("MISS", "the post")
        (HOMES / f"news/current/{name}.php").write_text(f"<?php {code} exit;")
    deadline = time.monotonic() + 10
    with ThreadPoolExecutor(3) as visitors:
        for name in ways:
            request = ("news", f"/?name={name}", "Cookie: tracking=1")
            while visit(*request)[0] == "HIT":
                assert time.monotonic() < deadline
                time.sleep(0.1)
            assert "the post" not in [one.result()[1] for one in [visitors.submit(visit, *request) for _one in "abc"]]
