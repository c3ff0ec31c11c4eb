# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Files of the kernel and of other daemons, which come and go."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path


def text(path: str) -> str:
    """One that cannot be read is empty."""
    with suppress(OSError):
        return Path(path).read_text(encoding="utf-8", errors="replace")
    return ""
