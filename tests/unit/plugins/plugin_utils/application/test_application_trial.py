# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Files and settings that would break a live release, with PHP-FPM itself."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application import maintenance, php
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import ReleaseError
from lab.report import wait_for
from unit.support.servers import Servers

FPM = max(Path("/usr/sbin").glob("php-fpm?*"), default=None)
GOOD = "<?php $word = 'first';"
# It leaves a trace of what visitors would get at that moment.
INDEX = """<?php
file_put_contents('{folder}/seen', file_get_contents('{folder}/a/shop/current/config.php') . "\\n", FILE_APPEND);
is_dir(__DIR__ . '/cache/shipped') || throw new Exception();
require __DIR__ . '/config.php';
echo "<html>$word</html>";
"""

pytestmark = pytest.mark.skipif(not FPM, reason="it needs php-fpm")


@pytest.fixture
def servers(tmp_path, monkeypatch):
    monkeypatch.setattr(php, "_HEALTH", str(tmp_path / "no.sock"))
    made, socket = Servers(tmp_path), tmp_path / "s"
    (tmp_path / "fpm.conf").write_text(
        f"[global]\nerror_log={tmp_path}/log\n[www]\nlisten={socket}\npm=static\npm.max_children=1\n"
    )
    (made.source / "index.php").write_text(INDEX.format(folder=tmp_path))
    (made.source / "cache/shipped").mkdir(parents=True)
    made.keys |= {"socket": str(socket), "warm": ["/index.php"], "installer": "/install.php", "writable": ["cache"]}
    made.keys["files"] = {"config.php": GOOD}
    command = [
        FPM,
        "-n",
        "-d",
        "display_errors=0",
        "--nodaemonize",
        "--allow-to-run-as-root",
        "-y",
        tmp_path / "fpm.conf",
    ]
    with subprocess.Popen(command) as fpm:
        try:
            wait_for("PHP-FPM", socket.exists, 60)
            made.deploy("same")
            (tmp_path / "seen").unlink(missing_ok=True)
            yield made
        finally:
            fpm.terminate()


def pages(servers):
    return [php.page(servers.application(one), servers.node(one).serving(), "/index.php") for one in "ab"]


def stored(servers):
    files = (one for host in "ab" for one in servers.home(host).rglob("*"))
    return {one: one.is_file() and (one.read_bytes(), one.lstat().st_ino, one.lstat().st_mode) for one in files}


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({"files": {"config.php": "<?php not PHP"}}, "status 500"),
        ({"files": {"config.php": "<?php http_response_code(403);"}}, "status 403"),
        ({"files": {"config.php": "<?php exit;"}}, "an empty page"),
        ({"files": {"config.php": "<?php header('Location: http://shop/install.php'); exit;"}}, "its installer"),
        ({"files": {"config.php": GOOD, "index.php": "<?php broken();"}}, "status 500"),
        ({"files": {}}, "status 500"),
        ({"each": "echo no such driver; false"}, "no such driver"),
    ],
)
def test_what_breaks_the_site_does_not_go_live(servers, keys, words):
    before, good = stored(servers), dict(servers.keys)
    servers.keys |= keys
    with pytest.raises(ReleaseError, match=f"with the new files and settings, .*{words}"):
        servers.deploy("same")
    assert stored(servers) == before
    assert pages(servers) == [(200, "<html>first</html>")] * 2
    assert set((servers.folder / "seen").read_text().splitlines()) == {GOOD}
    servers.keys = good
    assert not servers.plan("same")["working"]


def test_what_works_goes_live_and_leaves_no_twin(servers):
    servers.keys["files"] = {"config.php": "<?php $word = 'second';"}
    servers.deploy("same")
    assert (servers.folder / "seen").read_text() == f"{GOOD}\n"
    assert pages(servers) == [(200, "<html>second</html>")] * 2
    assert not list(servers.home().glob("releases/*trial*"))


def test_site_that_is_closed_or_broken_takes_any_change(servers):
    """Its repair may need several steps."""
    for page, content in (("closed", "<?php broken();"), ("", "<?php still_broken();")):
        for host in "ab":
            maintenance.switch(servers.application(host), page, 1)
        servers.keys["files"] = {"config.php": content}
        servers.deploy("same")
        assert servers.read("config.php") == content * 2
