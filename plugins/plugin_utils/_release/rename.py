# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An application that comes while another leaves may be the same one under a new name.

It takes over the other's files, secret and maintenance.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

ONE_AT_A_TIME = "Rename one application in a run; add and remove others in runs of their own."


class Rename(NamedTuple):
    """The names that are in service and no longer declared, and those that are declared and not yet in service."""

    old: list[str]
    new: list[str]


def possible_rename(declared: Sequence[str], seen: Mapping[str, Mapping[str, Mapping[str, Any]]]) -> Rename:
    """``seen`` is by application and server."""
    serving = {name for name, servers in seen.items() if any(said["in_service"] for said in servers.values())}
    return Rename(sorted(serving.difference(declared)), [name for name in declared if name not in serving])
