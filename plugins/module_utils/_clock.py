# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether the clock is synchronised."""

from __future__ import annotations

import ctypes

# The kernel's bound on its error stops here, in microseconds: nine hours after a time service has last set it.
_UNSYNCHRONISED = 16_000_000


def is_synchronised() -> bool | None:
    """Ask the kernel as timedatectl does, which would start a service for it."""
    answer = ctypes.create_string_buffer(1024)
    try:
        if ctypes.CDLL(None).adjtimex(answer) < 0:
            return None
    except (AttributeError, OSError):
        return None
    # struct timex: modes, offset, freq, maxerror.
    size = ctypes.sizeof(ctypes.c_long)
    return ctypes.c_long.from_buffer(answer, 3 * size).value < _UNSYNCHRONISED
