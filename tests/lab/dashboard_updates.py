# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a test offers to WordPress in place of wordpress.org."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

from .cluster import Cluster
from .dashboard_packages import Package
from .settings import IN_NODES, REPO

PORT = 8081
MU_PLUGIN = "wp-content/mu-plugins/lab-updates.php"
_FOLDER, _API = "/root/updates", "api.wordpress.org"


def mu_plugin(server: str, site: str) -> str:
    """Return the file that gives WordPress the addresses of the update server and of its own name."""
    text = (REPO / "tests/soak/dashboard/lab-updates.php").read_text(encoding="utf-8")
    return text.replace("UPDATE_SERVER", f"{server}:{PORT}").replace("SITE_ADDRESS", site)


def lay_out(folder: Path, *packages: Package, automatic: bool = False) -> None:
    """Write the server's working folder."""
    for one in packages:
        (folder / one.name).write_bytes(one.zip)
    offers = [
        {"kind": one.kind, "slug": one.slug, "version": one.version, "name": one.name, "automatic": automatic}
        for one in packages
    ]
    (folder / "offers.json").write_text(json.dumps(offers), encoding="utf-8")


def copy(cluster: Cluster, source: Path | str, node: str, target: str) -> None:
    subprocess.run(["docker", "cp", "--quiet", source, f"{cluster.container_name(node)}:{target}"], check=True)


class UpdateServer:
    """It runs in the client."""

    def __init__(self, cluster: Cluster, address: str) -> None:
        self._cluster, self._address = cluster, address

    def start(self) -> None:
        cluster, address = self._cluster, self._address
        self.offer()
        copy(cluster, IN_NODES / "update_server.py", cluster.client, _FOLDER)
        cluster.run(
            cluster.client,
            f"""systemctl is-active --quiet updates ||
                systemd-run --unit=updates --working-directory={_FOLDER} python3 update_server.py {address} {PORT}
            curl --silent --retry 60 --retry-delay 1 --retry-connrefused {address}:{PORT}""",
        )

    def offer(self, *packages: Package, automatic: bool = False) -> None:
        """Offer these and no others. With ``automatic`` WordPress installs them unasked, at its next check by cron."""
        with TemporaryDirectory() as folder:
            lay_out(Path(folder), *packages, automatic=automatic)
            copy(self._cluster, f"{folder}/.", self._cluster.client, _FOLDER)

    def requests(self) -> str:
        return self._cluster.run(self._cluster.client, "journalctl --quiet --output=cat --unit=updates")

    def play_wordpress_org(self, application: str, release: Package) -> None:
        """Have the web servers take it for api.wordpress.org, trust it, and ask it now for an application."""
        cluster, pem = self._cluster, f"{_FOLDER}.pem"
        self.start()
        self.offer(release, automatic=True)
        certificate = cluster.run(
            cluster.client,
            f"""test -e {pem} || openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=stand-in \\
                -keyout {pem} -out {pem} -addext subjectAltName=DNS:{_API}
            systemctl is-active --quiet updates-tls || systemd-run --quiet --unit=updates-tls \\
                --working-directory={_FOLDER} python3 update_server.py {self._address} 443 {pem}
            openssl x509 -in {pem}""",
        )
        for host in cluster.web:
            cluster.run(
                host,
                f"""echo '{certificate}' >/usr/local/share/ca-certificates/stand-in.crt && update-ca-certificates
                others=$(grep --invert-match {_API} /etc/hosts)
                printf '%s\\n' "$others" '{self._address} {_API}' >/etc/hosts
                echo "<?php define('WP_ACCESSIBLE_HOSTS', '{_API}');" \\
                    >/srv/applications/{application}/current/wp-content/mu-plugins/way-out.php
                rm --force /var/lib/ha-web-releases/wordpress.json""",
            )
