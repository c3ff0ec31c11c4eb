# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Names, ports and paths of replicated storage."""

from __future__ import annotations

COPIES = 3
MANAGEMENT_PORT = 24007
# The first and the last. GlusterFS' own range is that of outgoing connections too, which no filter can tell apart.
BRICK_PORTS = (24100, 24299)
# Where a host tells which bricks have missed writes.
PENDING_PORT = 24099
# Holds a link to each brick of this host that has missed none.
LOCAL_READS = "/run/ha-web-local-reads"
# By it the collection knows its volumes.
PREFIX = "ha-web-"
WORKING_DIRECTORY = "/var/lib/glusterd"
# Debian's package deletes that one when it is purged, and bricks are of no use to GlusterFS without it.
SAVED_DIRECTORY = "/var/lib/glusterd.uninstalled"
# Where the watcher writes.
RUN = "/run/ha-web-glusterfs"
STATUS = f"{RUN}/status.json"


def volume_of(share: str) -> str:
    """GlusterFS takes no dots."""
    return PREFIX + share.replace(".", "_")


def local_copy(mount_point: str) -> str:
    return f"{LOCAL_READS}/{mount_point.replace('/', '%')}"
