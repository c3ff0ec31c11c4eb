# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Runs a command under bubblewrap. Of the controller it has the programs and the network, and nothing else."""

from __future__ import annotations

import os
import shutil
import stat
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path

from ansible import constants, context

from ...module_utils._application.model import SHELL_ENVIRONMENT, ReleaseError

# As the command sees them.
WORK, HOME = "/build", "/home/build"
_NOBODY = 65534
_PROGRAMS = ("/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64")
# What programs need of /etc, as Debian, Red Hat and Arch call it. None has keys or logins.
_SETTINGS = (
    *("alternatives", "ld.so.cache", "localtime", "os-release", "fonts", "php", "php.ini", "php.d"),
    *("hosts", "resolv.conf", "nsswitch.conf", "gai.conf", "services", "protocols", "ssh/ssh_known_hosts"),
    *("ssl/certs", "ssl/cert.pem", "ssl/openssl.cnf", "ca-certificates", "crypto-policies"),
    *("pki/ca-trust", "pki/tls/certs", "pki/tls/cert.pem", "pki/tls/openssl.cnf"),
)
# Where people keep projects and npm its logins, among the programs.
_NO_PROGRAMS = ("/usr/src", "/usr/local/src", "/usr/local/etc/ansible", "/usr/etc/npmrc", "/usr/local/etc/npmrc")
_INSTEAD = "Or build elsewhere, name the result as source, and remove build."


class Sandbox:
    """``work`` and ``home`` are folders in ``room``. The command can write these, and its own /tmp."""

    def __init__(self, room: Path, work: Path, environment: Mapping[str, str]) -> None:
        self._room, self._work, self.home = room, work, room / "home"
        self._environment = {**SHELL_ENVIRONMENT, "HOME": HOME, **environment}
        # Without its capabilities root would still own the system's files, and be root to its sockets.
        self._as_root = os.geteuid() == 0
        self._user = (_NOBODY, _NOBODY) if self._as_root else (os.geteuid(), os.getegid())
        for folder in (self.home, room / "tmp"):
            folder.mkdir()
        work.chmod(0o755)
        self._write("passwd", f"build:x:{self._user[0]}:{self._user[1]}::{HOME}:/bin/sh\n")
        self._write("group", f"build:x:{self._user[1]}:\n")

    def prove(self) -> None:
        """Raise ReleaseError unless a command can be isolated here."""
        with self._started("true") as process:
            said = process.communicate()[0].decode(errors="replace").strip().rstrip(".")
        if process.returncode:
            raise ReleaseError(
                f"cannot be built, as the controller cannot isolate the build: {said[:300]}. Allow bubblewrap to make "
                f"namespaces: a container must be privileged, and Ubuntu needs an AppArmor profile for it. {_INSTEAD}"
            )

    @contextmanager
    def running(self, command: str) -> Iterator[subprocess.Popen[bytes]]:
        """All its output is in stdout. Once it has ended by itself, none of its processes is left."""
        if self._as_root:
            for top in (self._work, self.home, self._room / "tmp"):
                os.chown(top, *self._user)
                for folder, folders, files in os.walk(top):
                    for name in folders + files:
                        os.lchown(Path(folder, name), *self._user)
        try:
            with self._started(command) as process:
                yield process
        finally:
            _unlock(self._room)

    @contextmanager
    def _started(self, command: str) -> Iterator[subprocess.Popen[bytes]]:
        program = shutil.which("bwrap")
        if not program:
            raise ReleaseError(
                "cannot be built: the controller has no bubblewrap, which keeps the build away from your secrets. "
                f"Install it; it needs Linux. {_INSTEAD}"
            )
        # All can read a command line.
        self._write("command", f"{command}\n")
        with subprocess.Popen(
            [program, *self._arguments()],
            env=self._environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            umask=0o022,
        ) as process:
            try:
                yield process
            finally:
                process.kill()

    def _write(self, name: str, text: str) -> None:
        (self._room / name).write_text(text, encoding="utf-8")
        (self._room / name).chmod(0o644)

    def _arguments(self) -> Iterator[str]:
        yield from ("--unshare-pid", "--unshare-ipc", "--unshare-uts", "--new-session", "--die-with-parent")
        if self._as_root:
            yield from ("--cap-drop", "ALL", "--cap-add", "CAP_SETUID", "--cap-add", "CAP_SETGID")
        yield from ("--proc", "/proc", "--dev", "/dev", "--bind", str(self._room / "tmp"), "/tmp")
        yield from ("--bind", str(self._room / "tmp"), "/dev/shm")
        yield from _system(self._environment["PATH"])
        for name, inside in (("passwd", "/etc/passwd"), ("group", "/etc/group"), ("command", "/run/build")):
            yield from _mount("--ro-bind", str(self._room / name), inside)
        yield from _mount("--bind", str(self.home), HOME)
        yield from ("--bind", str(self._work), WORK, "--remount-ro", "/")
        # The first process ends only when the kernel has ended all others.
        yield from ("--chdir", "/", "--as-pid-1", "/bin/sh", "-c", '"$@"; exit', "sh")
        if self._as_root:
            yield from ("/usr/bin/setpriv", f"--reuid={_NOBODY}", f"--regid={_NOBODY}", "--clear-groups")
            yield "--inh-caps=-all"
        yield from ("/usr/bin/env", f"--chdir={WORK}", "/bin/sh", "-e", "/run/build")


