# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Releases during a backup, backups that fail, and what a restore says first. By restic itself."""

from __future__ import annotations

import os
import shutil
import subprocess
import time

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application import live
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import MARK, Application
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import jobs, releases, repeat, repository, restore
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import BackupError
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.plan import Request, plan, preview
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened
from ansible_collections.lvs.ha_web.plugins.module_utils._timetable import Timetable
from lab.report import wait_for

OLD, NEW = "shop-0123abcd", "shop-4567abcd"
MINUTE = 60


@pytest.fixture
def shop(server):
    server.sql("CREATE TABLE shop.orders (id INT PRIMARY KEY)")
    server.change(databases=["shop"])
    server.release(OLD)
    (server.home / "releases" / OLD).mkdir()
    (server.home / "releases" / OLD / MARK).touch()
    return server


def ask(server, question=plan, **request):
    with opened(server.settings, locks=False) as restic:
        return question(restic, repository.catalogue(restic), Request(**request))


def saved(server):
    """Return the kind of the one backup, its release, and whether its dump is migrated."""
    [backup] = server.catalogue().backups
    dump = server.restic("dump", backup.parts["database/shop"].id, "/shop.sql")
    return backup.kind, backup.releases.get("shop"), "migrated" in dump


def test_release_during_the_dump_has_it_made_again(shop):
    def say(line):
        if line == "Backing up the database shop" and shop.settings.live_release("shop") == OLD:
            shop.release(NEW)
        elif "got a new release" in line:
            shop.sql("ALTER TABLE shop.orders ADD migrated INT")

    jobs.back_up(shop.settings, say)
    assert saved(shop) == ("complete", NEW, True)


def test_migration_during_the_dump_is_waited_for(shop, monkeypatch):
    def say(line):
        if line == "Backing up the database shop" and shop.settings.live_release("shop") == OLD:
            (shop.home / "next").symlink_to(f"releases/{NEW}")
            shop.sql("ALTER TABLE shop.orders ADD migrated INT")

    class Clock:
        time = staticmethod(time.time)

        @staticmethod
        def sleep(_seconds):
            shop.release(NEW)
            (shop.home / "next").unlink()

    monkeypatch.setattr(releases, "time", Clock)
    jobs.back_up(shop.settings, say)
    assert saved(shop) == ("complete", NEW, True)


def test_release_after_the_dump_leaves_the_backup_its_own(shop):
    application = Application("shop", str(shop.home), gate="")

    def say(line):
        if line == "Backing up the share uploads":
            shop.sql("ALTER TABLE shop.orders ADD migrated INT")
            shop.release(NEW)
            assert live.is_in_use(application, OLD)

    jobs.back_up(shop.settings, say)
    assert saved(shop) == ("complete", OLD, False)
    assert not live.is_in_use(application, OLD)


def is_started(server):
    (server.root / "started").unlink(missing_ok=True)
    jobs.refresh(server.settings)
    return (server.root / "started").exists()


def test_first_backup_is_made_at_once_unless_somebody_is_at_work(server):
    assert is_started(server)
    command = ["restic", "backup", "--stdin"]
    with opened(server.settings) as x, subprocess.Popen(command, stdin=subprocess.PIPE, env=x.environment) as dying:
        wait_for("its lock", lambda: list(server.repository.glob("locks/" + "?" * 64)), 30, every=0.05)
        assert not is_started(server)
        dying.kill()
    restore.begin(server.settings, [], "page", 1)
    assert not is_started(server)
    restore.end(server.settings, [], "page", 2)
    assert is_started(server)
    server.back_up()
    assert not is_started(server)


@pytest.mark.parametrize("accident", ["repository", "share", "host"])
def test_failed_backup_is_repeated(shop, accident):
    def say(line):
        if line == "Backing up the share uploads":
            if accident == "host":
                raise SystemExit
            shop.unmount(shop.share)

    shop.change(calendars={"backup": ["2199-01-01 UTC"], "proof": []})
    shop.back_up()
    wait_for("the next second", lambda: int(time.time()) > shop.catalogue().backups[0].time, 5, every=0.1)
    if accident == "repository":
        shutil.move(shop.repository, shop.root / "away")
    with pytest.raises((BackupError, SystemExit)):
        jobs.back_up(shop.settings, say)
    if accident == "repository":
        shutil.move(shop.root / "away", shop.repository)
    else:
        # Another server knows of it by the repository alone.
        shop.settings.path("attempt").unlink()
    found, now = shop.catalogue(), time.time()
    assert [repeat.is_due(shop.settings, found, now + one * MINUTE) for one in (1, 11)] == [False, True]
    if accident == "share":
        shop.mount("share")
    shop.back_up()
    assert not repeat.is_due(shop.settings, shop.catalogue(), now + 600 * MINUTE)


def test_time_that_left_no_trace_is_made_up_for_with_growing_pauses(server):
    server.back_up()
    found = server.catalogue()
    planned, attempts = Timetable(server.settings.calendars["backup"]).after(found.backups[0].time), []
    for minute in range(-5, 1000, 5):
        if repeat.is_due(server.settings, found, planned + minute * MINUTE):
            server.settings.path("attempt").write_text(str(planned + minute * MINUTE))
            attempts.append(minute)
    assert attempts == [10, 20, 40, 80, 160, 320, 560, 800]


def test_restore_says_first_what_it_takes_replaces_and_drops(shop):
    for name in ("edited", "same"):
        (shop.share / name).write_text("before")
        os.utime(shop.share / name, (1e9, 1e9))
    shop.back_up()
    shop.sql("INSERT INTO shop.orders VALUES (1)")
    (shop.share / "edited").write_text("later!")
    shop.release(NEW)
    shop.back_up()
    first, second = shop.catalogue().backups
    said = "\n".join(ask(shop, backup=first.id, overwrite=True).words)
    assert f"From the backup {first.title}, 0 minutes old, of this cluster" in said
    assert "in place of its 1 table. That DROPS all that was written to it since" in said
    assert "UTC, as to orders." in said
    assert "DROPS later changes to 1 file: edited." in said
    assert f"the release {OLD}, in place of {NEW}" in said
    assert f"it is not the newest. That is {second.title}." in said
    assert "DROPS" in ask(shop, preview, overwrite=True)
    with pytest.raises(BackupError, match=f"Nothing was restored.*{second.title}.*DROPS"):
        ask(shop, database="shop")

    shop.settings.path("site").write_text("site-20260202-000000-0002")
    for request in ({}, {"database": "shop"}, {"folder": "uploads"}):
        with pytest.raises(BackupError, match="This cluster has no such backup"):
            ask(shop, overwrite=True, **request)
        assert "of ANOTHER SITE" in ask(shop, backup=second.id, overwrite=True, **request).words[0]


def test_what_a_failed_restore_has_saved_is_not_taken_by_the_next(shop):
    (shop.share / "a").write_text("a")
    shop.back_up()
    made = ask(shop, overwrite=True)
    shop.unmount(shop.share)
    with pytest.raises(BackupError, match="cannot be backed up first"):
        restore.save_first(shop.settings, made)
    assert ask(shop, database="shop", overwrite=True).backup == made.backup


def test_file_that_is_replaced_is_newer_than_what_caches_have(server):
    (file := server.share / "logo.png").write_text("right")
    os.utime(file, (1e9, 1e9))
    server.back_up()
    file.write_text("wrong")
    cached = int(file.stat().st_mtime)
    server.restore(folder="uploads", overwrite=True)
    assert (file.read_text(), int(file.stat().st_mtime) > cached) == ("right", True)
