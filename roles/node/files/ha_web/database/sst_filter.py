# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Lets MariaDB 10.11 take missed transactions from 11.8, which has renamed a file of the state transfer.

The joiner runs it as its decompressor, in the folder that the stream is unpacked into. It passes the stream unchanged.
A full transfer from a newer member still fails for want of that file, before any data is overwritten.
"""

from __future__ import annotations

import shutil
import sys
from pathlib import Path

_OLD, _NEW = "xtrabackup_galera_info", "mariadb_backup_galera_info"
_INCREMENTAL = b"xtrabackup_ist"
# The stream of an incremental transfer has three files of one line.
_HEAD = 4096


def main() -> None:
    head = sys.stdin.buffer.read(_HEAD)
    if _NEW.encode() in head and _INCREMENTAL in head:
        Path(_OLD).symlink_to(_NEW)
    sys.stdout.buffer.write(head)
    shutil.copyfileobj(sys.stdin.buffer, sys.stdout.buffer)
