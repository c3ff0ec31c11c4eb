# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Three real services of releases, on servers that are folders. The soak dashboard has PHP and power losses."""

from __future__ import annotations

import json
import os
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tarfile
import tempfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from urllib.parse import quote

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application import declared, maintenance, php, store, turn
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import ReleaseError
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release import dashboard
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.plan import listed, refuse_minority
from ha_web.releases.line import call
from ha_web.releases.settings import load
from lab.report import wait_for
from unit.support.servers import Servers

HOSTS = {"a": "127.0.0.11", "b": "127.0.0.12", "c": "127.0.0.13"}
MAIN = "import sys; from ha_web.releases.daemon import main; main(sys.argv[1])"
CHANGEABLE = ["plugins/*", "languages/*.*", "languages/*/*.*", "page", "*.php"]


class Services(Servers):
    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        self.keys |= {"changeable": CHANGEABLE, "keep": 10, "files": {"config.php": "<?php"}, "writable": ["upgrade"]}
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        self.more: dict[str, str] = {}
        # Free at all addresses: the connections of earlier tests linger at theirs.
        with socket.socket() as free:
            free.bind(("", 0))
            self.port = free.getsockname()[1]

    def start(self, host: str, key: str = "k", boots: bool = False) -> None:
        own = f"{self.folder}/{host}"
        settings = {"host": host, "hosts": HOSTS, "key": key, "port": self.port, "homes": own}
        settings |= {
            name: f"{own}.{name}" for name in ("socket", "peers", "unhealthy", "claim", "wordpress", "textfile")
        }
        settings |= self.more
        Path(f"{own}.json").write_text(json.dumps(settings))
        if boots:
            Path(f"{own}.unhealthy").touch()
        Path(f"{own}.socket").unlink(missing_ok=True)
        environment = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
        with open(f"{own}.log", "ab") as log:
            self.running[host] = subprocess.Popen(
                [sys.executable, "-c", MAIN, f"{own}.json"],
                env=environment,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        wait_for(f"the service of {host}", lambda: self.ask(host, b"\n"), 60)

    def stop(self, host: str) -> None:
        with self.running.pop(host) as service:
            os.killpg(service.pid, signal.SIGKILL)

    def meet(self, hosts: str) -> None:
        """Wait until they have heard each other."""
        for host in hosts:
            Path(f"{self.folder}/{host}.peers").unlink(missing_ok=True)
        for host in hosts:
            self.start(host)
        for host in hosts:
            file = Path(f"{self.folder}/{host}.peers")
            wait_for("heartbeats", lambda f=file: f.exists() and len(json.loads(f.read_text())) == len(hosts) - 1, 60)

    def ask(self, host: str, request: bytes) -> dict[str, str]:
        with socket.socket(socket.AF_UNIX) as line:
            if line.connect_ex(f"{self.folder}/{host}.socket"):
                return {}
            with suppress(OSError):
                line.sendall(request)
                line.shutdown(socket.SHUT_WR)
            return json.loads(line.makefile().readline() or "{}")

    def request(self, paths: list[str], files: dict[str, str], host: str = "a", **more: object) -> bytes:
        head = {"application": "shop", "release": self.node(host).serving(), "label": "new 1.0", "by": "editor"}
        head |= {"items": {quote(path): f"plugin {os.path.basename(path)}" for path in paths}, **more}
        body = "".join(f"{len(text)} {quote(name, errors='surrogateescape')}\n{text}" for name, text in files.items())
        return f"{json.dumps(head)}\n{body}\n".encode()

    def install(self, slug: str, version: str, host: str = "a", **more: object) -> str:
        """Without a version it is deleted. Return the error."""
        files = {f"plugins/{slug}/main.php": version, f"plugins/{slug}/only/{version}": ""} if version else {}
        return self.ask(host, self.request([f"plugins/{slug}"], files, host, **more)).get("error", "")

    def put(self, slug: str, version: str) -> None:
        """Into the source."""
        shutil.rmtree(self.source / "plugins" / slug, ignore_errors=True)
        (self.source / "plugins" / slug / "only").mkdir(parents=True)
        (self.source / "plugins" / slug / "main.php").write_text(version)
        (self.source / "plugins" / slug / "only" / version).touch()

    def plugins(self, hosts: str = "abc") -> dict[str, str]:
        found = [
            {one.name: (one / "main.php").read_text() for one in (self.home(host) / "current/plugins").iterdir()}
            for host in hosts
        ]
        assert all(one == found[0] for one in found), found
        for slug, version in found[0].items():
            assert os.listdir(self.home(hosts[-1]) / "current/plugins" / slug / "only") == [version]
        return found[0]

    def run(self, wanted: str, page: str = "", hosts: str = "abc") -> dict[str, object]:
        """As the controller, when the services have done."""
        self.settle(hosts)
        return self.deploy(wanted, page, hosts)

    def settle(self, hosts: str = "abc") -> None:
        for host in hosts:
            with turn.taken(self.application(host)):
                pass

    def is_out(self, host: str) -> bool:
        return os.path.exists(f"{self.folder}/{host}.unhealthy")

    def catches_up(self, host: str, other: str = "a") -> None:
        wait_for(
            f"the release on {host}",
            lambda: self.node(host).serving() == self.node(other).serving() and not self.is_out(host),
            60,
        )

    def log(self, host: str) -> str:
        return Path(f"{self.folder}/{host}.log").read_text()


@pytest.fixture
def site(monkeypatch: pytest.MonkeyPatch):
    # The path of a socket is short.
    with tempfile.TemporaryDirectory() as folder:
        monkeypatch.setattr(php, "_HEALTH", f"{folder}/no.sock")
        made = Services(Path(folder))
        made.put("old", "1")
        made.deploy("same", "1", "abc")
        try:
            made.meet("abc")
            yield made
        finally:
            for host in list(made.running):
                made.stop(host)
        assert "Traceback" not in "".join(map(made.log, "abc"))


def test_each_change_is_a_release_on_all_servers_and_is_rolled_back(site: Services) -> None:
    first = site.node("a").serving()
    for host, slug, version in [("a", "new", "1"), ("b", "new", "2"), ("c", "old", "")]:
        assert not site.install(slug, version, host)
        assert site.plugins().get(slug, "") == version, "when the request ends"
    assert (site.home() / "releases" / first / "plugins/new/main.php").read_text() == "1", "for the request itself"
    assert (site.home() / "current/upgrade").resolve().parents[1].name == f"{site.node('a').serving()}.state"
    assert not site.install("new", "2")
    words = listed(site.application("a"), site.seen("abc"), site.folder).words
    assert words[2].endswith("from the dashboard: plugin new (installed), plugin old (deleted)")
    assert len(words) == 8
    for plugins in ({"old": "1", "new": "2"}, {"old": "1", "new": "1"}, {"old": "1"}):
        site.run("former")
        assert site.plugins() == plugins


def test_change_that_is_taken_back_is_the_source_again(site: Services) -> None:
    first = site.node("a").serving()
    assert not site.install("new", "1") + site.install("new", "")
    assert (site.node("b").serving(), site.plugins()) == (first, {"old": "1"})


def test_changes_at_once_on_all_servers_take_turns(site: Services) -> None:
    with ThreadPoolExecutor() as pool:
        assert not any(pool.map(lambda host: site.install(host, "1", host), "abc"))
    assert site.plugins() == dict.fromkeys(["old", *"abc"], "1")


def test_server_that_was_off_catches_up_and_can_roll_back(site: Services, monkeypatch) -> None:
    site.stop("c")
    monkeypatch.setattr(declared, "PEERS", f"{site.folder}/a.peers")
    assert declared.followers(f"{site.folder}/a") == ["b", "c"]
    assert not site.install("new", "1") + site.install("old", "")
    site.run("new", "2", "ab")
    for host in "ab":
        maintenance.switch(site.application(host), "Back at ten.", 5)
    site.start("c", boots=True)
    assert site.is_out("c") or site.read(hosts="c") == "2"
    site.catches_up("c")
    assert (site.plugins(), site.read(hosts="c")) == ({"new": "1"}, "2")
    assert maintenance.read(site.application("c"))["page"] == "Back at ten."
    site.run("former")
    assert (site.plugins(), site.read(hosts="abc")) == ({"new": "1"}, "111")


def test_server_with_other_settings_stays_out_until_site(site: Services) -> None:
    site.stop("c")
    site.keys["files"] = {"config.php": "<?php // new"}
    site.run("new", "2", "ab")
    site.start("c")
    wait_for("its words", lambda: "Run lvs.ha_web.site" in site.log("c"), 60)
    assert site.is_out("c")
    assert site.read(hosts="c") == "1"
    site.run("same")
    site.catches_up("c")


def test_minority_installs_nothing_and_is_not_deployed_to(site: Services) -> None:
    site.stop("b")
    site.stop("c")
    site.start("c", key="another")
    assert "more than half of the web servers, and this one: b does not answer; c does" in site.install("new", "1")
    assert site.plugins() == {"old": "1"}
    with pytest.raises(ReleaseError, match="b, c cannot be reached"):
        refuse_minority(site.application("a"), site.seen("a"), "bc")
    refuse_minority(site.application("a"), site.seen("ab"), "c")


def test_dashboard_and_controller_do_not_undo_each_other(site: Services) -> None:
    made = site.plan("new", "2", "abc")
    assert not site.install("new", "1")
    site.settle()
    site.node("b").prepare(made, made["archive"], False)
    assert "a run of Ansible" in site.install("new", "2")
    with pytest.raises(ReleaseError, match="another run"):
        site.node("b").hold(made)
    site.node("b").abort(made)
    site.keys["files"] = {"config.php": "<?php // new"}
    made = site.plan("same", hosts="abc")
    assert not site.install("new", "2", "b")
    site.settle()
    site.node("a").prepare(made, "", True)
    assert site.read("config.php", "a") == "<?php // new"


def test_change_whose_page_or_command_fails_goes_nowhere(site: Services) -> None:
    site.keys["once"] = "echo no such table; exit 3"
    site.run("same")
    assert "status 404" in site.ask("a", site.request(["page"], {}))["error"]
    assert "no such table" in site.install("new", "1", migrates=True)
    site.settle()
    assert [len(one["has"]) for one in site.seen("abc").values()] == [1, 1, 1]
    assert not site.install("new", "1")


@pytest.mark.parametrize("dying", "ab")
def test_server_that_dies_in_the_middle_leaves_one_release(site: Services, dying: str) -> None:
    waits = site.folder / "waits"
    site.keys["once"] = f"touch {waits}; while test -e {waits}; do sleep 0.05; done"
    site.run("same")
    with ThreadPoolExecutor() as pool:
        asked = pool.submit(site.install, "new", "1", migrates=True)
        wait_for("the command", waits.exists, 60)
        site.stop(dying)
        waits.unlink()
        asked.result()
    site.start(dying, boots=True)
    site.catches_up(dying, "c")
    assert site.plugins() == ({"old": "1"} if dying == "a" else {"old": "1", "new": "1"})
    assert not site.install("next", "1", "c")


def test_deploy_keeps_changes_and_stops_where_the_source_has_its_own(site: Services) -> None:
    assert not site.install("new", "1") + site.install("old", "2")
    assert not site.run("new")["working"]
    assert "kept from the dashboard: plugin new (installed), plugin old (updated)" in site.run("new", "2")["notes"][0]
    assert (site.plugins(), site.read()) == ({"old": "2", "new": "1"}, "22")
    assert not site.run("new")["working"]
    site.put("old", "3")
    with pytest.raises(ReleaseError, match=r"has changed too: plugin old\. Say which wins"):
        site.run("new")
    site.policy = "prefer_dashboard"
    site.run("new")
    assert site.plugins() == {"old": "2", "new": "1"}
    site.put("old", "4")
    for site.policy, plugins in [("prefer_source", {"old": "4", "new": "1"}), ("discard", {"old": "4"})]:
        site.run("new")
        assert site.plugins() == plugins


def test_changes_are_fetched_into_the_source_and_reach_new_servers(site: Services, tmp_path: Path) -> None:
    site.put("third", "1")
    (site.source / "config.php").write_text("shipped")
    site.run("new")
    assert not site.install("new", "1") + site.install("old", "") + site.install("third", "2")
    site.run("same", hosts="abcd")
    assert site.plugins("abcd") == {"new": "1", "third": "2"}
    application = site.application("d")
    archive = Path(store.whole_archive(application, site.node("d").serving()))
    with tarfile.open(archive) as members:
        assert members.extractfile("config.php").read() == b"shipped"
        assert not [name for name in members.getnames() if name.startswith(("upgrade", ".ha-web-release"))]
    site.put("third", "by hand")
    with pytest.raises(ReleaseError, match="another version of plugin third"):
        dashboard.export(application, archive, site.source)
    assert sorted(os.listdir(site.source / "plugins")) == ["old", "third"]
    assert dashboard.export(application, archive, tmp_path / "new folder")
    site.put("third", "1")
    assert dashboard.export(application, archive, site.source)
    assert not dashboard.export(application, archive, site.source)
    made = site.run("new", hosts="abcd")
    assert (made["kept"], site.plugins("abcd")) == ({}, {"new": "1", "third": "2"})


def test_callers_without_the_key_keep_nobody_out(site: Services) -> None:
    settings = load(f"{site.folder}/b.json")
    with ExitStack() as held, closing(call(settings, "a")) as early:
        for number in range(300):
            one = held.enter_context(socket.create_connection((HOSTS["a"], site.port), 30, (HOSTS["a"], 0)))
            assert one.recv(16)
            one.sendall((bytes(16) + struct.pack(">I32sx", 1000, b""))[: number % 54])
        assert early.ask("look", name="shop")["release"]
        assert not site.install("new", "1")
    assert site.plugins() == {"old": "1", "new": "1"}


def test_tree_of_any_depth_that_was_left_stops_no_release(site: Services) -> None:
    site.settle()
    subprocess.run(["mkdir", "-p", "deep/" + "a/" * 2500], cwd=site.folder, check=True)
    (site.folder / "deep").rename(store.part(site.application("b")))
    site.run("new", "2")
    assert site.read(hosts="abc") == "222"


def test_nothing_that_php_hands_over_is_trusted(site: Services) -> None:
    one = ["plugins/x"]
    refused = [
        *((site.request([path], {}), "may not change") for path in ("../x", "/etc", "plugins/..", "plugins", "x/y")),
        *((site.request([path], {}), "may not change") for path in ("plugins/.git", "plugins/a/b", "upgrade")),
        (site.request(["config.php"], {"config.php": "x"}), "set by the inventory"),
        *(
            (site.request(one, {name: "x"}), "no release can have")
            for name in ("plugins/x/../../y", "/plugins/x/y", "plugins/y/z", "plugins/x//y", "plugins/x/a\nb")
        ),
        (site.request(one, {"plugins/x/a": "1", "plugins/x/a/b": "2"}), "on a, "),
        (site.request(["languages/a.b", "languages/a.b/c.d"], {"languages/a.b/c.d": "1"}), "as a whole"),
        (site.request(one, {"plugins/x/a": "whole"})[:-3], "not whole"),
        (site.request(one, {"plugins/x/a": "whole"})[:-1], "not whole"),
        (site.request(one, {})[:-1] + b"99999999999 plugins/x/a\n", "more than 1 GiB"),
        *((site.request(one, {f"plugins/x/{name}": ""}), "too deep") for name in ("a/" * 1200 + "x", "x" * 256)),
        (site.request(one, {}, application="other"), "may not change the application"),
        (site.request(one, {}, by="\x1b[2J"), "not plain text"),
        *((text, "not whole") for text in (b"", b"[]\n", b"{}\n", b"\xff\n", b"[" * 100_000 + b"\n")),
    ]
    for request, words in refused:
        assert words in site.ask("a", request)["error"], request[:300]
    assert site.plugins() == {"old": "1"}
    odd = {"plugins/Zoë 1/$(a) b.php": "1", "plugins/Zoë 1/\udcff": "2", "plugins/Zoë 1/.git/config": "3"}
    assert "release" in site.ask("a", site.request(["plugins/Zoë 1"], odd, label="../ $(x)", release="../.."))
    assert sorted(os.listdir(site.home("b") / "current/plugins/Zoë 1")) == ["$(a) b.php", "\udcff"]
    site.keys["changeable"] = []
    site.run("same")
    assert "needs dashboard_installs" in site.install("new", "1")
    site.run("new", "2")
    assert (site.home("c") / "current/plugins/Zoë 1").is_dir(), "without the key the changes stay"
