# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An account for backups in the client node, with a small disk at /vault."""

from __future__ import annotations

from collections.abc import Sequence

from .cluster import Cluster
from .report import wait_for

_SETUP = """
set -e
apt-get update -qq
DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-install-recommends openssh-server rclone restic >/dev/null
useradd --create-home --password '*' vault
mkdir /vault
mount -t tmpfs -o size=200m,uid=vault none /vault
runuser -u vault -- sh -c 'ssh-keygen -q -t ed25519 -N "" -f ~/.ssh/key && cp ~/.ssh/key.pub ~/.ssh/authorized_keys'
runuser -u vault -- ssh-keygen -q -t ed25519 -N '' -f ~vault/.ssh/appends
forced='restrict,command="rclone serve restic --stdio --append-only --local-no-preallocate /vault/site"'
echo "$forced $(cat ~vault/.ssh/appends.pub)" >>~vault/.ssh/authorized_keys
systemctl start ssh
"""


def start(cluster: Cluster, *, append_only: bool = False) -> dict[str, str]:
    """Return the value of ha_web_backup."""
    cluster.run(cluster.client, _SETUP)
    address = cluster.run(cluster.client, "hostname --all-ip-addresses").split()[0]
    return {
        "repository": f"{'ssh' if append_only else 'sftp'}:vault@{address}:/vault/site",
        "password": "of the lab's repository",
        "ssh_key": cluster.run(cluster.client, f"cat /home/vault/.ssh/{'appends' if append_only else 'key'}"),
        "ssh_host_key": cluster.run(cluster.client, "cat /etc/ssh/ssh_host_ed25519_key.pub"),
    }


def wait_for_first_backup(cluster: Cluster, hosts: Sequence[str]) -> None:
    """A run of site starts it."""
    wait_for("the first backup", lambda: "(this cluster)" in cluster.run(hosts[0], "ha-web-backup list"), 300, every=5)
    running = (
        "systemctl list-units --no-legend --state=active,activating 'ha-web-task@backup*' 'ha-web-backup*.service'"
    )
    wait_for("its task to end", lambda: not any(cluster.run(host, running) for host in hosts), 300, every=5)
