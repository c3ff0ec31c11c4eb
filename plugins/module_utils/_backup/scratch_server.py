# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A Galera cluster of one member for a proof. It has no network, and its data is thrown away."""

from __future__ import annotations

import shutil
import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path

from .._galera.layout import PROVIDER
from .._galera.sql import GaleraError, Server
from .model import BackupError, Settings

_STARTS_S = 300
# They decide whether a dump loads, and what it becomes.
_OF_MEMBERS = (
    *("character_set_collations", "character_set_server", "collation_server", "lower_case_table_names", "sql_mode"),
    *("default_storage_engine", "enforce_storage_engine", "explicit_defaults_for_timestamp", "secure_timestamp"),
    *("innodb_default_row_format", "innodb_file_per_table", "innodb_force_primary_key", "innodb_page_size"),
    *("innodb_strict_mode", "wsrep_max_ws_rows", "wsrep_max_ws_size", "wsrep_mode"),
)
_GALERA = (
    *("--wsrep-on=ON", f"--wsrep-provider={PROVIDER}", "--wsrep-cluster-address=gcomm://", "--binlog-format=ROW"),
    *("--wsrep-node-address=127.0.0.1", "--wsrep-provider-options=gcache.size=32M", "--innodb-autoinc-lock-mode=2"),
    "--log-bin-trust-function-creators",
)
_DISPOSABLE = ("--skip-networking", "--innodb-flush-log-at-trx-commit=0", "--innodb-doublewrite=0")


def settings_of(member: Server) -> dict[str, str]:
    """Empty if it does not answer."""
    with suppress(GaleraError):
        return {name: value for name, value in member.query("SHOW GLOBAL VARIABLES", 60) if name in _OF_MEMBERS}
    return {}


@contextmanager
def started(settings: Settings, like: Mapping[str, str]) -> Iterator[Server]:
    """``like`` are settings of a member, whose MariaDB may be newer."""
    folder = settings.path("proof")
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(0o700)
    shutil.chown(folder, settings.user, settings.user)
    # Galera always listens on a port, and hands all data to whoever asks there.
    user = ["nice", "unshare", "--net", "setpriv", f"--reuid={settings.user}", f"--regid={settings.user}"]
    user += ["--clear-groups", "--pdeathsig=KILL"]
    options = ["--no-defaults", f"--datadir={folder}/data", f"--tmpdir={folder}", "--innodb-log-file-size=32M"]
    given = {"innodb_strict_mode": "OFF", **{name: one for name, one in like.items() if one or name == "sql_mode"}}
    of_files = [f"--{name}={given[name]}" for name in ("innodb_page_size", "lower_case_table_names") if name in given]
    try:
        with open(folder / "log", "wb") as log:
            install = [*user, "mariadb-install-db", *options, *of_files, "--skip-test-db", "--force"]
            subprocess.run(install, stdout=log, stderr=log, cwd="/", check=False)
            options += [f"--socket={folder}/socket", *_GALERA, *_DISPOSABLE]
            options += [f"--loose-{name}={value}" for name, value in given.items()]
            with subprocess.Popen([*user, "/usr/sbin/mariadbd", *options], stdout=log, stderr=log, cwd="/") as process:
                try:
                    yield _ready(process, folder)
                finally:
                    process.kill()
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def _ready(process: subprocess.Popen[bytes], folder: Path) -> Server:
    server, end = Server.local(f"{folder}/socket"), time.monotonic() + _STARTS_S
    while process.poll() is None and time.monotonic() < end:
        with suppress(GaleraError):
            if server.query("SHOW STATUS LIKE 'wsrep_ready'")[0][1] == "ON":
                return server
        time.sleep(0.1)
    log = (folder / "log").read_text(errors="replace")
    said = next((line for line in log.splitlines() if "ERROR" in line), log.strip()[-300:])
    raise BackupError(f"The proof's MariaDB does not start: {said}.", "Fix that, and prove again.")
