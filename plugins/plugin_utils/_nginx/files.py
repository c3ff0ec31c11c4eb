# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The files that nginx leaves to Apache."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from .._apache.hosts import shared
from .model import Declaration, Site
from .pools import APACHE, STORAGE

EVERYTHING = "/"


@dataclass(frozen=True)
class Left:
    """path is that of the URL; of what lies below it, nginx looks at no file."""

    path: str
    pool: str

    @property
    def expression(self) -> str:
        return "~^/" if self.path == EVERYTHING else rf"~^{re.escape(self.path)}(/|\z)"


def left_to_apache(declared: Declaration, site: Site) -> Iterator[Left]:
    """Yield what lies on shared storage, and what Apache's rules may protect.

    A worker of nginx that waits for storage has all its clients wait.
    """
    if not any(pool.name == site.pool and pool.item == APACHE for pool in declared.pools):
        return
    root, shares = site.root.rstrip("/"), declared.values["shares"]
    folders = {"": root, **declared.values["apache_aliases"]}
    if any(f"{root}/".startswith(f"{share}/") for share in shares):
        yield Left(EVERYTHING, STORAGE)
    else:
        for path in dict.fromkeys(shared(folders, shares)):
            yield Left(path, STORAGE)
    # An application may write an .htaccess into its folders at any time.
    protected = [*declared.values["apache_files"], *shared(folders, declared.values["local_folders"])]
    for path in dict.fromkeys(one.rstrip("/") or EVERYTHING for one in protected):
        yield Left(path, site.pool)
