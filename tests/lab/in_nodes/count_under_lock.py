# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Raises the number in a file under fcntl's lock: count_under_lock.py FILE TIMES"""

from __future__ import annotations

import fcntl
import os
import sys

if __name__ == "__main__":
    file = os.open(sys.argv[1], os.O_RDWR | os.O_CREAT)
    for _ in range(int(sys.argv[2])):
        fcntl.lockf(file, fcntl.LOCK_EX)
        os.pwrite(file, b"%d" % (int(os.pread(file, 20, 0) or 0) + 1), 0)
        fcntl.lockf(file, fcntl.LOCK_UN)
