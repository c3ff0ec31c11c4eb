# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A share and sessions go to another user, as the kernel lets each of them see it."""

from __future__ import annotations

import os
import stat
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from random import Random

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application.session_files import copy
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.shares import Owners
from ansible_collections.lvs.ha_web.plugins.module_utils._owners import Owner
from ansible_collections.lvs.ha_web.plugins.module_utils._shares import handover as module
from ansible_collections.lvs.ha_web.plugins.module_utils._shares.handover import Handover
from ansible_collections.lvs.ha_web.plugins.module_utils._users import HTTPD_GID, User, acting_as

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="only root gives files away")
OLD, NEW, APACHE, NEIGHBOUR = User(33, 33), User(61001, 61001), User(33, HTTPD_GID, [33]), User(61002, 61002)
USUAL, OWN = Owner(33, 33, 0o750), Owner(NEW.uid, HTTPD_GID, 0o2750)
MODES = {"month/public": 0o644, "month/upload": 0o640, "month/loose": 0o666, "private": 0o600}


@pytest.fixture
def top() -> Iterator[Path]:
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o755)
        share = Path(folder, "share")
        share.mkdir(0o750)
        os.chown(share, *OLD[:2])
        with acting_as(OLD):
            (share / "month").mkdir(0o750)
            for name, mode in MODES.items():
                (share / name).write_text(name)
                (share / name).chmod(mode)
        yield share


def handover(top: Path, owner: Owner = OWN, mounted: bool = False) -> Handover:
    return Handover(str(top), owner, [OLD.uid, NEW.uid], top.with_name("journal"), mounted)


def state(top: Path) -> dict[str, tuple[int, int, int]]:
    found = {str(one.relative_to(top)): one.lstat() for one in [top, *top.rglob("*")]}
    return {name: (one.st_uid, one.st_gid, stat.S_IMODE(one.st_mode)) for name, one in found.items()}


def may(user: User, path: Path, mode: str = "r") -> bool:
    try:
        with acting_as(user), path.open(mode):
            return True
    except PermissionError:
        return False


def test_somebody_can_work_at_each_step_and_no_neighbour(top: Path) -> None:
    for step, user in (("lend", OLD), ("lend", OLD), ("give", NEW), ("settle", NEW)):
        getattr(handover(top), step)()
        assert all(may(user, top / name, "a") for name in (*MODES, f"month/after-{step}"))
        assert may(APACHE, top / "month/upload")
        assert not may(NEIGHBOUR, top / "month/public")
    assert not may(OLD, top / "month/public")
    found = state(top)
    assert {name: found[name][2] for name in MODES} == MODES
    assert {one[:2] for one in found.values()} == {OWN[:2]}


@pytest.mark.parametrize("steps", [["lend"], ["lend", "give"], ["lend", "give", "settle"]])
def test_taken_back_after_any_step(top: Path, steps: list[str]) -> None:
    before = state(top)
    for step in steps:
        getattr(handover(top), step)()
    for step in ("lend", "give", "settle"):
        getattr(handover(top, USUAL), step)()
    assert state(top) == before


