# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Backups, proofs and restores, by restic itself."""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import sys
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application import secret
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application
from ansible_collections.lvs.ha_web.plugins.module_utils._application.node import Node
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import jobs, repository, restore, shares, status
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import BackupError
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.plan import Request, plan
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened
from ansible_collections.lvs.ha_web.plugins.module_utils._users import User
from lab.report import wait_for

PROGRAM = "from ansible_collections.lvs.ha_web.plugins.module_utils._backup.program import main; import sys;"


def back_up(server, **how):
    return jobs.back_up(server.settings, print, **how)


def failure(work, *arguments):
    with pytest.raises(BackupError) as caught:
        work(*arguments)
    assert "\n" not in str(caught.value)
    return caught.value


def planned(server, **request):
    with opened(server.settings, locks=False) as restic:
        return plan(restic, repository.catalogue(restic), Request(**request))


def program(server, *arguments):
    command = [
        sys.executable,
        "-c",
        f"{PROGRAM} sys.exit(main(sys.argv[2:], sys.argv[1]))",
        server.stored(),
        *arguments,
    ]
    environment = {**os.environ, "PYTHONPATH": ":".join(sys.path)}
    return subprocess.Popen(
        command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, process_group=0, env=environment
    )


def test_site_is_backed_up_and_proved(server):
    server.sql("USE shop; CREATE TABLE t (id INT PRIMARY KEY) SELECT seq AS id FROM seq_1_to_2000")
    server.sql("CREATE VIEW shop.v AS SELECT 1")
    server.change(databases=["shop"])
    server.release("shop-0123abcd")
    (server.share / "a.jpg").write_text("a")
    assert "database shop (2 tables), share uploads (1 file), application shop (shop-0123abcd)" in back_up(server)
    assert jobs.prove(server.settings, print).endswith("can be restored: 2,000 rows, 1 file, 1 release.")
    assert 'ha_web_backup_success_timestamp_seconds{kind="proof"}' in server.figures
    assert not server.settings.path("proof").exists()
    assert "has 2 tables. Nothing was restored" in str(failure(lambda: planned(server, database="shop")))
    assert planned(server, database="shop", overwrite=True).databases[0].overwrite


def test_proof_finds_a_dump_that_does_not_load(server):
    server.sql("CREATE TABLE shop.t (id INT)")
    dump = server.root / "bin/mariadb-dump"
    dump.parent.mkdir()
    dump.write_text("#!/bin/sh\necho 'CREATE TABLE t (id NOTYPE);'\n")
    dump.chmod(0o755)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", str(dump.parent), prepend=":")
        server.change(databases=["shop"])
        back_up(server)
    assert "the dump of shop fails: MariaDB refuses the dump: ERROR" in str(failure(jobs.prove, server.settings, print))


def test_wrong_password_and_absent_repository(server):
    back_up(server)
    error = failure(jobs.back_up, replace(server.settings, password="another"), print)
    assert (error.cause, error.text) == ("password", f"The repository {server.repository} does not take the password.")
    assert 'kind="backup",cause="password"' in server.figures
    assert 'success_timestamp_seconds{kind="backup"}' in server.figures
    shutil.rmtree(server.repository)
    assert failure(back_up, server).cause == failure(jobs.refresh, server.settings).cause == "absent"
    assert not server.repository.exists()
    assert list(status.problems(server.settings))[-1]["words"].endswith("does not exist")


def test_full_repository_loses_nothing_and_can_be_read(server):
    small = server.mount("small", "2m") / "repository"
    shutil.copytree(server.repository, small)
    server.change(repository=str(small), shown=str(small), keep={"last": 1})
    (server.share / "first").write_text("first")
    back_up(server)
    (server.share / "large").write_bytes(os.urandom(4 << 20))
    assert failure(back_up, server).text == f"The repository {small} is full."
    subprocess.run(["dd", "if=/dev/zero", f"of={small.parent}/rest"], capture_output=True, check=False)
    assert failure(back_up, server).cause == "full"
    (server.share / "first").unlink()
    assert server.restore(folder="uploads").endswith("1 file restored.")


def test_share_that_is_not_mounted_is_not_backed_up_as_empty(server):
    server.sql("CREATE TABLE shop.t (id INT)")
    server.change(databases=["shop"], keep={"last": 1})
    (server.share / "a").write_text("a")
    back_up(server)
    server.unmount(server.share)
    assert failure(back_up, server).text == f"The share {server.share} is not mounted. The rest was backed up."
    first, second = server.catalogue().backups
    assert (second.kind, list(second.parts)) == ("partial", ["database/shop"])
    assert f"The last complete backup is {first.title}" in str(failure(planned, server))
    assert jobs.prove(server.settings, print).startswith(f"The partial backup {second.title} can be restored")
    assert "not mounted" in str(failure(lambda: planned(server, folder="uploads")))


