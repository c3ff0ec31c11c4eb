# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Checks a commit out on the controller, with its submodules, as git archive would export it."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, NamedTuple
from urllib.parse import unquote

from ...module_utils._application.disk import remove
from ...module_utils._application.model import ReleaseError
from .._application.declaration import TWO_SERVERS, TWO_SERVERS_PROBLEM
from .limits import Tally

_WITH_LOGIN = re.compile(
    r"(?P<scheme>[a-z+]+://)(?P<user>[^:/]*)(:(?P<password>[^/]*))?@(?P<host>[^/@]*)(?P<path>/.*)?"
)
_HELPER = """!f() { printf 'username=%s\\npassword=%s\\n' "$HA_WEB_GIT_USER" "$HA_WEB_GIT_PASSWORD"; }; f"""
_LARGE = "16m"
_SETTINGS = (
    # Large files are streamed, and a download stays one file, whose size can be watched.
    ("core.bigFileThreshold", _LARGE),
    ("core.packedGitWindowSize", "16m"),
    ("core.packedGitLimit", "64m"),
    ("fetch.unpackLimit", "1"),
    ("gc.auto", "0"),
    ("maintenance.auto", "false"),
)
_WATCH_S = 0.2


class Checkout(NamedTuple):
    """``ignored`` are the paths in the folder that have export-ignore."""

    folder: Path
    commit: str
    ignored: frozenset[Path]


def without_login(address: str) -> str:
    found = _WITH_LOGIN.fullmatch(address)
    return f"{found['scheme']}{found['host']}{found['path'] or ''}" if found else address


def check_out(address: str, ref: str, work: Path, whole: bool = False) -> Checkout:
    """Raise ReleaseError unless the folder holds the files of ref; if ``whole``, also those with export-ignore."""
    if TWO_SERVERS.fullmatch(address):
        raise ReleaseError(" ".join(TWO_SERVERS_PROBLEM))
    address, environment = _login(address)
    git = _Git(work, ref, environment)
    git.run(work, "init", "--quiet")
    git.run(work, "remote", "add", "--", "origin", address)
    # The sending side of a repository on the controller gets none of our settings.
    sender = [f"--upload-pack=git -c core.bigFileThreshold={_LARGE} upload-pack"] if address.startswith("/") else []
    git.run(work, "fetch", "--quiet", "--depth=1", *sender, "origin", ref)
    ignored = frozenset(git.export(work, "FETCH_HEAD", whole))
    return Checkout(work, git.run(work, "rev-parse", "HEAD").decode().strip(), ignored)


def _login(address: str) -> tuple[str, dict[str, str]]:
    """The address and git's environment. User and password move into that: all can read a command line."""
    # In a hook of git these would name another repository.
    known = {key: one for key, one in os.environ.items() if not re.fullmatch("GIT_(DIR|WORK_TREE|INDEX_FILE)", key)}
    known["GIT_TERMINAL_PROMPT"] = "0"
    settings = list(_SETTINGS)
    found = _WITH_LOGIN.fullmatch(address)
    if found and found["scheme"].startswith(("http", "ftp")):
        address, user, scope = without_login(address), unquote(found["user"]), f"{found['scheme']}{found['host']}"
        known.update(HA_WEB_GIT_USER=user, HA_WEB_GIT_PASSWORD=unquote(found["password"] or ""))
        # Without a password the user's own helpers are asked first; with one, an empty value sets them aside.
        settings.append(
            (f"credential.{scope}.helper", "") if found["password"] else (f"credential.{scope}.username", user)
        )
        settings.append((f"credential.{scope}.helper", _HELPER))
    elif found:
        # SSH takes no password from an address.
        address = f"{found['scheme']}{found['user']}@{found['host']}{found['path'] or ''}"
    for number, (key, value) in enumerate(settings, int(known.get("GIT_CONFIG_COUNT") or 0)):
        known.update({f"GIT_CONFIG_KEY_{number}": key, f"GIT_CONFIG_VALUE_{number}": value})
        known["GIT_CONFIG_COUNT"] = str(number + 1)
    return address, known