def _unlock(top: Path) -> None:
    """Let us read and remove all, whatever modes the command has left."""
    for folder, folders, files in os.walk(top):
        for path in (os.path.join(folder, name) for name in folders + files):
            with suppress(FileNotFoundError):
                mode = os.lstat(path).st_mode
                needed = 0o700 if stat.S_ISDIR(mode) else 0o400 if stat.S_ISREG(mode) else 0
                if mode & needed != needed:
                    os.chmod(path, stat.S_IMODE(mode) | needed)


def _mount(how: str, path: str, inside: str) -> Iterator[str]:
    """Bubblewrap would make the folders above it for their owner alone."""
    for above in reversed(Path(inside).parents[:-1]):
        yield from ("--dir", str(above))
    yield from (how, path, inside)


def _system(search_path: str) -> Iterator[str]:
    """The arguments that show programs and their settings, and hide what is the operator's among them."""
    shown = [*_PROGRAMS, *(f"/etc/{name}" for name in _SETTINGS)]
    for folder in (Path(os.path.normpath(one)) for one in search_path.split(":") if one.startswith("/")):
        if folder.parent != folder and not any(map(folder.is_relative_to, (*_PROGRAMS, WORK, HOME))):
            # npm is a link into lib.
            shown += [str(folder), *([str(folder.with_name("lib"))] if folder.name == "bin" else [])]
    real = {inside: Path(inside).resolve() for inside in shown if os.path.exists(inside)}
    for inside, path in real.items():
        yield from _mount("--ro-bind", str(path), inside)
    private = {Path(one).expanduser().resolve() for one in _private() if os.path.exists(os.path.expanduser(one))}
    for inside, path in real.items():
        below = [one for one in private if one.is_relative_to(path) and (one != path or inside not in _PROGRAMS)]
        for one in (one for one in below if not any(above in below for above in one.parents)):
            hidden = str(inside / one.relative_to(path))
            yield from ("--tmpfs", hidden) if one.is_dir() else ("--ro-bind", "/dev/null", hidden)


def _private() -> Iterator[str]:
    """What this run of Ansible is known to read."""
    given = context.CLIARGS
    yield from (*_NO_PROGRAMS, ".", "~", "~/.ssh", constants.DEFAULT_LOCAL_TMP, os.environ.get("SSH_AUTH_SOCK", ""))
    for one in (*(given.get("inventory") or constants.DEFAULT_HOST_LIST), *given.get("args", ())):
        yield from (one, *(os.path.join(os.path.dirname(one), name) for name in ("group_vars", "host_vars")))
    named = (*given.get("vault_ids", ()), *constants.DEFAULT_VAULT_IDENTITY_LIST, *given.get("extra_vars", ()))
    yield from (one.rpartition("@")[2] for one in named)
    yield from given.get("vault_password_files", ())
    yield from (given.get(f"{key}_file") or "" for key in ("private_key", "become_password", "connection_password"))
    yield from (constants.DEFAULT_VAULT_PASSWORD_FILE or "", constants.CONFIG_FILE or "")