def test_requests_wait_for_no_question_about_a_lent_file(top: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with acting_as(OLD):
        for name in (*map(str, range(200)), "two\nlines \udcff"):
            (top / "month" / name).touch(0o644)
    handover(top).lend()
    with acting_as(OLD):
        (top / "month/new").touch(0o600)
        (top / "new").touch(0o600)
        (top / "new").replace(top / "month/0")
    asked, real = [], os.stat
    monkeypatch.setattr(
        os, "stat", lambda name, **keys: ("dir_fd" in keys and asked.append(name)) or real(name, **keys)
    )
    handover(top, mounted=True).give()
    assert sorted(asked) == ["0", "new"]
    assert all(may(NEW, one, "a") for one in (top / "month").iterdir())
    handover(top).settle()
    assert [one.name for one in top.parent.iterdir()] == ["share"]


@pytest.mark.parametrize("seed", range(20))
def test_any_share_serves_the_former_user_and_then_the_new(top: Path, seed: int) -> None:
    random, folders = Random(seed), [top]
    with acting_as(OLD):
        for number in range(60):
            path = random.choice(folders) / str(number)
            if random.random() < 0.4:
                path.mkdir()
                folders.append(path)
            else:
                path.touch()
            path.chmod(random.choice([0o700, 0o750, 0o755, 0o775, 0o777]) & (0o777 if path.is_dir() else 0o666))
    before = state(top)
    files = [top / name for name in before if (top / name).is_file()]
    closed = [one for one in files if not before[str(one.relative_to(top))][2] & stat.S_IRGRP]
    handover(top).lend()
    assert all(may(OLD, one, "a") and not may(NEIGHBOUR, one) for one in files)
    assert not any(may(APACHE, one) for one in closed)
    handover(top).give()
    assert all(may(NEW, one, "a") and not may(OLD, one) for one in (*files, *(one / "new" for one in folders)))
    handover(top).settle()
    after = state(top)
    assert {name: after[name] for name in before} == {
        name: (*OWN[:2], one[2] | stat.S_ISGID * (top / name).is_dir()) for name, one in before.items()
    }


@pytest.fixture
def tick(top: Path, monkeypatch: pytest.MonkeyPatch):
    """Waits until the file system's coarse clock has passed the present."""
    monkeypatch.setattr(module, "_CLOCKS_DIFFER_S", 0.02)

    def wait():
        later = time.time() + 0.02
        while top.parent.touch() or top.parent.stat().st_ctime <= later:
            pass

    return wait


def test_requests_wait_for_no_listing_of_a_former_month(top: Path, monkeypatch: pytest.MonkeyPatch, tick) -> None:
    if (top / "month").stat().st_nlink != 2:
        pytest.skip("this file system does not count the folders in a folder")
    with acting_as(OLD):
        (top / "year/former").mkdir(parents=True)
    for _round in "ab":
        handover(top).lend()
        tick()
    with acting_as(OLD):
        (top / "month/new").touch()
    listed, real = [], os.scandir
    monkeypatch.setattr(os, "scandir", lambda one: listed.append(Path(f"/proc/self/fd/{one}").resolve()) or real(one))
    handover(top).give()
    assert sorted(listed) == [top, top / "month", top / "year"]


@pytest.mark.parametrize("seed", range(30))
def test_new_user_can_write_all_that_the_former_did_between_the_steps(top: Path, tick, seed: int) -> None:
    random = Random(seed)
    user, then, owner = (OLD, NEW, OWN) if seed % 3 else (NEW, OLD, USUAL)
    handover(top, USUAL if owner == OWN else OWN).give()
    for step, changes in (("lend", 40), ("lend", 3), ("give", 3)):
        with acting_as(user):
            for number in range(changes):
                known = sorted(top.rglob("*"))
                path = random.choice([top, *filter(Path.is_dir, known)]) / f"{len(known)}-{number}-{step}"
                moved, kind = random.choice(known), random.randrange(4)
                if kind == 0 and moved not in path.parents:
                    moved.rename(path)
                elif kind == 2 and moved.is_file():
                    moved.unlink()
                    moved.touch(0o644)
                elif kind == 1:
                    path.mkdir(0o755)
                else:
                    path.touch(random.choice([0o644] * 9 + [0o600, 0o4644]))
        tick()
        getattr(handover(top, owner), step)()
        tick()
    assert all(may(then, one / "new" if one.is_dir() else one, "a") for one in sorted(top.rglob("*")))


@pytest.mark.parametrize(("user", "steps"), [(OLD, ["lend"]), (NEW, ["lend", "give"])])
def test_what_copies_the_mode_of_a_lent_folder_does_not_stay_open(top: Path, user: User, steps: list[str]) -> None:
    for step in steps:
        getattr(handover(top), step)()
    with acting_as(user):
        (top / "month/day").mkdir()
        (top / "month/day").chmod((top / "month").stat().st_mode & 0o777)
        (top / "month/day/picture").touch()
        (top / "month/day/picture").chmod((top / "month").stat().st_mode & 0o666)
    handover(top).give()
    handover(top).settle()
    assert [state(top)[name] for name in ("month/day", "month/day/picture")] == [(*OWN[:2], x) for x in (0o2755, 0o644)]


def test_share_that_cannot_be_lent_is_given_whole_while_requests_wait(top: Path) -> None:
    top.chmod(0o755)
    handover(top).lend()
    handover(top).give()
    assert all(may(NEW, top / name, "a") for name in (*MODES, "month/new"))


def test_no_link_is_followed(top: Path) -> None:
    other = top.with_name("other")
    other.mkdir()
    (other / "file").touch()
    for path in (other, other / "file"):
        os.chown(path, *OLD[:2])
        with acting_as(OLD):
            (top / f"to-{path.name}").symlink_to(path)
    before = state(other)
    for step in ("lend", "give", "settle"):
        getattr(handover(top), step)()
        assert state(other) == before


def test_sessions_are_copied_and_newer_ones_stay(top: Path) -> None:
    target = top.with_name("sessions")
    target.mkdir(0o700)
    os.chown(target, *NEW[:2])
    with acting_as(OLD):
        for name in ("sess_a", "sess_b"):
            (top / name).write_text("old")
            os.utime(top / name, (1000, 1000))
        (top / "sess_link").symlink_to("private")
    with acting_as(NEW):
        (target / "sess_b").write_text("newer")
    copy(str(top), str(target), NEW, top.with_name("journal"))
    assert {one.name: one.read_text() for one in target.iterdir()} == {"sess_a": "old", "sess_b": "newer"}
    assert (state(target)["sess_a"], (target / "sess_a").stat().st_mtime) == ((*NEW[:2], 0o600), 1000)


def test_a_later_copy_of_sessions_takes_every_change(top: Path) -> None:
    target, journal = top.with_name("sessions"), top.with_name("journal")
    target.mkdir(0o700)
    os.chown(target, *NEW[:2])

    def write(text, **times):
        with acting_as(OLD):
            for name, when in times.items():
                (top / f"sess_{name}").write_text(text)
                os.utime(top / f"sess_{name}", (when, when))

    def copied():
        copy(str(top), str(target), NEW, journal)
        return {one.name.removeprefix("sess_"): one.read_text() for one in target.iterdir()}

    write("old", idle=1, unchanged=2, ended=3, active=4)
    assert len(copied()) == 4
    write("new", idle=5, active=5, begun=5)
    (top / "sess_ended").unlink()
    assert copied() == {"begun": "new", "active": "new", "unchanged": "old", "idle": "new"}
    # The new user ends one, and keeps another that expires in the former folder.
    (target / "sess_unchanged").unlink()
    (target / "sess_active").touch()
    (top / "sess_active").unlink()
    assert copied() == {"begun": "new", "active": "new", "idle": "new"}
    assert stat.S_IMODE(journal.stat().st_mode) == 0o600


@pytest.mark.parametrize(("saved", "today"), [(USUAL, OWN), (OWN, USUAL)])
def test_a_restore_gives_files_to_the_user_of_today(top: Path, saved: Owner, today: Owner) -> None:
    handover(top, today).give()
    staged = top.with_name("staged")
    staged.mkdir()
    os.chown(staged, saved.uid, saved.gid)
    staged.chmod(saved.mode)
    found = Owners(str(top)).update(str(staged), staged.stat())
    assert (found.st_uid, found.st_gid, stat.S_IMODE(found.st_mode)) == today
