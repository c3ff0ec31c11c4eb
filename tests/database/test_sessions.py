# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""PHP's sessions in the database."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from lab.report import wait_for
from lab.settings import REPO

COUNT = "echo $_SESSION['n'] = ($_SESSION['n'] ?? 0) + 1;"
# Until its input is closed.
HOLD = 'echo "holds\n"; fgets(STDIN);'


class Pool:
    def __init__(self, site):
        self.folder = site.folder
        self.handler = Path(shutil.copytree(REPO / "roles/php/files", site.folder / "handler"))
        self.settings = {"vip": "192.0.2.1", "database": "shop", "password": "shop", "key": "a"}
        self.settings |= {"lifetime": 1440, "lock_wait": 60}

    def start(self, session, code, **settings):
        script = f"""require '{self.handler}/DatabaseSessions.php';
            ($handler = new HaWeb\\DatabaseSessions(json_decode($argv[1], true)))->register();
            session_id($argv[2]); session_start() or exit('failed'); {code}"""
        ini = ["session.use_strict_mode=1", f"session.save_path={self.folder}", "display_errors=1", "log_errors=0"]
        command = ["php", *(f"-d{one}" for one in ini), "-r", script, json.dumps(self.settings | settings), session]
        return subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def request(self, session, code=COUNT, **settings):
        return self.start(session, code, **settings).communicate()[0]

    def new(self):
        return self.request("", "$_SESSION['n'] = 1; echo session_id();")

    def holding(self, session):
        holder = self.start(session, HOLD + COUNT)
        assert holder.stdout.readline() == "holds\n"
        return holder


@pytest.fixture
def pool(site):
    return Pool(site)


def test_counter_stays_right(pool):
    with ThreadPoolExecutor(8) as parallel:
        sessions = list(parallel.map(lambda _one: pool.new(), range(4)))
        assert all(map(str.isalnum, sessions))
        assert sorted(map(int, parallel.map(pool.request, sessions[:1] * 40))) == list(range(2, 42))


def test_large_binary_data_and_late_writes_are_kept(pool):
    session = pool.new()
    late = "$late = new class { function __destruct() { $_SESSION['n'] = 7; } };"
    digest = pool.request(session, f"{late} echo md5($_SESSION['x'] = random_bytes(5000000));")
    assert pool.request(session, "echo md5($_SESSION['x']), $_SESSION['n'];") == f"{digest}7"


def test_unknown_expired_and_foreign_sessions_are_replaced(site, pool):
    session, is_new = pool.new(), "echo (int) (session_id() !== $argv[2]), count($_SESSION);"
    assert pool.request(session, is_new) == "01"
    assert [pool.request(one, is_new) for one in ("unknown", "../x")] == ["10"] * 2
    assert pool.request(session, is_new, key="of another pool") == "10"
    site.write("UPDATE sessions SET expires = 1")
    assert pool.request(session, f"{is_new} echo session_gc();") == "104"


def test_login_and_logout(pool):
    old = pool.new()
    new = pool.request(old, "session_create_id(); session_regenerate_id(true); echo session_id();")
    assert [pool.request(one) for one in (old, new)] == ["1", "2"]
    assert pool.request(new, "session_destroy();") == ""
    assert pool.request(new) == "1"


def test_sessions_in_files_are_taken_over(pool):
    for name in ("recent", "old"):
        (pool.folder / f"sess_{name}").write_text("n|i:5;")
    os.utime(pool.folder / "sess_old", (1, 1))
    assert [pool.request(one) for one in ("recent", "recent", "old")] == ["6", "7", "1"]
    pool.request("recent", "session_destroy();")
    assert pool.request("recent") == "1"


def test_sessions_of_one_disk_reach_all_servers_and_end_there(pool):
    own = pool.folder / "sess_local"
    own.write_text("n|i:5;")
    assert pool.request("", f"session_abort(); $handler->takeOver('{pool.folder}');") == ""
    elsewhere = own.rename(pool.folder / "away")
    assert pool.request("local") == "6"
    pool.request("local", "session_destroy();")
    elsewhere.rename(own)
    assert pool.request("local") == "1"


