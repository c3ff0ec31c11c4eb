# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which release a node tells of."""

from __future__ import annotations

from pathlib import Path

import disks
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import HOMES


def test_it_is_where_the_link_leads(tmp_path: Path) -> None:
    assert Path(HOMES) == disks.APPLICATIONS
    assert not disks.releases(tmp_path / "none")
    (tmp_path / "blog/releases/v1").mkdir(parents=True)
    (tmp_path / "blog/current").symlink_to("releases/v1")
    assert disks.releases(tmp_path).endswith('ha_web_release_info{application="blog",release="v1"} 1\n')
