# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The filter files_below, which no role uses any more."""

from __future__ import annotations

import hashlib
from pathlib import Path


def files_below(directory: str) -> dict[str, str]:
    """Return the SHA-256 of each file, by its relative path."""
    root = Path(str(directory))
    return {
        path.relative_to(root).as_posix(): hashlib.sha256(path.read_bytes()).hexdigest()
        for path in sorted(root.rglob("*"))
        if path.is_file() and "__pycache__" not in path.parts
    }
