# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""restic's patterns for paths with any characters. As in its listings, U+FFFD stands for a byte that is not UTF-8."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence


def literal(path: str) -> str:
    """Return the pattern of this path alone."""
    return re.sub(r"[^/0-9A-Za-z_-]", lambda found: f"[\\{found[0]}]", path)


def outside(top: Sequence[str], first: Sequence[str], end: Sequence[str]) -> Iterator[str]:
    """Yield those that exclude what is not in ``top``, what sorts before ``first``, and all from ``end`` on.

    Each is a path by its names, or empty for no limit. The number of patterns does not grow with the number of files.
    """
    for folder, name in _steps(top):
        yield from (f"{folder}*", f"!{folder}{literal(name)}")
    for folder, name in _steps(first, len(top)):
        for at, letter in enumerate(name):
            yield f"{folder}{literal(name[:at])}[^\\{letter}-\U0010ffff]*"
            if at:
                yield folder + literal(name[:at])
    for folder, name in _steps(end, len(top)):
        yield from (f"{folder}{literal(name[:at])}[^\x01-\\{letter}]*" for at, letter in enumerate(name))
        yield f"{folder}{literal(name)}?*"
    if end:
        yield literal("/" + "/".join(end))


def _steps(names: Sequence[str], skipped: int = 0) -> Iterator[tuple[str, str]]:
    """Yield each name of a path, after the pattern of its folder."""
    for depth in range(skipped, len(names)):
        yield literal("/".join(["", *names[:depth], ""])), names[depth]
