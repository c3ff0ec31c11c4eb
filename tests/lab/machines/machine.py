# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What tells one machine from another, and what all share."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

from ..settings import APT_CACHE_PORT, CACHE, NAME

NETNS = f"{NAME}-machines"
RUN = Path("/run", NETNS)
DISKS = CACHE / NETNS
# The controller's address in the machines' network, a /24. Nothing lies behind it but the package cache.
GATEWAY = "10.86.0.1"
# Of the package cache, on this machine's loopback, clear of those of engines.
CACHE_PORT = APT_CACHE_PORT + 100
USER = "olga"
MEMORY_MIB = 2048


class Machine(NamedTuple):
    """A host of the inventory."""

    name: str
    address: str
    release: str

    @property
    def mac(self) -> str:
        """The address of its network card, under any kernel."""
        return f"52:54:00:00:00:{int(self.address.rpartition('.')[2]):02x}"

    @property
    def tap(self) -> str:
        """Its port of the bridge."""
        return f"tap-{self.name}"

    @property
    def disk(self) -> Path:
        """The file of its only file system."""
        return DISKS / f"{self.name}.ext4"
