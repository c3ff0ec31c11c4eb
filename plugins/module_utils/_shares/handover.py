# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The files of a share go to another user while the former one still works with them.

The top folder keeps strangers out all along. So ``lend`` can take its time: it gives files away, and lets everybody
read and write them. ``give`` does the rest while requests wait, so it asks the storage about no file that was lent.
``settle`` puts the modes back. Each can be repeated, and may raise OSError.
"""

from __future__ import annotations

import os
import stat
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from .._atomic_write import make_folder
from .._owners import Owner, entries, give

_EVERYBODY = stat.S_IROTH | stat.S_IWOTH


class Handover:
    """``former`` are users beside the top folder's; ``journal`` is a file for the modes of what is lent."""

    def __init__(self, top: str, owner: Owner, former: Collection[int], journal: Path) -> None:
        self._top, self._owner, self._journal = top, owner, journal
        self._lent = Path(f"{journal}.keys")
        self._former = {*former, os.stat(top).st_uid} - {0}

    def lend(self) -> None:
        found = os.stat(self._top)
        # Strangers could write, or the former user is shut out already.
        if found.st_mode & stat.S_IXOTH or found.st_uid == self._owner.uid:
            return
        make_folder(str(self._journal.parent))
        with self._opened() as top, self._journal.open("a", buffering=1) as journal, self._lent.open("a") as lent:
            for path, one, key in entries(top, self._can_be_lent):
                if one.st_mode & _EVERYBODY != _EVERYBODY:
                    journal.write(f"{one.st_ino} {stat.S_IMODE(one.st_mode)}\n")
                os.chmod(path, stat.S_IMODE(one.st_mode) | _EVERYBODY)
                os.chown(path, self._owner.uid, self._owner.gid)
                lent.write(f"{key}\n")

    def give(self) -> None:
        lent = set(self._lent.read_text(encoding="ascii").split()) if self._lent.exists() else ()
        with self._opened() as top:
            give(top, self._former, self._owner, lent)

    def settle(self) -> None:
        """Also give away what the former user has made after all."""
        self._lent.unlink(missing_ok=True)
        self.give()
        with suppress(FileNotFoundError), self._opened() as top:
            lines = (line.split() for line in self._journal.read_text(encoding="ascii").splitlines())
            modes = {int(words[0]): int(words[1]) for words in lines if words[1:]}

            def is_lent(one: os.stat_result) -> bool:
                return one.st_ino in modes and one.st_mode == stat.S_IFREG | modes[one.st_ino] | _EVERYBODY

            for path, one, _key in entries(top, is_lent):
                os.chmod(path, modes[one.st_ino])
            self._journal.unlink()

    def _can_be_lent(self, one: os.stat_result) -> bool:
        """Not what only its owner may read: Apache would serve it."""
        usual = stat.S_ISREG(one.st_mode) and one.st_mode & stat.S_IRGRP and not one.st_mode & 0o7000
        return bool(usual) and one.st_uid in self._former - {self._owner.uid}

    @contextmanager
    def _opened(self) -> Iterator[int]:
        handle = os.open(self._top, os.O_RDONLY | os.O_DIRECTORY)
        try:
            yield handle
        finally:
            os.close(handle)
