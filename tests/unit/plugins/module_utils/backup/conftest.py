# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A web server in a folder: real restic, a real MariaDB on a socket, and shares that are mounted."""

from __future__ import annotations

import base64
import hashlib
import json
import os
import shutil
import subprocess
import tempfile
from dataclasses import asdict, replace
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import proof, repository, save
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import Settings
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.hazmat.primitives.poly1305 import Poly1305

PASSWORD = "of the test's repository"
SITE = "site-20260101-000000-0001"


def _cheap_key(folder: Path) -> None:
    """restic's own takes half a second to open, at each call."""
    environment = {**os.environ, "RESTIC_PASSWORD": PASSWORD}
    master = subprocess.check_output(["restic", "--no-cache", "--repo", folder, "cat", "masterkey"], env=environment)
    salt, nonce = os.urandom(64), os.urandom(16)
    key = hashlib.scrypt(PASSWORD.encode(), salt=salt, n=2, r=1, p=1, dklen=64)
    data = Cipher(algorithms.AES(key[:32]), modes.CTR(nonce)).encryptor().update(master)
    pad = Cipher(algorithms.AES(key[32:48]), modes.CTR(nonce)).encryptor().update(bytes(16))
    sealed = {"salt": salt, "data": nonce + data + Poly1305.generate_tag(key[48:] + pad, data)}
    text = json.dumps(
        {"kdf": "scrypt", "N": 2, "r": 1, "p": 1} | {k: base64.b64encode(v).decode() for k, v in sealed.items()}
    )
    next((folder / "keys").iterdir()).unlink()
    (folder / "keys" / hashlib.sha256(text.encode()).hexdigest()).write_text(text)


class Server:
    def __init__(self, root: Path, empty: Path, client: list[str]) -> None:
        self.root, self._client, self.mounted = root, client, []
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
            login={"socket": client[2].partition("=")[2], "user": "root"},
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
        return proof._sql([*self._client, "--default-character-set=utf8mb4"], [statements.encode()]).decode().strip()

    def release(self, name: str, secret: str = "first") -> None:
        (self.home / "releases").mkdir(parents=True, exist_ok=True)
        (self.root / "index.php").write_text(name)
        subprocess.run(["tar", "-czf", self.home / f"releases/{name}.tar.gz", "-C", self.root, "index.php"], check=True)
        (self.home / "current").unlink(missing_ok=True)
        (self.home / "current").symlink_to(f"releases/{name}")
        (self.home / "secret").write_text(f"{secret}\n")
        self.change(applications={"shop": str(self.home)})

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
    """An empty repository, and the client of a MariaDB."""
    if os.geteuid() or not all(map(shutil.which, ("restic", "mariadb-dump", "mariadb-install-db"))):
        pytest.skip("it needs root, restic, mariadb-client and mariadb-server-core")
    with tempfile.TemporaryDirectory() as root:
        os.chmod(root, 0o755)
        settings = Settings(f"{root}/empty", PASSWORD, state=root, user="daemon")
        with opened(settings) as restic:
            repository.connect(restic, may_create=True)
        _cheap_key(Path(root, "empty"))
        with proof._server(settings, 0) as client:
            yield Path(root, "empty"), client


@pytest.fixture
def server(prepared, monkeypatch):
    monkeypatch.setattr(save, "PAUSE_S", 0)
    with tempfile.TemporaryDirectory() as root:
        os.chmod(root, 0o755)
        made = Server(Path(root), *prepared)
        made.sql("DROP DATABASE IF EXISTS shop; CREATE DATABASE shop CHARSET utf8mb4")
        try:
            yield made
        finally:
            for folder in list(made.mounted):
                made.unmount(folder)
