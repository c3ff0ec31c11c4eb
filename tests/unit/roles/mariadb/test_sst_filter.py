# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The joiner's filter of a state transfer."""

from __future__ import annotations

import subprocess
import sys

import pytest
from lab.settings import REPO

NEW, OLD, INCREMENTAL = b"mariadb_backup_galera_info", b"xtrabackup_galera_info", b"xtrabackup_ist"


@pytest.mark.parametrize(
    ("stream", "linked"),
    [(NEW + INCREMENTAL, True), (OLD + INCREMENTAL, False), (NEW, False), (bytes(range(256)) * 4096, False)],
    ids=["incremental from newer", "incremental from same", "full from newer", "data"],
)
def test_stream_passes_unchanged(tmp_path, stream, linked):
    command, found = [sys.executable, "-m", "ha_web", "sst-filter"], {"PYTHONPATH": REPO / "roles/node/files"}
    assert subprocess.check_output(command, env=found, input=stream, cwd=tmp_path) == stream
    assert (tmp_path / OLD.decode()).is_symlink() == linked
