# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The audit's filters: they take Ansible's variables, which the rest of the package does not know."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError

from .._inventory import plain
from .._topology.tiers import TIERS
from .audit import Limits, Reading, audit
from .node import merged, questions
from .report import report


def audit_questions(roles: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the arguments of the module audit_info."""
    return questions(merged(plain(roles)))


def audit_report(result: Mapping[str, Any]) -> str:
    """Return an audit as text."""
    return report(plain(result))


def audit_findings(
    hostvars: Mapping[str, Any],
    hosts: Sequence[str],
    groups: Mapping[str, Sequence[str]],
    certificate_days: float = 14,
    clock_offset: float = 1,
) -> dict[str, Any]:
    """Return the audit of the hosts, from what audit.yml has registered."""
    topology = next((hostvars[host].get("ha_web_topology") for host in hosts), None)
    if not topology:
        raise AnsibleFilterError("ha_web_topology is not defined: run the role lvs.ha_web.validate first.")
    names = [str(host) for host in hosts]
    tiers = {host: next((tier for tier in TIERS if host in groups.get(tier, ())), "other") for host in names}
    limits = Limits(float(certificate_days), float(clock_offset))
    return audit(plain(topology), {host: _reading(hostvars[host]) for host in names}, tiers, limits)


def _reading(variables: Mapping[str, Any]) -> Reading:
    def known(name: str) -> dict[str, Any]:
        value = plain(variables.get(name))
        return value if isinstance(value, dict) else {}

    facts = known("audit_facts")
    listened = [one for one in known("audit_heard").get("results", ()) if not one.get("skipped")]
    return Reading(
        unreachable=str(facts.get("msg", "")),
        release=str(facts.get("ansible_facts", {}).get("ansible_distribution_major_version", "")),
        roles=known("audit_roles"),
        broken=known("audit_broken"),
        read=known("audit_read"),
        table=known("audit_table"),
        heard=[speaker for one in listened for speaker in one.get("speakers", ())],
        deaf=next((str(one.get("msg")) for one in listened if "speakers" not in one), ""),
    )
