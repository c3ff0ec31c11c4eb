# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Runs an application's build in its checkout. Neither the command nor what it leaves is trusted."""

from __future__ import annotations

import hashlib
import json
import os
import re
import select
import shutil
import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from urllib.parse import quote, unquote

from ansible.utils.display import Display

from ...module_utils._application.model import LITTER, Application, ReleaseError
from .._fields import masked
from .git import Checkout
from .limits import Tally
from .sandbox import HOME, WORK, Sandbox

PROGRESS_S = 15.0
LEAST_FREE = 64 << 20
_WATCH_S = 0.2
_KEPT_BYTES, _SHOWN_LINES, _LONGEST_LINE = 1 << 16, 30, 300
# They say how packages are reached, not what is built: a colleague's proxy or a new token makes no new release.
_OF_THE_WAY = re.compile(r"(?i)(https?|all|no)_proxy|COMPOSER_AUTH|NPM_TOKEN|NODE_AUTH_TOKEN")
_CERTIFICATES = ("/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt")
_CONTROL = re.compile(r"\x1b\[[0-?]*[ -/]*[@-~]|[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]")
_SECRET_NAME = re.compile(r"(?i)pass|secret|token|key|auth")
# Anything shorter is part of ordinary words.
_SHORTEST_VALUE, _SHORTEST_SECRET = 6, 3


def identity(application: Application, commit: str, php: str) -> str:
    """A digest of what goes into a build. What comes out may differ each time."""
    environment = {name: one for name, one in application.build_env.items() if not _OF_THE_WAY.fullmatch(name)}
    given = [commit, application.build, environment, php.split(".")[:2]]
    return hashlib.sha256(json.dumps(given, sort_keys=True).encode()).hexdigest()


def prepare(application: Application, checkout: Checkout, room: Path, php: str) -> Sandbox:
    """Raise ReleaseError if the controller cannot build."""
    usual = {
        "COMPOSER_HOME": f"{HOME}/composer",
        "COMPOSER_NO_INTERACTION": "1",
        # The controller's extensions say nothing of the servers'.
        "COMPOSER_IGNORE_PLATFORM_REQ": "ext-*",
        "GIT_TERMINAL_PROMPT": "0",
        "NO_COLOR": "1",
        # Node does not trust the system's authorities by itself.
        "NODE_EXTRA_CA_CERTS": next(filter(os.path.exists, _CERTIFICATES), ""),
    }
    sandbox = Sandbox(room, checkout.folder, {**usual, **application.build_env})
    if version := re.match(r"(\d+\.\d+)(\.\d+)?", php):
        (sandbox.home / "composer").mkdir()
        pinned = {"config": {"platform": {"php": version[1] + (version[2] or ".99")}}}
        (sandbox.home / "composer/config.json").write_text(json.dumps(pinned), encoding="ascii")
    sandbox.prove()
    return sandbox


def run(application: Application, checkout: Checkout, sandbox: Sandbox) -> list[str]:
    """Make the release's files of the checkout, and return notes."""
    top, output = checkout.folder, _Output(application.build_env)
    committed = {top, *_walk(top)}
    _show(application, f"building commit {checkout.commit[:8]}")
    begun = time.monotonic()
    with sandbox.running(application.build) as process:
        failure = _watch(application, process, output, top)
    if failure:
        ending = "\n".join(f"  {line}" for line in output.lines(ended=True)[-_SHOWN_LINES:])
        said = f"Its output ends:\n{ending}\n" if ending else "It has printed nothing. "
        raise ReleaseError(f"was not built: build {failure[0]}. {said}{failure[1]}")
    _show(application, f"built in {time.monotonic() - begun:.0f} s")
    return _tidy(application, checkout, committed)


def _show(application: Application, words: str) -> None:
    Display().display(f"{application.name}: {words}", stderr=True)


