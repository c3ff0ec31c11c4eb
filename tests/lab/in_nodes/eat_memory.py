# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Leaves a node so many MiB of its limit for caches and all else, for five minutes at most: eat_memory.py MIB"""

from __future__ import annotations

import mmap
import sys
import time
from pathlib import Path

_BITE = 4 << 20


def left() -> int:
    limit, used, parts = (Path(f"/sys/fs/cgroup/memory.{one}").read_text("ascii") for one in ("max", "current", "stat"))
    sizes = dict(map(str.split, parts.splitlines()))
    return int(limit) - int(used) + sum(int(sizes[one]) for one in ("active_file", "inactive_file", "slab_reclaimable"))


if __name__ == "__main__":
    eaten, end = [], time.monotonic() + 300
    while time.monotonic() < end:
        if (spare := left() - (int(sys.argv[1]) << 20)) > 0:
            eaten.append(mmap.mmap(-1, max(spare // 2, _BITE), mmap.MAP_PRIVATE | mmap.MAP_POPULATE))
        else:
            Path("/run/lab-memory/eaten").touch()
            time.sleep(0.5)
