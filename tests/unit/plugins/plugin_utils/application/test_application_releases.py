# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Releases from plan to switch, on servers that are folders."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application import (
    folders,
    gate,
    live,
    maintenance,
    php,
    secret,
)
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.plan import (
    agreed,
    findings,
    plan,
    refuse_second_installation,
    up_to_date,
    with_former_maintenance,
)
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.rename import Rename, possible_rename
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.secret import former_names
from unit.support.servers import Servers


@pytest.fixture
def servers(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Servers:
    monkeypatch.setattr(php, "_HEALTH", str(tmp_path / "no.sock"))
    # To mount takes root. The soaks changes and applications have real shares.
    monkeypatch.setattr(folders, "is_mounted", lambda path: not os.path.exists(f"{path}.unmounted"))
    made = Servers(tmp_path)
    made.deploy("same", "1")
    return made


def test_forth_and_back_as_far_as_releases_are_kept(servers: Servers) -> None:
    assert not servers.deploy("new")["working"]
    assert not servers.deploy("same", "2")["working"]
    for page in "234":
        servers.deploy("new", page)
    assert len(servers.seen()["b"]["has"]) == 3
    for pages in ("33", "22"):
        assert "NOT UNDONE" in servers.deploy("former")["words"][-1]
        assert servers.read() == pages
    with pytest.raises(ReleaseError, match="no release before"):
        servers.deploy("former")


def test_who_was_off_or_is_new_gets_the_release_without_source_and_command(servers: Servers) -> None:
    servers.deploy("new", "2", "b")
    assert [len(list(findings("shop", servers.seen("abc"), host))) for host in "abc"] == [1, 0, 1]
    with pytest.raises(ReleaseError, match="not yet on c"):
        servers.deploy("new", hosts="abc")
    servers.keys["once"] = "false"
    servers.deploy("same", "3", "abc")
    assert servers.read(hosts="abc") == "222"
    servers.deploy("former", hosts="bc")
    servers.deploy("same", hosts="abc")
    assert servers.read(hosts="abc") == "111"


def test_commands_run_once_in_the_release_to_come(servers: Servers) -> None:
    log = servers.folder / "log"
    servers.keys.update(once=f"cat page ../../current/page >>{log}", once_back=f"echo $A >>{log}", env={"A": "b"})
    servers.deploy("new", "2")
    servers.deploy("former")
    assert log.read_text() == "21b\n"


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({"once": "echo no table; false; true"}, r"no table \(status 1\)"),
        ({"once": "sleep 60", "once_timeout": 1}, "timeout: sending signal"),
        ({"warm": ["/a.php"], "files": {"a.php": ""}, "socket": "/dev/null/none"}, "answers /a.php with status 503"),
        ({"mounts": {"uploads": "/dev/null/none"}}, "site first"),
    ],
)
def test_failure_changes_nothing(servers: Servers, keys: dict[str, Any], words: str) -> None:
    before = sorted(servers.folder.glob("[ab]/**/*"))
    servers.keys.update(keys)
    with pytest.raises(ReleaseError, match=words):
        servers.deploy("new", "2")
    assert servers.read() == "11"
    assert sorted(servers.folder.glob("[ab]/**/*")) == before
    assert not gate.is_kept(servers.application("b").gate)


def test_release_that_has_lost_its_page(servers: Servers) -> None:
    (servers.source / "page").rename(servers.source / "other")
    with pytest.raises(ReleaseError, match="status 404"):
        servers.deploy("new")


def test_folders_outlive_releases_and_begin_with_what_the_first_has(servers: Servers) -> None:
    (servers.folder / "share").mkdir()
    servers.keys.update(local=["var/log"], mounts={"up": str(servers.folder / "share")})
    for page in "23":
        for folder in ("up", "var/log"):
            (servers.source / folder).mkdir(parents=True, exist_ok=True)
            (servers.source / folder / "file").write_text(page)
        servers.deploy("new", page)
    assert servers.read() + servers.read("up/file") + servers.read("var/log/file") == "332222"


