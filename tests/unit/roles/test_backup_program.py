# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The command ha-web-backup has only those files of the collection that its role copies."""

from __future__ import annotations

import shutil
import subprocess
import sys

import yaml
from lab.settings import REPO


def test_role_copies_all_that_the_command_imports(tmp_path):
    listed = yaml.safe_load((REPO / "roles/backup/vars/main.yml").read_text(encoding="utf-8"))
    package = "ansible_collections.lvs.ha_web.plugins.module_utils"
    shared = tmp_path / package.replace(".", "/")
    [folders] = (one["each"] for one in listed["__backup_steps"]["program"] if "file" in one and "each" in one)
    for folder in folders:
        (shared / folder).mkdir(parents=True)
    for name in listed["__backup_modules"]:
        shutil.copy(REPO / "plugins/module_utils" / name, shared / name)
    subprocess.run([sys.executable, "-ESc", f"import {package}._backup.program"], cwd=tmp_path, check=True)
