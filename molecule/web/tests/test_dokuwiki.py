# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""DokuWiki as the playbook has installed it. tests/soak/test_kinds.py has all kinds."""

from __future__ import annotations

from lab.cluster import Cluster
from lab.measure.authors import DokuWiki
from lab.measure.visitor import Visitor

URL = "http://notes.example.test"


def test_all_servers_agree_on_login_save_and_upload(cluster: Cluster) -> None:
    editor = DokuWiki(cluster, URL)
    editor.log_in("editor", "of the editor")
    assert editor.is_known_everywhere()
    assert all("Some words" in one.text for one in editor.everywhere(editor.save("Some words")))
    editor.upload_photo()


def test_stranger_gets_nothing_private(cluster: Cluster) -> None:
    stranger = Visitor(cluster, URL)
    for path in ("/data/pages/wiki/syntax.txt", "/conf/mime.conf", "/conf/local/users.auth.php", "/install.php"):
        assert stranger.statuses(path) == {403}
    assert stranger.statuses("/VERSION") == {401}
    assert stranger.statuses("/VERSION", "--user", "guest:of the guest") == {200}
