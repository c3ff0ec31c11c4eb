# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Many visitors of the site of lab.visited_site."""

from __future__ import annotations

import json
from typing import NamedTuple

from ..cluster import Cluster
from ..node_program import NodeProgram
from ..report import wait_for
from ..settings import IN_NODES
from ..visited_site import FOLDER, PICTURES
from .people import address


class Request(NamedTuple):
    path: str
    at: float
    end: float
    server: str
    error: str


class Crowd:
    """Each client begins a visit of that kind every ``pause`` seconds, for as long as the ``with`` block lasts."""

    def __init__(self, cluster: Cluster, kind: str, clients: int, pause: float = 0, pictures: int = PICTURES) -> None:
        self.requests: list[Request] = []
        arguments = (address(cluster), FOLDER, pictures, "crowd", kind, clients, pause)
        self._program = NodeProgram(cluster, cluster.client, IN_NODES / "visits.py", arguments, self._take)

    def _take(self, line: str) -> None:
        self.requests += [Request(*one) for one in json.loads(line)]

    def __enter__(self) -> Crowd:
        self.wait_until(0)
        return self

    def __exit__(self, *_error: object) -> None:
        self._program.end(240)
        self._program.check()

    def __str__(self) -> str:
        longest = max(one.end - one.at for one in self.requests)
        return (
            f"{len(self.requests)} requests in {self.seconds:.0f} s, {len(self.failed)} failed, longest {longest:.1f} s"
        )

    @property
    def seconds(self) -> float:
        return max(one.end for one in self.requests) - min(one.at for one in self.requests)

    @property
    def failed(self) -> list[Request]:
        return [one for one in self.requests if one.error]

    def wait_until(self, moment: float) -> None:
        """Wait for a visit that has ended after then."""

        def ended() -> bool:
            self._program.check()
            return any(one.end > moment for one in self.requests[-1:])

        wait_for("a visit", ended, 300)
