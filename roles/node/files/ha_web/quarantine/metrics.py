# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What monitor and status learn. Each host tells of all, since a sick one may not answer."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import metric

from .model import Case, Report


def figures(out: Mapping[str, Case], reports: Mapping[str, Report], unheard: Collection[str]) -> str:
    cases = [({"host": one.host, "tier": tier, "kind": one.kind, "cause": one.words}, 1) for tier, one in out.items()]
    outdated = [({"host": host}, int(one.outdated)) for host, one in sorted(reports.items())]
    missed = [({"host": host}, 1) for host in unheard]
    return (
        metric("ha_web_quarantine_out", "gauge", "A host that is out of a tier.", cases)
        + metric("ha_web_quarantine_outdated", "gauge", "Whether a host was restored from a snapshot.", outdated)
        + metric("ha_web_quarantine_unheard", "gauge", "A host that is up, and sends no heartbeats.", missed)
    )
