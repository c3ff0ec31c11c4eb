# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Ends processes that wait for a lock all at once, as PHP-FPM does at its time limit; prints how many have ended:

kill_lock_waiters.py FOLDER WAITERS ROUNDS
"""

from __future__ import annotations

import fcntl
import subprocess
import sys
import tempfile
import time
from pathlib import Path


def kill_waiters(path: str, count: int) -> int:
    command = ["bash", "-c", 'exec flock 3 3<"$0" &>/dev/null', path]
    waiters = [subprocess.Popen(command) for _waiter in range(count)]
    for one in waiters:
        while one.poll() is None and "(flock) S" not in Path(f"/proc/{one.pid}/stat").read_text():
            time.sleep(0.05)
    for one in waiters:
        one.terminate()
    return sum(one.wait(timeout=20) < 0 for one in waiters)


if __name__ == "__main__":
    with tempfile.NamedTemporaryFile(dir=sys.argv[1]) as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        print(sum(kill_waiters(file.name, int(sys.argv[2])) for _round in range(int(sys.argv[3]))))
