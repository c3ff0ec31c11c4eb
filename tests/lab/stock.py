# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Ansible as users have it: an installed archive, no configuration, SSH, sudo with a password, a umask of 077."""

from __future__ import annotations

import json
import os
import secrets
import shlex
import shutil
import subprocess
import sys
import time
from collections.abc import Container, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from .cluster import Cluster
from .playbook import failure
from .settings import BYTECODE_CACHE, LOGIN_TIMEOUT_S, NETNS
from .tools import galaxy

USER = "admin"
_BYTECODE = "/opt/lab-bytecode"
_CACHE_BYTECODE = f"""\
set -e
mkdir --parents {_BYTECODE}
cd {_BYTECODE}
printf %s {{source}} >{BYTECODE_CACHE.name}
printf '#!/bin/sh\\nPYTHONPATH={_BYTECODE} exec /usr/bin/python3 "$@"\\n' >python3
chmod 755 python3
"""
# All nodes share one processor: what serves goes before what deploys.
_ADMIT = f"""\
set -e
id {USER} >/dev/null 2>&1 || useradd --create-home --groups sudo {USER}
echo {USER}:{{password}} | chpasswd --crypt-method SHA512
install --directory --owner={USER} --mode=0700 ~{USER}/.ssh
echo {{key}} >~{USER}/.ssh/authorized_keys
echo 'Defaults umask=0077' >/etc/sudoers.d/umask
mkdir --parents /etc/systemd/system/ssh.service.d
printf '[Service]\\nUMask=0077\\nNice=19\\n' >/etc/systemd/system/ssh.service.d/lab.conf
systemctl daemon-reload
systemctl start ssh
echo "$(hostname --all-ip-addresses | cut --delimiter=' ' --fields=1)" "$(cat /etc/ssh/ssh_host_ed25519_key.pub)"
"""


class Ran(NamedTuple):
    """A run of a playbook; ``calls`` are those of ssh and sftp, each of them a round trip at least."""

    code: int
    said: str
    seconds: float
    calls: int


class Controller:
    """A user's home with the collection in it, and an inventory that says how to log in to a cluster's nodes."""

    def __init__(self, cluster: Cluster, archive: Path, home: Path, pipelined: Container[str]) -> None:
        self.cluster, self.home = cluster, home
        self.collection = galaxy.install(archive, home / ".ansible/collections")
        self._calls = home / "calls"
        self._environment = {"HOME": str(home), "LANG": "C.UTF-8"}
        (home / "bin").mkdir()
        for name in ("ssh", "sftp"):
            counting = home / "bin" / name
            counting.write_text(f'#!/bin/sh\necho >>{self._calls}\nexec {shutil.which(name)} "$@"\n', encoding="utf-8")
            counting.chmod(0o755)
        self._admit(pipelined)

    def _admit(self, pipelined: Container[str]) -> None:
        key, known_hosts, password = self.home / "key", self.home / "known_hosts", secrets.token_hex()
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
        script = _ADMIT.format(password=password, key=shlex.quote(key.with_suffix(".pub").read_text(encoding="utf-8")))
        known = {node: self.cluster.run(node, script) for node in self.cluster.nodes}
        known_hosts.write_text("".join(known.values()), encoding="utf-8")
        login = {
            "ansible_connection": "ssh",
            "ansible_user": USER,
            "ansible_private_key_file": str(key),
            "ansible_ssh_common_args": f"-o UserKnownHostsFile={known_hosts}",
            "ansible_ssh_timeout": LOGIN_TIMEOUT_S,
            "ansible_become": True,
            "ansible_become_password": password,
            "ansible_python_interpreter": "/usr/bin/python3",
        }
        hosts = {
            node: {"ansible_host": line.split()[0], "ansible_pipelining": node in pipelined}
            for node, line in known.items()
        }
        (self.home / "login.json").write_text(json.dumps({"all": {"hosts": hosts, "vars": login}}), encoding="utf-8")

    def cache_bytecode(self) -> None:
        """Let controller and nodes compile each file once. Not for benchmarks."""
        (own := self.home / "bytecode").mkdir()
        shutil.copy(BYTECODE_CACHE, own)
        source = shlex.quote(BYTECODE_CACHE.read_text(encoding="utf-8"))
        for node in self.cluster.nodes:
            self.cluster.run(node, _CACHE_BYTECODE.format(source=source))
        login = json.loads((self.home / "login.json").read_bytes())
        login["all"]["vars"]["ansible_python_interpreter"] = f"{_BYTECODE}/python3"
        (self.home / "login.json").write_text(json.dumps(login), encoding="utf-8")
        self._environment["PYTHONPATH"] = str(own)

    def attempt(self, playbook: Path | str, *arguments: str, **settings: str) -> Ran:
        """Run a playbook; ``settings`` are its only environment, beside a user's own."""
        inventories = (f"--inventory={one}" for one in (self.cluster.inventory.resolve(), self.home / "login.json"))
        inside = ["ip", "netns", "exec", NETNS] if self.cluster.engine.is_embedded else []
        path = os.pathsep.join(map(str, (self.home / "bin", Path(sys.executable).parent, os.environ["PATH"])))
        self._calls.write_text("", encoding="utf-8")
        begun = time.monotonic()
        done = subprocess.run(
            [*inside, "ansible-playbook", *inventories, *arguments, str(playbook)],
            env={**self._environment, "PATH": path, **settings},
            cwd=self.home,
            umask=0o077,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        return Ran(done.returncode, done.stdout, time.monotonic() - begun, self._calls.stat().st_size)

    def run(self, playbook: Path | str, *arguments: str, **settings: str) -> Ran:
        """Do the same for one that must succeed.

        Raises:
            LabError: it failed.
        """
        ran = self.attempt(playbook, *arguments, **settings)
        if ran.code:
            raise failure(playbook, arguments, ran.said)
        return ran


@contextmanager
def controller(cluster: Cluster, archive: Path | None = None, pipelined: Container[str] = ()) -> Iterator[Controller]:
    """Yield a new one, with a release's archive or else with this tree. Nodes run SSH while it lasts.

    Args:
        pipelined: the nodes for which the inventory turns pipelining on.
    """
    # Short: sockets of SSH lie in it.
    with TemporaryDirectory(prefix="ha-web-", dir="/tmp") as folder:
        home = Path(folder)
        yield Controller(cluster, archive or galaxy.build(home), home, pipelined)
        for node in cluster.nodes:
            cluster.run(node, f"systemctl stop ssh && rm -rf {_BYTECODE}")
