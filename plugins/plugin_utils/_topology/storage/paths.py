# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Folders that can be neither shared nor mounted over."""

from __future__ import annotations

# With all that lies below them.
_SYSTEM = (
    *("/bin", "/boot", "/dev", "/etc", "/lib", "/lib32", "/lib64", "/libx32", "/proc", "/root", "/run", "/sbin"),
    *("/sys", "/usr", "/var/cache", "/var/lib/dpkg", "/var/lib/apt", "/var/lib/nfs", "/var/run", "/var/log"),
    "/var/lib/glusterd",
)
# A place of their own lies below these.
_PARENTS = ("/home", "/media", "/mnt", "/opt", "/srv", "/srv/ha-web", "/tmp", "/var", "/var/lib", "/var/tmp")


def belongs_to_the_system(path: str) -> bool:
    return path in _PARENTS or any(f"{path}/".startswith(f"{system}/") for system in _SYSTEM)