def _watch(
    application: Application, process: subprocess.Popen[bytes], output: _Output, top: Path
) -> tuple[str, str] | None:
    """Wait for its end. Return what has gone wrong, and the remedy."""
    begun = shown = time.monotonic()
    pipes = [process.stdout.fileno()] if process.stdout else []
    while pipes or process.poll() is None:
        if not pipes:
            with suppress(subprocess.TimeoutExpired):
                process.wait(_WATCH_S)
        elif select.select(pipes, [], [], _WATCH_S)[0]:
            output.add(piece := os.read(pipes[0], _KEPT_BYTES))
            pipes = pipes if piece else []
        now = time.monotonic()
        if now - begun > application.once_timeout:
            remedy = f"If it needs longer, raise once_timeout.{_proxy(application)}"
            return f"was stopped after {application.once_timeout} s", remedy
        if shutil.disk_usage(top).free < LEAST_FREE:
            remedy = "Make room, or set ANSIBLE_LOCAL_TEMP to a folder on another disk."
            return "was stopped, as the controller's disk is full", remedy
        if now - shown >= PROGRESS_S:
            shown = now
            _show(application, ": ".join([f"building for {now - begun:.0f} s", *output.lines()[-1:]]))
    if not process.returncode:
        return None
    remedy = "Correct the command or the source. It has none of your files, logins or variables but build_env."
    if process.returncode == 127:
        remedy = "Install the program on the controller. If it is outside /usr, name its folder in PATH of build_env."
    return f"ended with status {process.returncode}", remedy + _proxy(application)


def _proxy(application: Application) -> str:
    missing = "https_proxy" in {*map(str.lower, os.environ)} - {*map(str.lower, application.build_env)}
    return " The controller has https_proxy, and build_env has not." if missing else ""


class _Output:
    """The end of what a build prints, with the names of its variables in the place of their values."""

    def __init__(self, environment: Mapping[str, str]) -> None:
        self._end, self._is_cut = b"", False
        self._names = {
            form: name
            for name, value in environment.items()
            for part in _parts(value)
            for form in (part, unquote(part), quote(part, safe="", errors="replace"))
            if len(form) >= (_SHORTEST_SECRET if _SECRET_NAME.search(name) else _SHORTEST_VALUE)
        }
        self._values = re.compile("|".join(map(re.escape, sorted(self._names, key=len, reverse=True))) or "(?!)")

    def add(self, piece: bytes) -> None:
        self._is_cut |= len(self._end + piece) > _KEPT_BYTES
        self._end = (self._end + piece)[-_KEPT_BYTES:]

    def lines(self, ended: bool = False) -> list[str]:
        """Only whole ones: half a secret would not be found."""
        text = _CONTROL.sub("", self._end.decode(errors="replace"))
        lines = re.split(r"[\r\n]", self._values.sub(lambda found: f"${{{self._names[found[0]]}}}", text))
        whole = lines[int(self._is_cut) : None if ended else -1]
        return [masked(line[: 10 * _LONGEST_LINE]).rstrip()[:_LONGEST_LINE] for line in whole if line.strip()]


def _parts(value: str) -> Iterator[str]:
    """A value, and what a program may print of it: a line, a text in JSON, the password of an address."""
    yield from (line.strip() for line in value.splitlines())
    yield from re.findall(r"://(?:[^/:@]*:)?([^/]+)@", value)
    for text in re.findall(r':\s*("(?:[^"\\]|\\.)*")', value):
        with suppress(ValueError):
            yield json.loads(text)


def _walk(top: Path) -> Iterator[Path]:
    """All that a release could have, each folder before its content, without following a link.

    What the caller removes meanwhile is not entered.
    """
    waiting, tally = [top], Tally(top)
    while waiting:
        with os.scandir(waiting.pop()) as listing:
            paths = [Path(one.path) for one in listing if not LITTER.fullmatch(one.name)]
        for path in paths:
            tally.add()
            yield path
            if not path.is_symlink() and path.is_dir():
                waiting.append(path)


def _tidy(application: Application, checkout: Checkout, committed: set[Path]) -> list[str]:
    """Set aside what only the build needs. Git must not run here again: the build may have changed its settings."""
    top, links = checkout.folder, []
    gone: set[Path] = set()
    # The file by which Laravel would fetch its scripts from a developer's Vite.
    hot = top / application.public / "hot"
    for path in _walk(top):
        # Packages may ship a node_modules that they need, and translations be called auth.json.
        installed = path.name == "node_modules" and path not in committed and path.parent in committed
        login = path.name == "auth.json" and path.with_name("composer.json") in committed
        if path in checkout.ignored or installed or login or path.name == ".npmrc" or (path == hot and path.is_file()):
            path.rename(top.with_name(f"left-out-{len(gone)}"))
            gone.add(path)
        elif path.is_symlink():
            links.append(path)
    for path in links:
        if (target := path.readlink()).is_relative_to(WORK):
            path.unlink()
            path.symlink_to(top / target.relative_to(WORK))
    broken = [str(one.relative_to(top)) for one in links if gone & {(to := one.resolve()), *to.parents}]
    return [
        f"the link {name!r} leads to what is left out after the build: node_modules, or a path with export-ignore. "
        "Let build copy the files in its place."
        for name in sorted(broken)[:5]
    ]
