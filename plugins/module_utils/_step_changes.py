# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Makes the changes that the module ensure sends to a host in one batch.

A change has a ``kind``. Those of a file, directory or link, and absent, have ``path`` and what is declared of it;
sysctl has ``path`` and ``values``, command has ``argv``.
"""

from __future__ import annotations

import grp
import os
import pwd
import shlex
import stat
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from . import _command, _sysctl
from ._atomic_write import replace
from ._found import node
from ._trees import remove

Change = Mapping[str, Any]

# Ansible's own limit.
_DIFF_BYTES = 104448


class ValidationError(node.RefusedError):
    """A file has failed its check; ``details`` are those that the module copy returns."""

    def __init__(self, code: int, output: str, errors: str) -> None:
        super().__init__("failed to validate")
        self.details = {"exit_status": code, "stdout": output, "stderr": errors}


def make(change: Change, content: bytes) -> None:
    """Raise RefusedError or OSError if it cannot be made. A file is then as it was."""
    kind, path = change["kind"], change.get("path", "")
    if kind == "command":
        code, output, errors = _command.run(change["argv"])
        if code:
            raise node.RefusedError((errors or output).strip() or f"exit code {code}")
    elif kind == "sysctl":
        _sysctl.apply(path, change["values"])
    elif kind == "file":
        _write(change, content)
    elif kind == "directory":
        _make_directory(os.path.normpath(path), change)
    elif kind == "link":
        node.put_back(path, {"type": "link", "target": change["src"], "uid": -1, "gid": -1}, "")
    else:
        remove(path)


def diff(change: Change, content: bytes) -> dict[str, Any]:
    """Return what a change of a path would do, as Ansible shows it."""
    kind, path = change["kind"], change["path"]
    old = Path(path).read_bytes() if kind == "file" and os.path.isfile(path) else None
    if kind == "file" and old != content:
        return {**_side("before", "dst", path, old or b""), **_side("after", "src", path, content)}
    declared = {key: change[key] for key in ("owner", "group", "mode", "src") if key in change}
    before = {key: value for key, value in _attributes(path).items() if key in ("state", *declared)}
    return {"before": {"path": path, **before}, "after": {"path": path, "state": kind, **declared}}


def _side(name: str, prefix: str, path: str, content: bytes) -> dict[str, Any]:
    if len(content) > _DIFF_BYTES:
        return {f"{prefix}_larger": _DIFF_BYTES}
    if b"\0" in content:
        return {f"{prefix}_binary": 1}
    return {f"{name}_header": path, name: content.decode(errors="replace")}


def _attributes(path: str) -> dict[str, str]:
    found = node.entry(path)
    if not found:
        return {"state": "absent"}
    return {
        "state": found["type"],
        "owner": node.names(pwd.getpwuid, found["uid"])[0],
        "group": node.names(grp.getgrgid, found["gid"])[0],
        "mode": f"{found['mode']:04o}",
        "src": found.get("target", ""),
    }


def _owner(change: Change) -> tuple[int, int]:
    """Return the ids for chown, with -1 for one that is not declared."""
    ids = []
    for key, what, entry in (("owner", "user", pwd.getpwnam), ("group", "group", grp.getgrnam)):
        name = change.get(key, "-1")
        try:
            ids.append(int(name) if name.lstrip("-").isdigit() else entry(name)[2])
        except KeyError:
            raise node.RefusedError(f"there is no {what} {name}. Create it first, or correct the name.") from None
    return ids[0], ids[1]


def _set_attributes(path: str, change: Change) -> None:
    # In this order: a new owner takes setuid and setgid away.
    mode = int(change["mode"], 8) if "mode" in change else stat.S_IMODE(os.stat(path).st_mode)
    os.chown(path, *_owner(change))
    os.chmod(path, mode)


def _make_directory(path: str, change: Change) -> None:
    """Missing parents get the same attributes, as from the module file."""
    if not os.path.isdir(path):
        if not os.path.isdir(parent := os.path.dirname(path)):
            _make_directory(parent, change)
        os.makedirs(path, int(change.get("mode", "0777"), 8), exist_ok=True)
    _set_attributes(path, change)


def _write(change: Change, content: bytes) -> None:
    path = change["path"]
    if os.path.isfile(path) and Path(path).read_bytes() == content:
        _set_attributes(path, change)
        return
    if not os.path.isdir(os.path.dirname(path)):
        raise node.RefusedError(f"the directory {os.path.dirname(path)} does not exist. Create it first.")
    if "validate" in change:
        _validate(change, content)
    replace(path, content, int(change["mode"], 8), owner=_owner(change))


def _validate(change: Change, content: bytes) -> None:
    # Not beside the file, where a daemon may read it.
    with tempfile.TemporaryDirectory(prefix="ha-web-") as folder:
        trial = f"{folder}/new{os.path.splitext(change['path'])[1]}"
        try:
            command = shlex.split(change["validate"] % trial)
        except (TypeError, ValueError):
            raise node.RefusedError(f"validate must be a command with one %s: {change['validate']}") from None
        Path(trial).write_bytes(content)
        _set_attributes(trial, change)
        code, output, errors = _command.run([os.path.expanduser(os.path.expandvars(word)) for word in command])
    if code:
        raise ValidationError(code, output, errors)
