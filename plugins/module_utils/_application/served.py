# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which paths of a release a URL leads to. nginx and Apache may read those, and no others of an application's user."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterable
from contextlib import suppress
from pathlib import Path

from .disk import links_below
from .model import Application, is_below


def served(
    application: Application, paths: Collection[str], releases: Iterable[Path], ours: Collection[str] = ()
) -> list[str]:
    """By their own place, an alias, or a link: a declared one, or one that these releases ship.

    ``ours`` are further paths that the inventory has put into them.
    """
    if all(map(application.is_public, paths)):
        return list(paths)
    targets = [target for link, target in application.symlinks.items() if application.is_public(link)]
    places, declared = [os.path.normpath(alias) for alias in application.aliases], {*application.paths, *ours}
    for release in releases:
        with suppress(FileNotFoundError, NotADirectoryError):
            for link in links_below(str(release / application.public)):
                if os.path.relpath(link, release) not in declared:
                    places.append(os.path.normpath(os.path.join(os.path.dirname(link), os.readlink(link))))
    inside = re.compile(rf"{re.escape(application.home)}/(?:current|local|releases/[^/]+)/(.+)")
    targets += [found[1] for found in map(inside.fullmatch, places) if found]
    return [
        path
        for path in paths
        if application.is_public(path) or any(is_below(one, path) or is_below(path, one) for one in targets)
    ]
