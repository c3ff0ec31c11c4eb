# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the watcher mends in a brick, and what it leaves."""

from __future__ import annotations

import os
import socket
import threading
import uuid
from itertools import product

import pytest
from ha_web.storage import local_reads, mend
from ha_web.storage.mend import Copy

TOP = "00000000-0000-0000-0000-000000000001"


def identify(path):
    gfid = uuid.uuid4()
    os.setxattr(path, "trusted.gfid", gfid.bytes)
    return gfid


@pytest.fixture
def brick(tmp_path):
    top = mend.handle(tmp_path / "brick", TOP)
    top.parent.mkdir(parents=True)
    top.symlink_to("../../..")
    return tmp_path / "brick"


def test_only_an_empty_file_without_a_handle_gets_one(brick, monkeypatch):
    outside = brick.with_name("outside")
    outside.mkdir()
    (brick / "link").symlink_to(outside)
    for path in (brick / "half\nmade", brick / "no id", outside / "file"):
        path.touch()
    (brick / "data").write_text("data")
    gfid, _data, _outside = map(identify, (brick / "half\nmade", brick / "data", outside / "file"))
    assert not list(mend.give_handles(brick))
    monkeypatch.setattr(mend, "SETTLED_S", 0)
    assert list(mend.give_handles(brick)) == ["/half\nmade"]
    assert mend.handle(brick, str(gfid)).samefile(brick / "half\nmade")
    assert not list(mend.give_handles(brick))


def test_a_host_tells_its_copies_of_the_folders_that_wait(brick, tmp_path):
    changes = brick / ".glusterfs/indices/entry-changes" / TOP
    changes.mkdir(parents=True)
    for name in ("empty", "with files", "file", "link"):
        (changes / name).touch()
    for name in ("empty", "with files"):
        (brick / name / "inner").mkdir(parents=True)
    (brick / "with files/inner/a").symlink_to("nothing")
    (brick / "file").touch()
    (brick / "link").symlink_to("empty")
    words = {name: f"{TOP}/{name.encode().hex()}" for name in ("empty", "with files", "file", "link", "missing")}
    assert mend.waiting(brick) == {words["empty"], words["with files"]}
    expected = {
        words["empty"]: Copy(identify(brick / "empty").hex, False),
        words["with files"]: Copy(identify(brick / "with files").hex, True),
        words["missing"]: Copy("", False),
    }
    (tmp_path / "v/bricks").mkdir(parents=True)
    (tmp_path / "v/info").write_text("brick-0=127.0.0.1:b\n")
    (tmp_path / "v/bricks/127.0.0.1:b").write_text(f"path={brick}\nbrick-id=v-client-0\n")
    with socket.create_server(("127.0.0.1", 0)) as server:
        pool = local_reads.Pool(str(tmp_path), server.getsockname()[1], "127.0.0.1", [])
        threading.Thread(target=lambda: local_reads.answer(pool, server.accept()[0], "127.0.0.1"), daemon=True).start()
        assert mend.copies_on("127.0.0.1", pool.port, "v", list(words.values())) == expected


@pytest.mark.parametrize("word", ["", TOP, f"{TOP}/", f"{TOP}/2e2e", f"{TOP}/612f62", f"{TOP}/zz", "../61", "a/b/c"])
def test_a_question_cannot_leave_its_folder(brick, word):
    with pytest.raises(ValueError):
        mend.copy_of(brick, word)


def test_no_copy_goes_that_has_a_file_or_could_get_one():
    kinds = [Copy("", False), *(Copy(gfid, has_files) for gfid in "xyz" for has_files in (False, True))]
    for three in product(kinds, repeat=3):
        copies, ids = dict(zip("abc", three)), [one.gfid for one in three if one.gfid]
        source = mend.source(copies)
        assert source == mend.source(dict(reversed(copies.items())))
        if source:
            losing = [one for one in three if one.gfid not in ("", copies[source].gfid)]
            assert losing and copies[source].gfid
            assert not any(one.has_files or ids.count(one.gfid) > 1 for one in losing)
        elif not any(one.has_files for one in three):
            assert len(set(ids)) < 2
