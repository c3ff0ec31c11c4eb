# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Warnings about unused variables that seem meant for the collection. Other code may use them, so none is an error."""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache
from typing import Any

from ._inventory import Written
from ._role import ROLES, specifications
from ._roles import GROUPS
from ._suggestions import meant
from ._topology.declared.services import SERVICE_KEYS
from ._topology.tiers import INVENTORY_GROUPS

# Of letters that two names share: one is wrong, or two of a long name.
_ALIKE = 0.9
_DB = "(db|databases?|mariadb|mysql|galera)"
# By what we call it, what other roles do, and what people guess.
_ELSEWHERE = {
    "ha_web_vip": r"(ha_web|keepalived)_(vips?|vip_address|(virtual|floating)_ip(s|_?address)?)",
    "ha_web_vrid": r"(ha_web|keepalived)_(vrid|vrrp_id|virtual_router_id|router_id)",
    "ha_web_advert_interval": r"(ha_web|keepalived)_advert_int(erval)?",
    "ha_web_virtual_services": r"ha_web_(services|vip_?v?6|vip_ipv6)|(ha_web|keepalived)_virtual_servers",
    "ha_web_virtual_routers": r"ha_web_routers|keepalived_((vrrp_)?instances|auth_pass)",
    "ha_web_address": r"ha_web_ip",
    "ha_web_nat_gateway": r"ha_web_gateway",
    "ha_web_document_root": r"ha_web_(doc_?)?root",
    "ha_web_monitor": r"(ha_web_)?monitor_enabled?",
    "ha_web_firewall": r"(ha_web_)?firewall_enabled?",
    "ha_web_database_vip": rf"ha_web_({_DB}_(vips?|(virtual_)?ip|address)|vip_{_DB})",
    "ha_web_database_arbitrator": rf"ha_web_({_DB}_)?(arbitrators?|arbiter|garbd?|witness)",
    "ha_web_database_users": rf"ha_web_{_DB}_(users?|password)",
    "ha_web_databases": rf"ha_web_({_DB}|dbs|{_DB}_(names?|databases))",
    "ha_web_tasks": r"ha_web_(cron(tab|_?jobs)?|jobs|scheduled_tasks|schedules?|timers)",
    "workers of an application in ha_web_applications": r"ha_web_workers",
    "ha_web_backup": r"(ha_web_)?backup_(repository|repo|password|schedule|keep)|ha_web_(backups|restic)",
    "mariadb_settings": rf"ha_web_{_DB}_(settings|options|config)",
    "keepalived_interface": r"ha_web_(vip_)?interface",
    "keepalived_priority": r"ha_web_(priority|master)|keepalived_(state|role)",
    "nginx_sites": r"nginx_(vhosts|server_names?|ssl_certificate)|ha_web_(tls|ssl|https|domain)",
    "apache_virtual_hosts": r"apache_vhosts",
    "apache_port": r"apache_listen_port",
    "php_extensions": r"php_(modules|packages)",
    "php_pools": r"php_fpm_pools",
    "php_settings": r"php_(ini|memory_limit|upload_max_filesize|post_max_size|max_execution_time)",
    "weight in real_servers of ha_web_virtual_services": r"(ha_web|realserver|keepalived)_weight",
}


@cache
def _known() -> dict[str, str]:
    """Return the variables of all roles, each with its role."""
    return {
        name: file.parents[1].name
        for file in sorted(ROLES.glob("*/meta/argument_specs.yml"))
        for entry_point in specifications(file.parents[1].name).values()
        for name in entry_point.get("options") or ()
    }


def misspelt(names: Iterable[str]) -> Iterator[str]:
    """Yield a sentence for each."""
    for name in names:
        if near := _meant(name):
            yield f"{name} is not a variable of lvs.ha_web. Did you mean {near}?"


@cache
def _meant(written: str) -> str:
    name = written.lower().replace("-", "_")
    if written in _known() or name.startswith(("ansible_", "_")):
        return ""
    found = [ours for ours, theirs in _ELSEWHERE.items() if re.fullmatch(theirs, name)]
    found += difflib.get_close_matches(name, [one for one in _known() if one[0] == name[:1]], 1, _ALIKE)
    if not found and name.startswith("ha_web_"):
        key = meant(name.removeprefix("ha_web_"), SERVICE_KEYS, 0.85)
        return f"the key {key} of a service in ha_web_virtual_services" if key else ""
    return next(iter(found), "")


def unread_variables(groups: Mapping[str, Sequence[str]], written: Written) -> Iterator[str]:
    """Yield a sentence for each that is misspelt, or set for the wrong group, unless a template uses it."""
    tiers = {tier: {name for host in groups.get(tier, ()) for name in written(host)} for tier in ("directors", "web")}
    members = [host for tier in INVENTORY_GROUPS for host in groups.get(tier, ())] if tiers["directors"] else []
    hosts = members or groups.get("all", ())
    for name in sorted({name for host in hosts for name in written(host)}):
        found = list(misspelt([name]))
        for tier, seen in tiers.items():
            if GROUPS.get(_known().get(name, "")) == (tier,) and seen and name not in seen:
                found.append(f"{name} is set for no host of the group {tier}, where it is read. Set it there.")
        if found and not any(_uses(written(host), name) for host in hosts):
            yield from found


def _uses(value: Any, name: str) -> bool:
    if isinstance(value, dict):
        value = [one for key, one in value.items() if key not in ("vars", "groups", "ha_web_topology")]
    if isinstance(value, list):
        return any(_uses(one, name) for one in value)
    return isinstance(value, str) and "{" in value and name in re.findall(r"\w+", value)
