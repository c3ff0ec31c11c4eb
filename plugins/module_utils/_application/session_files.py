# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Sessions in files get to the folder of another user while the former one still works with them."""

from __future__ import annotations

import json
import os
from contextlib import suppress
from pathlib import Path

from .._atomic_write import make_folder, replace
from .._users import User, acting_as, owner_of

# A file of this size is no session that PHP could load.
_LARGEST = 64 << 20
_PLAIN = os.O_NOFOLLOW | os.O_NONBLOCK


def copy(source: str, target: str, user: User, journal: Path) -> None:
    """Repeat in ``target`` what has happened in ``source`` since the last copy, each side as its owner.

    ``journal`` is a file for the times of what is copied. Raises OSError.
    """
    try:
        with acting_as(user):
            former = owner_of(os.lstat(source))
    except FileNotFoundError:
        return
    with acting_as(former), os.scandir(source) as listed:
        names = {one.name for one in listed if one.name.startswith("sess_") and one.is_file(follow_symlinks=False)}
    copied: dict[str, int] = json.loads(journal.read_bytes()) if journal.exists() else {}
    try:
        for name in {*names, *copied}:
            try:
                with acting_as(former):
                    changed = os.lstat(f"{source}/{name}").st_mtime_ns
                    if changed == copied.get(name):
                        continue
                    with open(os.open(f"{source}/{name}", os.O_RDONLY | _PLAIN), "rb") as file:
                        content = file.read(_LARGEST)
            except FileNotFoundError:
                # One that the new user has written since has only expired in the former folder.
                with suppress(FileNotFoundError, KeyError), acting_as(user):
                    if copied.pop(name) >= os.lstat(f"{target}/{name}").st_mtime_ns:
                        os.unlink(f"{target}/{name}")
                continue
            with suppress(FileNotFoundError), acting_as(user):
                if len(content) < _LARGEST:
                    _store(f"{target}/{name}", content, changed)
                    copied[name] = changed
    finally:
        make_folder(str(journal.parent))
        replace(str(journal), json.dumps(copied), 0o600)


def _store(path: str, content: bytes, changed: int) -> None:
    """A newer version stays."""
    with open(os.open(path, os.O_WRONLY | os.O_CREAT | _PLAIN, 0o600), "wb") as file:
        found = os.fstat(file.fileno())
        if not found.st_size or found.st_mtime_ns < changed:
            file.write(content)
            file.truncate()
            os.utime(file.fileno(), ns=(changed, changed))