def test_database_that_is_gone_keeps_no_share_out(server):
    server.change(databases=["gone"])
    assert "The database gone does not exist. The rest was backed up." in str(failure(back_up, server))


def test_retention_removes_only_our_own(server):
    (server.share / "a").write_text("a")
    server.restic("backup", "--host=site-20260101-000000-0001", str(server.share))
    back_up(server)
    server.settings.path("site").write_text("site-20260202-000000-0002")
    said = [back_up(server) for _time in range(3)]
    assert said[-1].endswith("Removed 1 old backup.")
    assert [one.site[-1] for one in server.catalogue().backups] == ["1", "2", "2"]
    assert len(server.restic("list", "snapshots").split()) == 1 + 3 * 2
    assert "ha_web_backup_kept 2" in server.figures
    assert "is this cluster" in str(failure(jobs.forget, server.settings, "site-20260202-000000-0002"))
    jobs.forget(server.settings, "site-20260101-000000-0001")
    assert len(server.restic("list", "snapshots").split()) == 1 + 2 * 2


def test_lock_of_a_process_that_has_died_is_removed(server):
    server.change(keep={"last": 1})
    back_up(server)
    command = ["restic", "backup", "--stdin"]
    with opened(server.settings) as x, subprocess.Popen(command, stdin=subprocess.PIPE, env=x.environment) as dying:
        wait_for("its lock", lambda: list(server.repository.glob("locks/" + "?" * 64)), 30, every=0.05)
        dying.kill()
    assert back_up(server).endswith("Removed 1 old backup.")


def test_servers_that_all_start_make_one_backup(server, monkeypatch):
    monkeypatch.setattr(jobs, "TURN_POLL_S", 0)
    second = replace(server.settings, wait=1, state=str(shutil.copytree(server.root / "state", server.root / "second")))
    server.change(wait=0)
    assert back_up(server, planned="100").startswith("Made")
    assert jobs.back_up(second, print, "100") == "Another server has made this backup."
    assert jobs.back_up(second, print, "200").startswith("Made")


def test_owner_of_a_share_reads_it_where_root_is_squashed(server, monkeypatch):
    monkeypatch.setattr(shares, "user_of", lambda _mount: User(33, 33))
    os.chown(server.share, 33, 33)
    (server.share / "a").write_text("a")
    back_up(server)
    (server.share / "a").unlink()
    server.restore(folder="uploads")
    assert (server.share / "a").stat().st_uid == 33


def test_folder_is_restored_without_overwriting_unless_told(server):
    folder = server.share / "2026/01"
    folder.mkdir(parents=True)
    big = os.urandom(3 << 20)
    for name, content in (("lost", b"lost"), ("same", b"same"), ("edited", b"before"), ("big", big)):
        (folder / name).write_bytes(content)
    (folder / "link").symlink_to("same")
    os.chown(folder / "lost", 33, 34)
    os.utime(folder / "lost", (1e9, 1e9))
    (folder / "lost").chmod(0o640)
    back_up(server)
    for name in ("lost", "link"):
        (folder / name).unlink()
    (folder / "edited").write_text("later")
    (folder / "big").write_bytes(big[:-5] + b"other")
    (folder / "new").write_text("new")

    said = server.restore(folder=f"{server.share}/2026/")
    assert "2 files restored" in said
    assert "2 files different, and left as they are" in said
    lost = (folder / "lost").stat()
    assert (lost.st_uid, lost.st_gid, lost.st_mode & 0o777, lost.st_mtime) == (33, 34, 0o640, 1e9)
    assert (folder / "edited").read_text() == "later"

    saved = restore.save_first(server.settings, planned(server, folder="uploads/2026", overwrite=True))
    assert "2 files replaced" in server.restore(folder="uploads/2026", overwrite=True)
    assert (folder / "big").read_bytes() == big
    assert sorted(os.listdir(folder)) == ["big", "edited", "link", "lost", "new", "same"]

    aside = server.root / "aside/edited"
    server.restore(folder="uploads/2026/01/edited", into=str(aside), backup=saved.split()[-1].rstrip("."))
    assert aside.read_text() == "later"
    assert "has no" in str(failure(lambda: planned(server, folder="uploads/2025")))
    assert "is in no share" in str(failure(lambda: planned(server, folder="uploads/../../etc")))


def test_restore_follows_no_link(server):
    (server.share / "folder").mkdir()
    (server.share / "folder/a").write_text("a")
    (server.share / "file").write_text("abc")
    back_up(server)
    outside = server.root / "outside"
    outside.mkdir()
    (outside / "file").write_text("xyz")
    shutil.rmtree(server.share / "folder")
    (server.share / "folder").symlink_to(outside)
    (server.share / "file").unlink()
    (server.share / "file").symlink_to(outside / "file")
    server.restore(folder="uploads", overwrite=True)
    assert {one.name: one.read_text() for one in outside.iterdir()} == {"file": "xyz"}
    assert (server.share / "file").read_text() == "abc"


