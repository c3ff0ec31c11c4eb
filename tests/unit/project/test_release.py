# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Two releases in a clone: what each tag holds, and what the next version begins with."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
import yaml

REPO = Path(__file__).parents[3]
VERSION = yaml.safe_load((REPO / "galaxy.yml").read_text())["version"]
FRAGMENT = "---\nbugfixes:\n  - nothing role - a fault that is mended.\n"


def git(clone: Path, *arguments: str) -> str:
    identity = ("-c", "user.name=Tests", "-c", "user.email=tests@example.org")
    return subprocess.run(["git", *identity, *arguments], cwd=clone, check=True, capture_output=True, text=True).stdout


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    """A clone of what is committed, whose commits have an author."""
    path = tmp_path / "ha_web"
    git(REPO, "clone", "--quiet", "--no-tags", str(REPO), str(path))
    git(path, "config", "user.name", "Tests")
    git(path, "config", "user.email", "tests@example.org")
    (path / ".venv").symlink_to(sys.prefix)
    return path


def release(clone: Path, following: str) -> None:
    (clone / "changelogs/fragments/mended.yml").write_text(FRAGMENT)
    git(clone, "add", "--all")
    git(clone, "commit", "--quiet", "--message", "Mend a fault")
    done = subprocess.run([clone / "tests/release", following], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def archives(clone: Path, tag: str) -> list[str]:
    listed = git(clone, "ls-tree", "--name-only", tag, "tests/releases/").split()
    return [Path(name).name.removeprefix("lvs-ha_web-").removesuffix(".tar.gz") for name in listed]


def test_release(clone: Path) -> None:
    release(clone, "98.0.0")
    assert VERSION in archives(clone, f"v{VERSION}"), "the tag's own archive is published"
    assert git(clone, "show", f"v{VERSION}:galaxy.yml").count(f"\nversion: {VERSION}\n") == 1
    for file, name in (("galaxy.yml", "version"), ("roles/monitor/vars/main.yml", "__monitor_version")):
        assert yaml.safe_load((clone / file).read_text())[name] == "98.0.0"
    assert "lvs\\.ha\\_web\\.arguments" not in (clone / "CHANGELOG.md").read_text(), "it is internal"
    release(clone, "99.0.0")
    assert archives(clone, "v98.0.0") == ["0.3.0", "0.4.0", "0.5.0", "98.0.0"], "upgrades start from these"
    assert not git(clone, "status", "--porcelain")
