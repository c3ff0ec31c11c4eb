# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Ansible fills the environment's variables into a `validate` before a shell sees it: $PWD is the login user's home."""

from __future__ import annotations

import os
import re
import shlex
import subprocess
from pathlib import Path

import pytest
import yaml
from lab.settings import REPO

OF_THE_ENVIRONMENT = re.compile(r"\$\{?[A-Z]")


def test_no_role_leaves_a_variable_of_the_environment_to_a_shell() -> None:
    files = sorted(REPO.glob("roles/*/vars/*.yml"))
    checks = [
        (file.parts[-3], text)
        for file in files
        for token in yaml.scan(file.read_text(encoding="utf-8"))
        if isinstance(text := getattr(token, "value", None), str) and "%s" in text
    ]
    assert {"mariadb", "nginx"} <= {role for role, _text in checks}
    assert not [(role, text) for role, text in checks if OF_THE_ENVIRONMENT.search(text)]


@pytest.mark.parametrize("code", [0, 7])
def test_the_check_of_mariadb_removes_its_own_folder_alone(
    code: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    home, temporary, server = tmp_path / "home", tmp_path / "tmp", tmp_path / "mariadbd"
    home.mkdir()
    temporary.mkdir()
    server.write_text(f"#!/bin/sh\ntouch aria_log_control\nexit {code}\n", encoding="ascii")
    server.chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setenv("PWD", str(home))
    monkeypatch.setenv("TMPDIR", str(temporary))
    steps = yaml.safe_load((REPO / "roles/mariadb/vars/main.yml").read_text(encoding="utf-8"))["__mariadb_steps"]
    words = shlex.split(steps["settings"][0]["template"]["validate"] % "settings.cnf")
    assert subprocess.run([os.path.expandvars(word) for word in words], cwd=home, check=False).returncode == code
    assert [list(folder.iterdir()) for folder in (home, temporary)] == [[], []]
