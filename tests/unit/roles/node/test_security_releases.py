# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""WordPress' security releases: three real services of releases, and the lab's stand-in for wordpress.org by HTTPS."""

from __future__ import annotations

import base64
import io
import json
import random
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import zipfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils import _claim
from ansible_collections.lvs.ha_web.plugins.module_utils._application import maintenance, php, turn, wordpress
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._application.store import whole_archive
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import declaration
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release import dashboard
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.plan import refuse_minority
from ha_web.monitor.figures import Reader
from ha_web.releases.settings import load
from ha_web.wordpress import look, origin, package, record
from ha_web.wordpress.watch import watch
from ha_web.wordpress.wishes import wishes
from hypothesis import given
from lab.dashboard_packages import Package
from lab.dashboard_updates import lay_out
from lab.report import wait_for
from lab.settings import IN_NODES
from unit.roles.node.test_release_service import Services
from unit.support.garbage import SEEDED, damaged

HOUR, DAY = 3600, 86400


def files_of(version: str, database: int = 1) -> dict[str, str]:
    return {
        "wp-includes/version.php": f"<?php\n$wp_version = '{version}';\n$wp_db_version = {database};\n",
        "wp-includes/load.php": f"<?php // {version}",
        "wp-admin/includes/update-core.php": "<?php\n$_old_files = array(\n\t// Don't.\n\t'wp-admin/old.php',\n);",
        **dict.fromkeys(("wp-settings.php", "index.php", "xmlrpc.php", "wp-content/themes/usual/style.css"), version),
    }


