# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the inventory has last said of an application. By that a server makes releases without the controller."""

from __future__ import annotations

import dataclasses
import hashlib
import json
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from .._atomic_write import replace
from . import secret
from .model import Application
from .service import PEERS

_FILE = "declared.json"
# Secrets, and what no release needs.
_LEFT_OUT = ("source", "ref", "build", "build_env", "install_env", "access", "tasks")
_COMPARED = ("name", "public", "each", "files", "symlinks", "workers")


def keep(application: Application) -> bool:
    """Return whether it is news."""
    file = Path(application.home, _FILE)
    text = json.dumps({key: one for key, one in dataclasses.asdict(application).items() if key not in _LEFT_OUT})
    news = not file.exists() or file.read_text(encoding="utf-8") != text
    if news:
        replace(str(file), text, 0o600)
    return news


def read(home: Path) -> Application | None:
    """None unless it is in service."""
    known = {one.name for one in dataclasses.fields(Application)}
    with suppress(FileNotFoundError, NotADirectoryError):
        if not (home / "retired").exists():
            return Application(
                **{key: one for key, one in json.loads((home / _FILE).read_bytes()).items() if key in known}
            )
    return None


def applications(homes: str) -> Iterator[Application]:
    yield from filter(None, map(read, sorted(Path(homes).glob("*"))))


def digest(*some: Application) -> str:
    """Servers with the same one make the same of a release, and run the same workers in it."""
    told = [
        [secret.fingerprint(one.home), sorted(one.paths), *(getattr(one, key) for key in _COMPARED)] for one in some
    ]
    return hashlib.sha256(json.dumps(told, sort_keys=True).encode()).hexdigest()[:16]


def followers(homes: str) -> list[str]:
    """Return the other servers that will fetch by themselves what they miss."""
    with suppress(FileNotFoundError, ValueError):
        peers, own = json.loads(Path(PEERS).read_bytes()), digest(*applications(homes))
        return sorted(name for name, its in peers.items() if its == own)
    return []
