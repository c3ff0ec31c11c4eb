# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What root reads of PHP's answers, commands and trees has a limit."""

from __future__ import annotations

import json
import os
import resource
import struct
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory, mkdtemp

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils import (
    _bounded,
    _fastcgi,
    _owners,
    _probe,
    _trees,
)
from ansible_collections.lvs.ha_web.plugins.module_utils._application import (
    changes,
    commands,
    disk,
    session_files,
    visit,
    writable,
)
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._htaccess import closing, denials, search, top
from ansible_collections.lvs.ha_web.plugins.module_utils._shares import mirror
from ansible_collections.lvs.ha_web.plugins.module_utils._shares.mounts import ShareError
from ansible_collections.lvs.ha_web.plugins.module_utils._users import owner_of
from hypothesis import example, given
from hypothesis import strategies as st
from lab.report import wait_for
from unit.support.garbage import SEEDED, damaged, endless, nearly
from unit.support.servers import Servers


def output(data: bytes) -> bytes:
    return struct.pack(">BBHHBx", 1, 6, 1, len(data), 0) + data


def test_message_has_its_shape_or_is_none() -> None:
    valid = {"name": "a", "pair": [1.5, "b"], "small": 3, "by": {"c": [None, True]}}
    shape = {"name": str, "pair": [float, str], "small": range(4), "by": {str: [(None, bool)]}}
    assert _bounded.message(json.dumps(valid), shape) == valid
    for text in nearly(valid):
        with suppress(ValueError):
            told = _bounded.message(text, shape)
            (level, words), by = told["pair"], told["by"]
            assert abs(level) < 1e20 and 0 <= told["small"] < 4
            assert "".join([told["name"], words, *by]).encode()
            assert all(one is None or one is True for its in by.values() for one in its)


def test_page_that_prints_in_a_loop_breaks_off() -> None:
    with endless(output(b"Status: 200\r\n\r\n"), output(b"x" * 60000)) as port:
        status, body = _fastcgi.ask(f"127.0.0.1:{port}", {}, 60)
    assert (status, len(body) >> 20) == (200, 7)


def test_page_that_drips_ends_in_time() -> None:
    with endless(b"", output(b"x"), 0.01) as port, pytest.raises(_fastcgi.FastCgiError, match="timed out"):
        _fastcgi.ask(f"127.0.0.1:{port}", {}, 0.2)


@SEEDED
@given(damaged(output(b"Status: 200\r\n\r\npage") + struct.pack(">BBHHBx8x", 1, 3, 1, 8, 0)))
def test_any_bytes_are_an_answer_of_php_or_none(received: bytes) -> None:
    with suppress(_fastcgi.FastCgiError):
        assert sum(map(len, _fastcgi.answer(received))) < len(received)


@SEEDED
@given(damaged(b"HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\npage"))
@example(b"HTTP/1.1 \xb2 OK\r\n\r\n")
@example(b"HTTP/1.1 200 OK\r\nContent-Length: x\r\n\r\n")
def test_any_bytes_are_an_answer_to_the_probe(received: bytes) -> None:
    status, _server, error = _probe.parse(received)
    assert error or status < 400


def test_redirect_to_no_url_is_an_error_of_the_page() -> None:
    with endless(b"HTTP/1.1 302 Found\r\nLocation: http://[\r\n\r\n", b"x", 0.01) as port:
        at = visit.Visit("shop", "http://shop.test", "127.0.0.1", port, False, ["/"], [], "")
        assert visit.look(at, "/")[0] == "error"


def test_output_of_a_command_takes_no_room() -> None:
    """It tells how much its own output holds."""
    command = "yes | head -c 100M; echo; stat --dereference --format=%s /proc/$$/fd/1"
    assert int(disk.run(["sh", "-c", command], 1)) < 2 << 20


@pytest.mark.parametrize("script", ["({wait}; echo x; touch done) &", "kill -9 $PPID; {wait}; seq 99999; touch done"])
def test_command_can_write_when_nobody_waits_for_it(tmp_path: Path, script: str) -> None:
    command = ["sh", "-ec", script.format(wait="until test -e go; do sleep 0.01; done")]
    code = f"import sys; sys.path = {sys.path}; from {disk.__name__} import run; run({command})"
    subprocess.run([sys.executable, "-c", code], cwd=tmp_path, check=False, timeout=60)
    (tmp_path / "go").touch()
    wait_for("its end", (tmp_path / "done").exists, 30)


@pytest.mark.parametrize("output", ["", "exec >&- 2>&-;"])
def test_command_that_stops_its_keeper_is_killed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, output: str) -> None:
    monkeypatch.setattr(commands, "_GRACE_S", 0.1)
    site = Servers(tmp_path)
    site.keys["once_timeout"] = 1
    site.deploy("same", "1", "a")
    own = commands.Commands(site.application("a"))
    with pytest.raises(ReleaseError, match=r"killed after 1\.1 s"):
        own.run(f"kill -STOP $PPID; {output} exec flock {tmp_path}/runs sleep 600", site.node("a").serving())
    subprocess.run(["flock", "--wait=30", tmp_path / "runs", "true"], check=True)
    own.refuse_busy()


def test_file_that_is_too_large_for_a_session_is_not_read(tmp_path: Path) -> None:
    (tmp_path / "new").mkdir()
    (tmp_path / "sess_a").write_text("a")
    with open(tmp_path / "sess_b", "wb") as hole:
        hole.truncate(1 << 40)
    session_files.copy(str(tmp_path), str(tmp_path / "new"), owner_of(tmp_path.stat()), tmp_path / "journal")
    assert os.listdir(tmp_path / "new") == ["sess_a"]


