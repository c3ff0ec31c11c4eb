# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Runs restic, and says in one line why it fails. Its secrets are in no command line."""

from __future__ import annotations

import fcntl
import json
import os
import re
import shlex
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import IO, Any, NamedTuple, TypeVar, cast

from .. import _copy
from .._users import User
from .model import PRUNE, REPAIR, BackupError, Settings, of_copy
from .patterns import literal
from .scratch import need_room

T = TypeVar("T")
# restic would try for a quarter of an hour.
OPENS_S = 60
_LOCK_POLL_S = 10
_UNLOCKS_S = 10
_SOME_UNREAD = 3
# All that a copy may ask: the repository is the original's.
_READING = ("cat", "dump", "list", "ls", "restore", "snapshots", "stats")
# sftp has no word for it but "Failure", and restic 0.14 does not find out more.
_FULL = re.compile(
    r'(?i)no space left|(quota|cap) exceeded|insufficient storage|storage ?full|\(507\)|Write: sftp: "Failure"'
    r"|too big for remaining disk space"
)
_ABSENT = re.compile(r"(?is)unable to open config file.*(no such file|does not exist|not found|\b404\b)")
_NO_BUCKET = re.compile(r"(?m)^Stat\(<config/>\).*(bucket does not exist|NoSuchBucket)")
PACK_LOST = re.compile(r"(?m)^pack \w+: (does not exist|unexpected file size)")
_DAMAGED = re.compile(
    r"repository contains errors|ciphertext verification failed|(wrong|invalid) data returned|hash does not match"
    r"|\b(blob|id|tree) .*not found|not found in (the )?(index|repository)"
    r"|<data/\w+>.*(no such file|does not exist|too short)"
)
_PREFIX = re.compile(r"(?m)^(.*(returned error, retrying after \S+|\) failed:)|Fatal:( unable to open config file:)?) ")
_ADVICE = re.compile("Is there a repository|The repository (contains|is) damaged")
_NOISE = re.compile(r"(rclone: )?Warning: Permanently added|.* NOTICE: Config file|signal interrupt|github\.com/|\s|$")
# What a server is asked to run in place of its forced command. So a key that could run anything works for nothing.
_UNFORCED = "this-key-has-no-forced-command"
# The variable that names the file of restic's errors.
_ERRORS = "HA_WEB_ERRORS"
_SSH = ("BatchMode=yes", "IdentitiesOnly=yes", "ConnectTimeout=20", "ServerAliveInterval=15", "LogLevel=ERROR")


class Said(NamedTuple):
    output: str
    errors: str


@contextmanager
def opened(settings: Settings, patience: float = 60, *, locks: bool = True) -> Iterator[Restic]:
    """``patience`` is how long a lock is waited for. Without ``locks`` a full or locked repository can be read."""
    for name in ("cache", "tmp"):
        settings.path(name).mkdir(0o700, exist_ok=True)
    # In memory: it holds keys, and must work when the disk is full.
    with tempfile.TemporaryDirectory(dir="/dev/shm", prefix="ha-web-backup-") as private:
        restic = Restic(settings, Path(private), patience, locks)
        try:
            yield restic
        except BackupError as error:
            if error.cause == "stopped" and locks:
                # Stopped while it takes its lock, restic leaves it. Only this host can tell that its process is gone.
                with suppress(BackupError):
                    restic.once("unlock", limit=_UNLOCKS_S)
            raise


