# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The cluster of scenario database with an application that uses it, for soaks that edit its inventory."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from .cluster import Cluster
from .edited_site import EditedSite
from .faults.database import RESUMES_S
from .measure.database import Database, Writes, writers
from .report import LabError, say
from .settings import REPO

SOURCE = REPO / "molecule/database/inventory"
PAGE = """<?php require 'login.php'; $link = new mysqli($host, $user, $password, $name);
$link->query('CREATE TABLE IF NOT EXISTS visits (id SERIAL PRIMARY KEY)'); $link->query('INSERT INTO visits VALUES ()');
echo $link->query('SELECT COUNT(*) FROM visits')->fetch_row()[0];"""
LOGIN = "<?php [$host, $name, $user, $password] = ['${DB_HOST}', '${DB_NAME}', '${DB_USER}', '${DB_PASSWORD}'];"


class Site(EditedSite):
    """db5 is a node in no group of the cluster."""

    def __init__(self, name: str) -> None:
        super().__init__(name, SOURCE / "hosts.yml")
        (self._folder / "shop").mkdir(parents=True, exist_ok=True)
        (self._folder / "shop/index.php").write_text(PAGE)
        shop = {"name": "shop", "source": str(self._folder / "shop"), "database": True, "files": {"login.php": LOGIN}}
        self.variables["ha_web_applications"] = [shop]
        self.groups["spare"] = {"hosts": {"db5": {"ansible_host": "ha-web-database-db5", "lab_number": 35}}}

    @property
    def database(self) -> Database:
        return Database(Cluster(self.inventory))

    def visits(self) -> int:
        return int(self.cluster.run(self.cluster.client, f"curl --silent --fail --max-time 30 {self.cluster.vip}"))

    @contextmanager
    def writing(self, bound: float) -> Iterator[Writes]:
        """Afterwards the database is as declared then, and all its members have all rows."""
        database = self.database
        with Writes(database) as writes:
            yield writes
            after = self.database
            database.members, database.arbitrators = after.members, after.arbitrators
            database.wait_until_whole()
        gap, kept, lost = writes.longest_gap(), writes.longest_gap("kept"), writes.missing()
        seen = f"longest gap {gap:.2f} s, kept {kept:.2f} s, writers {writers(writes.acknowledged())}, lost {lost}"
        say(seen)
        if lost or gap >= bound or kept >= RESUMES_S:
            raise LabError(f"{seen}; the bound is {bound} s\n{self.cluster.evidence(database.members)}")
