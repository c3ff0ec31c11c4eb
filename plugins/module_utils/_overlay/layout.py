# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Names, ports and sizes of the overlay network: VXLAN in WireGuard."""

from __future__ import annotations

INTERFACE, TUNNEL = "haweb0", "hawebwg"
SETTINGS = "/etc/ha-web/overlay.conf"
# The private key, and a file for each peer. Ubuntu's AppArmor lets wg read nowhere else.
KEYS = "/etc/wireguard/ha-web"
# Not 4789: VXLAN devices with other options cannot share a port, and container networks have that one.
VXLAN_PORT = 8852
# Only root sends from it. NFS clients take ports from 512 to 1023 at random, so it lies below.
HEARTBEAT_PORT = 335
WIREGUARD_OVERHEAD, VXLAN_OVERHEAD = 60, 50
# Of packets in WireGuard, which pads them to 16 bytes: for paths with an MTU from 1280 to 1500.
PACKET_SIZES = range(1216, 1441, 16)

# A packet's mark says where it entered the cluster: the host's number, and which of its addresses.
HOST_MASK, PUBLIC, PRIVATE, FLOATING = 0xFFF, 0x1000, 0x2000, 0x3000
