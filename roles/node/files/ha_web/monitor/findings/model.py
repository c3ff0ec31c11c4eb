# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A finding, and what it is found in."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from .. import storage
from ..configuration import Configuration
from ..database import Database
from ..sites import Site
from ..view import NOTHING, Director, Scrapes, Seen

LEVELS = ("critical", "warning")


class Finding(NamedTuple):
    """One of them."""

    level: str
    code: str
    text: str
    remedy: str
    nodes: list[str]
    # The labels of each alert that it raises. Users route by them. With "code" it counts as another kind.
    alerts: Sequence[Mapping[str, str]] = ()
    # Where its cause is looked for, if not on its nodes: other hosts, or what it has in common with its like.
    suspects: Sequence[str] = ()
    # Other hosts on which it has consequences.
    affects: Sequence[str] = ()

    def shown(self) -> dict[str, Any]:
        """Return what pages get."""
        return {name: getattr(self, name) for name in ("level", "code", "text", "remedy", "nodes")}


class Situation(NamedTuple):
    """What they are found in."""

    configuration: Configuration
    scrapes: Scrapes
    directors: Sequence[Director]
    database: Database
    replicas: dict[str, storage.Replica]
    sites: dict[str, Site]
    state: dict[str, Any]

    def seen(self, node: str, exporter: str = "node") -> Seen:
        """Return what a node's exporter has said."""
        return self.scrapes.get((node, exporter), NOTHING)


def silent(node: str) -> dict[str, str]:
    """Return the one alert of a node without figures, which lasts while "unknown" becomes "down"."""
    return {"code": "node_down", "node": node}


def no_exporter(job: str, node: str, error: str, unit: str) -> Finding:
    """Return the finding of a silent exporter on a node that is up."""
    return Finding(
        "warning",
        "exporter_down",
        f"{node}: the {job} exporter returns no metrics: {error or 'it or its daemon is down'}.",
        f"{node} itself is up. Check the unit {unit} there.",
        [node],
        [silent(node) if job == "node" else {"node": node, "job": job}],
    )


def some(names: Sequence[str]) -> str:
    """Return names for a sentence: of many, the first."""
    return f"{', '.join(names[:3])} and {len(names) - 3} more" if len(names) > 4 else ", ".join(names)
