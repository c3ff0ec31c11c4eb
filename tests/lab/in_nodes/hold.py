# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Holds connections open; runs in the client node, on the standard library alone:

    python3 hold.py ADDRESS PORT COUNT PAUSE SECONDS

Prints ``{"pid"}``, tries COUNT connections with a PAUSE after each, and prints how many are open. It ends SECONDS
later, or when it is told to.
"""

from __future__ import annotations

import json
import os
import socket
import sys
import time
from contextlib import suppress


def main() -> None:
    """Run with the command line's arguments."""
    address, port, count, pause, seconds = sys.argv[1:]
    print(json.dumps({"pid": os.getpid()}), flush=True)
    held = []
    for _number in range(int(count)):
        with suppress(OSError):
            held.append(socket.create_connection((address, int(port)), 3.0))
        time.sleep(float(pause))
    print(len(held), flush=True)
    time.sleep(float(seconds))


if __name__ == "__main__":
    main()
