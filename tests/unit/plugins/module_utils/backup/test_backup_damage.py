# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A repository rots, and the operator does what the messages say."""

from __future__ import annotations

import os
import re
import shutil
import threading
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import jobs, shares, status
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import BackupError


def flip(pack):
    data = bytearray(pack.read_bytes())
    data[99] ^= 1
    pack.write_bytes(data)


def cut(pack):
    os.truncate(pack, pack.stat().st_size // 2)


def follow(server, remedy):
    """Return the remedies that were followed until a proof passed."""
    followed = []
    while len(followed) < 4:
        followed.append(remedy.remedy)
        for name in re.findall(r"data/\w\w/\w{64}", remedy.text) if "Move them out" in remedy.remedy else ():
            shutil.move(server.repository / name, server.root)
        for forget in re.findall(r"ha-web-backup restic (forget [0-9a-f ]+)", remedy.remedy):
            server.restic(*forget.split())
        [job] = re.findall(r"ha-web-backup (repair|prove)", remedy.remedy)
        try:
            assert "can be restored" in getattr(jobs, job)(server.settings, print)
        except BackupError as error:
            remedy = error
        else:
            return followed
    raise remedy


def noticed(server, harm, pack=None):
    harm(pack or max(server.repository.glob("data/*/*"), key=lambda one: one.stat().st_size))
    with pytest.raises(BackupError, match=r"is damaged: .*ha-web-backup repair") as caught:
        jobs.prove(server.settings, print)
    return caught.value


@pytest.mark.parametrize("harm", [flip, cut, os.unlink])
def test_repair_heals_old_backups_with_what_the_site_still_has(server, harm):
    (server.share / "a.jpg").write_bytes(content := os.urandom(100000))
    server.change(keep={"last": 9})
    server.back_up()
    [first] = server.catalogue().backups
    error = noticed(server, harm)
    assert 'failure_timestamp_seconds{kind="proof",cause="damaged"' in server.figures
    assert 'success_timestamp_seconds{kind="proof"}' not in server.figures
    another = replace(server.settings, state=str(shutil.copytree(server.root / "state", server.root / "another")))
    with pytest.raises(BackupError, match=r"was made, but may be unreadable.*ha-web-backup repair"):
        jobs.back_up(another, print)

    assert "forget" not in str(follow(server, error))
    assert not [one for one in status.problems(server.settings) if "overdue" not in one["words"]]
    assert jobs.back_up(another, print).startswith("Made")
    server.restore(folder="uploads", into=str(server.root / "old"), backup=first.id)
    assert (server.root / "old/a.jpg").read_bytes() == content


def test_damaged_list_of_files_is_repaired(server):
    (server.share / "a.jpg").write_bytes(os.urandom(100000))
    server.back_up()
    [listing, *_rest] = sorted(server.settings.path("cache").glob("*/data/*/*"), key=lambda one: one.stat().st_mtime)
    follow(server, noticed(server, flip, server.repository / "data" / listing.name[:2] / listing.name))
    assert server.back_up().startswith("Made")


def test_what_is_lost_for_good_is_named_and_not_removed(server):
    (server.share / "gone.jpg").write_bytes(os.urandom(100000))
    server.change(keep={"last": 9})
    server.back_up()
    lost = server.catalogue().backups[0].parts["share/uploads"].id
    error = noticed(server, flip)
    with pytest.raises(BackupError, match="is damaged"):
        server.restore(folder="uploads", into=str(server.root / "old"))
    assert not (server.root / "old").exists()
    (server.share / "gone.jpg").unlink()
    (server.share / "new.jpg").write_text("new")
    assert f"restic forget {lost[:8]}," in follow(server, error)[-1]
    assert server.back_up().startswith("Made")


def test_failed_attempt_leaves_no_snapshot(server, monkeypatch):
    server.back_up()
    before = server.restic("list", "snapshots")
    devices = iter(range(9))
    monkeypatch.setattr(shares, "device", lambda _mount: next(devices))
    with pytest.raises(BackupError, match="mounted anew"):
        server.back_up()
    assert server.restic("list", "snapshots") == before


def test_missing_bucket_is_an_absent_repository(server):
    class Empty(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_error(404)

        do_HEAD = do_GET  # noqa: N815
        error_message_format = "<Error><Code>NoSuchBucket</Code></Error>"

    with HTTPServer(("127.0.0.1", 0), Empty) as s3:
        threading.Thread(target=s3.serve_forever, daemon=True).start()
        login = {"AWS_ACCESS_KEY_ID": "shop", "AWS_SECRET_ACCESS_KEY": "secret"}
        server.change(repository=f"s3:http://127.0.0.1:{s3.server_port}/shop", environment=login)
        with pytest.raises(BackupError) as caught:
            jobs.refresh(server.settings)
        s3.shutdown()
    assert caught.value.cause == "absent"
