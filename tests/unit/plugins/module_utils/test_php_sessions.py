# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The folders of PHP's sessions, on a real disk."""

from __future__ import annotations

import os
import shutil
import tempfile
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._php_sessions import of_other_users, replaceable

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="only root gives files away")


@pytest.fixture
def top():
    """Other users can enter it, unlike pytest's own."""
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o755)
        Path(folder, "sessions/www").mkdir(parents=True)
        shutil.chown(Path(folder, "sessions/www"), "daemon", "daemon")
        yield Path(folder)


def pools(path, user="daemon", uid=None):
    return [{"user": user, "uid": uid, "group": user, "gid": uid, "session_path": str(path)}]


@pytest.mark.parametrize(
    ("owner", "mode", "refused"),
    [
        ("root:root", 0o755, False),
        ("root:daemon", 0o755, False),
        ("root:bin", 0o775, False),
        ("root:root", 0o1777, False),
        ("daemon:root", 0o555, True),
        ("root:daemon", 0o775, True),
        ("root:root", 0o777, True),
    ],
)
@pytest.mark.parametrize("path", ["sessions/www", "sessions/not/yet/www", "link/www"])
def test_folder_above_that_php_can_change(top, owner, mode, refused, path):
    (top / "link").symlink_to(f"../{top.name}/sessions")
    shutil.chown(top / "sessions", *owner.split(":"))
    (top / "sessions").chmod(mode)
    assert replaceable(pools(top / path)) == [str(top / "sessions")] * refused


def test_link_of_php_and_a_user_that_is_not_there_yet(top):
    (top / "link").symlink_to("/var")
    os.lchown(top / "link", 4711, 4711)
    assert not replaceable(pools(top / "link/www"))
    assert replaceable(pools(top / "link/www", "not-yet", 4711)) == [str(top / "link")]


def test_links_in_a_circle_end(top):
    (top / "link").symlink_to("link")
    assert not replaceable(pools(top / "link/www"))


def test_sessions_of_a_former_user(top):
    folder = top / "sessions/www"
    assert not of_other_users(pools(folder, "bin")), "root gives an empty one away"
    assert of_other_users(pools(folder, "bin"), reader="nobody") == [str(folder)], "but not on shared storage"
    (folder / "sess_1").touch()
    assert of_other_users(pools(folder, "bin")) == of_other_users(pools(folder, "not-yet")) == [str(folder)]
    assert not of_other_users(pools(folder))
    assert not of_other_users(pools(top / "sessions/new", "bin"))
