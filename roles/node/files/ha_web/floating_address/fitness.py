# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a director's kernel and files say of it."""

from __future__ import annotations

import fcntl
import os
import re
import socket
import struct
import time
from contextlib import suppress

from ansible_collections.lvs.ha_web.plugins.module_utils._overlay.layout import INTERFACE
from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import DIRECTOR_FILE
from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import STANDBY

from ..files import text
from .election import FIT, LEAVING, NO_SERVERS

RUN = "/run/ha-web-floating-address"
LEAVES = f"{RUN}/leaving"
# A restart of keepalived moves nothing.
_EMPTY_S = 5
_SIOCGIFADDR = 0x8915


class Fitness:
    def __init__(self) -> None:
        self._serves_until = 0.0

    def read(self) -> int:
        if re.search(r"(?m)^ +-> \S+ +\S+ +[1-9]", text("/proc/net/ip_vs")):
            self._serves_until = time.monotonic() + _EMPTY_S
        if time.monotonic() > self._serves_until:
            return NO_SERVERS
        leaves = os.path.exists(LEAVES) or any(text(one).strip() == "1" for one in (DIRECTOR_FILE, STANDBY))
        return LEAVING if leaves else FIT


def holds(vip: str) -> bool:
    """The kernel answers with the address that it is asked about, if the interface has it."""
    question = struct.pack("16sH2x4s16x", INTERFACE.encode(), socket.AF_INET, socket.inet_aton(vip))
    with suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as line:
        return fcntl.ioctl(line, _SIOCGIFADDR, question)[20:24] == question[20:24]
    return False
