# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the quarantine service shares with other programs: its port, its files, and what it says of its host."""

from __future__ import annotations

import json
from collections.abc import Sequence
from contextlib import suppress
from typing import NamedTuple

# Only root sends from it. NFS clients take ports from 512 to 1023 at random, so it lies below.
PORT = 336
RUN = "/run/ha-web-quarantine"
STANDING = f"{RUN}/standing.json"
FIGURES = f"{RUN}/quarantine.prom"
# The rules that are in force.
FENCE = f"{RUN}/fence.nft"
# site has disabled this outdated host on the directors, and needs it to pass their checks.
UPDATING = f"{RUN}/updating"
# keepalived's track files. With 1 the host takes no VIP of the directors, or not that of the database.
DIRECTOR_FILE, WRITER_FILE = "/run/ha-web/quarantined", "/run/ha-web-database/held-back"
# In a brick. The second says that it was restored from a snapshot.
GENERATION, OUTDATED = ".glusterfs/ha-web-generation", ".glusterfs/ha-web-generation.outdated"


class Standing(NamedTuple):
    """Of this host. It is ``verified`` once the others have had their say about its disks, after a boot."""

    verified: bool = True
    cause: str = ""
    tiers: Sequence[str] = ()
    outdated_disks: Sequence[str] = ()
    outdated_hosts: Sequence[str] = ()

    @property
    def doubt(self) -> str:
        """Why its data may be old. It reads on after the host's name."""
        if self.outdated_disks:
            return "was restored from a snapshot"
        return "" if self.verified else "has not compared its disks with the other hosts yet"


def standing() -> Standing:
    """Without the service all is well."""
    with suppress(OSError, TypeError, ValueError), open(STANDING, encoding="utf-8") as file:
        return Standing(**json.load(file))
    return Standing()
