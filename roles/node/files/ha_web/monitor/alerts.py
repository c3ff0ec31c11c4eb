# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings in Prometheus' text format. The role's rules.yml makes alerts of them."""

from __future__ import annotations

from collections.abc import Mapping

from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import metric

from .configuration import Configuration
from .findings import findings
from .state import situation
from .view import Scrapes


def exposition(configuration: Configuration, scrapes: Scrapes, now: float) -> bytes:
    """Return a line for each alert of each finding."""
    # A host in two groups is found twice.
    distinct = {
        frozenset({"code": one.code, **labels}.items()): one
        for one in findings(situation(configuration, scrapes, now))
        for labels in one.alerts
    }
    lines = [
        {**_source(configuration, dict(labels)), **dict(labels), "text": one.text, "remedy": one.remedy}
        for labels, one in distinct.items()
    ]
    names = sorted({"code"}.union(*lines))
    samples = [({name: line.get(name, "") for name in names}, 1) for line in lines]
    return metric("ha_web_finding", "gauge", "What the monitor finds wrong.", samples).encode()


def _source(configuration: Configuration, labels: Mapping[str, str]) -> dict[str, str]:
    """Return the exporter concerned, as Prometheus names it. Empty labels keep it from naming the monitor."""
    address = next((one.address for one in configuration.nodes if one.name == labels.get("node")), "")
    if not address:
        return {"node": "", "job": "", "instance": ""}
    job = labels.get("job", "node")
    host = f"[{address}]" if ":" in address else address
    return {"job": job, "instance": f"{host}:{configuration.ports[job]}"}
