# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Members of a Galera cluster with the role's settings, and the collection's modules beside them. Inside ``chroot``."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils._galera import layout
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb.settings import for_cluster, settings
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.backup import BACKUP_PRIVILEGES

from .chroot import MARK
from .report import LabError, wait_for

# The application may use both, and backups read both.
DATABASES = ("shop", "crm")
APPLICATION = "shop"
_HOME = Path("/tmp/members")


class RefusedError(Exception):
    """A module or a statement has failed."""


def _sh(script: str) -> None:
    subprocess.run(["sh", "-ec", script], stdout=subprocess.DEVNULL, check=True)


def module(name: str, /, *, check: bool = False, **options: Any) -> dict[str, Any]:
    """Run one of the collection's modules as Ansible does, on the first member, and return its result."""
    command = [sys.executable, "-m", f"ansible_collections.lvs.ha_web.plugins.modules.{name}"]
    given = json.dumps({"ANSIBLE_MODULE_ARGS": {**options, "_ansible_check_mode": check}})
    done = subprocess.run(command, input=given, capture_output=True, text=True, cwd="/", check=False)
    if not done.stdout:
        raise LabError(f"{name} has no result: {done.stderr}")
    result: dict[str, Any] = json.loads(done.stdout)
    if result.get("failed"):
        raise RefusedError(result["msg"])
    return result


class Members:
    """The first has the usual socket and 192.0.2.1; each other has a network namespace and the next address."""

    def __init__(self, count: int) -> None:
        self.numbers = range(1, count + 1)

    def socket(self, member: int) -> str:
        """Return where root reaches a member."""
        return layout.SOCKET if member == 1 else f"{_HOME}/{member}/socket"

    def client(self, member: int = 1, user: str = "root") -> list[str]:
        """Return the command of a client."""
        network = [f"--host=192.0.2.{member}", f"--password={user}", "--skip-ssl"]
        login = [f"--user={user}", *([f"--socket={self.socket(member)}"] if user == "root" else network)]
        return ["mariadb", "--no-defaults", *login, "--default-character-set=utf8mb4", "--max-allowed-packet=1G"]

    def sql(self, statements: str, member: int = 1, user: str = "root") -> str:
        """Return what statements print, when the member has applied all that was written before."""
        options = ["--skip-column-names", "--skip-print-query-on-error", "--comments"]
        command = [*self.client(member, user), *options, "--init-command=SET wsrep_sync_wait = 15"]
        done = subprocess.run(command, input=statements.encode(), capture_output=True, check=False)
        if done.returncode:
            raise RefusedError(done.stderr.decode(errors="replace").strip())
        return done.stdout.decode(errors="backslashreplace").strip()

    def synced(self, member: int) -> bool:
        """Tell whether a member serves."""
        with suppress(RefusedError):
            return self.sql("SHOW STATUS LIKE 'wsrep_local_state_comment'", member).endswith("Synced")
        return False

    @contextmanager
    def unguarded(self) -> Iterator[None]:
        """Meanwhile members take rows of any engine, as those of release 0.6.0 do."""
        mode = self.sql("SELECT @@wsrep_mode")
        try:
            for one in self.numbers:
                self.sql("SET GLOBAL wsrep_mode = ''", one)
            yield
        finally:
            for one in self.numbers:
                self.sql(f"SET GLOBAL wsrep_mode = '{mode}'", one)

    def empty(self) -> None:
        """Begin the databases anew."""
        again = (f"DROP DATABASE IF EXISTS {name}; CREATE DATABASE {name};" for name in DATABASES)
        self.sql(f"SET foreign_key_checks = 0; {''.join(again)}")

    def backup_settings(self, **changes: Any) -> dict[str, Any]:
        """Return those of a web server, with a repository that does not exist yet."""
        state = Path(tempfile.mkdtemp())
        state.chmod(0o711)
        (state / "site").write_text("site-20260101-000000-0001")
        login = {"host": "192.0.2.1", "user": layout.BACKUP_USER, "password": layout.BACKUP_USER}
        return {
            **dict.fromkeys(("repository", "shown"), f"{state}/restic"),
            "password": "of the test's repository",
            "keep": {"last": 3},
            "calendars": {"backup": ["daily"], "proof": ["weekly"]},
            "login": {**login, "ssl": "1", "ssl-verify-server-cert": "0"},
            "databases": [DATABASES[0]],
            "state": str(state),
            "figures": f"{state}/backup.prom",
            "user": "daemon",
            **changes,
        }


