# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The changes of a batch, on real files."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._found.node import RefusedError
from ansible_collections.lvs.ha_web.plugins.module_utils._step_changes import ValidationError, diff, make


@pytest.fixture
def file(tmp_path: Path) -> Path:
    (tmp_path / "a.conf").write_text("old")
    (tmp_path / "a.conf").chmod(0o644)
    return tmp_path / "a.conf"


def written(file: Path, **more: str) -> dict[str, str]:
    return {"kind": "file", "path": str(file), "mode": "0640", "owner": str(os.getuid()), **more}


def test_a_new_mode_leaves_the_file_and_its_time(file: Path) -> None:
    before = file.stat()
    assert diff(written(file), b"old")["before"]["mode"] == "0644"
    make(written(file, validate="false %s"), b"old")
    after = file.stat()
    assert (after.st_ino, after.st_mtime_ns, after.st_mode & 0o777) == (before.st_ino, before.st_mtime_ns, 0o640)


@pytest.mark.parametrize(
    ("more", "words"),
    [
        ({"validate": "grep old %s"}, "failed to validate"),
        ({"validate": "true"}, "validate must be a command with one %s"),
        ({"validate": "echo '%s"}, "validate must be a command with one %s"),
        ({"owner": "no one"}, "there is no user no one"),
        ({"path": "/nowhere/a"}, "the directory /nowhere does not exist"),
    ],
)
def test_a_refused_file_leaves_nothing(file: Path, more: dict[str, str], words: str) -> None:
    with pytest.raises(RefusedError, match=words):
        make(written(file, **more), b"new")
    assert [(one.name, one.read_text()) for one in file.parent.iterdir()] == [("a.conf", "old")]


def test_a_check_sees_the_new_file_with_its_mode_and_tells_why_it_fails(file: Path) -> None:
    with pytest.raises(ValidationError) as refusal:
        make(written(file, validate="""sh -c 'stat --format=%%a "$0"; cat "$0" >&2; exit 3' %s"""), b"new")
    assert refusal.value.details == {"exit_status": 3, "stdout": "640\n", "stderr": "new"}


def test_the_umask_decides_nothing(tmp_path: Path) -> None:
    before = os.umask(0o077)
    try:
        make({"kind": "directory", "path": f"{tmp_path}/a/b/", "mode": "0755"}, b"")
        make(written(tmp_path / "a/b/c"), b"\xff")
    finally:
        os.umask(before)
    assert [(tmp_path / name).stat().st_mode & 0o777 for name in ("a", "a/b", "a/b/c")] == [0o755, 0o755, 0o640]
    assert (tmp_path / "a/b/c").read_bytes() == b"\xff"


def test_a_link_is_replaced_and_removed_without_its_target(file: Path) -> None:
    link = file.with_name("link")
    for target in ("nowhere", str(file.parent)):
        make({"kind": "link", "path": str(link), "src": target}, b"")
        assert os.readlink(link) == target
    make({"kind": "absent", "path": str(link)}, b"")
    assert list(file.parent.iterdir()) == [file]


def test_diffs_show_text_only(file: Path) -> None:
    assert [diff(written(file), b"new")[side] for side in ("before", "after")] == ["old", "new"]
    assert diff(written(file), b"\0")["src_binary"]
    assert "after" not in diff(written(file), b"x" * 200_000)
