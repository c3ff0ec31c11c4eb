# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Logs are held to their size, and nothing else is touched."""

from __future__ import annotations

import os
import random
import tempfile
from pathlib import Path

import pytest
from ha_web.logs import trim
from ha_web.tail import Tail

ROOM = 40000
NOBODY = 65534
FLOOD = "".join(f"line {number}\n" for number in range(10000))
as_root = pytest.mark.skipif(os.geteuid() != 0, reason="it acts as another user")


@pytest.fixture
def top(monkeypatch):
    """Others cannot enter tmp_path."""
    monkeypatch.setattr(trim, "room", lambda _folder: ROOM)
    monkeypatch.setattr(trim, "_CHUNK", 1000)
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o755)
        yield Path(folder)


def write(top: Path, name: str, text: str = FLOOD) -> Path:
    (top / name).parent.mkdir(parents=True, exist_ok=True)
    (top / name).write_text(text)
    return top / name


def give(folder: Path) -> None:
    for path in (folder, *folder.rglob("*")):
        os.lchown(path, NOBODY, NOBODY)


@pytest.mark.parametrize(
    "name",
    [
        *("nginx/access.log", "nginx/error.log.1", "apache2/error.log", "php8.2-fpm.log", "ha-web-php-a.slow.log"),
        *("glusterfs/srv-a.log", "glusterfs/bricks/a.log", "mysql/error.log", "ha-web-monitor/access.log", "mail.log"),
    ],
)
def test_a_flood_loses_its_beginning_and_its_writer_goes_on(top, name):
    log, other = write(top, name), write(top, "dpkg.log")
    log.chmod(0o600)
    with log.open("a") as writer:
        trim.trim_system(str(top))
        writer.write("next\n")
    left = log.read_text()
    assert ROOM // 5 < len(left) < ROOM // 2 and f"{FLOOD}next\n".endswith(f"\n{left}")
    assert (log.stat().st_mode & 0o777, other.read_text()) == (0o600, FLOOD)


def test_the_oldest_go_first_and_no_more_than_need_be(top):
    names = ["error.log", "access.log.1", "access.log.2.gz", "access.log.3.gz", "quiet.log"]
    for age, name in enumerate(names):
        os.utime(write(top, f"nginx/{name}", "x" * (ROOM // 4)), (1000 - age,) * 2)
    trim.trim_system(str(top))
    assert set(os.listdir(top / "nginx")) == set(names) - {"access.log.3.gz"}


@pytest.mark.parametrize("seed", range(20))
def test_any_files_end_within_their_room(top, seed):
    draw = random.Random(seed)
    for number in range(draw.randint(1, 30)):
        name = f"{number}{draw.choice(['.log', '.log.1', '.log.7.gz', '-2026-01-02.log', '.log-20260102'])}"
        write(top, f"nginx/{name}", draw.choice([FLOOD, "x" * len(FLOOD)])[: int(len(FLOOD) * draw.random() ** 3)])
    trim.trim_system(str(top))
    assert sum(one.stat().st_size for one in (top / "nginx").iterdir()) <= ROOM


@as_root
def test_an_application_loses_logs_alone(top):
    logs = [
        *("local/laravel.log", "local/a/b/error_log", "releases/1/cache/debug.log"),
        *("share/debug.log", "share/wc-logs/fatal.log", "share/logs/laravel.log"),
    ]
    data = ["local/rules.php", "local/catalog", "share/upload.log", "share/2026/debug.log", "share/logs/export.csv"]
    files = {name: write(top, name) for name in logs + data}
    for folder in ("local", "releases/1/cache", "share"):
        give(top / folder)
    (top / "uploads").symlink_to("share")
    written = {"local": [f"{top}/local", f"{top}/releases/*/cache", f"{top}/none"], "shared": [f"{top}/uploads"]}
    trim.trim_applications([{"written": written}, {}])
    assert {name for name, file in files.items() if file.read_text() != FLOOD} == set(logs)
    assert all(files[name].read_text().endswith("line 9999\n") for name in logs)


@as_root
@pytest.mark.parametrize("kind", ["local", "shared"])
def test_no_link_is_followed(top, kind):
    own, foreign, folder = write(top, "elsewhere/debug.log"), write(top, "root.log"), top / "folder"
    folder.mkdir()
    (folder / "debug.log").symlink_to(own)
    (folder / "logs").symlink_to(own.parent)
    os.mkfifo(folder / "php_errorlog")
    give(folder)
    give(own.parent)
    os.link(foreign, folder / "error_log")
    trim.trim_applications([{"written": {kind: [str(folder)]}}])
    assert own.read_text() == foreign.read_text() == FLOOD


def test_who_follows_a_log_does_not_read_it_twice(tmp_path):
    log = write(tmp_path, "requests.log", FLOOD * 30)
    tail = Tail(log)
    trim.cut(str(log), 2**21)
    assert not list(tail.lines())
    with log.open("a") as writer:
        writer.write("next\n")
    assert list(tail.lines()) == [b"next"]
