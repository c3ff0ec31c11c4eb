# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Lists the programs of earlier releases that no unit, command or process names any more."""

from __future__ import annotations

import glob
import os
from collections.abc import Iterable, Iterator
from contextlib import suppress

_FORMER_SCRIPTS = (
    *("cache-lock", "database", "handover", "keep", "local-reads", "nat", "request-queue", "reset-connections"),
    *("show-keepalived", "shutdown", "stop-keepalived", "tunnel", "vrrp-guard", "watch-glusterfs", "watch-storage"),
)
_PROGRAMS = (
    f"/usr/lib/ha-web/{'[0-9a-f]' * 12}",
    # Up to 0.5.0.
    *(f"/usr/lib/ha-web-{role}" for role in ("acme", "backup", "exporter", "monitor", "scheduler")),
    *(f"/usr/local/lib/ha-web/{name}" for name in _FORMER_SCRIPTS),
)
_USERS = (
    "/etc/systemd/system/ha-web-*",
    "/etc/systemd/system/*.d/*",
    "/etc/mysql/mariadb.conf.d/*ha-web*",
    "/usr/local/*bin/ha-web*",
    "/proc/[0-9]*/cmdline",
)


def _matches(root: str, patterns: Iterable[str]) -> Iterator[str]:
    return (path for pattern in patterns for path in sorted(glob.glob(root + pattern)))


def unused(root: str = "") -> list[str]:
    if not (found := [path for path in _matches(root, _PROGRAMS) if not __file__.startswith(f"{path}/")]):
        return []
    named = b""
    for path in _matches(root, _USERS):
        with suppress(OSError), open(path, "rb") as file:
            named += file.read() + os.fsencode(os.path.realpath(path))
    return [path for path in found if path.removeprefix(root).encode() not in named]


def main() -> None:
    print(*unused(), sep="\n")
