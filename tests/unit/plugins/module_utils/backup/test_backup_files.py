# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Files on their way out of the repository, by restic itself."""

from __future__ import annotations

import ctypes
import os
import random
import struct
from contextlib import contextmanager
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import jobs, scratch, staging
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import BackupError
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened

ODD = ("**", "*", "?", "[a-", "]", "\\", "!a", "^", "-", ".a", "..a", " a ", "a\nb", "$HOME", "a,b", "é", "😀", "\x01")
NOT_UTF8 = ("ol\udce9", "ol\udce8", "\udcff")
OPENED, CLOSED = 0x20, 0x10


def tree(top):
    def seen(path):
        found = path.lstat()
        content = os.readlink(path) if path.is_symlink() else path.is_file() and (path.read_bytes(), found.st_mtime_ns)
        return found.st_mode, found.st_uid, found.st_gid, content

    return {str(one.relative_to(top)): seen(one) for one in top.rglob("*")}


@contextmanager
def reads_of_packs(repository):
    """Yield a list that has one entry for each afterwards. restic opens a file where it would send a request."""
    libc, reads = ctypes.CDLL(None), []
    with open(libc.inotify_init1(os.O_NONBLOCK), "rb") as events:
        for folder in {one.parent for one in repository.glob("data/*/*")}:
            libc.inotify_add_watch(events.fileno(), bytes(folder), OPENED | CLOSED)
        yield reads
        left = events.read()
    while left:
        _watch, kind, _cookie, length = struct.unpack_from("iIII", left)
        reads += [left[16 : 16 + length]] * (kind == OPENED)
        left = left[16 + length :]


def test_one_file_is_fetched_alone(server):
    for name in ("a[1]*.sql", "a1.sql"):
        (server.share / name).write_text(name)
    server.back_up()
    snapshot = server.catalogue().backups[0].parts["share/uploads"].id
    (server.settings.path("tmp") / "scratch-of-a-killed-process").mkdir()
    with opened(server.settings) as restic, scratch.folder(server.settings) as folder, scratch.folder(server.settings):
        fetched = Path(restic.fetch(snapshot, f"{server.share}/a[1]*.sql", folder))
        assert [one.read_text() for one in fetched.parent.iterdir()] == ["a[1]*.sql"]
    assert not list(server.settings.path("tmp").iterdir())


def test_packs_are_read_whole(server):
    for number in range(300):
        (server.share / f"{number}.jpg").write_bytes(os.urandom(2000))
    server.back_up()
    for work in (
        lambda: jobs.prove(server.settings, print),
        lambda: server.restore(folder="uploads", into=str(server.root / "all")),
        lambda: server.restore(folder="uploads/7.jpg", into=str(server.root)),
    ):
        with reads_of_packs(server.repository) as reads:
            work()
        assert 0 < len(reads) < 15
    assert tree(server.root / "all") == tree(server.share)
    assert [one.name for one in server.root.glob("*.jpg")] == ["7.jpg"]


def test_batches_bring_each_file_once_whatever_its_name(server, monkeypatch):
    drawn = random.Random(1)
    for folder in ("a", "a.b", "a/a", "a/[é] *", "a/[é] */...", "a/\udcfe.d", "b", "b/empty"):
        (server.share / folder).mkdir()
        for name in () if "empty" in folder else (*drawn.sample(ODD, 7), *drawn.sample(NOT_UTF8, 2)):
            (server.share / folder / name).write_bytes(os.urandom(9))
    (server.share / "a/link").symlink_to("/nowhere")
    os.chown(server.share / "a/a", 33, 34)
    server.back_up()
    monkeypatch.setattr(staging, "BATCH_FILES", 4)
    files = [one for one in (server.share / "a").rglob("*") if one.is_file() or one.is_symlink()]
    assert server.restore(folder="uploads/a", into=str(server.root / "a")).endswith(f": {len(files)} files restored.")
    assert tree(server.root / "a") == tree(server.share / "a")
    monkeypatch.setattr(staging, "BATCH_FILES", 30)
    server.restore(folder="uploads", into=str(server.root / "all"))
    assert tree(server.root / "all") == tree(server.share)


def test_share_is_larger_than_the_servers_disk(server, monkeypatch):
    for number in range(8):
        (server.share / str(number)).write_bytes(os.urandom(1 << 20))
    server.back_up()
    server.mount("state/tmp", "7m")
    monkeypatch.setattr(scratch, "SPARE", 1 << 20)
    assert "8 files" in jobs.prove(server.settings, print)
    (server.share / "z.mp4").write_bytes(bytes(7 << 20))
    server.back_up()
    before = tree(server.share)
    for one in server.share.iterdir():
        one.unlink()
    with pytest.raises(BackupError, match=r"z\.mp4' needs 8 MiB in \S+, and 7 MiB are free\. Free space"):
        server.restore(folder="uploads")
    assert not tree(server.share)
    server.unmount(server.root / "state/tmp")
    server.restore(folder="uploads")
    assert tree(server.share) == before
