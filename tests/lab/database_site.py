# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The cluster of scenario database with an application that uses it, for soaks that edit its inventory."""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml

from . import playbook
from .bench.site import anew
from .cluster import Cluster
from .faults.database import RESUMES_S
from .measure.database import Database, Writes, writers
from .on_call import SHARED
from .report import LabError, say
from .settings import BUILD, REPO

SOURCE = REPO / "molecule/database/inventory"
PAGE = """<?php require 'login.php'; $link = new mysqli($host, $user, $password, $name);
$link->query('CREATE TABLE IF NOT EXISTS visits (id SERIAL PRIMARY KEY)'); $link->query('INSERT INTO visits VALUES ()');
echo $link->query('SELECT COUNT(*) FROM visits')->fetch_row()[0];"""
LOGIN = "<?php [$host, $name, $user, $password] = ['${DB_HOST}', '${DB_NAME}', '${DB_USER}', '${DB_PASSWORD}'];"


class Site:
    """db5 is a node in no group of the cluster. ``cluster`` has all nodes, and the groups of the beginning."""

    cluster: Cluster

    def __init__(self, name: str) -> None:
        self._inventory = yaml.safe_load((SOURCE / "hosts.yml").read_text())
        self.variables = self._inventory["all"]["vars"]
        self._folder = BUILD / name
        (self._folder / "shop").mkdir(parents=True, exist_ok=True)
        (self._folder / "shop/index.php").write_text(PAGE)
        shop = {"name": "shop", "source": str(self._folder / "shop"), "database": True, "files": {"login.php": LOGIN}}
        self.variables["ha_web_applications"] = [shop]
        self.groups = self._inventory["all"]["children"]
        self.groups["spare"] = {"hosts": {"db5": {"ansible_host": "ha-web-database-db5", "lab_number": 35}}}

    @contextmanager
    def nodes(self) -> Iterator[None]:
        """Create the nodes of the inventory as it is now, and remove them in the end."""
        self.cluster = Cluster(Path(shutil.copytree(self.inventory, self._folder / "whole", dirs_exist_ok=True)))
        anew(self.cluster, say)
        yield
        playbook.output(self.cluster.engine, self.cluster.inventory, SHARED / "destroy.yml")

    @property
    def inventory(self) -> Path:
        folder = self._folder / "inventory"
        folder.mkdir(exist_ok=True)
        (folder / "hosts.yml").write_text(yaml.safe_dump(self._inventory, sort_keys=False))
        return folder

    @property
    def database(self) -> Database:
        return Database(Cluster(self.inventory))

    def move(self, group: str, *hosts: str) -> None:
        """Put hosts into this group alone; without one they leave the inventory."""
        for host in hosts:
            values = next(one["hosts"].pop(host) for one in self.groups.values() if host in one["hosts"])
            if group:
                self.groups.setdefault(group, {"hosts": {}})["hosts"][host] = values

    def run(self, book: str = "site", *arguments: str, **variables: Any) -> str:
        given = ("--extra-vars", json.dumps(variables))
        return playbook.output(self.cluster.engine, self.inventory, f"lvs.ha_web.{book}", *given, *arguments)

    def refused(self, book: str = "site", *arguments: str, **variables: Any) -> str:
        given = ("--extra-vars", json.dumps(variables))
        said = playbook.refused(self.cluster.engine, self.inventory, f"lvs.ha_web.{book}", *given, *arguments)
        return " ".join(said.split())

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
