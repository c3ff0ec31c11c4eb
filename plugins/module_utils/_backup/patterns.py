# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""restic's patterns for paths with any characters. As in its listings, U+FFFD stands for a byte that is not UTF-8."""

from __future__ import annotations

import re


def literal(path: str) -> str:
    """Return the pattern of this path alone."""
    return re.sub(r"[^/0-9A-Za-z_-]", lambda found: f"[\\{found[0]}]", path)