def test_files_follow_the_inventory(servers: Servers) -> None:
    servers.keys["files"] = {"etc/key": "ä\r"}
    assert [one["words"] for one in findings("shop", servers.seen(), "a")] == ["etc/key is not as declared"]
    assert not servers.deploy("same")["switching"]
    assert (servers.home("b") / "current/etc/key").stat().st_mode & 0o777 == 0o640
    assert not servers.deploy("same")["working"]


def test_of_two_runs_one_stops(servers: Servers) -> None:
    early, node = servers.plan("new", "2"), servers.node("a")
    node.prepare(early, early["archive"], True)
    servers.deploy("new", "3")
    for _again in range(2):
        with pytest.raises(ReleaseError, match="another run"):
            node.hold(early)
        node.prepare(early, early["archive"], True)


def test_request_waits_and_gets_the_new_release(servers: Servers) -> None:
    def request() -> str:
        os.close(os.open(servers.application("a").gate, os.O_RDONLY))
        return servers.read(hosts="a")

    servers.keys["once"] = "true"
    made, node = servers.plan("new", "2"), servers.node("a")
    node.prepare(made, made["archive"], True)
    node.hold(made)
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(request)
        assert not wait([waiting], 0.2).done
        told = time.time()
        node.switch(made, 0.5)
        assert waiting.result(30) == "2"
    assert node.finish(made, 0) > told + 0.4


