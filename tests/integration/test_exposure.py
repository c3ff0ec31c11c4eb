# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What strangers can reach through nginx, Apache and PHP-FPM, and what the search for .htaccess files says of it.

The files are the ones that tests/unit/roles/test_exposure_conf.py has the roles make of its inventories.
"""

from __future__ import annotations

import http.client
import json
import os
import random
import shutil
import socket
import ssl
import subprocess
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

import pytest
from web_daemons import FILES, make_certificate, php_fpm, web_servers

ROOT, HOMES = Path("/srv/exposure"), Path("/srv/applications")
SHARE = ROOT / "share"
WIKI = HOMES / "wiki/current"
SCRIPT = "<?php echo 'r', 'an';"
UPLOAD = "<?php echo 'up', 'load';"
DENIED = "Require all denied"
# As applications and their plugins write them.
OTHERS = (
    "Options -Indexes -ExecCGI\nphp_flag engine off\nSetHandler none\nAddType text/plain .php\nHeader set X y\n"
    "<IfModule rewrite_module>\nRewriteEngine On\nRewriteOptions inherit\nOptions +FollowSymLinks\n</IfModule>\n"
)
DENIALS = [
    DENIED,
    "Deny from all",
    f"<IfModule mod_authz_core.c>\n{DENIED}\n</IfModule>\n<IfModule !mod_authz_core.c>\nDeny from all\n</IfModule>",
    "<IfVersion >= 2.4>\n<RequireAll>\nRequire all denied\n</RequireAll>\n</IfVersion>",
    '<Files "*.txt">\nOrder allow,deny\nDeny from all\n</Files>',
    '<FilesMatch "\\.txt$">\nRequire ip 192.0.2.1\n</FilesMatch>',
    OTHERS + "deny from all",
]
DUMPS = [
    *("db.sql", "old/Site.SQL.gz", "a.sql.tar.zst", "a.sql.1", "a.sqlite", "all.wpress", "backup_2026_1a2b-db.gz"),
    *("wp-config.php.bak", "wp-config.php~", "wp-content/updraft/log.txt", "wp-content/ai1wm-backups/a.zip"),
    *("wp-content/uploads/backwpup-1a2b-backups/a.tar", "backup.tar.gz", "dump-2026-01.zip"),
]
LEFT_BEHIND = [
    *("public_html.zip", "Site.TAR.gz", "wp-content/old.7z", "php.ini", "adminer-4.8.php", "phpinfo.php"),
    *("installer.php", "error_log", "wp-admin/error_log", "a/b/php_errorlog", "wp-content/debug.log"),
    *("app/debug.log.1", "images/wc-logs/a.log"),
]
ON = "RewriteEngine On\n"
GUARDS = [
    "RewriteRule . - [F]",
    "RewriteRule . /index.php [L]",
    '<IfModule mod_rewrite.c>\r\n\trewriterule "^(.*)$" "-" [nc,R=404]\r\n</IfModule>',
    "RewriteCond %{HTTP_COOKIE} !logged_in [NC]\nRewriteRule ^ /login/ [R,L]",
    "RewriteCond %{REQUEST_FILENAME} !-f\nRewriteRule . /404.php\nRewriteRule .* https://login.test/",
]
HARMLESS = [
    "RewriteCond %{HTTP_ACCEPT} webp\nRewriteRule (.+) $1.webp [T=image/webp,L]",
    "RewriteCond %{REQUEST_FILENAME} !-f\n# Thumbnails\nRewriteCond %{REQUEST_FILENAME} !-d\nRewriteRule . /index.php",
    "RewriteRule \\.php$ - [F]",
    "RewriteRule ^old$ /new [R=301,L]\n# RewriteRule . - [F]",
]
GATE = ON + "RewriteRule ^images/members/ /index.php [L]\nRewriteRule ^images/nothing/ /index.php [L]"
UNFOLLOWED = ON + "RewriteRule ^images/members/[a-z]+ - [F]"
Module = Callable[..., dict[str, Any]]
Put = Callable[[Path, str], None]


def write(file: Path, text: str, owner: str = "root") -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)
    shutil.chown(file, owner)


def release(name: str, files: dict[str, str], links: dict[str, Path | str]) -> None:
    folder = HOMES / name / "releases/1"
    for path, text in {**files, ".ha-web-release": str(folder)}.items():
        write(folder / path, text)
    for path, target in links.items():
        (folder / path).symlink_to(target)
    (HOMES / name / "current").symlink_to("releases/1")


@pytest.fixture(scope="module", autouse=True)
def applications() -> Iterator[None]:
    """Releases as the role application lays them out, with what PHP has written since."""
    make_certificate()
    local = HOMES / "shop/local"
    uploads = [SHARE / "storage/app/public", local / "public/cache", local / "var", local / "former", ROOT / "other"]
    for folder in (*uploads, SHARE / "images", HOMES / "wiki/local/data"):
        for name, text in {"x.php": UPLOAD, "in/index.php": UPLOAD, "in/file.txt": "a file"}.items():
            write(folder / name, text, "www-data")
    shop = {
        **{"storage": SHARE / "storage", "public/cache": local / "public/cache", "var": local / "var"},
        **{"public/storage": "../storage/app/public", "public/files": "../storage/app/public"},
        **{"public/former": local / "former", "public/linked.php": "index.php"},
    }
    for name in ("shop", "trusted"):
        release(name, {"public/index.php": SCRIPT}, shop)
    wiki = {"index.php": SCRIPT, "conf/.htaccess": DENIED, "conf/users.txt": "a secret", "conf/in/.htaccess": DENIED}
    for name in ("wiki", "closed"):
        links = {"images": SHARE / "images", "data": HOMES / "wiki/local/data", "linked": SHARE / "linked", "loop": "."}
        release(name, wiki, links)
    release("cached", {"index.php": SCRIPT, ".ha-web-pages": ""}, {})
    write(SHARE / "linked/private/.htaccess", DENIED, "www-data")
    write(SHARE / "linked/private/file.txt", "a secret", "www-data")
    write(SHARE / "images/members/file.txt", "a secret", "www-data")
    write(ROOT / "plain/index.html", "a page")
    write(ROOT / "plain/own.php", SCRIPT, "www-data")
    with php_fpm():
        yield
    shutil.rmtree(ROOT)
    shutil.rmtree(HOMES)


class Served:
    """Tests of one inventory."""

    inventory: str

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def servers(cls, applications: None) -> Iterator[None]:
        with web_servers(cls.inventory):
            yield

    def search(self, module: Module, name: str, **options: Any) -> list[str]:
        arguments = json.loads((FILES / f"{self.inventory}-search.json").read_text())
        arguments = {key: value for key, value in arguments.items() if value is not None}
        arguments["virtual_hosts"] = [one for one in arguments["virtual_hosts"] if one["name"] == name]
        result = module("htaccess_info", check=True, python="python3.9", **arguments, **options)
        assert result["changed"] is False
        return list(result["findings"])

    @pytest.mark.parametrize("folder", ["/storage", "/files", "/cache", "/former"])
    @pytest.mark.parametrize("script", ["/x.php", "/x.php/more", "/in/", "/in/index.php?x"])
    def test_what_php_has_written_does_not_run(self, folder: str, script: str) -> None:
        status, text = ask("shop", folder + script)
        # A folder without an index is the front controller's.
        assert (status, text) == (200, "ran") if script == "/in/" else status == 403
        assert "echo" not in text
        assert ask("shop", f"{folder}/in/file.txt") == (200, "a file")

    @pytest.mark.parametrize("path", ["/", "/linked.php", "/page", "/index.php/files/x.php", "/files/nothing"])
    def test_release_runs(self, put: Put, path: str) -> None:
        put(SHARE / "storage/app/public/.user.ini", f"auto_prepend_file={SHARE}/storage/app/public/x.php")
        assert ask("shop", path) == (200, "ran")

    @pytest.mark.parametrize("folder", ["/storage", "/cache", "/files"])
    def test_htaccess_among_uploads_opens_no_script(self, put: Put, folder: str) -> None:
        lines = 'Satisfy Any\nAllow from all\n<If "true">\nRequire all granted\nSetHandler none\n</If>'
        put(HOMES / f"shop/current/public{folder}/.htaccess", lines)
        assert ask("shop", f"{folder}/x.php")[0] == 403

    @pytest.mark.parametrize("folder", ["/storage", "/cache"])
    def test_only_access_directives_apply_there(self, put: Put, folder: str) -> None:
        nested = '<If "true">\n<If "true">\nRequire all granted\n</If>\n</If>\n'
        put(
            HOMES / f"shop/current/public{folder}/.htaccess", nested + "RewriteEngine On\nRewriteRule txt$ /new [R=301]"
        )
        assert ask("shop", f"{folder}/x.php")[0] == 403
        assert ask("shop", f"{folder}/in/file.txt") == (200, "a file")

    @pytest.mark.parametrize("folder", ["images", "data"])
    @pytest.mark.parametrize("lines", DENIALS, ids=range(len(DENIALS)))
    def test_denial_holds_where_php_writes(self, put: Put, folder: str, lines: str) -> None:
        put(HOMES / f"wiki/current/{folder}/.htaccess", OTHERS)
        assert ask("wiki", f"/{folder}/in/file.txt") == (200, "a file")
        put(HOMES / f"wiki/current/{folder}/in/.htaccess", lines)
        assert ask("wiki", f"/{folder}/in/file.txt")[0] == 403

    def test_denial_holds_in_the_release(self, module: Module, put: Put) -> None:
        deep = "a/b/c/d/e/f/g/h/i/j/k"
        for folder in (deep, "a/b/shut"):
            put(WIKI / folder / ".htaccess", DENIED)
            put(WIKI / folder / "in/file.txt", "a secret")
        put(WIKI / "a/b/file.txt", "a file")
        paths = ("/conf/users.txt", "/linked/private/file.txt", f"/{deep}/in/file.txt", "/a//b/%73hut/in/file.txt")
        assert [ask("wiki", path)[0] for path in paths] == [403] * 4
        assert ask("wiki", "/a/b/file.txt") == (200, "a file")
        assert not [words for words in self.search(module, "wiki") if "Open" in words]

    @pytest.mark.parametrize("name", DUMPS)
    @pytest.mark.parametrize("folder", ["", "images/", "data/"])
    def test_dumps_are_not_served(self, put: Put, folder: str, name: str) -> None:
        put(WIKI / folder / name, "all rows")
        assert ask("wiki", f"/{folder}{name}")[0] == 403

    @pytest.mark.parametrize("name", LEFT_BEHIND)
    def test_what_a_move_leaves_behind_is_not_served(self, put: Put, name: str) -> None:
        put(WIKI / name, "old passwords")
        shutil.chown(WIKI / name, "root")
        paths = [name, f"/{name}?a", f"%{ord(name[0]):x}{name[1:]}", *[f"{name}/more"] * name.endswith(".php")]
        assert {ask("wiki", f"/{path}")[0] for path in paths} == {403}

    def test_archives_below_the_top_and_published_ones_are_served(self, put: Put) -> None:
        for name in ("downloads/a.zip", "manual.zip", "sitemap.xml.gz", "a.log.js"):
            put(WIKI / name, "for all")
            assert ask("wiki", f"/{name}") == (200, "for all")
        assert ask("shop", "/export.zip") == (200, "ran")

    def test_what_is_no_dump_or_published_is_served(self, put: Put) -> None:
        for name in ("sample.sql", "images/course/a.sql", "images/a.zip", "sql.js", "a.sql.js", "backup/icon.png"):
            put(WIKI / name, "for all")
            assert ask("wiki", f"/{name}") == (200, "for all")
        assert ask("shop", "/export.sql") == (200, "ran")

    @pytest.mark.parametrize("folder", ["images", "data/in"])
    @pytest.mark.parametrize("rules", GUARDS, ids=range(len(GUARDS)))
    def test_rewrite_rules_that_guard_close_their_folder(self, put: Put, folder: str, rules: str) -> None:
        put(WIKI / folder / ".htaccess", ON + rules)
        put(WIKI / folder / "a/b c.txt", "a secret")
        assert ask("wiki", f"/{folder}/a/b%20c.txt")[0] == 403
        put(WIKI / "images/course/file.txt", "for all")
        assert ask("wiki", "/images/course/file.txt") == (200, "for all")

    @pytest.mark.parametrize("rules", HARMLESS, ids=range(len(HARMLESS)))
    def test_other_rewrite_rules_close_nothing(self, module: Module, put: Put, rules: str) -> None:
        put(WIKI / "images/in/.htaccess", ON + rules)
        assert ask("wiki", "/images/in/file.txt") == (200, "a file")
        assert "/images/in" not in "".join(self.search(module, "wiki"))

    def test_rule_for_some_files_does_not_close_all_uploads(self, module: Module, put: Put) -> None:
        put(WIKI / "images/.htaccess", ON + "RewriteRule ^members/ /index.php [L]")
        put(WIKI / "data/in/.htaccess", ON + "RewriteRule \\.txt$ /index.php [L]")
        assert [ask("wiki", f"/{folder}/in/file.txt")[0] for folder in ("images", "data")] == [200, 403]
        assert ask("wiki", "/images/members/file.txt")[0] == 403
        assert not [words for words in self.search(module, "wiki") if "/images/members" in words or "/data/in" in words]

    def test_password_among_uploads(self, put: Put) -> None:
        put(ROOT / "users", "ann:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=\n")
        put(WIKI / "images/in/.htaccess", f"AuthType Basic\nAuthName x\nAuthUserFile {ROOT}/users\nRequire valid-user")
        logins = [{}, *({"Authorization": f"Basic {one}"} for one in ("YW5uOndyb25n", "YW5uOnBhc3N3b3Jk"))]
        assert [head("wiki", "/images/in/file.txt", **login).status for login in logins] == [401, 401, 200]

    @pytest.mark.parametrize(
        ("name", "policy", "disposition"),
        [
            *((name, "sandbox", "attachment") for name in ("images/a.html", "data/a.HTM", "images/a.html.x")),
            *((name, "sandbox", None) for name in ("images/a.svg", "data/a.xml", "images/untyped")),
            *((name, None, None) for name in ("images/a.pdf", "images/a.png", "images/course/a.html", "a.html")),
        ],
    )
    def test_uploads_do_not_act_as_the_site(self, put: Put, name: str, policy: str, disposition: str) -> None:
        put(WIKI / name, "<script>alert(1)</script>")
        answer = head("wiki", f"/{name}")
        assert (answer.status, answer.getheader("X-Content-Type-Options")) == (200, "nosniff")
        assert answer.getheader("Content-Security-Policy") == policy
        assert answer.getheader("Content-Disposition") == disposition

    def test_page_for_a_missing_upload_is_a_page(self) -> None:
        answer = head("shop", "/storage/nothing.html")
        assert (answer.status, answer.getheader("Content-Disposition")) == (200, None)


@pytest.fixture
def put() -> Iterator[Put]:
    """Return a function that writes a file as PHP, for one test."""
    with ExitStack() as stack:

        def one(file: Path, text: str) -> None:
            write(file, text, "www-data")
            stack.callback(file.unlink)

        yield one


def ask(site: str, path: str, tls: bool = False, method: str = "GET") -> tuple[int, str]:
    """Without a site it names no host, in HTTP/1.0, as keepalived can."""
    host = f"{site}.test" if site else None
    with ExitStack() as stack:
        client = stack.enter_context(socket.create_connection(("127.0.0.1", 443 if tls else 80), 10))
        if tls:
            client = stack.enter_context(ssl._create_unverified_context().wrap_socket(client, server_hostname=host))
        head = f"HTTP/1.1\r\nHost: {host}" if host else "HTTP/1.0"
        client.sendall(f"{method} {path} {head}\r\n\r\n".encode())
        answer = stack.enter_context(http.client.HTTPResponse(client))
        answer.begin()
        return answer.status, answer.read().decode()


def head(site: str, path: str, **headers: str) -> http.client.HTTPResponse:
    with closing(http.client.HTTPConnection("127.0.0.1", timeout=10)) as connection:
        connection.request("HEAD", path, headers={"Host": f"{site}.test", **headers})
        with connection.getresponse() as answer:
            return answer


class TestWithoutOverride(Served):
    inventory = "exposure"

    @pytest.mark.parametrize("alias", ["/var", "/other"])
    def test_no_alias_runs_uploads(self, alias: str) -> None:
        assert [ask("shop", alias + path)[0] for path in ("/x.php", "/in/", "/in/file.txt")] == [403, 403, 200]

    def test_denial_holds_behind_an_alias(self, put: Put) -> None:
        put(HOMES / "shop/local/var/.htaccess", OTHERS + DENIED)
        assert ask("shop", "/var/in/file.txt")[0] == 403

    def test_front_controller_that_php_has_written(self) -> None:
        index = HOMES / "shop/current/public/index.php"
        shutil.chown(index, "www-data")
        try:
            assert [ask("shop", path)[0] for path in ("/", "/page")] == [403, 403]
        finally:
            shutil.chown(index, "root")

    def test_others_run_what_they_did(self) -> None:
        assert [ask("trusted", f"/{folder}/x.php") for folder in ("storage", "cache")] == [(200, "upload")] * 2
        with socket.create_connection(("127.0.0.1", 8080), 10) as client:
            client.sendall(b"GET /own.php HTTP/1.0\r\n\r\n")
            assert client.makefile().read().endswith("ran")

    def test_rewrite_rule_of_the_root_is_told_until_a_line_closes_its_folder(self, module: Module, put: Put) -> None:
        """closed is wiki with such a line."""
        for name in ("wiki", "closed"):
            put(HOMES / name / "current/.htaccess", UNFOLLOWED)
        assert ask("wiki", "/images/members/file.txt") == (200, "a secret")
        [words] = self.search(module, "wiki")
        assert "at its top have no effect. Open: /images/members/" in words
        assert ask("closed", "/images/members/file.txt")[0] == 403
        assert self.search(module, "closed") == []

    def test_upgrade_is_told_what_closes(self, module: Module, put: Put) -> None:
        for name in ("old.tar", "customers.csv", "staff/a.txt", "lib/a.txt", "lib/b.css", "manual.zip"):
            put(WIKI / name, "a file")
        put(WIKI / ".htaccess", f"<Files customers.csv>\n{DENIED}\n</Files>\nRewriteRule ^staff/ - [F]")
        put(WIKI / "lib/.htaccess", "RedirectMatch 404 \\.txt$")
        put(WIKI / "images/.htaccess", GUARDS[3])
        files, uploads = self.search(module, "wiki", closing=True)
        assert "are refused /customers.csv, /old.tar, /lib/a.txt, /staff/a.txt. " in files
        assert uploads.endswith("guard in /images.")

    @pytest.mark.parametrize("text", ["Require valid-user", "Require group staff", "\ufeff<IfModule a>\n</IfModule>"])
    def test_upgrade_stops_before_a_whole_site_closes(self, module: Module, put: Put, text: str) -> None:
        put(WIKI / ".htaccess", text)
        hosts = json.loads((FILES / "exposure-search.json").read_text())["virtual_hosts"]
        result = module("htaccess_info", virtual_hosts=[one for one in hosts if one["in_release"]], closing=True)
        assert result["msg"].startswith('Application "wiki": the .htaccess at its top ')
        assert ask("wiki", "/")[0] != 200

    def test_nobody_is_a_proxy_by_default(self) -> None:
        write(WIKI / "told.php", "<?php header('Told: ' . implode(' ', array_keys(getallheaders(), 'forged')));")
        forged = dict.fromkeys(("X-Forwarded-Host", "Forwarded", "Client-IP", "X-Other"), "forged")
        assert head("wiki", "/told.php", **forged).getheader("Told") == "X-Other"

    def test_regular_search_writes_what_it_finds(self, put: Put, tmp_path: Path) -> None:
        command = ["python3", "-m", "ha_web", "htaccess", FILES / "exposure-search.json", tmp_path / "figures"]

        def found() -> list[str]:
            subprocess.run(command, check=True)
            return [line for line in (tmp_path / "figures").read_text().splitlines() if '{site="wiki"' in line]

        assert not found()
        put(WIKI / ".htaccess", UNFOLLOWED)
        [line] = found()
        assert line.startswith("ha_web_htaccess_finding{")
        assert "Open: /images/members/" in line

    def test_search_follows_no_link_of_php_and_reads_no_fifo(self, module: Module) -> None:
        link, fifo = SHARE / "storage/app/public/link", SHARE / "storage/app/public/in/.htaccess"
        link.symlink_to(HOMES / "wiki/current/conf")
        os.mkfifo(fifo)
        try:
            assert self.search(module, "shop") == []
        finally:
            link.unlink()
            fifo.unlink()

    def test_search_is_not_roots(self, module: Module, put: Put) -> None:
        put(ROOT / "plain/of-root/.htaccess", DENIED)
        assert self.search(module, "site")
        (ROOT / "plain/of-root").chmod(0o700)
        assert self.search(module, "site") == []

    def test_link_of_a_plain_site_into_a_share(self, module: Module) -> None:
        link = ROOT / "plain/uploads"
        link.symlink_to(SHARE / "images")
        try:
            [words] = self.search(module, "site")
        finally:
            link.unlink()
        assert "no_php: [/wp-content/uploads, /sites/default/files, /uploads]" in words

    def test_silent_share(self, module: Module) -> None:
        """A file system of FUSE that nobody serves."""
        folder = ROOT / "plain/silent"
        folder.mkdir()
        write(ROOT / "plain/z/z/.htaccess", DENIED)
        with open("/dev/fuse", "r+b", buffering=0) as device:
            options = f"fd={device.fileno()},rootmode=40000,user_id=0,group_id=0,allow_other"
            command = ["mount", "-i", "-t", "fuse", "-o", options, "silent", str(folder)]
            subprocess.run(command, pass_fds=[device.fileno()], check=True)
            try:
                told = "\n".join(self.search(module, "site", seconds=3))
            finally:
                device.close()
                subprocess.run(["umount", "--lazy", str(folder)], check=True)
                shutil.rmtree(ROOT / "plain/z")
        assert "was cut short" in told
        assert "{path: /z/z}" in told

    @pytest.mark.parametrize("tls", [False, True])
    @pytest.mark.parametrize("site", ["", "password", "deny", "request", "return", "rewrite", "limit", "certificate"])
    def test_health_is_exempt_and_nothing_else(self, site: str, tls: bool) -> None:
        assert [ask(site, "/health", tls) for _again in range(3)] == [(200, "ok")] * 3
        for path in ("/own.php", "/health/", "/health/../own.php", "/health%0A", "/health.php"):
            assert ask(site, path, tls)[0] not in (200, 404)
        for path in ("/own.php/..%2Fhealth", "/health?page=1"):
            assert ask(site, path, tls, "POST") == (200, "ok")

    def test_no_error_page_hides_that_it_is_unhealthy(self, put: Put) -> None:
        put(ROOT / "unhealthy", "")
        assert ask("return", "/health")[0] == 503

    def test_server_that_has_missed_a_release_is_unhealthy(self, put: Put) -> None:
        put(Path("/run/ha-web/release-unhealthy"), "")
        assert ask("wiki", "/health")[0] == 503

    def test_health_does_not_wait_for_a_release(self) -> None:
        gate = Path("/run/ha-web-gates/wiki.gate")
        gate.parent.mkdir(exist_ok=True)
        os.mkfifo(gate)
        try:
            assert ask("wiki", "/health") == (200, "ok")
        finally:
            gate.unlink()


class TestWithOverride(Served):
    inventory = "overriding"

    def test_health_is_exempt_from_what_holds_for_all_sites(self) -> None:
        assert [ask("", path)[0] for path in ("/health", "/index.html")] == [200, 401]

    def test_htaccess_of_the_release_applies(self, module: Module) -> None:
        assert ask("wiki", "/conf/users.txt")[0] == 403
        [words] = self.search(module, "wiki")
        assert "through the link /linked. " in words

    @pytest.mark.parametrize("rules", ["", ON + "RewriteOptions Inherit", "RewriteEngine Off", ON + HARMLESS[0]])
    @pytest.mark.parametrize("folder", ["images", "images/members"])
    def test_nothing_among_uploads_cancels_the_rules_of_the_root(self, put: Put, folder: str, rules: str) -> None:
        put(WIKI / ".htaccess", GATE)
        put(WIKI / folder / ".htaccess", rules)
        assert ask("wiki", "/images/members/file.txt") == (200, "ran")
        assert ask("wiki", "/images/in/file.txt") == (200, "a file")

    def test_page_for_some_addresses_is_not_cached(self, put: Put) -> None:
        assert [head("cached", "/?a").getheader("X-Cache") for _again in range(2)] == ["MISS", "HIT"]
        put(HOMES / "cached/current/.htaccess", "Require ip 127.0.0.1")
        assert [head("cached", "/?b").getheader("X-Cache") for _again in range(2)] == ["MISS", "MISS"]

    @pytest.mark.parametrize("seed", range(3))
    def test_uploads_are_closed_wherever_mod_rewrite_would_refuse(self, put: Put, seed: int) -> None:
        """The same rules and files in the release, where Apache applies them, and among the uploads."""
        draw = random.Random(seed)
        names = ["a.pdf", "b.JPG", "doc/c.docx", "doc/2026/d-1.pdf", "docs/e.jpeg", "paid_x/f.mp4", "g.tar.png"]
        pieces = [
            *("doc", "docs?", "/", "/?", "2026", r"\d{4}", "[0-9]+", ".*", "(.+)", "[^/]+", "(doc|paid_x)", "(doc/)?"),
            *(r"\.", r"\.pdf", r"\.(jpe?g|mp4)", r"\.(?:docx?|p(df|ng))", r"d\-1", "x*", "(^|/)", "(a|)", "|", "e{0}"),
        ]

        def pattern() -> str:
            return draw.choice(["", "^"]) + "".join(draw.choices(pieces, k=draw.randint(1, 3))) + draw.choice(["", "$"])

        for name in names:
            for folder in ("real", "images/drawn"):
                put(WIKI / folder / name, "a file")
        refused = served = 0
        for _one in range(60):
            flags = [" [OR]" if draw.random() < 0.3 else "", ""][-draw.randint(1, 2) :] * draw.randint(0, 1)
            conditions = "".join(f"RewriteCond %{{REQUEST_URI}} {pattern()}{one}\n" for one in flags)
            rules = f"{ON}{conditions}RewriteRule {pattern()} - [{draw.choice(['F', 'NC,F', 'G'])}]"
            for folder in ("real", "images/drawn"):
                write(WIKI / folder / ".htaccess", rules)
            for name in names:
                real, ours = (ask("wiki", f"/{folder}/{name}")[0] for folder in ("real", "images/drawn"))
                assert real == 200 or ours == 403, (rules, name)
                refused, served = refused + (real != 200), served + (ours == 200)
        assert refused > 20
        assert served > 100
        for folder in ("real", "images/drawn"):
            (WIKI / folder / ".htaccess").unlink()
