# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the PHP of a neighbour gets of an application with a user of its own, and of nginx.

The files are the ones that tests/unit/roles/test_exposure_conf.py has the roles make of its inventory USERS.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import tarfile
import urllib.error
import urllib.request
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path
from urllib.parse import urlencode

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application import gate
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import GATES, HOMES, Application
from ansible_collections.lvs.ha_web.plugins.module_utils._application.node import Node
from web_daemons import php_fpm, web_servers

SCRIPT = """<?php
$path = $_GET['path'];
echo match ($_GET['do']) {
    'read' => is_readable($path),
    'connect' => (bool) @stream_socket_client("unix://$path"),
    'link' => symlink($path, 'files/link.txt'),
    // As WordPress does it.
    'upload' => mkdir(dirname($path), fileperms('files') & 07777) && copy('.env', $path) && chmod($path, 0640),
} ? 'yes' : 'no';
"""
# As the role php does it.
ACCOUNTS = """
for user in shop:2001 lara:2002; do
  groupadd --gid ${user#*:} ${user%:*}; useradd --uid ${user#*:} --gid ${user#*:} ${user%:*}
done
install -d -g ha-web-httpd -m 0750 /run/php
"""
USERS = {"shop": "shop", "lara": "lara", "usual": "www-data"}


def application(name: str) -> Application:
    return Application(
        *(name, f"{HOMES}/{name}", f"{GATES}/{name}.gate"),
        **{"user": USERS[name], "group": USERS[name], "uid": 2001 * (name == "shop")},
        **{"local": ["files", "logs"], "writable": ["cache"], "private": ["/cache", "/logs"]},
        files={".env": "a secret", "robots.txt": "for all"},
        each="cat .env > cache/config; echo line > logs/app.log",
    )


@pytest.fixture(scope="module", autouse=True)
def servers(container: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    subprocess.run(["sh", "-ec", ACCOUNTS], check=True)
    source = tmp_path_factory.mktemp("source")
    (source / "index.php").write_text(SCRIPT)
    with tarfile.open(source / "archive", "w:gz") as archive:
        archive.add(source / "index.php", "index.php")
    plan = {"release": "one-00000001", "run": "1", "former": "", "command": "", "install": False, "strict": False}
    for name in USERS:
        node = Node(application(name))
        node.prepare({**plan, "maintenance": {"page": "", "serial": 0}}, str(source / "archive"), leads=True)
        Path(application(name).current).symlink_to(f"releases/{plan['release']}")
        node.close()
        assert not node.look()["differs"]
    with php_fpm(file="users-php-fpm.conf"), web_servers("users"):
        yield
    shutil.rmtree(HOMES)
    subprocess.run("userdel shop; userdel lara; install -d -g root -m 0755 /run/php", shell=True, check=True)


def get(name: str, url: str) -> str | int:
    request = urllib.request.Request(f"http://127.0.0.1{url}", headers={"Host": f"{name}.test"})
    try:
        with urllib.request.urlopen(request, timeout=30) as answer:
            return str(answer.read().decode())
    except urllib.error.HTTPError as error:
        with error:
            return error.code


def can(name: str, do: str, path: str) -> bool:
    return {"yes": True, "no": False}[str(get(name, f"/index.php?{urlencode({'do': do, 'path': path})}"))]


@pytest.mark.parametrize("owner", USERS)
@pytest.mark.parametrize("path", [".env", "cache/config", "logs/app.log"])
def test_only_its_own_user_reads_secrets_and_logs(owner: str, path: str) -> None:
    assert [name for name in USERS if can(name, "read", f"{HOMES}/{owner}/current/{path}")] == [owner]


@pytest.mark.parametrize("owner", USERS)
def test_uploads_are_served_and_not_read_by_neighbours(owner: str) -> None:
    assert can(owner, "upload", "files/month/a.txt")
    assert get(owner, "/files/month/a.txt") == "a secret"
    assert [name for name in USERS if can(name, "read", f"{HOMES}/{owner}/local/files/month/a.txt")] == [owner]


def test_a_neighbours_link_leads_to_no_upload() -> None:
    assert can("shop", "upload", "files/private/a.txt")
    assert can("usual", "link", f"{HOMES}/shop/local/files/private/a.txt")
    assert get("usual", "/files/link.txt") == 403


def test_its_release_is_closed_and_served() -> None:
    assert [name for name in USERS if can(name, "read", f"{HOMES}/shop/current/index.php")] == ["shop"]
    assert get("shop", "/robots.txt") == "for all"


@pytest.mark.parametrize("pool", ["-shop", "-www", ".health"])
def test_no_php_reaches_a_pool(pool: str) -> None:
    assert os.path.exists(socket := f"/run/php/ha-web{pool}.sock")
    assert not any(can(name, "connect", socket) for name in USERS)


def test_no_php_reads_what_nginx_keeps() -> None:
    master = Path("/run/nginx.pid").read_text(encoding="ascii").strip()
    worker = subprocess.check_output(["pgrep", "--parent", master], text=True).split()[0]
    assert Path(f"/proc/{worker}").owner() == "ha-web-nginx"
    for path in (f"/proc/{worker}/mem", "/var/lib/nginx/ha-web-body", "/var/lib/nginx/ha-web-proxy"):
        assert os.path.exists(path)
        assert not can("usual", "read", path)


def test_only_its_own_requests_wait_for_a_new_user() -> None:
    shop = application("shop")
    gate.close(shop.user_gate)
    with ThreadPoolExecutor() as pool:
        held = pool.submit(can, "shop", "read", ".env")
        assert can("usual", "read", ".env")
        assert not wait([held], timeout=0.5).done
        gate.reopen(shop.user_gate)
        assert held.result()