@pytest.fixture
def deep():
    """Each level has two folders, so a walk must come back to it. The last has a file and a link."""

    def plant(levels: int) -> Path:
        folder = os.open(root, os.O_RDONLY)
        for _level in range(levels):
            os.mkdir("a", dir_fd=folder)
            os.mkdir("b", dir_fd=folder)
            inner = os.open("b", os.O_RDONLY, dir_fd=folder)
            os.close(folder)
            folder = inner
        os.mknod("file", dir_fd=folder)
        os.symlink(root.parent, "link", dir_fd=folder)
        os.close(folder)
        return root

    # A disk takes seconds for so many folders.
    (root := Path(mkdtemp(dir="/dev/shm"), "top")).mkdir()
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (1024, limits[1]))
    yield plant
    resource.setrlimit(resource.RLIMIT_NOFILE, limits)
    subprocess.run(["rm", "-rf", root.parent], check=True)


def test_tree_deeper_than_any_path_is_handed_over_and_removed(deep) -> None:
    handle, before = os.open(root := deep(2100), os.O_RDONLY), len(os.listdir("/proc/self/fd"))
    assert len({one.st_ino for _path, one in _owners.entries(_trees.walk(handle), bool)}) == 2 * 2100 + 1
    assert len(os.listdir("/proc/self/fd")) == before
    os.close(handle)
    disk.remove(root)
    assert os.listdir(root.parent) == []


def test_tree_deeper_than_python_calls_is_searched(deep) -> None:
    root = deep(1100)
    assert list(disk.links_below(str(root))) == [f"{root}/{'b/' * 1100}link"]
    assert writable.has_files(str(root))
    assert [name[-6:] for name, _digest in changes.in_folder(root.parent, ["top"])] == ["b/file", "b/link"]


def test_walk_does_not_leave_by_a_folder_that_is_moved(deep) -> None:
    handle = os.open(root := deep(100), os.O_RDONLY)
    with pytest.raises(OSError, match="moved meanwhile"):
        for _folder, one in _trees.walk(handle):
            if one.name == "file":
                (root / ("b/" * 90)).rename(root.parent / "out")
    os.close(handle)


def test_move_of_a_share_names_a_folder_that_is_too_deep(deep) -> None:
    (share := (root := deep(600)).with_name("new")).mkdir()
    with mirror.top(str(root)) as old, mirror.top(str(share)) as new:
        mirror.begin(old, new, "old")
        with pytest.raises(ShareError, match=r"^b/b/.* more than 200 folders deep"):
            mirror.mirror(old, new, "old", last=False)


TREES = st.recursive(
    st.sampled_from(["file", "link"]), lambda inner: st.dictionaries(st.sampled_from("abc"), inner), max_leaves=4
)


@SEEDED
@given(tree=st.dictionaries(st.sampled_from("abc"), TREES))
def test_both_walks_find_all_of_any_tree(tmp_path_factory: pytest.TempPathFactory, tree) -> None:
    def plant(place: Path, what):
        if isinstance(what, str):
            place.touch() if what == "file" else place.symlink_to(root)
            return
        place.mkdir(exist_ok=True)
        for name in sorted(what):
            yield str(place / name)
            yield from plant(place / name, what[name])

    planted = list(plant(root := tmp_path_factory.mktemp("tree"), tree))
    assert [one.path for one in _trees.below(str(root))] == planted
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(_trees, "_HELD", 2)
        walked = _trees.walk(handle := os.open(root, os.O_RDONLY))
        assert sorted(f"{os.readlink(f'/proc/self/fd/{folder}')}/{one.name}" for folder, one in walked) == planted
    os.close(handle)


HTACCESS = b"""RewriteEngine On
RewriteCond %{HTTP_COOKIE} !logged_in [NC,OR]
RewriteCond %{REQUEST_URI} ^/private/
RewriteRule ^private/(.*)\\.pdf$ /login.php [R=302,L]
Redirect 403 /secret
<FilesMatch "\\.(log|txt)$">
Require all denied
</FilesMatch>
AuthUserFile /etc/passwords
"""


@SEEDED
@given(damaged(HTACCESS))
def test_any_htaccess_is_read_to_its_end(content: bytes) -> None:
    text = content.decode(errors="replace")
    found = [*denials.denials(text), *denials.rewrites(text), *top.errors(text), *top.conditional(text)]
    found += top.unfollowed(text, ["/private/a.pdf", "/a.txt"], ["/uploads"], [])
    assert json.dumps([found, top.denied(text), top.password_files(text), top.concerns_assets(text)])


def test_search_for_htaccess_files_tells_a_limited_number(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(search, "_MOST", 3)
    with TemporaryDirectory() as root:
        os.chmod(root, 0o755)
        for number in range(9):
            os.mkdir(f"{root}/{number}", 0o755)
            Path(f"{root}/{number}/.htaccess").write_text("Require all denied")
        found = search.search([search.Folder("shop", "", root, (), "")], [], "nobody", 60)
    assert sorted(one.kind for one in found) == [*[denials.ALL] * 3, search.UNFINISHED]


def test_rule_that_takes_for_ever_to_match_holds_up_no_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(closing, "_SECONDS", 0.1)
    (tmp_path / ".htaccess").write_text('<FilesMatch "^(a+)+$">\nRequire all denied\n</FilesMatch>\n')
    (tmp_path / f"{'a' * 60}.txt").touch()
    host = {"name": "shop", "document_root": str(tmp_path), "allow_override": "None"}
    [note] = closing.notes({**host, "access_only": [], "htaccess": [], "settled": []}, [])
    assert "too many to list" in note


def test_library_that_catches_the_timeout_is_stopped_again() -> None:
    with pytest.raises(TimeoutError), _bounded.within(0.01):
        with suppress(OSError):
            time.sleep(60)
        time.sleep(60)