def _prepare(count: int) -> None:
    key, certificate = layout.SECRETS["key"], layout.SECRETS["certificate"]
    _sh(f"""
        install -d -o mysql {layout.FOLDER} {os.path.dirname(layout.SOCKET)} {_HOME} {_HOME}/1
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=members \
            -keyout {key} -out {certificate} 2>/dev/null
        chown mysql {key}
        mariadb-install-db --no-defaults --user=mysql --datadir={_HOME}/1/data --skip-test-db --force 2>&1
        ip link add members up type bridge; ip address add 192.0.2.1/24 dev members""")
    for one in range(2, count + 1):
        _sh(f"""
            install -d -o mysql {_HOME}/{one} {_HOME}/{one}/data
            ip netns add m{one}; ip link add m{one} master members up type veth peer eth0 netns m{one}
            ip -n m{one} address add 192.0.2.{one}/24 dev eth0
            ip -n m{one} link set eth0 up; ip -n m{one} link set lo up""")


def _start(one: int, count: int, pool_mib: int, given: Mapping[str, Any]) -> subprocess.Popen[bytes]:
    home = _HOME / str(one)
    role = {"suspect_timeout": 10, "galera_options": {}, "settings": given}
    own = settings(Problems(), role, f"db{one}", f"192.0.2.{one}", for_cluster({}, 2 * pool_mib, beside_php=False))
    own["wsrep_cluster_address"] = "gcomm://" + ",".join(f"192.0.2.{x + 1}" for x in range(count))
    own |= {"datadir": f"{home}/data", "pid_file": f"{home}/pid", **({"socket": f"{home}/socket"} if one > 1 else {})}
    lines = ["!include /etc/mysql/mariadb.conf.d/50-server.cnf", "[mysqld]", *map(" = ".join, own.items()), ""]
    (home / "my.cnf").write_text("\n".join(lines))
    server = ["mariadbd", f"--defaults-file={home}/my.cnf", "--user=mysql"]
    command = ["ip", "netns", "exec", f"m{one}", *server] if one > 1 else [*server, "--wsrep-new-cluster"]
    with open(home / "log", "wb") as log:
        return subprocess.Popen(command, stdout=log, stderr=log, cwd="/")


def _errors(one: int) -> str:
    return "\n".join(line for line in (_HOME / f"{one}/log").read_text().splitlines() if "[Note]" not in line)


@contextmanager
def members(count: int = 2, pool_mib: int = 128, given: Mapping[str, Any] | None = None) -> Iterator[Members]:
    """Yield a cluster with empty databases; once in a chroot. ``given`` are mariadb_settings."""
    if MARK not in os.environ:
        raise LabError("this changes the network and /etc. Run it by lab.chroot, as make database-test does")
    found, servers = Members(count), []
    _prepare(count)
    try:
        for one in found.numbers:
            servers.append(_start(one, count, pool_mib, given or {}))
            wait_for(f"member {one}", lambda: found.synced(len(servers)) or servers[-1].poll() is not None, 300)
            if not found.synced(one):
                raise LabError(f"member {one} does not start:\n{_errors(one)}")
        for user, privileges in ((APPLICATION, "ALL"), (layout.BACKUP_USER, ", ".join(BACKUP_PRIVILEGES))):
            grants = (f"GRANT {privileges} ON {name}.* TO {user};" for name in DATABASES)
            found.sql(f"CREATE USER {user} IDENTIFIED BY '{user}'; {''.join(grants)}")
        found.sql(f"GRANT SELECT ON {layout.ROUTINES} TO {layout.BACKUP_USER}")
        found.empty()
        yield found
    finally:
        for server in servers:
            server.kill()
            server.wait()
        shutil.rmtree(_HOME)
