# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Files on their way out of the repository, by restic itself."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils._backup import jobs, scratch
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened


def test_one_file_is_fetched_alone(server):
    for name in ("a[1]*.sql", "a1.sql"):
        (server.share / name).write_text(name)
    jobs.back_up(server.settings, print)
    snapshot = server.catalogue().backups[0].parts["share/uploads"].id
    (server.settings.path("tmp") / "scratch-of-a-killed-process").mkdir()
    with opened(server.settings) as restic, scratch.folder(server.settings) as folder, scratch.folder(server.settings):
        fetched = Path(restic.fetch(snapshot, f"{server.share}/a[1]*.sql", folder))
        assert [one.read_text() for one in fetched.parent.iterdir()] == ["a[1]*.sql"]
    assert not list(server.settings.path("tmp").iterdir())
