# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The files that nginx leaves to Apache."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from .._apache.access import pattern
from .._apache.hosts import shared
from .model import Declaration, Site
from .pools import APACHE, STORAGE

EVERYTHING = "/"


@dataclass(frozen=True)
class Left:
    """path is that of the URL; of what lies below it, nginx looks at no file."""

    path: str
    pool: str
    # Of a share that the storage watcher reports on.
    mount_point: str = field(default="", compare=False)

    @property
    def expression(self) -> str:
        if "*" in self.path:
            return f"~^{pattern(self.path)}"
        return "~^/" if self.path == EVERYTHING else rf"~^{re.escape(self.path)}(/|\z)"


def passes_to_apache(declared: Declaration, site: Site) -> bool:
    return any(pool.name == site.pool and pool.item == APACHE for pool in declared.pools)


def left_to_apache(declared: Declaration, site: Site) -> Iterator[Left]:
    """Yield what lies on shared storage, and what Apache's rules may protect.

    A worker of nginx that waits for storage has all its clients wait.
    """
    if not passes_to_apache(declared, site):
        return
    root, shares = site.root.rstrip("/"), declared.values["shares"]
    folders = {"": root, **declared.values["apache_aliases"]}
    whole = [(EVERYTHING, one) for one in shares if f"{root}/".startswith(f"{one}/")]
    stored = whole or [(url, one) for one in shares for url in shared(folders, [one])]
    for path, share in dict(stored).items():
        yield Left(path, STORAGE, declared.values["mount_points"].get(share, ""))
    # An application may write an .htaccess into its folders at any time.
    protected = [*declared.values["apache_files"], *shared(folders, declared.values["local_folders"])]
    if served := declared.values["applications"].get(site.name):
        protected += served.guarded
    for path in dict.fromkeys(one.rstrip("/") or EVERYTHING for one in protected):
        yield Left(path, site.pool)
