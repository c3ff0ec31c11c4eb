# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A web server in a folder: real restic, a real MariaDB on a socket, and shares that are mounted."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import tempfile
from dataclasses import asdict, replace
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import (
    jobs,
    repeat,
    repository,
    restore,
    save,
    scratch_server,
)
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import Settings
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.plan import Request, plan
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened
from unit.support.restic_key import make_cheap

PASSWORD = "of the test's repository"
SITE = "site-20260101-000000-0001"


class Server:
    def __init__(self, root: Path, empty: Path, database) -> None:
        self.root, self._database, self.mounted = root, database, []
        self.repository = Path(shutil.copytree(empty, root / "repository"))
        self.share = self.mount("share")
        self.home = root / "applications/shop"
        (root / "state").mkdir(0o711)
        (root / "state/site").write_text(SITE)
        self.settings = Settings(
            str(self.repository),
            PASSWORD,
            shown=str(self.repository),
            keep={"last": 2},
            calendars={"backup": ["*-*-* 02:15:00 UTC"], "proof": ["Sun *-*-* 05:15:00 UTC"]},
            timeout=3600,
            vip="192.0.2.100",
            login={"socket": database.login[1].partition("=")[2], "user": "root"},
            shares={"uploads": str(self.share)},
            state=str(root / "state"),
            figures=str(root / "backup.prom"),
            user="daemon",
        )

    def change(self, **values) -> Settings:
        self.settings = replace(self.settings, **values)
        return self.settings

    def mount(self, name: str, size: str = "64m") -> Path:
        folder = self.root / name
        folder.mkdir(exist_ok=True)
        if subprocess.run(
            ["mount", "-t", "tmpfs", "-o", f"size={size},mode=755", "none", folder], check=False
        ).returncode:
            pytest.skip("it cannot mount")
        self.mounted.append(folder)
        return folder

    def unmount(self, folder: Path) -> None:
        subprocess.run(["umount", "--lazy", folder], check=True)
        self.mounted.remove(folder)

    def sql(self, statements: str) -> str:
        return "\n".join("\t".join(row) for row in self._database.query(statements))

    def release(self, name: str, secret: str = "first") -> None:
        (self.home / "releases").mkdir(parents=True, exist_ok=True)
        (self.root / "index.php").write_text(name)
        subprocess.run(["tar", "-czf", self.home / f"releases/{name}.tar.gz", "-C", self.root, "index.php"], check=True)
        (self.home / "current").unlink(missing_ok=True)
        (self.home / "current").symlink_to(f"releases/{name}")
        (self.home / "secret").write_text(f"{secret}\n")
        self.change(applications={"shop": str(self.home)})

    def back_up(self) -> str:
        return jobs.back_up(self.settings, print)

    def restore(self, **request) -> str:
        """A folder."""
        with opened(self.settings, locks=False) as restic:
            return restore.folder(restic, plan(restic, repository.catalogue(restic), Request(**request)).folders[0])[1]

    def catalogue(self):
        with opened(self.settings) as restic:
            return repository.catalogue(restic)

    def restic(self, *arguments: str) -> str:
        with opened(self.settings) as restic:
            return restic.once(*arguments).output

    def stored(self) -> str:
        (self.root / "settings.json").write_text(json.dumps(asdict(self.settings)))
        return str(self.root / "settings.json")

    @property
    def figures(self) -> str:
        return Path(self.settings.figures).read_text()


@pytest.fixture(scope="session")
def prepared():
    """An empty repository, and a MariaDB."""
    if os.geteuid() or not all(map(shutil.which, ("restic", "mariadb-dump", "mariadb-install-db"))):
        pytest.skip("it needs root, restic, mariadb-client and mariadb-server-core")
    with tempfile.TemporaryDirectory() as root:
        os.chmod(root, 0o755)
        settings = Settings(f"{root}/empty", PASSWORD, state=root, user="daemon")
        with opened(settings) as restic:
            repository.connect(restic, may_create=True)
        make_cheap(Path(root, "empty"), PASSWORD)
        with scratch_server.started(settings, {}) as database:
            yield Path(root, "empty"), database


@pytest.fixture
def server(prepared, monkeypatch):
    monkeypatch.setattr(save, "PAUSE_S", 0)
    with tempfile.TemporaryDirectory() as root:
        os.chmod(root, 0o755)
        made = Server(Path(root), *prepared)
        monkeypatch.setattr(repeat, "START", ("touch", f"{root}/started"))
        made.sql("DROP DATABASE IF EXISTS shop; CREATE DATABASE shop CHARSET utf8mb4")
        try:
            yield made
        finally:
            for folder in list(made.mounted):
                made.unmount(folder)
