# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An account for sftp in the client node, with a small disk at /vault."""

from __future__ import annotations

from .cluster import Cluster

_SETUP = """
set -e
apt-get update -qq
DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-install-recommends openssh-server >/dev/null
useradd --create-home --password '*' vault
mkdir /vault
mount -t tmpfs -o size=200m,uid=vault none /vault
runuser -u vault -- sh -c 'ssh-keygen -q -t ed25519 -N "" -f ~/.ssh/key && cp ~/.ssh/key.pub ~/.ssh/authorized_keys'
systemctl start ssh
"""


def start(cluster: Cluster) -> dict[str, str]:
    """Return the value of ha_web_backup."""
    cluster.run(cluster.client, _SETUP)
    address = cluster.run(cluster.client, "hostname --all-ip-addresses").split()[0]
    return {
        "repository": f"sftp:vault@{address}:/vault/site",
        "password": "of the lab's repository",
        "ssh_key": cluster.run(cluster.client, "cat /home/vault/.ssh/key"),
        "ssh_host_key": cluster.run(cluster.client, "cat /etc/ssh/ssh_host_ed25519_key.pub"),
    }