def test_whole_site_brings_release_secret_and_name_back(server):
    server.release("shop-0123abcd")
    acme = server.root / "acme"
    acme.mkdir(0o700)
    (acme / "keys.json").write_text("{}")
    server.change(generated=[str(acme)])
    back_up(server)
    server.release("shop-0123abcd", secret="second")
    assert "other secrets" in str(failure(planned, server))
    server.release("shop-4567abcd")
    assert "another release" in str(failure(planned, server))
    for folder in (server.home, acme):
        shutil.rmtree(folder)
    server.settings.path("site").unlink()

    application = Application("shop", str(server.home), gate="")
    with opened(server.settings, locks=False) as restic:
        restore.applications(restic, planned(server), [application])
    seen = Node(application).look()
    assert (seen["restored"], seen["has"], seen["installed"]) == ("shop-0123abcd", ["shop-0123abcd"], True)
    assert (server.home / "secret").read_text() == "first\n"
    assert (acme.stat().st_mode & 0o777, (acme / "keys.json").read_text()) == (0o700, "{}")
    assert server.settings.read("site") == "site-20260101-000000-0001"
    server.change(vip="192.0.2.200")
    assert not planned(server).site


def test_no_restore_brings_a_renewed_secret_back_in_silence(server):
    def restored(**request):
        made = planned(server, **request)
        with opened(server.settings, locks=False) as restic:
            restore.applications(restic, made, [application])
        return "\n".join(made.words)

    server.release("shop-0123abcd")
    application = Application("shop", str(server.home), gate="")
    back_up(server)
    before = server.catalogue().backups[0].id
    secret.renew(application)
    renewed = secret.tell(application.home)
    back_up(server)
    assert "NOT RESTORED: the secrets of shop, which were renewed" in restored(backup=before)
    assert secret.tell(application.home) == renewed
    shutil.rmtree(server.home)
    assert "WARNING: the secrets of shop were renewed after this backup" in restored(backup=before)
    assert secret.read(application.home) == "first"
    assert "renewed" not in restored(overwrite=True)
    assert secret.tell(application.home) == renewed


def test_nothing_is_backed_up_during_a_restore(server):
    restore.begin(server.settings, [], "page", 1)
    assert "A restore has begun" in str(failure(back_up, server))
    restore.end(server.settings, [], "page", 2)
    assert back_up(server).startswith("Made")
    assert "failure_timestamp_seconds{" not in server.figures


def test_command_ends_with_its_result_or_its_one_error(server):
    assert program(server, "backup").communicate()[0].splitlines()[-1].startswith("Made the backup")
    assert "(this cluster)" in program(server, "list").communicate()[0]
    assert "2 snapshots" in program(server, "restic", "snapshots", "--compact").communicate()[0]
    server.change(password="another")
    failing = program(server, "backup")
    assert (len(failing.communicate()[0].splitlines()), failing.returncode) == (1, 1)


def test_command_that_is_stopped_says_so(server):
    server.sql("CREATE TABLE shop.t (id INT)")
    server.change(databases=["shop"])
    holder = ["mariadb", f"--socket={server.settings.login['socket']}", "--unbuffered"]
    with subprocess.Popen(holder, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as locking:
        print("LOCK TABLES shop.t WRITE; SELECT 1;", file=locking.stdin, flush=True)
        locking.stdout.readline()
        running = program(server, "backup")
        wait_for("its dump", lambda: "Waiting for table" in server.sql("SHOW PROCESSLIST"), 30)
        running.send_signal(signal.SIGTERM)
        assert "It was stopped" in running.communicate()[0].splitlines()[-1]
    assert not server.catalogue().backups
    assert 'cause="stopped"' in server.figures


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGKILL])
def test_task_that_the_scheduler_stops_leaves_no_lock(server, number):
    def is_read():
        with suppress(OSError):
            children = Path(f"/proc/{running.pid}/task/{running.pid}/children").read_text().split()
            return any(one.readlink() == large for pid in children for one in Path(f"/proc/{pid}/fd").iterdir())

    (large := server.share / "large").touch()
    os.truncate(large, 1 << 37)
    with program(server, "backup") as running:
        try:
            wait_for("restic to read", is_read, 30)
            assert list(server.repository.glob("locks/*"))
        finally:
            os.killpg(running.pid, number)
    wait_for("its lock to go", lambda: not list(server.repository.glob("locks/*")), 5)


def test_task_that_is_stopped_while_restic_takes_its_lock_leaves_none(server):
    def locks():
        return [one for one in server.repository.glob("locks/*") if "tmp" not in one.name]

    (large := server.share / "large").touch()
    os.truncate(large, 1 << 37)
    with program(server, "backup") as running:
        try:
            wait_for("a lock", locks, 30, every=0.005)
        finally:
            running.terminate()
        assert "It was stopped" in running.communicate()[0]
    assert not locks()
