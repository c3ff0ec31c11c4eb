# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""WordPress on three hosts with 20,000 pictures, monitor and cron."""

from __future__ import annotations

import tempfile
import time
from pathlib import Path

from . import playbook
from .edited_site import EditedSite
from .measure.people import UPLOADS
from .measure.storage import BRICKS, WITHOUT_GEOREPLICATION
from .settings import IN_NODES, REPO
from .tools import applications, galaxy

HOSTS = REPO / "tests/soak/visits/hosts.yml"
PICTURES = 20_000
# Where WordPress puts new uploads.
MONTH = time.strftime("%Y/%m", time.gmtime())
FOLDER = f"/wp-content/uploads/{MONTH}"
MOUNT, BRICK = f"/srv/ha-web/{UPLOADS}", f"{BRICKS}/ha-web-{UPLOADS}"
SEED = IN_NODES / "seed_pictures.py"


class VisitedSite(EditedSite):
    pictures = PICTURES

    def __init__(self, name: str = "visits", hosts: Path = HOSTS) -> None:
        super().__init__(name, hosts)
        self.blog = self.variables["ha_web_applications"][0]
        self.blog["source"] = str(applications.archive("wordpress"))
        self.blog["files"] = {"count.php": (IN_NODES / "count.php").read_text()}

    def deploy(self, release: str = "") -> None:
        """By this tree, or by one of tests/releases."""
        for host in self.cluster.web:
            self.cluster.run(host, WITHOUT_GEOREPLICATION)
        if not release:
            self.run()
            return
        with tempfile.TemporaryDirectory() as folder:
            galaxy.install(REPO / f"tests/releases/lvs-ha_web-{release}.tar.gz", Path(folder))
            playbook.output(self.cluster.engine, self.inventory, "lvs.ha_web.site", ANSIBLE_COLLECTIONS_PATH=folder)

    def seed(self) -> None:
        cluster, folders = self.cluster, f"{BRICK}/{MONTH} {BRICK}/.glusterfs {BRICK}/.glusterfs/??"
        cluster.run(cluster.web[0], f"runuser --user $(stat --format=%U {MOUNT}) -- mkdir --parents {MOUNT}/{MONTH}")
        for host in cluster.web:
            cluster.run(host, f"chattr -S {folders}")
            cluster.python(host, SEED, f"{BRICK}/{MONTH}", self.pictures, BRICK)
            cluster.run(host, f"chattr +S {folders} && cd {BRICK}/.glusterfs && chattr +S ??/?? && sync")
