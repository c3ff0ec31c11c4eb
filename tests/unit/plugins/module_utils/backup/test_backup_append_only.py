# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The tutorial's repository: a real sshd, whose forced command is rclone."""

from __future__ import annotations

import os
import re
import shutil
import socket
import subprocess
import time
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import jobs, repository, retention, status
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import BackupError
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened
from lab.report import wait_for
from lab.settings import REPO

SSHD, DAY = "/usr/sbin/sshd", 86400
[FORCED] = re.findall(r'restrict,command="[^"]+"', (REPO / "docs/tutorial.md").read_text())


def allow(server, options):
    options = options.replace(' cluster"', f' {server.repository}"')
    (server.root / "authorized_keys").write_text(f"{options} {(server.root / 'key.pub').read_text()}")


@pytest.fixture
def host(server):
    if not (shutil.which("rclone") and os.path.exists(SSHD)):
        pytest.skip("it needs rclone and openssh-server")
    Path("/run/sshd").mkdir(exist_ok=True)
    key = server.root / "key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    allow(server, FORCED)
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    options = (f"ListenAddress=127.0.0.1:{port}", f"AuthorizedKeysFile={server.root}/authorized_keys", "StrictModes=no")
    more = (f"PidFile={server.root}/pid", "LogLevel=ERROR", "KexAlgorithms=curve25519-sha256")
    more += ("Subsystem=sftp internal-sftp",)
    server.local = server.settings
    server.change(
        repository="ssh:test", append_only=True, ssh_key=key.read_text(), ssh_server=["-p", str(port), "127.0.0.1"]
    )
    with subprocess.Popen([SSHD, "-De", "-f/dev/null", f"-h{key}", *(f"-o{x}" for x in (*options, *more))]) as sshd:
        try:
            wait_for("sshd", (server.root / "pid").exists, 30, every=0.05)
            yield server
        finally:
            sshd.terminate()


def files(server):
    return {one: one.read_bytes() for one in server.repository.rglob("*") if one.is_file()}


def test_host_backs_up_proves_and_restores_but_removes_nothing(host):
    shutil.move(host.repository, host.root / "keys")
    with opened(host.settings) as restic:
        assert repository.connect(restic, may_create=True)[1]
    shutil.rmtree(host.repository)
    shutil.move(host.root / "keys", host.repository)
    host.change(keep={"last": 1})
    (host.share / "a").write_text("a")
    host.back_up()
    assert host.back_up().endswith("Old backups stay until lvs.ha_web.backups -e prune_now=true.")
    assert "can be restored" in jobs.prove(host.settings, print)
    assert not list(status.problems(host.settings))
    assert not list(host.repository.glob("locks/*"))
    (host.share / "a").unlink()
    assert host.restore(folder="uploads").endswith("1 file restored.")

    before = files(host)
    with pytest.raises(BackupError, match="prune_now"):
        jobs.prune(host.settings)
    with opened(host.settings) as restic, pytest.raises(BackupError, match="403"):
        restic.once("forget", host.catalogue().backups[0].id, limit=8)
    assert before.items() <= files(host).items()


def test_key_without_the_forced_command_is_refused(host):
    allow(host, "restrict")
    with pytest.raises(BackupError, match="lets ssh_key run any command"):
        host.back_up()


def test_sftp_needs_no_forced_command(host):
    allow(host, "restrict")
    host.change(repository=f"sftp:test:{host.repository}", append_only=False)
    host.back_up()
    assert len(host.catalogue().backups) == 1


@pytest.mark.parametrize("repository", ["ssh:test", "sftp:test:/repository"])
def test_words_of_ssh_do_not_pass_through_restic(host, repository):
    """restic puts the program's name before them, and may end before it has passed them on."""
    (host.root / "authorized_keys").write_text("")
    host.change(repository=repository, append_only=repository.startswith("ssh:"))
    with opened(host.settings) as restic, pytest.raises(BackupError, match=r"fails: \w+@127.0.0.1: Permission denied"):
        restic.once("cat", "config")


def test_full_server_is_named(host):
    host.repository = shutil.copytree(host.repository, host.mount("small", "2m") / "repository")
    allow(host, FORCED)
    (host.share / "large").write_bytes(os.urandom(4 << 20))
    with pytest.raises(BackupError, match=r"is full.*prune_now"):
        host.back_up()
    # No host could remove such a file, or write it anew.
    assert all(files(host).values())


def test_repair_says_what_to_do_on_the_server(host):
    (host.share / "a").write_bytes(os.urandom(100000))
    host.back_up()
    max(host.repository.glob("data/*/*"), key=lambda one: one.stat().st_size).unlink()
    with pytest.raises(BackupError, match="Run restic rebuild-index on its server"):
        jobs.repair(host.settings, print)
    with opened(host.local) as restic:
        restic.once("rebuild-index")
    assert jobs.repair(host.settings, print).startswith("The repository is sound.")


def store(server, days_ago, *tags, arrived=None):
    """Add a snapshot, and return its ID."""
    at, site = time.time() - days_ago * DAY, server.settings.read("site")
    date, before = time.strftime("%F %T", time.gmtime(at)), set(server.repository.glob("snapshots/*"))
    server.restic("backup", f"--host={site}", f"--time={date}", f"--tag=ha-web,{','.join(tags)}", str(server.share))
    [file] = set(server.repository.glob("snapshots/*")) - before
    os.utime(file, (at, at) if arrived is None else (time.time() - arrived * DAY,) * 2)
    return file.name


def prune(server, check_mode=False):
    return retention.prune(replace(server.settings, keep={"last": 2}), server.settings.read("site"), check_mode)


def test_server_removes_old_backups_but_none_of_the_last_days(server):
    ids = [store(server, days, "kind=complete", f"run={days}") for days in (40, 30, 10, 0.003, 0.002, 0.001)]
    assert prune(server, check_mode=True) == (True, "It would remove 2 old backups. No snapshot has a false date.")
    assert len(server.catalogue().backups) == 6
    assert prune(server)[0]
    assert [one.id for one in server.catalogue().backups] == ids[2:]
    assert not prune(server)[0]


@pytest.mark.parametrize(
    ("days_ago", "tags"),
    [(-5, "kind=complete,run=x"), (20, "kind=complete,kind=,run=x"), (30.001, "part=share/a,run=30")],
)
def test_snapshot_with_a_false_date_pushes_nothing_out(server, days_ago, tags):
    store(server, 30.002, "part=share/a,run=30")
    for days in (50, 40, 30):
        store(server, days, f"kind=complete,run={days},share/a=1")
    false = store(server, days_ago, tags, arrived=0)
    before = files(server)
    with pytest.raises(BackupError, match=f"1 snapshot did not arrive .* restic forget {false}$"):
        prune(server)
    assert files(server) == before
