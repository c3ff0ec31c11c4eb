# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters that playbooks and roles use. Each has its page beside this file."""

from __future__ import annotations

import os
from collections.abc import Callable, Container, Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible.constants import config
from ansible.plugins.loader import callback_loader

from ..plugin_utils._adopt.inventory import adopted
from ..plugin_utils._application.verdict import application_verdict
from ..plugin_utils._audit.filters import audit_findings, audit_questions, audit_report
from ..plugin_utils._drain import drain_report
from ..plugin_utils._interfaces import interface_with
from ..plugin_utils._inventory import plain, topologies
from ..plugin_utils._inventory_errors import topology, topology_errors
from ..plugin_utils._inventory_sources import all_hosts
from ..plugin_utils._keepalived.pool import changes
from ..plugin_utils._monitor import monitor_peer_secret, monitor_urls
from ..plugin_utils._node.logs import merged_logs
from ..plugin_utils._overlay.public_services import public_services
from ..plugin_utils._php.role import php_settings
from ..plugin_utils._release.plan import up_to_date
from ..plugin_utils._rolling_update import update_order, update_roles
from ..plugin_utils._steps.footprint import of_role as footprint
from ..plugin_utils._topology.tiers import TIERS


def cluster_groups(groups: Container[str], retired: bool = False) -> list[str]:
    return [name for name in (*(tier.group for tier in TIERS.values()), *("retired",) * retired) if name in groups]


def controller_path(path: object) -> str:
    return str(Path(os.path.expandvars(str(path))).expanduser().absolute())


def readable(text: str) -> str | list[str]:
    # A plugin's options are known once it is loaded, and another callback may be in use.
    callback_loader.get("default", class_only=True)
    form = config.get_config_value("result_format", plugin_type="callback", plugin_name="default")
    if form != "yaml":
        return text.splitlines()
    # YAML would quote a single line, and double its apostrophes.
    return f"{text}\n" if "'" in text and "\n" not in text else text


def pool_changes(
    table: Sequence[Mapping[str, Any]],
    virtual_services: Sequence[Mapping[str, Any]],
    keepalived: str | None = None,
    weighed: Sequence[str] = (),
) -> dict[str, Any]:
    former = None if keepalived is None else str(keepalived)
    return changes(plain(table), plain(virtual_services), former, plain(weighed))._asdict()


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {
            "adopted": adopted,
            "all_hosts": all_hosts,
            "application_verdict": application_verdict,
            "audit_findings": audit_findings,
            "audit_questions": audit_questions,
            "audit_report": audit_report,
            "cluster_groups": cluster_groups,
            "controller_path": controller_path,
            "drain_report": drain_report,
            "footprint": footprint,
            "interface_with": interface_with,
            "merged_logs": merged_logs,
            "monitor_peer_secret": monitor_peer_secret,
            "monitor_urls": monitor_urls,
            "php_settings": php_settings,
            "pool_changes": pool_changes,
            "public_services": public_services,
            "readable": readable,
            "topologies": topologies,
            "topology": topology,
            "topology_errors": topology_errors,
            "up_to_date": up_to_date,
            "update_order": update_order,
            "update_roles": update_roles,
        }
