# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The visited site with disks that can fail, on a network of its own or on rented hosts."""

from __future__ import annotations

import gzip
import posixpath
import subprocess
import tarfile
import uuid

from . import playbook, provider
from .in_nodes.people import SITE
from .settings import REPO
from .tools import applications
from .visited_site import HOSTS, VisitedSite

NETWORKS = {"own": HOSTS, "rented": REPO / "molecule/rented/inventory/hosts.yml"}


class SickSite(VisitedSite):
    # A host from the past is filled with all of them, at about one a second.
    pictures = 60

    def __init__(self, network: str) -> None:
        super().__init__(f"sick-{network}", NETWORKS[network])
        self.network = network
        self.groups["outside"]["hosts"].pop("plain", None)
        self.blog |= {"tasks": [], "cache": True}
        self.variables |= {
            # With less than their priority, a run would get no time beside the visitors.
            "ansible_python_interpreter": "/usr/bin/python3",
            "ha_web_monitor": True,
            "mariadb_disk_reserve": 32,
            "quarantine_probation": 10,
            "lab_project": str(REPO),
            "lab_volumes": [],
        }
        # As on their own network. Checks of each second take a tenth of the nodes' one processor.
        web = {"name": "web", "ports": [80, 443], "check": {"interval": 2, "timeout": 3}}
        self.variables.setdefault("ha_web_virtual_services", [web])

    def another_release(self) -> str:
        """Return a source that has one more file."""
        target = self.inventory.with_name("release.tar")
        target.write_bytes(gzip.decompress(applications.archive("wordpress").read_bytes()))
        with tarfile.open(target, "a") as archive:
            top = posixpath.dirname(next(one for one in archive.getnames() if one.endswith("wp-login.php")))
            archive.addfile(tarfile.TarInfo(posixpath.join(top, f"{uuid.uuid4()}.txt")))
        return str(target)

    def another_certificate(self) -> str:
        """Declare a new one for the site on its own network, and return it."""
        certificate, key = self._folder / "site.crt", self._folder / "site.key"
        make = f"openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN={SITE} -addext subjectAltName=DNS:{SITE}"
        subprocess.run([*make.split(), "-out", certificate, "-keyout", key], check=True, capture_output=True)
        self.variables["nginx_sites"][0]["tls"] = {"certificate": str(certificate), "key": str(key)}
        return certificate.read_text()

    def prepare(self) -> None:
        playbook.output(self.cluster.engine, self.inventory, REPO / "tests/soak/sick/prepare.yml")
        if self.network == "rented":
            provider.prepare(self.cluster)
