# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""After a restore or an import no cache has the former data."""

from __future__ import annotations

import os
import shutil
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest
import yaml
from ansible_collections.lvs.ha_web.plugins.module_utils._application import caches, php
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import PAGES, Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._fastcgi import ask
from lab.report import wait_for
from lab.settings import REPO
from unit.support.servers import Servers

FPM = max(Path("/usr/sbin").glob("php-fpm?*"), default=None)


@pytest.mark.parametrize(
    ("database", "databases", "folders", "concerned"),
    [
        ("shop", ["shop"], [], True),
        ("shop", ["aside"], [], False),
        ("", ["shop"], [], True),
        ("", [], ["/srv/uploads/2026"], True),
        ("shop", [], ["/srv/uploads-of-another"], False),
    ],
)
def test_whose_caches_are_emptied(database, databases, folders, concerned):
    application = Application("shop", "", "", database=database, mounts={"uploads": "/srv/uploads"})
    assert caches.concern(application, databases, folders) == concerned


def test_command_runs_and_pages_are_forgotten_also_if_it_fails(tmp_path):
    servers = Servers(tmp_path)
    servers.keys |= {"cache": "1m", "flush": f"rm {tmp_path}/objects"}
    release = servers.deploy("same", "page", "a")["release"]
    application, pages = servers.application("a"), servers.home() / "current" / PAGES
    (tmp_path / "objects").touch()
    keys = {pages.resolve()}
    caches.flush(application, release)
    assert not (tmp_path / "objects").exists()
    keys.add(pages.resolve())
    with pytest.raises(ReleaseError, match="caches of shop may have the former: no connection"):
        caches.flush(replace(application, flush="echo no connection; false"), release)
    assert len({*keys, pages.resolve()}) == 3


@pytest.mark.skipif(
    not (FPM and any(Path("/etc/php").glob("*/fpm/conf.d/*apcu.ini"))), reason="it needs PHP-FPM and APCu"
)
def test_php_forgets_data_and_scripts_of_shares(tmp_path, monkeypatch):
    def page():
        return ask(socket, {"REQUEST_METHOD": "GET", "SCRIPT_FILENAME": str(script)})[1]

    servers, socket = Servers(tmp_path), str(tmp_path / "s")
    share = servers.share("data")
    servers.keys |= {"shared": ["data"], "mounts": {"data": share}}
    release = servers.deploy("same", "page", "a")["release"]
    script, text = Path(share, "page.php"), "<?php echo '{0} ', apcu_entry('title', fn () => '{0}');"
    script.write_text(text.format("defaced"))
    pool = f"user={tmp_path.owner()}\nlisten={socket}\npm=static\npm.max_children=1"
    (tmp_path / "fpm.conf").write_text(f"[global]\nerror_log={tmp_path}/log\n[pool]\n{pool}\n")
    monkeypatch.setattr(php, "_HEALTH", socket)
    trusting = ["-dopcache.validate_timestamps=0", "-dopcache.file_update_protection=0"]
    with subprocess.Popen([FPM, "-FR", f"-y{tmp_path}/fpm.conf", *trusting]) as fpm:
        try:
            wait_for("PHP", Path(socket).exists, 30, every=0.05)
            page()
            script.write_text(text.format("right"))
            assert page() == "defaced defaced"
            caches.flush(servers.application("a"), release)
            assert page() == "right right"
        finally:
            fpm.terminate()


@pytest.mark.skipif(not shutil.which("php"), reason="it needs PHP")
@pytest.mark.parametrize(("core", "content"), [(".", "wp-content"), ("wp", "app")])
@pytest.mark.parametrize(("answer", "status"), [("true", 0), ("false", 1)])
def test_wordpress_empties_its_object_cache(tmp_path, core, content, answer, status):
    def flush():
        environment = {**os.environ, "DOCUMENT_ROOT": str(tmp_path)}
        return subprocess.run(["sh", "-ec", command], env=environment, cwd=tmp_path, check=False).returncode

    command = yaml.safe_load((REPO / "roles/application/kinds/wordpress.yml").read_text())["flush"]
    assert flush() == 0
    for name, text in (
        (f"{content}/object-cache.php", f"function wp_cache_flush() {{ touch('{tmp_path}/empty'); return {answer}; }}"),
        # As a network does whose name is not in the database.
        (f"{core}/wp-load.php", f"require '{tmp_path}/{content}/object-cache.php'; exit;"),
    ):
        Path(tmp_path, name).parent.mkdir(exist_ok=True)
        Path(tmp_path, name).write_text(f"<?php {text}")
    assert flush() == status
    assert (tmp_path / "empty").exists()
