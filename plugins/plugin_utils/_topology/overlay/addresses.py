# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The addresses within the overlay. Each follows from its host's name, so no other host changes it."""

from __future__ import annotations

import hashlib
from ipaddress import IPv4Network

DEFAULT_NETWORK = IPv4Network("10.213.0.0/19")
# The lower half is the cluster's network, the upper half is WireGuard's.
PREFIX = DEFAULT_NETWORK.prefixlen + 1
VIP, DATABASE_VIP = 1, 2
# Those below are for VIPs.
HOST_NUMBERS = (32, 4094)


def number_of(host: str) -> int:
    """Bricks and database members are known by their addresses: this must never change."""
    first, last = HOST_NUMBERS
    return first + int(hashlib.sha256(host.encode()).hexdigest(), 16) % (last - first + 1)


def tunnel_address(network: IPv4Network, number: int) -> str:
    return str(network[network.num_addresses // 2 + number])