class _Git:
    def __init__(self, work: Path, ref: str, environment: Mapping[str, str]) -> None:
        self._work, self._ref, self._environment = work, ref, environment

    def export(self, folder: Path, commit: str, whole: bool) -> list[Path]:
        """Check out, but only what has been counted: a small repository can hold very many very large files."""
        paths, submodules, tally = [], {}, Tally(self._work)
        with self._started(folder, "ls-tree", "-r", "-t", "-l", "-z", commit, stdout=subprocess.PIPE) as process:
            for line in _records(process.stdout):
                about, _tab, listed = line.partition(b"\t")
                _mode, kind, name, size = about.split()
                tally.add(int(size) if size.isdigit() else 0)
                paths.append(listed if kind == b"blob" else listed + b"/")
                if kind == b"commit":
                    submodules[folder / os.fsdecode(listed)] = name.decode()
        self.run(folder, "checkout", "--quiet", "--force", commit)
        # Before the first goes, which may be .gitattributes.
        said = self.run(folder, "check-attr", "--stdin", "-z", "export-ignore", given=b"\0".join(paths)).split(b"\0")
        ignored = [folder / os.fsdecode(path) for path, value in zip(said[::3], said[2::3]) if value == b"set"]
        if submodules:
            self._clone_submodules(folder)
        for path in () if whole else ignored:
            remove(path)
        for path, wanted in submodules.items():
            if (path / ".git").exists():
                ignored += self.export(path, wanted, whole)
        return ignored

    def _clone_submodules(self, folder: Path) -> None:
        """Without their files."""
        self.run(folder, "submodule", "--quiet", "init")
        settings = os.fsdecode(self.run(folder, "config", "--local", "--list", "-z")).split("\0")
        for one in settings:
            if (found := re.match(r"(submodule\..*)\.url\n", one)) and f"{found[1]}.update\nnone" not in settings:
                self.run(folder, "config", f"{found[1]}.update", "!true")
        self.run(folder, "submodule", "--quiet", "update")

    def run(self, folder: Path, *words: str, given: bytes = b"") -> bytes:
        """Return git's output. It is ended when what it downloads passes the limits."""
        with TemporaryFile(dir=self._work) as asked, TemporaryFile(dir=self._work) as said:
            asked.write(given)
            asked.seek(0)
            tally, counted = Tally(self._work), self._downloaded()
            with self._started(folder, *words, stdin=asked, stdout=said) as process:
                while process.returncode is None:
                    with suppress(subprocess.TimeoutExpired):
                        process.wait(_WATCH_S)
                    before, counted = counted, self._downloaded()
                    tally.add(counted - before, entries=0)
            said.seek(0)
            return said.read()

    def _downloaded(self) -> int:
        size = 0
        for folder, _folders, names in os.walk(self._work / ".git"):
            for name in names:
                with suppress(FileNotFoundError):
                    size += os.lstat(Path(folder, name)).st_size
        return size

    @contextmanager
    def _started(
        self, folder: Path, *words: str, stdout: IO[bytes] | int, stdin: IO[bytes] | None = None
    ) -> Iterator[subprocess.Popen[bytes]]:
        if not shutil.which("git"):
            raise ReleaseError("is a git repository, and the controller has no git. Install it.")
        with TemporaryFile(dir=self._work) as errors:
            with subprocess.Popen(
                ["git", *words], cwd=folder, env=self._environment, stdin=stdin, stdout=stdout, stderr=errors
            ) as process:
                try:
                    yield process
                except BaseException:
                    process.terminate()
                    raise
            if process.returncode:
                errors.seek(0)
                reason = errors.read(1000).decode(errors="replace").strip().partition("\n")[0].rstrip(".")
                raise ReleaseError(
                    f"cannot provide {self._ref}: {reason}. Check the address; ref is a branch, a tag or a full commit."
                )


def _records(stream: IO[bytes] | None) -> Iterator[bytes]:
    rest = b""
    while stream and (piece := stream.read(1 << 16)):
        *whole, rest = (rest + piece).split(b"\0")
        yield from whole
