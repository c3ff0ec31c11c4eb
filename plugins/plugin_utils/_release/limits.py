# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""How large a release may be, so that a wrong or hostile source fills no disk."""

from __future__ import annotations

import shutil
from pathlib import Path

from ...module_utils._application.model import ReleaseError

MOST_BYTES = 4 << 30
MOST_ENTRIES = 250_000
# What an entry takes of a disk besides its content.
BLOCK = 4096
_REMEDY = "Leave out what is no code: uploads belong on a share."


class Tally:
    """Counts what is about to be written into a folder of the controller, and refuses what is too much."""

    def __init__(self, folder: Path) -> None:
        self._folder, self._free, self._bytes, self._entries = folder, shutil.disk_usage(folder).free, 0, 0

    def add(self, size: int = 0, entries: int = 1) -> None:
        self._bytes += size
        self._entries += entries
        if self._bytes > MOST_BYTES:
            raise ReleaseError(f"holds more than {MOST_BYTES >> 30} GiB, the limit for a release. {_REMEDY}")
        if self._entries > MOST_ENTRIES:
            raise ReleaseError(f"has more than {MOST_ENTRIES:,} files and folders, the limit for a release. {_REMEDY}")
        if self._bytes + self._entries * BLOCK > self._free:
            raise ReleaseError(
                f"needs more than the {self._free >> 20:,} MiB that are free in {self._folder} on the controller. "
                "Make room there, or set ANSIBLE_LOCAL_TEMP to a folder on another disk."
            )
