# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Files of another user in an application's share."""

from __future__ import annotations

import os

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application.new_user import repair

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="only root gives files away")
PATHS = ("", "2026", "2026/05", "2026/05/paid.pdf")


@pytest.fixture
def share(tmp_path):
    top = tmp_path / "share"
    (top / "2026/05").mkdir(parents=True)
    (top / PATHS[-1]).touch()
    (tmp_path / "outside").touch()
    (top / "link").symlink_to(tmp_path / "outside")
    for path in PATHS:
        os.chown(top / path, 2001, 60999)
    return {
        "name": "up",
        "application": "shop",
        "path": str(top),
        "mounted": False,
        "owner": "2001",
        "group": "60999",
        "mode": "2750",
    }


@pytest.mark.parametrize("uid", [0, 33])
@pytest.mark.parametrize("wrong", [*([one] for one in PATHS), PATHS])
def test_another_owner_is_found_and_repaired(tmp_path, share, wrong, uid):
    assert repair([share], False) == []
    for path in wrong:
        os.chown(f"{share['path']}/{path}", uid, uid)
    assert repair([share], True) == repair([share], False) != []
    assert {(one.st_uid, one.st_gid) for one in (os.stat(f"{share['path']}/{x}") for x in PATHS)} == {(2001, 60999)}
    assert (tmp_path / "outside").stat().st_uid == 0
    assert repair([share], True) == []


def test_a_share_that_others_may_write_is_left_alone(share):
    os.chown(f"{share['path']}/2026", 33, 33)
    assert repair([{**share, "mode": "2770"}], False) == []