def test_gate_opens_without_the_controller(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(gate, "LONGEST_S", 1)
    began = time.monotonic()
    gate.close(str(tmp_path / "gate"))
    subprocess.run(["sh", "-c", ": <gate"], cwd=tmp_path, check=True, timeout=30)
    assert time.monotonic() > began + 1


def write(folder: Path | str, files: dict[str, str]) -> None:
    for name, content in files.items():
        Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
        Path(folder, name).write_text(content)


def listed(folder: Path | str) -> dict[str, str]:
    return {str(one.relative_to(folder)): one.read_text() for one in Path(folder).rglob("*") if one.is_file()}


def test_what_is_no_longer_declared_is_taken_back_from_all_releases(servers: Servers) -> None:
    write(servers.source, {".env": "shipped", "var/readme": "shipped"})
    servers.keys.update(files={"adminer.php": "<?php", ".env": "secret"}, local=["var"])
    servers.deploy("same")
    servers.deploy("new", "2")
    write(servers.home() / "current", {"var/log": "written", "by-hand": "stays"})
    servers.keys.update(files={}, local=[])
    assert len(list(findings("shop", servers.seen(), "a"))) == 3
    servers.begin("same")
    assert servers.read(".env") == "secret" * 2, "the old configuration may still need it"
    servers.close()
    assert servers.read(".env") + servers.read("var/readme") == "shipped" * 4
    assert not (servers.home() / "current/var").is_symlink()
    assert not [one for one in servers.home().glob("releases/*/*") if one.name == "adminer.php"]
    assert servers.read("by-hand", "a") + (servers.home() / "local/var/log").read_text() == "stayswritten"
    assert not servers.deploy("same")["working"]


@pytest.mark.parametrize(
    ("by_hand", "keys"),
    [
        ({".env": "theirs"}, {"files": {".env": "ours"}}),
        ({"config": "edited!"}, {"files": {"config": "ours"}}),
        ({"up/a/photo": "theirs"}, {"local": ["up"]}),
        ({"up/logo": "edited!"}, {"local": ["up"]}),
        ({"var": "theirs"}, {"local": ["var"]}),
    ],
)
def test_new_path_replaces_nothing_made_by_hand(servers: Servers, by_hand: dict, keys: dict) -> None:
    write(servers.source, {"config": "shipped", "up/logo": "shipped"})
    (servers.source / "up/link").symlink_to("logo")
    servers.deploy("new", "2")
    write(release := (servers.home("b") / "current").resolve(), by_hand)
    servers.keys.update(keys)
    ((path, content),) = by_hand.items()
    with pytest.raises(ReleaseError, match=f"on b, .* not from its source: {release / path}. Move"):
        servers.plan("same")
    servers.deploy("new", "3")
    with pytest.raises(ReleaseError, match="not from its source"):
        servers.deploy("former")
    assert (release / path).read_text() == content
    (release / path).unlink()
    servers.deploy("former")
    assert servers.read() == "22"


def test_file_made_by_hand_is_taken_over_where_it_is_as_declared(servers: Servers) -> None:
    write(servers.home() / "current", {".env": "same"})
    servers.keys["files"] = {".env": "same"}
    servers.deploy("same")
    assert (servers.home() / "current/.env").stat().st_mode & 0o777 == 0o640


def test_release_without_a_record_is_taken_over(servers: Servers) -> None:
    """As 0.4.0 has left it."""
    servers.keys.update(files={"key": "1"}, local=["var"], mounts={"up": servers.share("shop-up")})
    servers.deploy("same")
    for record in servers.folder.glob("[ab]/shop/releases/*.overlay.json"):
        record.unlink()
    write(servers.home() / "current", {"own.php": "by hand"})
    (servers.home() / "current/own.php").chmod(0o640)
    (servers.home() / "current/link").symlink_to("/tmp")
    assert not servers.plan("same")["working"]
    servers.keys.update(local=[], mounts={})
    servers.deploy("same")
    servers.keys["files"] = {}
    servers.deploy("same")
    assert sorted(os.listdir(servers.home() / "current")) == [".ha-web-release", "link", "own.php", "page"]


def test_link_of_php_gets_no_folder_of_root(servers: Servers) -> None:
    servers.keys["local"] = ["var"]
    servers.deploy("same")
    (servers.home() / "local/var/cache").symlink_to(servers.source)
    made = servers.plan("same")
    servers.keys["local"] = ["var/cache"]
    with pytest.raises(ReleaseError, match=r"on a, .*/local/var/cache is a link"):
        servers.plan("same")
    with pytest.raises(ReleaseError, match="is a link"):
        servers.node("a").prepare(made, "", True)


def test_file_is_not_written_through_a_folder_of_php(servers: Servers) -> None:
    write(servers.source, {"storage/app/readme": ""})
    (servers.source / "linked").symlink_to("storage/app")
    servers.keys["local"] = ["storage"]
    servers.deploy("new", "2")
    servers.keys["files"] = {"linked/key": "secret"}
    with pytest.raises(ReleaseError, match="lies behind a link"):
        servers.deploy("same")
    assert not list(servers.folder.glob("a/**/key"))


@pytest.mark.skipif(os.geteuid() != 0, reason="only root gives files away")
def test_another_user_gets_files_and_folders_with_the_reload(servers: Servers) -> None:
    servers.keys.update(local=["var"], files={"key": "1"}, user="daemon", group="daemon")
    servers.deploy("same")
    key, var = servers.home() / "current/key", servers.home() / "local/var"
    write(var, {"log": ""})
    shutil.chown(var / "log", "daemon")
    (var / "link").symlink_to(servers.source)
    shutil.chown(servers.source, "daemon")
    servers.keys.update(files={"key": "2"}, user="bin", group="bin")
    servers.begin("same")
    assert (key.read_text(), key.group(), var.owner()) == ("2", "daemon", "daemon")
    servers.close()
    assert (key.group(), var.owner(), (var / "log").owner(), servers.source.owner()) == ("bin", "bin", "bin", "daemon")


@pytest.mark.parametrize("theirs", ["releases/17/uploads/photo", "current/index.php"])
def test_home_of_another_tool_is_refused(servers: Servers, theirs: str) -> None:
    servers.name = "taken"
    made = servers.plan("same")
    write(servers.home(), {theirs: "theirs"})
    with pytest.raises(ReleaseError, match="which this collection has not made"):
        servers.plan("same")
    with pytest.raises(ReleaseError, match="which this collection has not made"):
        servers.node("a").prepare(made, made["archive"], True)
    servers.node("a").abort(made)
    assert listed(servers.home()) == {theirs: "theirs"}


def test_only_our_releases_are_removed(servers: Servers) -> None:
    theirs = {"17/photo": "1", "backup-20261225.tar.gz": "2", "old-0123abcd/photo": "3"}
    write(servers.home() / "releases", theirs)
    for page in "2345":
        servers.deploy("new", page)
    assert theirs.items() <= {name: (servers.home() / "releases" / name).read_text() for name in theirs}.items()
    assert len(list((servers.home() / "releases").glob("shop-*"))) == 3 * 4


def test_seeding_overwrites_nothing(servers: Servers) -> None:
    write(servers.source, {"up/.htaccess": "shipped", "up/logo": "shipped"})
    write(share := servers.share("up"), {".htaccess": "live"})
    servers.keys["mounts"] = {"up": share}
    servers.deploy("new", "2")
    assert listed(share) == {".htaccess": "live", "logo": "shipped"}


@pytest.mark.parametrize(("keys", "shipped"), [({"once": "touch up/ran"}, {}), ({}, {"up/logo": ""})])
def test_share_that_is_not_mounted_is_no_empty_one(servers: Servers, keys: dict, shipped: dict) -> None:
    write(servers.source, shipped)
    servers.keys.update(keys, mounts={"up": (share := servers.share("up"))})
    Path(f"{share}.unmounted").touch()
    with pytest.raises(ReleaseError, match="is not mounted"):
        servers.deploy("new", "2")
    assert (servers.read(), listed(share)) == ("11", {})


def test_share_that_cannot_be_listed_is_no_empty_one(servers: Servers) -> None:
    write(servers.source, {"up/logo": ""})
    write(servers.share(""), {"up": "no folder"})
    servers.keys["mounts"] = {"up": f"{servers.share('')}/up"}
    with pytest.raises(ReleaseError, match="cannot read"):
        servers.deploy("new", "2")


def declare(servers: Servers, name: str = "shop", shared: str = "", **keys: Any) -> None:
    servers.name = name
    mounts = {shared: servers.share(f"{name}-{shared.replace('/', '-')}")} if shared else {}
    servers.keys.update({"local": [], "public": "", "mounts": mounts, **keys})


@pytest.mark.parametrize(
    ("before", "after", "was", "now"),
    [
        ({"local": ["up"]}, {"shared": "up"}, "up", "up"),
        ({"shared": "up"}, {"local": ["up"]}, "up", "up"),
        ({"shared": "up"}, {"shared": "up", "name": "store"}, "up", "up"),
        ({"local": ["up"]}, {"local": ["up"], "name": "store"}, "up", "up"),
        ({"shared": "up"}, {"shared": "media"}, "up", "media"),
        ({"shared": "up"}, {"shared": "web/up/a", "public": "web"}, "up/a", "web/up/a"),
        ({"shared": "storage/app"}, {"shared": "storage"}, "storage/app", "storage/app"),
        ({"shared": "storage"}, {"shared": "storage/app"}, "storage/app", "storage/app"),
    ],
)
def test_files_move_only_when_told_and_none_stays_behind(
    servers: Servers, before: dict, after: dict, was: str, now: str
) -> None:
    write(servers.source, {"web/page": "", "storage/framework/readme": "shipped"})
    servers.deploy("new", "2")
    declare(servers, **before)
    servers.deploy("same")
    old = (servers.home() / "current" / was).resolve()
    write(old, {"photo": "1", "wiki": "old"})
    os.utime(old / "wiki", (1, 1))
    declare(servers, **after)
    with pytest.raises(ReleaseError, match="application_copy=true"):
        servers.deploy("same")
    servers.copy = True
    servers.begin("same")
    assert servers.read(f"{now}/photo", "a") == "1"
    write(old, {"late": "2", "wiki": "new"})
    servers.close()
    assert listed((servers.home() / "current" / now).resolve()) == {"photo": "1", "late": "2", "wiki": "new"}
    assert servers.read("storage/framework/readme", "a") == "shipped"
    assert (old / "photo").exists()
    servers.copy = None
    assert not servers.deploy("same")["working"]


def test_move_goes_over_no_other_files(servers: Servers) -> None:
    declare(servers, shared="up")
    servers.deploy("same")
    write(servers.share("shop-up"), {"photo": "old"})
    write(servers.share("shop-media"), {"photo": "theirs"})
    declare(servers, shared="media")
    with pytest.raises(ReleaseError, match="site first"):
        servers.deploy("new", "2")
    servers.copy = True
    with pytest.raises(ReleaseError, match="has files already"):
        servers.deploy("same")
    servers.copy = False
    servers.deploy("same")
    assert servers.read("media/photo") == "theirs" * 2


def test_name_that_comes_back_does_not_show_its_old_files(servers: Servers) -> None:
    servers.copy = True
    for name in ("shop", "store"):
        declare(servers, name, shared="up")
        servers.deploy("same")
        write(servers.share(f"{name}-up"), {name: ""})
    declare(servers, "shop", shared="up")
    with pytest.raises(ReleaseError, match="has files already"):
        servers.deploy("same")


def test_folders_that_cannot_be_paired_and_servers_that_are_away(servers: Servers) -> None:
    declare(servers, local=["one", "two"])
    servers.deploy("same")
    write(servers.home() / "local", {"one/a": "", "two/b": ""})
    declare(servers, local=["one", "three"])
    servers.copy = True
    with pytest.raises(ReleaseError, match="cannot move without c"):
        agreed(servers.moves("a", "same"), "same", True, ["c"])
    declare(servers, local=["three"])
    with pytest.raises(ReleaseError, match="shop's one, shop's three, shop's two"):
        servers.deploy("same")
    declare(servers, local=["one/inner"])
    servers.copy = None
    assert "local/two is no longer part of it, and keeps its files" in json.dumps(servers.deploy("same")["words"])


@pytest.mark.parametrize(
    ("own", "uid", "remedy"), [(61001, 61002, "app-shop"), (61001, 0, "app-shop"), (0, 61002, "false")]
)
def test_rename_that_changes_the_user_is_refused_by_the_plan(servers: Servers, own: int, uid: int, remedy: str) -> None:
    declare(servers, "shop", shared="up")
    servers.deploy("same")
    write(servers.share("shop-up"), {"picture": ""})
    write(servers.home(), {"user.json": json.dumps({"user": "app-shop", "own": own, "pool": "www"})})
    declare(servers, "store", shared="up")
    servers.copy, servers.keys["uid"] = True, uid
    with pytest.raises(ReleaseError, match=f"store: the files of .*shop-up cannot move .* give it user: {remedy}\\."):
        servers.moves("a", "same")
    servers.keys["uid"] = own
    assert [move.target for move in servers.moves("a", "same")] == [servers.share("store-up")]


def test_document_root_changes_by_site_and_must_be_there(servers: Servers) -> None:
    servers.keys["public"] = "web"
    write(servers.source, {"web/page": ""})
    with pytest.raises(ReleaseError, match="has no such folder"):
        servers.deploy("same")
    with pytest.raises(ReleaseError, match="serves the old document root"):
        servers.deploy("new")


def test_command_keeps_other_runs_out_until_it_ends(servers: Servers) -> None:
    os.mkfifo(pipe := servers.folder / "pipe")
    servers.keys.update(once=f"cat {pipe}; sleep 5 &", hold=[])
    with ThreadPoolExecutor() as pool:
        first = pool.submit(servers.deploy, "new", "2")
        with pipe.open("w"), pytest.raises(ReleaseError, match="still running"):
            servers.plan("new")
        first.result(60)
    assert not servers.plan("new")["working"]


def test_no_file_is_younger_than_the_servers_clock(servers: Servers) -> None:
    servers.deploy("new", "2")
    assert (servers.home() / "current/page").stat().st_mtime < time.time() - 2


def test_writable_folder_belongs_to_its_release(servers: Servers) -> None:
    servers.keys |= {
        "writable": ["var/cache"],
        "each": "cat page .env >var/cache/made",
        "files": {".env": "x"},
        "keep": 2,
    }
    servers.deploy("same")
    assert (servers.read("var/cache/made"), servers.plan("same")["working"]) == ("1x1x", [])
    servers.deploy("new", "2")
    servers.keys["files"] = {".env": "y"}
    servers.deploy("same")
    assert servers.read("var/cache/made") == "2y2y"
    servers.deploy("former")
    assert servers.read("var/cache/made") == "1y1y"
    servers.deploy("new", "3")
    servers.keys["each"] = "echo no; exit 1"
    with pytest.raises(ReleaseError, match=r"the command each has failed\. Output: no"):
        servers.deploy("new", "4")
    assert (servers.read(), len(list(servers.home().glob("releases/*.state")))) == ("33", 2)
    servers.keys |= {"writable": [], "each": ""}
    servers.deploy("same")
    assert not os.path.lexists(servers.home() / "current/var/cache")


def test_local_cache_becomes_writable_without_a_question(servers: Servers) -> None:
    servers.keys["local"] = ["var/cache"]
    servers.deploy("same")
    (servers.home() / "current/var/cache/old").touch()
    servers.keys |= {"local": ["var/log"], "writable": ["var/cache"]}
    servers.deploy("same")
    assert not list(servers.home().glob("current/var/*/old"))


def test_shared_file_is_seeded_once_and_kept(servers: Servers) -> None:
    share = servers.share("files")
    servers.keys |= {"shared_files": ["page", "conf/later"], "mounts": {"shared-files": share}}
    servers.deploy("same")
    (servers.home() / "current/conf/later").write_text("w")
    servers.deploy("new", "2")
    assert (servers.read(), servers.read("conf/later")) == ("11", "ww")
    servers.keys |= {"shared_files": [], "mounts": {}}
    servers.deploy("same")
    assert (servers.read(), Path(share, "conf/later").read_text()) == ("22", "w")


def test_install_runs_once_and_only_before_a_first_release(servers: Servers) -> None:
    log = servers.folder / "log"
    servers.keys |= {"install": f"printf $WHO >>{log}", "install_env": {"WHO": "ed"}}
    servers.deploy("new", "2")
    assert not log.exists()
    with pytest.raises(ReleaseError, match="it may be installed on a"):
        refuse_second_installation(servers.application("c"), servers.seen("c"), ["a"])
    servers.name, servers.keys["once"] = "other", "false"
    with pytest.raises(ReleaseError, match="once has failed"):
        servers.deploy("same")
    servers.keys["once"] = "true"
    servers.deploy("same", hosts="ba")
    assert log.read_text() == "ed"


@pytest.mark.parametrize("hosts", ["ab", "cd"], ids=["serving", "bare"])
def test_release_from_a_backup_goes_live_without_source_and_commands(servers: Servers, hosts: str) -> None:
    first = servers.node("a").serving()
    archive = shutil.copy(servers.application("a").archive(first), servers.folder)
    page = servers.read(hosts="a")
    servers.deploy("new", "later")
    shutil.rmtree(servers.source)
    servers.keys |= {"install": "false", "once": "false"}
    for host in hosts:
        servers.node(host).adopt(first, archive)
    made = servers.plan("same", hosts=hosts)
    for node in map(servers.node, hosts):
        node.prepare(made, "", leads=False)
        node.hold(made)
        node.switch(made, 0)
        node.finish(made, 0)
    assert (servers.read(hosts=hosts), made["command"], made["install"]) == (2 * page, "", False)
    assert not any(one["restored"] for one in servers.seen(hosts).values())


def test_secrets_are_equal_everywhere_and_kept(servers: Servers) -> None:
    servers.keys |= {"secrets": ["A", "B"], "files": {".env": "${A} ${B} ${C} "}}
    servers.deploy("same")
    first = servers.read(".env", "a")
    assert sorted(map(len, set(first.split()))) == [4, 32, 32]
    servers.deploy("new", "2")
    (servers.home() / "secret").unlink()
    servers.deploy("same", hosts="cab")
    assert servers.read(".env", "abc") == first * 3
    (servers.home("b") / "secret").write_text("another")
    with pytest.raises(ReleaseError, match="different secrets"):
        servers.plan("same")
    assert secret.filled(servers.application("b")).install_env["A"] == "sawM0bLGc53Ka7glAaP7ue9vLCre74Lg"


def test_renewed_secret_reaches_all_servers_and_releases_and_no_former_one_is_lost(servers: Servers) -> None:
    servers.keys |= {"secrets": ["A"], "files": {".env": "${A}"}}
    servers.deploy("same", "1")
    servers.deploy("new", "2")
    values = [servers.read(".env", "a")]
    for _renewal in range(2):
        secret.renew(servers.application("b"))
        values.append(secret.filled(servers.application("b")).install_env["A"])
    assert [one["words"] for one in findings("shop", servers.seen(), "a")] == ["its secret is not as declared"]
    servers.deploy("same", hosts="cab")
    assert (len(set(values)), servers.read(".env", "abc")) == (3, values[2] * 3)
    assert not servers.plan("same", hosts="abc")["working"]
    servers.deploy("former")
    assert (servers.read(), servers.read(".env")) == ("11", values[2] * 2)
    for file in (servers.home(host) / secret.FORMER for host in "abc"):
        assert [one["values"]["A"] for one in json.loads(file.read_text())] == values[1::-1]
        assert file.stat().st_mode & 0o777 == 0o600


def test_crash_in_a_renewal_leaves_the_secret_valid(servers: Servers) -> None:
    servers.keys |= {"secrets": ["A"], "files": {".env": "${A}"}}
    servers.deploy("same")
    before = (servers.home() / "secret").read_text()
    secret.renew(servers.application("a"))
    (servers.home() / "secret").write_text(before)
    assert not servers.plan("same")["working"]


def test_it_must_be_clear_who_inherits_a_secret() -> None:
    new = [Application(name, "", "", secrets=["A"]) for name in "bc"]
    seen = {name: {"web1": {"secret": "1" * (name == "a"), "in_service": name == "a"}} for name in "abc"}
    assert former_names(new[:1], seen, possible_rename("b", seen)) == {"b": ["a"]}
    with pytest.raises(ReleaseError, match="whether b, c must keep the secrets of a"):
        former_names(new, seen, possible_rename("bc", seen))


def test_servers_follow_the_last_switch_of_maintenance(servers: Servers) -> None:
    maintenance.switch(servers.application("b"), "closed", 100)
    assert [one["words"] for one in findings("shop", servers.seen(), "a")] == ["maintenance is not as declared"]
    servers.deploy("same")
    assert (servers.home() / "maintenance.html").read_text() == "closed"
    maintenance.switch(servers.application("a"), "", 50)
    servers.deploy("same")
    assert not list(servers.folder.glob("*/shop/maintenance.html"))


def test_maintenance_follows_a_rename_and_back(servers: Servers) -> None:
    for name, page in (("store", "closed"), ("shop", "")):
        maintenance.switch(servers.application("a"), page, 100)
        servers.name = name
        servers.deploy("same")
        assert {maintenance.read(servers.application(host))["page"] for host in "ab"} == {page}
        assert not servers.plan("same")["working"]


def test_it_must_be_clear_who_takes_over_maintenance(servers: Servers) -> None:
    made = plan(servers.application("a"), "same", servers.seen(), "ab", servers.folder)
    rename = Rename(["store"], ["shop", "blog"])
    assert with_former_maintenance(made, {"store": servers.seen()}, rename, "ab") == made
    maintenance.switch(servers.application("a"), "closed", 100)
    with pytest.raises(ReleaseError, match="take over the maintenance of store"):
        with_former_maintenance(made, {"store": servers.seen()}, rename, "ab")


def test_server_that_missed_a_release_is_not_up_to_date(servers: Servers) -> None:
    servers.deploy("new", "2", hosts="b")
    answers = [{"host": host, "seen": {"shop": seen}} for host, seen in servers.seen("abc").items()]
    assert up_to_date([{"unreachable": True}, *answers], "shop") == ["b"]


def test_migration_waits_for_tasks_and_pauses_them_until_its_end(servers: Servers) -> None:
    servers.keys |= {"once": f"test -e {servers.folder}/b.gate.paused", "once_timeout": 1}
    with live.use(servers.application("b")), pytest.raises(ReleaseError, match="a task or worker still runs after 1 s"):
        servers.deploy("new", "2")
    assert servers.read() == "11"
    assert not any(live.is_paused(servers.application(host)) for host in "ab")
    servers.keys["once_timeout"] = 600
    servers.deploy("new", "2")
    assert servers.read() == "22"
    assert not any(live.is_paused(servers.application(host)) for host in "ab")


def test_pause_ends_without_the_controller(servers: Servers, monkeypatch: pytest.MonkeyPatch) -> None:
    application, clock = servers.application("a"), time.monotonic
    live.pause(application)
    with live.use(application) as release:
        assert release == ""
    monkeypatch.setattr(time, "monotonic", lambda: clock() + 2 * application.once_timeout + 121)
    assert not live.is_paused(application)


def test_release_that_a_task_uses_is_kept(servers: Servers) -> None:
    servers.keys["keep"] = 2
    with live.use(servers.application("a")) as first:
        for page in "234":
            servers.deploy("new", page)
    assert [first in servers.seen()[host]["has"] for host in "ab"] == [True, False]
    servers.deploy("new", "5")
    assert first not in servers.seen()["a"]["has"]


def test_rollback_to_a_named_release_can_be_repeated(servers: Servers) -> None:
    first = servers.seen()["a"]["release"]
    label, digest = first.rsplit("-", 1)
    for page in "23":
        servers.deploy("new", page)
    for named, words in ((label, "fits several"), ("v9", f"is no release that is kept.*{first}")):
        with pytest.raises(ReleaseError, match=words):
            servers.plan(f"former:{named}")
    assert "NOT UNDONE" in servers.deploy(f"former:{digest.upper()}")["words"][-1]
    assert servers.read() == "11"
    assert servers.deploy(f"former:{first}")["words"] == [f"shop: {first} is already live"]


WHOLE = "<html>a page</HTML>\n"


@pytest.mark.parametrize(
    ("new", "former", "fault"),
    [
        ((200, WHOLE), (500, ""), ""),
        ((500, WHOLE), (500, ""), "status 500"),
        ((404, WHOLE), (200, WHOLE), "status 404"),
        ((401, ""), (401, ""), ""),
        ((302, ""), (200, WHOLE), ""),
        ((200, " \n"), (200, WHOLE), "an empty page"),
        ((200, ""), (200, ""), ""),
        ((200, None), (200, WHOLE), ""),
        ((200, "<html>a pa"), (200, WHOLE), "a page that breaks off"),
        ((200, "<html>no end"), (200, "<html>none before"), ""),
        ((200, "{}"), (200, WHOLE), ""),
    ],
)
def test_what_is_wrong_with_a_page(new: php.Answer, former: php.Answer, fault: str) -> None:
    assert php.fault(new, lambda: former) == fault


def test_release_is_marked_while_its_htaccess_concerns_what_nginx_serves(servers: Servers) -> None:
    marks = [Path(servers.application(host).current, ".ha-web-guarded") for host in "ab"]
    for name, marked in (("*.jpg", True), ("*.sql", False)):
        (servers.source / ".htaccess").write_text(f"<Files {name}>\nRequire all denied\n</Files>")
        servers.deploy("new")
        assert [one.exists() for one in marks] == [marked] * 2
    servers.deploy("former")
    # As a release of an earlier version.
    marks[0].unlink()
    assert servers.deploy("same")["working"] == ["a"]
    assert [one.exists() for one in marks] == [True] * 2
