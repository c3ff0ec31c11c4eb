# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whatever touches a disk may wait for ever, and so has a thread."""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable
from contextlib import suppress


def repeat(work: Callable[[], object], pause_s: float = 1) -> None:
    """The pauses vary, or a disk that stalls in a rhythm might never be met."""

    def run() -> None:
        while True:
            with suppress(OSError):
                work()
            time.sleep(pause_s * (0.75 + os.urandom(1)[0] / 512))

    threading.Thread(target=run, daemon=True).start()
