# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The manual's commands as a user types them: no network, no other collection, no ansible.cfg."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from lab.settings import REPO
from lab.tools.galaxy import COLLECTION
from unit.project.test_collection import ABOVE
from unit.support.manual import commands

SHOWN = list(commands((REPO / "docs/installing.md").read_text()))
WAYS = {
    way: [one.text for one in SHOWN if one.heading == way] for way in ("From a clone", "From git", "From an archive")
}
[VALIDATE] = [one.text for one in SHOWN if one.heading == "Check the installation"]
DOCUMENTATION = [one.text for one in commands((REPO / "docs/reference.md").read_text()) if "ansible-doc" in one.text]
TYPED = {VALIDATE, *DOCUMENTATION, *(command for way in WAYS.values() for command in way)}


def typed(home: Path, command: str, code: int = 0) -> str:
    (home / "empty.cfg").touch()
    done = subprocess.run(
        ["unshare", "--net", *(["--map-root-user"] if os.getuid() else []), "sh", "-c", command],
        cwd=home,
        env={
            "HOME": str(home),
            "LC_ALL": "C.UTF-8",
            "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
            "ANSIBLE_CONFIG": str(home / "empty.cfg"),
            "ANSIBLE_COLLECTIONS_SCAN_SYS_PATH": "false",
            "REPOSITORY": REPO.as_uri(),
        },
        capture_output=True,
        text=True,
        check=False,
    )
    said = done.stdout + done.stderr
    assert done.returncode == code and "WARNING]" not in said, said
    return said


def install(home: Path, way: str) -> set[str]:
    (home / "ha_web").symlink_to(REPO)
    for command in WAYS[way]:
        typed(home, command)
    return {path.name for path in (home / ".ansible/collections" / COLLECTION).iterdir()}


@pytest.mark.parametrize("way", ["From a clone", "From git"])
def test_sources_install_what_the_archive_has(tmp_path: Path, way: str) -> None:
    assert install(tmp_path, way) == ABOVE


def test_the_archive_works_and_speaks_in_lines(tmp_path: Path) -> None:
    assert install(tmp_path, "From an archive") == ABOVE
    (tmp_path / "inventory").mkdir()
    hosts = re.findall(r"```yaml\n(.*?)```", (REPO / "README.md").read_text(), re.S)[0]
    vault = "".join(f"    {name}: a-secret\n" for name in re.findall(r"vault_\w+", hosts))
    (tmp_path / "inventory/hosts.yml").write_text(hosts + vault)
    (tmp_path / "wordpress").mkdir()
    typed(tmp_path, "ssh-keygen -q -t ed25519 -N '' -f backup_key")
    [summary] = re.findall(r"=> (\{.*?^\})", typed(tmp_path, VALIDATE), re.M | re.S)
    assert json.loads(summary)["msg"][0].startswith("web   10.213.0.1:80 ")
    refused = typed(tmp_path, f"{VALIDATE} -e ha_web_vrid=nonsense", code=2)
    assert any(line.startswith('  ha_web_vrid: "nonsense" is not') for line in refused.splitlines()), refused
    for command in DOCUMENTATION:
        assert command.split()[-1] in typed(tmp_path, command)


def test_no_task_prints_several_lines_as_one() -> None:
    several = re.compile(r"builtin\.debug:\n +msg: (?!.*lvs\.ha_web\.readable)(\||.*\\n)")
    files = [*REPO.glob("playbooks/**/*.yml"), *REPO.glob("roles/*/tasks/**/*.yml")]
    assert not [file for file in files if several.search(file.read_text())]
