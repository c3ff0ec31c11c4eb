# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Files in an application's share that belong to another user, as after a copy by root."""

from __future__ import annotations

import os
from collections import deque
from contextlib import suppress
from itertools import islice

from .._owners import Owner, entries, give
from .._trees import walk

# Each look is a round trip on replicated storage. A copy changes whole folders, so a few files of each tell.
_OF_A_FOLDER, _IN_ALL = 12, 240
_OF_THE_FILE_SYSTEM = "lost+found"


def stranger(top: str, owner: Owner) -> str:
    """Return one such path, of those nearest to the top; nothing if it finds none, or cannot look."""
    waiting, looked = deque([top]), 0
    with suppress(OSError):
        if os.stat(top).st_uid != owner.uid:
            return top
    while waiting and looked < _IN_ALL:
        with suppress(OSError), os.scandir(waiting.popleft()) as listed:
            names = [one for one in islice(listed, _IN_ALL) if not one.is_symlink() and one.name != _OF_THE_FILE_SYSTEM]
            folders = [one for one in names if one.is_dir()]
            for one in [*folders, *islice((one for one in names if not one.is_dir()), _OF_A_FOLDER)]:
                looked += 1
                if one.stat(follow_symlinks=False).st_uid != owner.uid:
                    return one.path
            waiting += (one.path for one in folders)
    return ""


def take_back(top: str, owner: Owner) -> None:
    """Give all of them to the owner. Raises OSError."""
    handle = os.open(top, os.O_RDONLY | os.O_DIRECTORY)
    try:
        give(handle, {one.st_uid for _path, one in entries(walk(handle), lambda one: one.st_uid != owner.uid)}, owner)
    finally:
        os.close(handle)
