# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An account for backups in the client node, with a small disk at /vault."""

from __future__ import annotations

from .cluster import Cluster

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
