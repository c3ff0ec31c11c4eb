# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Trees that PHP has made, of any depth. Python's own functions call themselves, and end at a thousand levels."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from contextlib import suppress

from ._command import output_of


def below(folder: str, wanted: Callable[[os.DirEntry[str]], bool] = bool) -> Iterator[os.DirEntry[str]]:
    """Yield what is wanted by its name's order, each folder before what it has. No link is followed.

    Raises OSError, also for a path that is longer than the kernel takes. A folder below may go meanwhile.
    """
    left = _listed(folder)
    while left:
        if wanted(one := left.pop()):
            yield one
            if one.is_dir(follow_symlinks=False):
                with suppress(FileNotFoundError):
                    left += _listed(one.path)


def _listed(folder: str) -> list[os.DirEntry[str]]:
    with os.scandir(folder) as entries:
        return sorted(entries, key=lambda one: one.name, reverse=True)


def remove(path: str | os.PathLike[str]) -> None:
    """Remove a file, a link, or a folder with all in it, if it is there. Raises OSError."""
    if not os.path.islink(path) and os.path.isdir(path):
        output_of("rm", "--recursive", "--force", "--", os.fspath(path))
    else:
        with suppress(FileNotFoundError):
            os.unlink(path)
