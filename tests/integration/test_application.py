# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What PHP applications rely on, from Apache and PHP-FPM with the files that the roles write.

The files are the ones that tests/unit/roles/test_application_conf.py holds the templates against.
"""

from __future__ import annotations

import http.client
import json
import os
import shutil
import signal
import socket
import ssl
import subprocess
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

import pytest

FILES = Path(__file__).with_name("application")
ROOT = Path("/srv/application")
RELEASE = ROOT / "releases/1/public"
SITE, LISTED, OWN, OVER_TLS, STATUS = 8080, 8081, 8082, 8087, 8088
_SCRIPT = "<?php echo 'ran';"
# E_ALL is another number in PHP 8.4.
_MEANT = "(string) (E_ALL & ~(E_NOTICE | E_DEPRECATED))"
_SETTINGS = f"<?php echo json_encode(['meant' => {_MEANT}] + ini_get_all(null, false));"
_RESET = "<?php var_dump(@opcache_reset());"


class Answer(NamedTuple):
    status: int
    text: str


def _write(files: dict[str, str]) -> None:
    for name, text in files.items():
        (ROOT / name).parent.mkdir(parents=True, exist_ok=True)
        (ROOT / name).write_text(text)


def _await_port(process: subprocess.Popen[bytes], address: tuple[str, int] | str) -> None:
    deadline = time.monotonic() + 20
    while True:
        with socket.socket(socket.AF_UNIX if isinstance(address, str) else socket.AF_INET) as client:
            if client.connect_ex(address) == 0:
                return
        assert process.poll() is None
        assert time.monotonic() < deadline
        time.sleep(0.05)


@pytest.fixture(scope="module", autouse=True)
def running() -> Iterator[None]:
    """Apache and PHP-FPM, with an application whose release is behind a link."""
    _write(
        {
            "releases/1/public/index.php": _SCRIPT,
            "releases/1/public/file.txt": "a file",
            "releases/1/public/.kept/file.txt": "a secret",
            "releases/1/public/release.php": "1",
            "releases/2/public/release.php": "2",
            "releases/1/public/settings.php": _SETTINGS,
            "own/settings.php": _SETTINGS,
            "own/reset.php": _RESET,
            "releases/1/public/reset.php": _RESET,
            "releases/1/public/wp-content/uploads/file.txt": "a file",
            "releases/1/public/wp-content/uploads/2026/index.php": _SCRIPT,
            "releases/1/public/wp-content/uploads/2026/x.PhP": _SCRIPT,
            "releases/1/public/wp-content/plugin.php": _SCRIPT,
            "shared/media/x.php": _SCRIPT,
            "shared/media/file.txt": "a file",
            "tool/index.php": _SCRIPT,
            "listed/file.txt": "a file",
            "listed/.hidden": "a secret",
            "listed/script.php": _SCRIPT,
            "listed/.htaccess": "Satisfy Any\nAllow from all",
        }
    )
    (ROOT / "current").symlink_to("releases/1")
    Path("/run/php").mkdir(exist_ok=True)
    (ROOT / "ini").mkdir()
    shutil.copy(FILES / "settings.ini", ROOT / "ini")
    [fpm] = map(str, Path("/usr/sbin").glob("php-fpm?*"))
    environment = {**os.environ, "PHP_INI_SCAN_DIR": f":{ROOT}/ini"}
    with ExitStack() as stack:
        pool = subprocess.Popen([fpm, "-F", "-y", FILES / "php-fpm.conf"], env=environment)
        stack.enter_context(pool)
        stack.callback(pool.send_signal, signal.SIGTERM)
        _await_port(pool, "/run/php/ha-web-www.sock")
        command = (
            f". /etc/apache2/envvars; mkdir -p $APACHE_RUN_DIR; exec apache2 -D FOREGROUND -f {FILES}/apache2.conf"
        )
        apache = subprocess.Popen(["sh", "-c", command])
        stack.enter_context(apache)
        stack.callback(apache.send_signal, signal.SIGTERM)
        _await_port(apache, ("127.0.0.1", SITE))
        yield
    shutil.rmtree(ROOT)


@pytest.fixture
def htaccess() -> Iterator[Path]:
    """The file by which an application configures Apache."""
    file = RELEASE / ".htaccess"
    yield file
    file.unlink()


def connect(port: int) -> http.client.HTTPConnection:
    if port != OVER_TLS:
        return http.client.HTTPConnection("127.0.0.1", port, timeout=10)
    # Its certificate is the host's own, at which nginx does not look either.
    return http.client.HTTPSConnection("127.0.0.1", port, timeout=10, context=ssl._create_unverified_context())


def ask(path: str, port: int = SITE, **headers: str) -> Answer:
    connection = connect(port)
    connection.request("GET", path, headers=headers)
    answer = connection.getresponse()
    text = answer.read().decode()
    connection.close()
    return Answer(answer.status, text)


def test_release_behind_a_link() -> None:
    assert ask("/file.txt") == (200, "a file")
    assert ask("/") == (200, "ran")


@pytest.mark.parametrize(
    ("lines", "status"),
    [
        ("Order allow,deny\nAllow from all", 200),
        ("Order deny,allow\nDeny from all", 403),
        ("deny from all", 403),
        ("Require all denied", 403),
        ("AuthType Basic\nAuthName x\nAuthUserFile /srv/application/users\nRequire valid-user", 401),
        ("AddOutputFilterByType DEFLATE text/css", 200),
        ("Options -Indexes -MultiViews +FollowSymLinks\nIndexIgnore *", 200),
        ("RewriteEngine On\nRewriteRule ^file.txt$ - [G]", 410),
    ],
)
def test_htaccess(htaccess: Path, lines: str, status: int) -> None:
    htaccess.write_text(lines)
    assert ask("/file.txt").status == status


def test_status_pages_show_no_request() -> None:
    ask("/index.php?key=of-a-visitor", **{"X-Real-IP": "198.51.100.7"})
    queries = ("", "?auto", "?notable", "?auto&x", "?refresh=1", "?json", "?full", "?json&full", "?%66ull", "/?full")
    told = {page + one: ask(page + one, STATUS) for page in ("/server-status", "/php-status-www") for one in queries}
    assert not [page for page, one in told.items() if "of-a-visitor" in one.text or "198.51.100.7" in one.text]
    assert "Total Accesses" in told["/server-status?auto"].text
    assert "process manager" in told["/php-status-www"].text


@pytest.mark.parametrize("lines", ["RewriteEngine On\nRewriteRule . /index.php [L]", "Require all denied", "not known"])
def test_health_is_no_business_of_the_application(htaccess: Path, lines: str) -> None:
    htaccess.write_text(lines)
    assert ask("/health", STATUS) == (200, "ok")


def test_health_while_all_workers_are_busy() -> None:
    """Of pool www there are two."""
    busy = ROOT / "busy"
    busy.mkdir()
    busy.chmod(0o777)
    _write({"releases/1/public/slow.php": f"<?php tempnam('{busy}', 'one'); sleep(5);"})
    with ThreadPoolExecutor(4) as callers:
        waiting = [callers.submit(ask, "/slow.php") for _caller in range(4)]
        deadline = time.monotonic() + 5
        while len(list(busy.iterdir())) < 2:
            assert time.monotonic() < deadline
            time.sleep(0.05)
        assert ask("/health", STATUS) == (200, "ok")
        assert not any(one.done() for one in waiting)


def test_names_that_begin_with_a_dot_are_the_applications(htaccess: Path) -> None:
    htaccess.write_text("RewriteEngine On\nRewriteCond %{REQUEST_FILENAME} !-f\nRewriteRule . /index.php [L]")
    assert ask("/wiki/.NET") == (200, "ran")
    assert ask("/.git/config").status == 404
    assert ask("/.kept/file.txt").status == 403


@pytest.mark.parametrize("port", [SITE, OVER_TLS])
def test_apache_knows_how_the_client_came(htaccess: Path, port: int) -> None:
    scheme = "https" if port == OVER_TLS else "http"
    htaccess.write_text("RewriteEngine On\nRewriteCond %{HTTPS} =on\nRewriteRule ^file.txt$ - [G]")
    assert ask("/file.txt", port).status == (410 if scheme == "https" else 200)
    _write({"releases/1/public/how.php": "<?php echo $_SERVER['HTTPS'] ?? 'off', ' ', $_SERVER['SERVER_PORT'];"})
    assert ask("/how.php", port, Host="www.example.test").text == ("on 443" if scheme == "https" else "off 80")
    (RELEASE / "inside").mkdir(exist_ok=True)
    connection = connect(port)
    connection.request("GET", "/inside", headers={"Host": "www.example.test"})
    assert connection.getresponse().getheader("Location") == f"{scheme}://www.example.test/inside/"
    connection.close()


def test_password(htaccess: Path) -> None:
    _write({"users": "ann:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=\n"})  # password
    htaccess.write_text("AuthType Basic\nAuthName x\nAuthUserFile /srv/application/users\nRequire valid-user")
    assert ask("/file.txt", Authorization="Basic YW5uOnBhc3N3b3Jk").status == 200
    assert ask("/file.txt", Authorization="Basic YW5uOndyb25n").status == 401


def test_htaccess_does_not_open_what_the_role_closes(htaccess: Path) -> None:
    (RELEASE / "internal").mkdir()
    _write({"releases/1/public/internal/file.txt": "a secret"})
    htaccess.write_text("Order allow,deny\nAllow from all\nSatisfy Any\nRequire all granted")
    assert ask("/file.txt").status == 200
    assert ask("/internal/file.txt").status == 403
    assert ask("/.htaccess").status == 404


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("/wp-content/uploads/file.txt", "a file"),
        ("/wp-content/uploads/2026/index.php", None),
        ("/wp-content/uploads/2026/index.php/more", None),
        ("/wp-content/uploads/2026/", None),
        ("//wp-content/./uploads//2026/index%2Ephp?x", None),
        ("/wp-content/uploads/2026/x.PhP", None),
        ("/site/wp-content/uploads/2026/index.php", None),
        ("/site/wp-content/plugin.php", "ran"),
        ("/wp-content/plugin.php", "ran"),
        ("/media/file.txt", "a file"),
        ("/media/x.php", None),
        ("/tool/", "ran"),
    ],
)
def test_uploads_do_not_run(htaccess: Path, path: str, expected: str | None) -> None:
    """Nor do they show their source, whatever an .htaccess does with their addresses."""
    htaccess.write_text("Satisfy Any\nAllow from all\nRewriteEngine On\nRewriteRule ^site/(.*) $1 [L]")
    answer = ask(path)
    if expected is None:
        assert answer.status == 403
        assert "echo" not in answer.text
        assert "ran" not in answer.text
    else:
        assert answer == (200, expected)


def test_folders_are_listed_only_where_somebody_asks_for_it() -> None:
    (RELEASE / "folder").mkdir()
    assert ask("/folder/").status == 403
    status, text = ask("/", LISTED)
    assert status == 200
    assert "file.txt" in text
    assert "hidden" not in text
    assert ask("/script.php", LISTED).status == 403


@pytest.mark.parametrize("port", [SITE, OWN], ids=["php_settings", "php_value"])
def test_settings_arrive_as_they_are_meant(port: int) -> None:
    found = json.loads(ask("/settings.php", port).text)
    expected = {
        "memory_limit": "77M",
        "error_reporting": found["meant"],
        "auto_prepend_file": "",
        "html_errors": "",
        "log_errors": "1",
        "display_errors": "",
        "max_input_vars": "2000",
        "arg_separator.output": "&amp;",
        "user_agent": "a=b; (c) !d $e 'f' \"g\" \\ 100 %",
        "default_charset": "UTF-8",
    }
    assert {name: found[name] for name in expected} == expected


def test_pool_that_is_let_to_opcache_empties_it() -> None:
    assert [ask("/reset.php", port).text.strip() for port in (SITE, OWN)] == ["bool(false)", "bool(true)"]


def test_next_release_is_not_the_old_one() -> None:
    """The last test: for a while PHP-FPM then knows the second one."""
    assert ask("/release.php").text == "1"
    (ROOT / "next").symlink_to("releases/2")
    (ROOT / "next").replace(ROOT / "current")
    try:
        deadline = time.monotonic() + 20
        while ask("/release.php").text != "2":
            assert time.monotonic() < deadline
            time.sleep(0.2)
    finally:
        (ROOT / "next").symlink_to("releases/1")
        (ROOT / "next").replace(ROOT / "current")
