# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""seed_pictures.py FOLDER NUMBER [BRICK]: so many pictures of 100 kB, whose ends are holes.

In a brick they get what GlusterFS would give them, the same on each host. Through a mount that would take an hour.
"""

from __future__ import annotations

import os
import sys
import uuid
from pathlib import Path

GIF = bytes.fromhex("47494638396101000100800000000000ffffff2c00000000010001000002024401003b")
SIZE, MADE = 100_000, 1_700_000_000


def main(folder: str, number: str, brick: str = "") -> None:
    owner = os.stat(folder)
    for name in (f"picture{one}.gif" for one in range(int(number))):
        file = os.open(f"{folder}/{name}", os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o644)
        os.write(file, GIF + name.encode())
        os.truncate(file, SIZE)
        os.chown(file, owner.st_uid, owner.st_gid)
        os.utime(file, (MADE, MADE))
        if brick:
            gfid = uuid.uuid5(uuid.NAMESPACE_URL, name)
            os.setxattr(file, "trusted.gfid", gfid.bytes)
            handle = Path(brick, ".glusterfs", gfid.hex[:2], gfid.hex[2:4], str(gfid))
            handle.parent.mkdir(0o700, parents=True, exist_ok=True)
            os.link(f"{folder}/{name}", handle)
        os.close(file)


if __name__ == "__main__":
    main(*sys.argv[1:])