def zipped(files: dict[str, str]) -> bytes:
    with zipfile.ZipFile(made := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in files.items():
            archive.writestr(f"wordpress/{name}", text)
    return made.getvalue()


def core(version: str, database: int = 1) -> Package:
    return Package("core", "wordpress", version, zipped(files_of(version, database)))


@pytest.fixture(scope="module")
def certificate(tmp_path_factory) -> str:
    file = str(tmp_path_factory.mktemp("tls") / "stand-in.pem")
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=stand-in"
    names = ["-addext", "subjectAltName=IP:127.0.0.1", "-out", file, "-keyout", file]
    subprocess.run([*command.split(), *names], check=True, capture_output=True)
    return file


@pytest.fixture(autouse=True)
def _trust_only_the_stand_in(certificate: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", certificate)
    monkeypatch.setenv("SSL_CERT_DIR", str(Path(certificate).parent))
    for name in ("https_proxy", "HTTPS_PROXY"):
        monkeypatch.delenv(name, raising=False)


class Site(Services):
    """The test looks in the place of the services, with a clock of its own. They ask at a path that has nothing."""

    def __init__(self, folder: Path, api: str) -> None:
        super().__init__(folder)
        self.api, self.now = api, time.time()
        self.more = {"wordpress_org": f"{api}/not/here"}
        self.keys |= {"changeable": [], "security_releases": True, "list_updates": "true", "keep": 3}
        self.keys |= {"files": {"wp-config.php": "<?php", "wp-admin/ours.php": "<?php"}}
        self.keys["once"] = f"echo >>{folder}/migrations"
        self.ship("6.8.1")

    def ship(self, version: str) -> None:
        own = {"wp-admin/.htaccess": "Require valid-user", "wp-content/themes/usual/style.css": "own"}
        for name, text in {**files_of(version), **own}.items():
            (self.source / name).parent.mkdir(parents=True, exist_ok=True)
            (self.source / name).write_text(text)

    def offer(self, *packages: Package) -> None:
        lay_out(self.folder / "offered", *packages, automatic=True)

    def look(self, later: float = 0, host: str = "a", **other: str):
        """Return the metrics."""
        self.now += later
        self.settle("".join(self.running))
        own = {"wordpress": f"{self.folder}/{host}.seen", "textfile": f"{self.folder}/{host}.seen.prom"}
        settings = load(f"{self.folder}/{host}.json")._replace(**{"wordpress_org": self.api, **own, **other})
        watch(settings, self.running.keys() - {host}, self.now)
        return Reader().read(Path(settings.textfile).read_text())

    def findings(self, later: float = 0, **other: str) -> str:
        return " ".join(text for (text,) in self.look(later, **other).by("ha_web_wordpress_finding", "text"))

    def update(self, version: str = "6.8.3") -> None:
        self.offer(core(version))
        self.look(HOUR)
        self.look(look.TURN_S)
        assert self.versions() == {version}

    def versions(self, hosts: str = "abc") -> set[str]:
        return {wordpress.version(self.application(host), self.node(host).serving()) for host in hosts}

    def requests(self) -> str:
        return (self.folder / "requests").read_text()


@pytest.fixture
def site(certificate: str, monkeypatch: pytest.MonkeyPatch):
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]

    def listens() -> bool:
        with socket.socket() as line:
            return not line.connect_ex(("127.0.0.1", port))

    with tempfile.TemporaryDirectory() as folder, open(f"{folder}/requests", "wb") as log:
        monkeypatch.setattr(php, "_HEALTH", f"{folder}/no.sock")
        made = Site(Path(folder), f"https://127.0.0.1:{port}")
        (made.folder / "offered").mkdir()
        made.offer()
        command = [sys.executable, IN_NODES / "update_server.py", "127.0.0.1", str(port), certificate]
        with subprocess.Popen(command, cwd=made.folder / "offered", stderr=log) as server:
            try:
                (made.source / "wp-admin/old.php").touch()
                (made.source / "xmlrpc.php").unlink()
                made.deploy("same", "1", "abc")
                wait_for("the stand-in", listens, 60)
                made.meet("abc")
                yield made
            finally:
                server.kill()
                for host in list(made.running):
                    made.stop(host)
        assert "Traceback" not in "".join(map(made.log, "abc"))


def test_minor_release_goes_live_on_all_servers_once_and_keeps_what_is_the_owners(site: Site) -> None:
    migrations = (site.folder / "migrations").read_text()
    site.offer(core("6.8.2"), core("6.8.10"), core("6.9"), core("7.0.1"))
    for host in "abc":
        pending = site.look(host=host).by("ha_web_wordpress_pending", "item", "version")
        assert set(pending) == {("WordPress", "6.8.10"), ("WordPress", "7.0.1")}
    site.now += look.TURN_S
    for host in "cba":
        assert site.versions() == {"6.8.1"}, "each leaves time to the one before it"
        site.look(host=host)
    for host in "abc":
        figures = site.look(HOUR, host)
        assert set(figures.by("ha_web_wordpress_pending", "version")) == {("7.0.1",)}
        assert not figures.all("ha_web_wordpress_finding")
    assert (site.versions(), site.requests().count(".zip")) == ({"6.8.10"}, 1)
    live = site.home("c") / "current"
    assert {str(x.relative_to(live)) for x in live.glob("wp-admin/*") if x.is_file()} == {
        "wp-admin/.htaccess",
        "wp-admin/ours.php",
    }
    assert (site.read("wp-content/themes/usual/style.css", "c"), site.read("index.php", "c")) == ("own", "6.8.10")
    assert not (live / "xmlrpc.php").exists()
    assert (site.folder / "migrations").read_text() == migrations
    assert "needs dashboard_installs" in site.ask("a", site.request(["index.php"], {"index.php": "x"}))["error"]
    site.offer(core("6.8.11", database=2))
    site.look(HOUR)
    site.look(look.TURN_S)
    assert (site.versions(), (site.folder / "migrations").read_text()) == ({"6.8.11"}, f"{migrations}\n")


def test_the_service_does_it_by_itself(site: Site) -> None:
    site.offer(core("6.8.3"))
    site.stop("b")
    site.more = {"wordpress_org": site.api}
    record.write(f"{site.folder}/b.wordpress", {"shop": record.Record(since=time.time() - HOUR)})
    site.start("b")
    wait_for("the release", lambda: site.versions() == {"6.8.3"}, 120)
    metrics = site.folder / "b.textfile"
    wait_for("its metrics", lambda: metrics.exists() and 'version="6.8.3",unknown=""' in metrics.read_text(), 60)


def test_passing_refusals_are_tried_again_and_a_lasting_one_is_a_finding(site: Site) -> None:
    site.offer(core("6.8.3"))
    site.look()
    _claim.take(f"{site.folder}/a.claim", {"id": "run"}, HOUR)
    assert not site.findings(look.TURN_S)
    assert "6.8.3 is not installed: a playbook" in site.findings(2 * HOUR)
    _claim.give_up(f"{site.folder}/a.claim", {"id": "run"})
    maintenance.switch(site.application("a"), "Back at ten.", 5)
    assert "in maintenance" in site.findings(600)
    maintenance.switch(site.application("a"), "", 6)
    turn.lease(site.application("b"))
    assert "on b, a run of Ansible" in site.findings(600)
    turn.end_lease(site.application("b"))
    site.keys["each"] = "grep --quiet 6.8.1 index.php"
    site.run("same")
    assert "the command each has failed" in site.findings(60)
    site.keys["each"] = ""
    site.run("same")
    site.stop("b")
    site.stop("c")
    assert "more than half" in site.findings(60)
    assert "6.8.3 is not installed" in site.findings(600, wordpress_org=f"{site.api}/not/here")
    assert site.versions() == {"6.8.1"}
    site.start("b")
    assert (site.findings(60), site.versions("ab")) == ("", {"6.8.3"})
    site.start("c", boots=True)
    site.catches_up("c")


def test_silence_of_wordpress_org_is_a_finding_after_a_day(site: Site) -> None:
    away = {"wordpress_org": f"{site.api}/not/here"}
    assert not site.findings(**away) + site.findings(DAY - HOUR, **away)
    assert "cannot be asked for security releases: Not Found" in site.findings(HOUR, **away)
    assert not site.findings(HOUR)


def test_it_is_turned_off_and_a_site_without_a_way_out_asks_nobody(site: Site) -> None:
    site.offer(core("6.8.3"))
    site.keys["security_releases"] = False
    site.run("same")
    site.look()
    assert "security_releases is off" in site.findings(DAY)
    site.keys |= {"security_releases": True, "files": {"wp-config.php": "<?php define('WP_HTTP_BLOCK_EXTERNAL', 1);"}}
    site.run("same")
    asked = site.requests().count("/core/version-check/1.7/?") - site.requests().count("/not/here")
    assert not site.findings() + site.findings(9 * DAY)
    assert site.requests().count("/core/version-check/1.7/?") - site.requests().count("/not/here") == asked
    assert site.versions() == {"6.8.1"}


def test_what_php_says_is_only_shown(site: Site) -> None:
    lines = ["PENDING plugin shop 2.0", "PENDING WordPress 6.8.9", 'PENDING theme a\\"b 1', "Warning: noise"]
    site.keys["list_updates"] = "; ".join(f"echo '{one}'" for one in lines)
    site.run("same")
    assert set(site.look().by("ha_web_wordpress_pending", "item", "version")) == {("plugin shop", "2.0")}
    site.keys["list_updates"] = "exit 1"
    site.run("same")
    site.update()


def test_site_and_deploy_keep_it_until_the_source_has_caught_up(site: Site) -> None:
    site.update()
    assert not site.run("same")["working"] + site.run("new")["working"]
    assert "WordPress (updated)" in site.run("new", "2")["notes"][-1]
    assert (site.versions(), site.read()) == ({"6.8.3"}, "22")
    site.ship("6.8.2")
    with pytest.raises(ReleaseError, match="security release has changed too: WordPress"):
        site.run("new")
    site.ship("6.8.4")
    assert (site.run("new")["kept"], site.versions()) == ({}, {"6.8.4"})
    site.ship("6.8.1")
    with pytest.raises(ReleaseError, match=r"6\.8\.1, which lacks the security fixes of the live 6\.8\.4"):
        site.run("new")
    with pytest.raises(ReleaseError, match="may have a security release"):
        refuse_minority(site.application("a"), site.seen("a"), "bc")
    for site.policy in ("prefer_source", "discard"):
        assert "WORDPRESS GOES BACK from 6.8.4 to 6.8.1" in site.run("new")["notes"][-1]
        site.ship("6.8.1")
        site.update("6.8.4")
        (site.source / "index.php").write_text("own")


def test_it_is_fetched_into_the_source(site: Site) -> None:
    site.update()
    application = site.application("a")
    assert dashboard.export(application, Path(whole_archive(application, site.node("a").serving())), site.source)
    assert (site.run("new")["kept"], site.versions()) == ({}, {"6.8.3"})


def test_rollback_says_so_and_keeps_it_away_for_a_day(site: Site) -> None:
    site.update()
    assert "GOES BACK from 6.8.3 to 6.8.1" in site.run("former")["notes"][-1]
    site.now = time.time()
    assert "a rollback keeps it away" in site.findings() + site.findings(DAY - 2 * HOUR)
    assert site.versions() == {"6.8.1"}
    site.look(3 * HOUR)
    assert (site.findings(look.TURN_S), site.versions()) == ("", {"6.8.3"})


@pytest.fixture
def alone(tmp_path: Path) -> Application:
    """It has the release "one"."""
    application = Application("blog", str(tmp_path), "", security_releases=True, list_updates="true", shared=[])
    for name, text in files_of("6.8.1").items():
        (file := Path(application.folder("one"), name)).parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    return application


@pytest.mark.parametrize(
    ("code", "expected"),
    [
        ("", (False, "", "")),
        ("define('WP_AUTO_UPDATE_CORE', 'minor'); define('DISALLOW_FILE_MODS', true);", (False, "", "")),
        ("// define('WP_AUTO_UPDATE_CORE', false);\n/* const AUTOMATIC_UPDATER_DISABLED = 1; */", (False, "", "")),
        ("define('AUTOMATIC_UPDATER_DISABLED', false); define('WP_HTTP_BLOCK_EXTERNAL', FALSE);", (False, "", "")),
        ("$a = 'http://b'; define( \"WP_AUTO_UPDATE_CORE\", FALSE );", (False, "", "WP_AUTO_UPDATE_CORE is false")),
        ("const AUTOMATIC_UPDATER_DISABLED = true;", (False, "", "AUTOMATIC_UPDATER_DISABLED is set")),
        ("define('WP_HTTP_BLOCK_EXTERNAL', true); define('WP_ACCESSIBLE_HOSTS', 'a.example');", (True, "", "")),
        ("define('WP_HTTP_BLOCK_EXTERNAL', 1); define('WP_ACCESSIBLE_HOSTS', 'a, *.wordpress.org');", (False, "", "")),
        ("define('WP_PROXY_HOST', 'p.example'); define('WP_PROXY_PORT', 3128);", (False, "http://p.example:3128", "")),
    ],
)
@pytest.mark.parametrize("path", ["wp-config.php", "wp-content/mu-plugins/own.php"])
def test_constants_of_the_owner(alone: Application, path: str, code: str, expected: tuple[object, ...]) -> None:
    (file := Path(alone.folder("one"), path)).parent.mkdir(exist_ok=True)
    file.write_text(f"<?php\n{code}")
    assert wishes(alone, "one") == expected
    alone.writable.append(path.removesuffix("/own.php"))
    assert wishes(alone, "one") == (False, "", ""), "PHP can write it"


def test_any_configuration_is_read(alone: Application) -> None:
    @SEEDED
    @given(damaged(b"<?php /* a */ define('WP_PROXY_HOST', 'p\\'q'); // b\nconst WP_PROXY_PORT = 3128;"))
    def feed(code: bytes) -> None:
        Path(alone.folder("one"), "wp-config.php").write_bytes(code)
        assert wishes(alone, "one")._replace(proxy="") == (False, "", "")

    feed()


def test_any_list_from_php_is_plain_words(site: Site) -> None:
    application = replace(site.application("a"), list_updates=f"cat {site.folder}/said")

    @SEEDED
    @given(damaged(b"PENDING plugin a 1.2\nPENDING theme b-c 3\n"))
    def feed(said: bytes) -> None:
        (site.folder / "said").write_bytes(said + b"\nPENDING plugin last 1\n")
        listed = look._others(application, record.Record())
        assert listed["plugin last"] == "1"
        assert all(word.isascii() and word.isprintable() for one in listed.items() for word in one)

    feed()


def test_composers_wordpress_is_known_and_left_alone(alone: Application) -> None:
    folder = Path(alone.folder("one"))
    (folder / "wp").mkdir()
    (folder / "wp-includes").rename(folder / "wp/wp-includes")
    assert (wordpress.version(alone, "one"), wishes(alone, "one").not_installed) == ("6.8.1", "Composer installs it")


def repacked(application: Application, download: bytes) -> package.Update:
    return package.repack(application, "one", "6.8.3", io.BytesIO(download), io.BytesIO())


def test_download_that_is_not_the_release_is_refused(alone: Application, monkeypatch: pytest.MonkeyPatch) -> None:
    good = files_of("6.8.3")
    monkeypatch.setattr(package, "MOST_BYTES", 1 << 20)
    for download, words in [
        (b"<html>", "damaged"),
        (core("6.9").zip, "is not WordPress 6.8.3"),
        (zipped({name: text for name, text in good.items() if name != "wp-settings.php"}), "only a part"),
        (zipped({**good, "wp-admin/large": "0" * (1 << 20)}), "more than 1 MiB"),
        *(
            (zipped({**good, f"wp-admin/{x}": ""}), "no release can")
            for x in ("../../x", "/x", "a\nb", "a/" * 99 + "b")
        ),
    ]:
        with pytest.raises(ReleaseError, match=words):
            repacked(alone, download)
    others = dict.fromkeys(("wp-config.php", ".htaccess", "../x", "wp-content/x.php"), "")
    paths = ["index.php", "wp-admin", "wp-includes", "wp-settings.php", "xmlrpc.php"]
    assert repacked(alone, zipped({**good, **others})) == (paths, False)


@pytest.mark.parametrize("seed", range(3))
def test_damaged_download_is_an_error_with_words(alone: Application, seed: int) -> None:
    draw, good = random.Random(seed), core("6.8.3").zip
    for _round in range(300):
        download = bytearray(good[: draw.choice([len(good), len(good), draw.randrange(1, len(good))])])
        for _byte in range(draw.randrange(1, 4)):
            download[draw.randrange(len(download))] = draw.randrange(256)
        with suppress(ReleaseError, OSError):
            assert "wp-includes" in repacked(alone, bytes(download)).paths


@contextmanager
def answering(certificate: str, head: bytes, again: bytes = b"", pause: float = 0):
    """Yield an origin whose server sends this to each request, and then ``again`` without end."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate)

    def serve() -> None:
        with suppress(OSError), tls.wrap_socket(server.accept()[0], server_side=True) as line:
            line.recv(4096)
            line.sendall(head.replace(b"PORT", str(port).encode()))
            while again:
                line.sendall(again)
                time.sleep(pause)

    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        threading.Thread(target=serve, daemon=True).start()
        yield origin.Origin(f"https://127.0.0.1:{port}", "6.8.1", "https://blog.example", "")


OK = b"HTTP/1.0 200 OK\r\n\r\n"


@pytest.mark.parametrize(
    ("answer", "words"),
    [
        ((OK, b"0" * 65536), "more than 1 MiB"),
        ((OK, b"0", 0.05), "more than 3 s"),
        ((b"HTTP/1.0 200 OK\r\nA: ", b"0", 0.05), "more than 3 s"),
        ((b"HTTP/1.0 302 Found\r\nLocation: http://127.0.0.1:PORT/\r\n\r\n", b"0" * 65536), "without HTTPS"),
        ((b"SSH-2.0\r\n",), "SSH"),
        ((OK + b"[" * 200_000,), "no list of releases"),
    ],
)
def test_answers_are_bounded(certificate: str, monkeypatch, answer: tuple[bytes, ...], words: str) -> None:
    monkeypatch.setattr(origin, "ANSWER", (1 << 20, 3 if words.endswith(" s") else 60))
    with answering(certificate, *answer) as asked, pytest.raises(ReleaseError, match=words):
        asked.offers()


def test_only_a_server_with_a_trusted_certificate_is_believed(certificate: str, tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "none"))
    with answering(certificate, OK + b'{"offers": []}') as asked:
        with pytest.raises(ReleaseError, match="CERTIFICATE_VERIFY_FAILED"):
            asked.offers()
        with pytest.raises(ReleaseError, match="without HTTPS"):
            asked.download(f"file://{certificate}", io.BytesIO())


@pytest.mark.parametrize("seed", range(3))
def test_no_answer_leads_to_another_branch(certificate: str, seed: int) -> None:
    draw = random.Random(seed)
    odd = [None, 7, [], {}, "", "6.8.3\n", "6.8.3-RC1", "../6.8.3"]
    values = {
        "version": ["6.8", "6.8.1", "6.8.2", "6.8.10", "6.9", "6.80.1", "7.8.2", "6.7.9"],
        "response": ["autoupdate", "autoupdate", "upgrade"],
        "packages": [{"full": "a", "no_content": False}],
    }
    for _round in range(25):
        offers = [
            {key: draw.choice(its * 20 + odd[: draw.randrange(9)]) for key, its in values.items()} for _ in "12345"
        ]
        with answering(certificate, OK + json.dumps({"offers": offers}).encode()) as asked, suppress(ReleaseError):
            due = [one["version"] for one in offers if one["response"] == "autoupdate"]
            assert asked.offers().minor == next((one for one in ("6.8.10", "6.8.2") if one in due), "")


def test_the_owners_proxy_is_asked_for_a_tunnel(alone: Application, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("no_proxy", "NO_PROXY"):
        monkeypatch.delenv(name, raising=False)

    def refuse() -> bytes:
        with proxy.accept()[0] as line, line.makefile("rb") as stream:
            request = b"".join(iter(stream.readline, b"\r\n"))
            line.sendall(b"HTTP/1.0 403 Not today\r\n\r\n")
            return request

    with socket.create_server(("127.0.0.1", 0)) as proxy, ThreadPoolExecutor() as pool:
        proxy.settimeout(60)
        told = {"HOST": "127.0.0.1", "PORT": proxy.getsockname()[1], "USERNAME": "ed", "PASSWORD": "a@b/c"}
        code = "".join(f"define('WP_PROXY_{name}', {value!r});" for name, value in told.items())
        Path(alone.folder("one"), "wp-config.php").write_text(code)
        request = pool.submit(refuse)
        with pytest.raises(ReleaseError, match="403 Not today"):
            origin.Origin("https://api.invalid", "6.8.1", "", wishes(alone, "one").proxy).offers()
    assert request.result().startswith(b"CONNECT api.invalid:443 ")
    assert base64.b64encode(b"ed:a@b/c") in request.result()


def test_wordpress_in_a_folder_of_its_release(alone: Application) -> None:
    folder = Path(alone.folder("one"))
    folder.rename(moved := folder.with_name("public"))
    folder.mkdir()
    moved.rename(folder / "public")
    inner = replace(alone, public="public")
    assert (wordpress.version(inner, "one"), wishes(inner, "one").not_installed) == ("6.8.1", "")
    assert repacked(inner, core("6.8.3").zip).paths[:2] == ["public/index.php", "public/wp-admin"]


@pytest.mark.parametrize(
    ("keys", "installs", "problem"),
    [
        ({"kind": "wordpress"}, True, ""),
        ({"kind": "wordpress-multisite", "dashboard_installs": True}, True, ""),
        ({"kind": "wordpress", "dashboard_installs": True, "security_releases": False}, False, ""),
        ({"kind": "bedrock"}, False, ""),
        ({"kind": "bedrock", "security_releases": True}, True, "leaves WordPress to Composer"),
        ({"security_releases": True}, True, "is for WordPress"),
    ],
)
def test_the_key_and_the_kinds(keys: dict[str, object], installs: bool, problem: str) -> None:
    problems = Problems()
    [one] = declaration.read(problems, [{"name": "blog", "source": "blog", **keys}])
    assert (one.security_releases, bool(one.list_updates)) == (installs, "kind" in keys)
    assert [problem in str(found) for found in problems.found] == [True] * bool(problem)
    if one.changeable:
        assert f"'{str(installs).lower()}' === 'true'" in one.files["wp-content/mu-plugins/ha-web-installs.php"]


def test_the_service_has_all_its_code_when_it_starts() -> None:
    """It may outlive the folder of its package."""
    code = "import sys, ha_web.releases.daemon; sys.exit('ha_web.wordpress.look' not in sys.modules)"
    subprocess.run([sys.executable, "-c", code], env={"PYTHONPATH": ":".join(sys.path)}, check=True)
