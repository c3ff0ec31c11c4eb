# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A cluster whose inventory a soak edits from test to test."""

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
from .on_call import SHARED
from .report import say
from .settings import BUILD


class EditedSite:
    """``cluster`` has all nodes, and the groups of the beginning."""

    cluster: Cluster

    def __init__(self, name: str, hosts: Path) -> None:
        self._inventory = yaml.safe_load(hosts.read_text())
        self.variables = self._inventory["all"]["vars"]
        self.groups = self._inventory["all"]["children"]
        self._folder = BUILD / name
        self._folder.mkdir(parents=True, exist_ok=True)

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