class Restic:
    """Each method may raise BackupError."""

    def __init__(self, settings: Settings, private: Path, patience: float, locks: bool) -> None:
        self.settings, self._private, self._patience = settings, private, patience
        self.environment = {
            "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
            "HOME": os.path.expanduser("~"),
            "TMPDIR": str(settings.path("tmp")),
            "RESTIC_CACHE_DIR": str(settings.path("cache")),
            **settings.environment,
            **{name: self.private_file(name, text) for name, text in settings.environment_files.items()},
            "TZ": "UTC",
            "RESTIC_REPOSITORY": "rclone:forced" if settings.append_only else settings.repository,
            "RESTIC_PASSWORD": settings.password,
        }
        options = {**self._ssh(), **settings.options}
        self.command = ["restic", *(f"--option={name}={value}" for name, value in options.items())]
        self.command += [] if locks and not _copy.is_copy() else ["--no-lock"]
        if settings.ca_certificate:
            self.command.append(f"--cacert={self.private_file('ca.pem', settings.ca_certificate)}")

    def private_file(self, name: str, text: str) -> str:
        """Return the path of a file that is gone when the work is done."""
        path = self._private / name
        path.touch(0o600)
        path.write_text(text, encoding="utf-8")
        return str(path)

    def _ssh(self) -> dict[str, str]:
        settings = self.settings
        if not settings.ssh_key:
            return {}
        known, check = str(settings.path("cache/known_hosts")), "accept-new"
        if settings.ssh_host_key:
            known, check = self.private_file("known_hosts", f"* {settings.ssh_host_key}\n"), "yes"
        options = (*_SSH, f"UserKnownHostsFile={known}", f"StrictHostKeyChecking={check}")
        key = self.private_file("ssh_key", settings.ssh_key)
        words = ["ssh", "-F", "none", "-i", key, *(f"-o{one}" for one in options), *settings.ssh_server]
        # restic 0.14 may end before it has passed on why ssh failed.
        ssh = "sh " + self.private_file("ssh", f'exec {shlex.join(words)} "$@" 2>>"${{{_ERRORS}:-/dev/stderr}}"\n')
        if settings.append_only:
            return {"rclone.program": ssh, "rclone.args": _UNFORCED}
        return {"sftp.command": f"{ssh} -s sftp"}

    def identity(self) -> str:
        """Open the repository, and return its ID."""
        try:
            return str(json.loads(self.once("cat", "config", "--no-lock", limit=OPENS_S).output)["id"])
        except BackupError as error:
            if error.cause != "other":
                raise
            text = error.text.replace("restic fails:", f"The repository {self.settings.shown} cannot be reached:")
            raise BackupError(text, "Check its server, the network and the login.", "unreachable") from None

    def is_in_use(self) -> bool:
        self.once("unlock")
        return bool(self.once("list", "locks", "--no-lock").output.strip())

    def json(self, *arguments: str) -> Any:
        return json.loads(self.run(*arguments, "--json").output or "null")

    def nodes(self, snapshot: str, path: str) -> list[dict[str, Any]]:
        """Return a path and what lies right in it."""
        lines = self.run("ls", "--json", snapshot, path).output.split("\n")
        return [node for node in map(json.loads, filter(None, lines)) if "path" in node]

    def fetch(self, snapshot: str, path: str, folder: str) -> str:
        """Restore one file below a folder, and return its path. Unlike dump, restore reads whole packs."""
        need_room(folder, self.nodes(snapshot, path)[0].get("size", 0), path)
        self.run("restore", snapshot, f"--target={folder}", f"--include={literal(path)}")
        return os.path.join(folder, path.lstrip("/"))

    def run(self, *arguments: str, through: Sequence[str] = ()) -> Said:
        return self.patiently(lambda: self.once(*arguments, through=through))

    def patiently(self, work: Callable[[], T]) -> T:
        """Do it again while the repository is locked. A lock is stale when nobody has renewed it for 30 minutes."""
        end, tried = time.monotonic() + self._patience, False
        while True:
            try:
                return work()
            except BackupError as error:
                if error.cause != "locked" or (tried and time.monotonic() > end):
                    raise
            time.sleep(_LOCK_POLL_S if tried else 0)
            self.once("unlock")
            tried = True

    def once(
        self, *arguments: str, through: Sequence[str] = (), feed: IO[bytes] | None = None, limit: float = float("inf")
    ) -> Said:
        """A backup that could not read some files succeeds, and names them in its errors. ``through`` starts it."""
        end = time.monotonic() + limit
        with ExitStack() as stack:
            output = stack.enter_context(tempfile.TemporaryFile(dir=self._private))
            process, errors = stack.enter_context(self._started(arguments, output, feed, through))
            while process.poll() is None and time.monotonic() < end and not _is_hopeless(errors()):
                with suppress(subprocess.TimeoutExpired):
                    process.wait(1)
            if process.returncode not in ((0, _SOME_UNREAD) if arguments[0] == "backup" else (0,)):
                raise self._error(errors() or _text(output) or f"no answer within {limit:g} s")
            return Said(_text(output), errors())

    @contextmanager
    def stream(self, *arguments: str) -> Iterator[IO[bytes]]:
        """Yield its output. Read it to its end: only then is it known to be whole."""
        with self._started(arguments, subprocess.PIPE) as (process, errors):
            try:
                yield cast("IO[bytes]", process.stdout)
                process.communicate()
            finally:
                # If restic has ended, that is why the reader has failed.
                with suppress(subprocess.TimeoutExpired):
                    if process.wait(1):
                        raise self._error(errors())

    @contextmanager
    def _started(
        self, arguments: Sequence[str], output: Any, feed: IO[bytes] | None = None, through: Sequence[str] = ()
    ) -> Iterator[tuple[subprocess.Popen[bytes], Callable[[], str]]]:
        if _copy.is_copy() and arguments[0] not in _READING:
            raise of_copy()
        # In a session of its own: a task's whole process group gets SIGTERM, at which restic would leave its lock.
        command = ["nice", *through, "setpriv", "--pdeathsig=INT", *self.command, *arguments]
        with tempfile.NamedTemporaryFile(dir=self._private) as errors:
            fcntl.fcntl(errors, fcntl.F_SETFL, os.O_APPEND)
            given = feed or subprocess.DEVNULL
            with subprocess.Popen(
                command,
                stdin=given,
                stdout=output,
                stderr=errors,
                env={**self.environment, _ERRORS: errors.name},
                cwd="/",
                start_new_session=True,
            ) as process:
                try:
                    yield process, lambda: _text(errors)
                finally:
                    # At this signal it removes its lock.
                    process.send_signal(signal.SIGINT)
                    with suppress(subprocess.TimeoutExpired):
                        process.wait(20)
                    process.kill()

    def _error(self, errors: str) -> BackupError:  # noqa: PLR0911
        settings = self.settings
        name = f"The repository {settings.shown}"
        if "wrong password" in errors:
            remedy = "Set password in ha_web_backup to one that it has, and run site."
            return BackupError(f"{name} does not take the password.", remedy, "password")
        if _UNFORCED in errors:
            remedy = "Restrict it in the server's authorized_keys, as docs/backups.md shows."
            return BackupError(f"{name} lets ssh_key run any command, and so delete backups.", remedy, "unrestricted")
        if full := [line for line in errors.splitlines() if _FULL.search(line)]:
            if all(settings.state in line for line in full):
                return BackupError(f"The disk of {settings.state} is full.", "Free space on this server.")
            prune = PRUNE if settings.append_only else "ha-web-backup prune"
            remedy = f"Give it more room. Or lower keep in ha_web_backup, run site, and run {prune}."
            return BackupError(f"{name} is full.", remedy, "full")
        if _ABSENT.search(errors) or _NO_BUCKET.search(errors):
            return BackupError(f"{name} does not exist.", "Mount its disk, or correct its address.", "absent")
        if "already locked" in errors:
            remedy = "Let the other restic end. The lock of one that has died is removed after 30 minutes."
            return BackupError(f"{name} is locked.", remedy, "locked")
        if PACK_LOST.search(errors) or _DAMAGED.search(errors):
            text, remedy, cause = f"{name} is damaged", REPAIR, "damaged"
        else:
            text, remedy, cause = "restic fails", "Fix that, and try again.", "other"
        return BackupError(f"{text}: {self._gist(errors)}.", remedy, cause, errors)

    def _gist(self, errors: str) -> str:
        errors = _PREFIX.sub("", _ADVICE.split(errors)[0])
        lines = list(dict.fromkeys(line for line in errors.splitlines() if not _NOISE.match(line)))
        words = re.sub(r"://[^/\s]*@", "://", " ".join(dict.fromkeys(lines[:1] + lines[-2:])))
        for secret in (one for one in (self.settings.password, *self.settings.environment.values()) if len(one) > 15):
            words = words.replace(secret, "...")
        return words[:400].rstrip(".")


def _is_hopeless(errors: str) -> bool:
    """restic would go on trying."""
    return any(one.search(errors) for one in (_FULL, _NO_BUCKET, PACK_LOST))


def as_user(user: User) -> list[str]:
    """With a capability it can use root's files here, and no other process of that user can look into it."""
    ids = [f"--reuid={user.uid}", f"--regid={user.gid}", "--clear-groups"]
    return ["setpriv", *ids, "--inh-caps=+dac_override,+fowner", "--ambient-caps=+dac_override,+fowner"]


def _text(file: IO[bytes]) -> str:
    """Without moving the position, at which a process may be writing."""
    return os.pread(file.fileno(), os.fstat(file.fileno()).st_size, 0).decode(errors="replace")