def test_sessions_stay_in_files_until_the_switch(pool):
    since = pool.handler / "since"
    since.touch()
    os.utime(since, (time.time() + 3600,) * 2)
    session = pool.new()
    assert pool.request(session) == "2"
    assert (pool.folder / f"sess_{session}").read_text() == "n|i:2;"
    since.touch()
    assert pool.request(session) == "3"
    assert (pool.folder / f"sess_{session}").read_text() == "n|i:2;"


def test_a_new_pool_takes_over_the_sessions_until_then_and_no_later_ones(site, pool):
    kept, ended = pool.new(), pool.new()
    site.write("UPDATE sessions SET expires = expires - 10")
    later, former = pool.new(), pool.handler / f"former-{hashlib.sha256(b'new').hexdigest()}"
    former.write_text("a")
    os.utime(former, (time.time() - 5,) * 2)
    pool.request(ended, "session_destroy();", key="new")
    assert [pool.request(one, key="new") for one in (kept, kept, ended, later)] == ["2", "3", "1", "1"]
    assert pool.request(kept, key="renewed") == "1"


@pytest.mark.parametrize(
    ("files", "fixed", "runs"),
    [
        ({}, False, ["pool.php"]),
        ({"": "auto_prepend_file = '/waf.php'"}, False, ["/waf.php"]),
        ({"": "auto_prepend_file = '/waf.php'"}, True, ["pool.php"]),
        ({"": "auto_prepend_file = /waf.php", "a": "auto_prepend_file = none"}, False, []),
        ({"": "; Wordfence\r\nauto_prepend_file=/waf.php\r\n", "a/b": "memory_limit = 1G"}, False, ["/waf.php"]),
        ({"..": "auto_prepend_file = /above.php"}, False, ["pool.php"]),
    ],
)
def test_the_script_of_a_user_ini_is_prepended_as_by_php(tmp_path, files, fixed, runs):
    root = tmp_path / "root"
    (root / "a/b").mkdir(parents=True)
    for folder, text in files.items():
        (root / folder / ".user.ini").write_text(text)
    code = f"""require '{REPO}/roles/php/files/prepended.php';
        $_SERVER = ['DOCUMENT_ROOT' => '{root}', 'SCRIPT_FILENAME' => '{root}/a/b/index.php'];
        echo json_encode(HaWeb\\prepended('pool.php', {json.dumps(fixed)}));"""
    assert json.loads(subprocess.check_output(["php", "-r", code])) == runs


def test_lock_is_waited_for_and_ends_with_its_holder(pool):
    session = pool.new()
    with pool.holding(session) as holder:
        assert "another request has held the session for more than 1 s" in pool.request(session, lock_wait=1)
        holder.kill()
    assert pool.request(session) == "2"


def test_lost_connection_loses_no_write_and_overwrites_none(site, pool):
    session = pool.new()
    holder = pool.holding(session)
    site.sql("KILL USER shop")
    assert holder.communicate()[0] == "2"
    holder = pool.holding(session)
    assert site.everywhere("SELECT version FROM sessions")
    assert pool.request(session, vip="192.0.2.2") == "3"
    assert "another request changed the session" in holder.communicate()[0]
    assert pool.request(session) == "4"


def test_new_writer_that_lags_gives_no_old_session(site, pool):
    session, client = pool.new(), [*site.members.client(2), "--unbuffered", "--skip-column-names"]
    assert site.everywhere("SELECT version FROM sessions")
    waiting = [*client, "--execute=SELECT 1 FROM information_schema.processlist WHERE user = 'shop' AND time > 0"]
    with subprocess.Popen(client, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as pause:
        print("FLUSH TABLES WITH READ LOCK; SELECT 'paused';", file=pause.stdin, flush=True)
        assert pause.stdout.readline() == "paused\n"
        assert pool.request(session) == "2"
        reader = pool.start(session, "echo $_SESSION['n'];", vip="192.0.2.2")
        wait_for("the read", lambda: reader.poll() is not None or subprocess.check_output(waiting), 20)
    assert reader.communicate()[0] == "2"


def test_refusal_is_a_warning_without_the_password(pool):
    said = pool.request(pool.new(), password="a-wrong-one")
    assert "Access denied" in said
    assert said.endswith("failed")
    assert "a-wrong-one" not in said


def test_settings_that_cannot_be_read_are_named(pool):
    pool.settings = {}
    said = pool.request("any")
    assert f"cannot read the pool's JSON file in {pool.handler}" in said
    assert said.endswith("failed")
