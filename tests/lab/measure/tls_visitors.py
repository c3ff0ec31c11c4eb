# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Visitors who verify certificates, and which certificate each server has shown them."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import NamedTuple

from ..authority import ROOTS
from ..cluster import Cluster
from ..node_program import NodeProgram
from ..report import wait_for
from ..settings import REPO
from .scheduling import wait_for_servers

_PROGRAM = REPO / "tests/lab/in_nodes/visit_tls.py"
_MOST = 10000  # requests


class Visit(NamedTuple):
    name: str
    server: str
    serial: str
    error: str


def shown(visits: Sequence[Visit], name: str) -> dict[str, str]:
    """Return by server the serial number of the last certificate."""
    return {one.server: one.serial for one in visits if one.name == name and not one.error}


@contextmanager
def visitors(cluster: Cluster, *names: str, path: str = "/") -> Iterator[list[Visit]]:
    """Visit these names at the VIP meanwhile; the list grows. No request may fail."""
    visits: list[Visit] = []
    arguments = (cluster.vip, ROOTS, path, _MOST, *names)
    program = NodeProgram(cluster, cluster.client, _PROGRAM, arguments, lambda x: visits.append(Visit(**json.loads(x))))
    try:
        wait_for("the first visit", lambda: visits, 60)
        yield visits
    finally:
        program.end(60)
    program.check()
    failed = [one for one in visits if one.error]
    print(f"{len(visits)} requests over HTTPS, {len(failed)} failed")
    assert not failed, (failed[:3], failed[-1])


def served_by_all(cluster: Cluster, name: str, servers: Sequence[str], path: str = "/") -> str:
    """Return the serial number of the one valid certificate that all these servers show for a name."""
    with visitors(cluster, name, path=path) as visits:

        def all_have_served() -> object:
            return set(shown(visits, name)) >= set(servers) or visits[-1].error

        wait_for_servers(cluster, 443, f"answers of {servers}", all_have_served, 60)
    (serial,) = {one.serial for one in visits}
    return serial
