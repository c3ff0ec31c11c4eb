# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The copy of a share that moves, on real folders. `make soak PART=storage` has those on which root is nobody."""

from __future__ import annotations

import os
import resource
import signal
import subprocess

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._shares import mirror
from ansible_collections.lvs.ha_web.plugins.module_utils._shares.mounts import ShareError

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="it takes the places of other users")

OLD = "nas:/old"
FILES = """mkdir old new; cd old; mkdir -m 1777 sessions; mkdir -m 700 sessions/api; mkdir -m 555 code gone
echo 1 >sessions/api/one; echo 2 >code/a; echo 3 >gone/b; echo 4 >kind; ln -s /nowhere link; chmod 400 code/a
chown -R 2001:2002 sessions/api; chown 33:33 . ../new code/a; find . -exec touch -h -d yesterday {} +"""
LIST = "find . -printf '%p %M %U %G %l' -type f -printf ' %T@\\n' -o -printf '\\n' | sort; grep -r . | sort"


def sh(script):
    return subprocess.run(["sh", "-ec", script], check=True, capture_output=True, text=True).stdout


@pytest.fixture
def shares(tmp_path, monkeypatch):
    tmp_path.chmod(0o755)
    monkeypatch.chdir(tmp_path)
    sh(FILES)
    with mirror.top("old") as old, mirror.top("new") as new:
        yield old, new


def test_last_copy_takes_what_has_changed_and_no_more(shares):
    assert mirror.begin(*shares, OLD)
    assert mirror.mirror(*shares, OLD, last=False) == 5
    sh("cd old; echo 2 >sessions/api/one; rm -r gone kind; mkdir kind; echo 5 >kind/c")
    assert mirror.begin(*shares, OLD)
    assert mirror.mirror(*shares, OLD, last=True) == 2
    mirror.finish(shares[1])
    assert sh(f"cd new; {LIST}") == sh(f"cd old; {LIST}")


def test_file_that_changes_twice_at_one_time(shares):
    mirror.begin(*shares, OLD)
    sh("touch now; touch -r now old/kind")
    mirror.mirror(*shares, OLD, last=False)
    sh("echo 9 >old/kind; touch -r now old/kind")
    mirror.mirror(*shares, OLD, last=True)
    assert sh("cat new/kind") == "9\n"


def test_files_of_others_are_left_alone(shares):
    sh("cp -a old/. new; touch new/theirs")
    assert not mirror.begin(*shares, OLD)
    sh("rm new/code/a")
    with pytest.raises(ShareError, match="not empty, and lacks code/a"):
        mirror.begin(*shares, OLD)
    assert mirror.MARK not in os.listdir("new")


def test_one_share_under_two_names(shares):
    assert not mirror.begin(shares[1], shares[1], OLD)
    assert os.listdir("new") == []


def test_new_share_inside_the_old_one(shares):
    sh("mkdir -p old/inner/lost+found")
    with mirror.top("old/inner") as inner:
        assert mirror.begin(shares[0], inner, OLD)
        assert mirror.mirror(shares[0], inner, OLD, last=True) == 5


def move(old, new):
    assert mirror.begin(old, new, OLD)
    mirror.mirror(old, new, OLD, last=True)
    mirror.finish(new)


@pytest.mark.parametrize("name", ["lost+found", ".snapshot", ".snap", ".zfs", ".trashcan", "#recycle", "@eaDir"])
def test_names_of_servers_count_at_the_top_alone(shares, name):
    sh(f"mkdir -p 'old/{name}' 'old/a/b/{name}'; touch 'old/{name}/theirs' 'old/a/b/{name}/ours'")
    move(*shares)
    assert sh("find new -name ours -o -name theirs") == f"new/a/b/{name}/ours\n"


def test_snapshots_that_a_filer_shows_in_every_folder(shares):
    sh("find old -depth -type d -exec mkdir -p {}/.snapshot/hourly ';'")
    move(*shares)
    assert sh("find new -name .snapshot") == ""


@pytest.mark.parametrize("make", ["touch", "mkdir", "ln -s nowhere", "echo text >"])
def test_name_of_the_mark_in_a_subfolder(shares, make):
    sh(f"{make} old/code/{mirror.MARK}; touch old/code/.nfs0-notes")
    move(*shares)
    assert sh(f"cd new; {LIST}") == sh(f"cd old; {LIST}")


@pytest.mark.parametrize(
    ("meanwhile", "source", "named"),
    [
        ("echo upload >new/code/new.jpg", OLD, "code/new.jpg"),
        ("echo 5 >new/kind", OLD, "kind"),
        ("mv new/kind new/renamed", OLD, "renamed"),
        (":", "nas:/another", "code"),
        (f": >new/{mirror.MARK}", OLD, "code"),
    ],
    ids=["upload", "edit", "rename", "another source", "mark of 0.4.0"],
)
def test_mark_belongs_to_one_move(shares, meanwhile, source, named):
    mirror.begin(*shares, OLD)
    mirror.mirror(*shares, OLD, last=False)
    before = sh(f"{meanwhile}; cd new; {LIST}")
    with pytest.raises(ShareError, match=f"and {named}, which this move has not put there"):
        mirror.begin(*shares, source)
    assert sh(f"cd new; {LIST}") == before


def test_bare_mark_on_an_empty_share(shares):
    sh(f"touch new/{mirror.MARK}")
    with pytest.raises(ShareError, match="no longer an unfinished copy of nas:/old"):
        mirror.mirror(*shares, OLD, last=True)
    move(*shares)
    assert sh(f"cd new; {LIST}") == sh(f"cd old; {LIST}")


def test_copy_that_is_killed_within_a_file_goes_on(shares):
    sh("head -c 100000 /dev/zero >old/gone/large")
    mirror.begin(*shares, OLD)
    if not (child := os.fork()):
        try:
            signal.signal(signal.SIGXFSZ, lambda *_frame: os._exit(9))
            resource.setrlimit(resource.RLIMIT_FSIZE, (50000, 50000))
            mirror.mirror(*shares, OLD, last=False)
        finally:
            os._exit(0)
    os.waitpid(child, 0)
    assert sh("find new -size 50000c")
    move(*shares)
    assert sh(f"cd new; {LIST}") == sh(f"cd old; {LIST}")
