# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A host that boots with the disks of an earlier time."""

from __future__ import annotations

from ..cluster import Cluster
from ..measure.storage import BRICKS
from .hosts import lose_power

# Its root file system is that of all nodes: these folders stand in for it. Releases are replaced, and never rewritten.
_COPIED = "/var/lib/ha-web* /var/lib/glusterd /etc/ha-web* /etc/nginx"
_LINKED = "/srv/applications"
_TAKE = f"""set -e; rm -rf /snapshot; mkdir /snapshot
cp --archive --parents --link {_LINKED} /snapshot
until cp --archive --parents {_COPIED} /snapshot; do :; done
for pair in mariadb:/var/lib/mysql glusterd:{BRICKS}; do
    fsfreeze --freeze ${{pair#*:}}; cp --sparse=always /${{pair%:*}}.disk /snapshot; fsfreeze --unfreeze ${{pair#*:}}
done"""
# What the host has had takes the snapshot's place.
_UNIT = f"""[Unit]
DefaultDependencies=no
Before=sysinit.target
ConditionPathExists=/snapshot/wanted
[Service]
Type=oneshot
ExecStart=/bin/sh -ec 'rm /snapshot/wanted; for x in /mariadb.disk /glusterd.disk {_COPIED} {_LINKED}; do \\
    mv $$x /swapped; mv /snapshot$$x $$x; mv /swapped /snapshot$$x; done'
[Install]
WantedBy=sysinit.target
"""


def take(cluster: Cluster, host: str) -> None:
    cluster.run(host, f"cat >/etc/systemd/system/lab-snapshot.service <<'END'\n{_UNIT}END\n{_TAKE}")
    cluster.run(host, "systemctl enable --no-reload lab-snapshot")


def restore(cluster: Cluster, host: str) -> float:
    """Return when the host lost power. A second time gives it back the disks that it had."""
    cluster.run(host, "touch /snapshot/wanted")
    at = lose_power(cluster, [host])
    cluster.power_cycle(host)
    return at
