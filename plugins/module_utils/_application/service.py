# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Where the service ha-web-releases is found."""

from __future__ import annotations

# TCP for releases, UDP for heartbeats. NFS clients take ports from 512 to 1023 at random, so it lies below.
PORT = 337
SETTINGS = "/etc/ha-web-releases/settings.json"
# Also in the kind wordpress.
SOCKET = "/run/ha-web-releases/dashboard.sock"
# By other server, the digest of its applications' declarations.
PEERS = "/var/lib/ha-web-releases/peers.json"
