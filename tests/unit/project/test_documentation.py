# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a user may write is shown where users look for it, and what is shown there is right."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.lvs.ha_web.plugins.filter.deprecated import apache_errors, nginx_errors
from ansible_collections.lvs.ha_web.plugins.plugin_utils import _eaccelerator, _firewall, _monitor
from ansible_collections.lvs.ha_web.plugins.plugin_utils._apache import access
from ansible_collections.lvs.ha_web.plugins.plugin_utils._apache import hosts as _apache
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import declaration as applications
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import derived
from ansible_collections.lvs.ha_web.plugins.plugin_utils._eaccelerator import eaccelerator_errors
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._firewall import firewall_errors
from ansible_collections.lvs.ha_web.plugins.plugin_utils._monitor import monitor_errors
from ansible_collections.lvs.ha_web.plugins.plugin_utils._nginx import pools, sites
from ansible_collections.lvs.ha_web.plugins.plugin_utils._php import pools as _php
from ansible_collections.lvs.ha_web.plugins.plugin_utils._php.role import php_errors
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.declared import (
    checks,
    lvs_timeouts,
    routers,
    services,
    tracking,
)
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.declared.inventory import Inventory
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.storage import declared as shares
from unit.support.manual import INVENTORY_PAGES
from unit.support.nginx_conf import HOSTS
from unit.support.nginx_examples import TLS
from unit.support.topology_inventories import inventory, report_of, short

REPO = Path(__file__).resolve().parents[3]
PAGES = {path.name: path / "README.md" for path in sorted((REPO / "roles").iterdir())}
PAGES |= {page.name: page for page in INVENTORY_PAGES}
PAGES["storage"] = REPO / "docs/storage.md"
# By page and subject.
KEYS = {
    ("services.md", "services"): services.SERVICE_KEYS,
    ("services.md", "real servers"): services.REAL_SERVER_KEYS,
    ("services.md", "endpoints"): services.ENDPOINT_KEYS,
    **{("health-checks.md", f"checks of {kind}"): keys for kind, keys in checks.CHECK_KEYS.items()},
    ("virtual-routers.md", "routers"): routers.ROUTER_KEYS,
    ("virtual-routers.md", "vips"): routers.VIP_KEYS,
    ("virtual-routers.md", "routes"): routers.ROUTE_KEYS,
    ("virtual-routers.md", "garp"): tuple(routers.GARP_KEYS),
    ("virtual-routers.md", "sync groups"): routers.SYNC_GROUP_KEYS,
    ("virtual-routers.md", "scripts"): tracking.SCRIPT_KEYS,
    ("virtual-routers.md", "processes"): tracking.PROCESS_KEYS,
    ("virtual-routers.md", "files"): tracking.FILE_KEYS,
    ("virtual-routers.md", "bfd"): tracking.BFD_KEYS,
    ("virtual-routers.md", "fifo"): tracking.FIFO_KEYS,
    ("virtual-routers.md", "timeouts"): lvs_timeouts.TIMEOUT_KEYS,
    ("virtual-routers.md", "notify"): tracking.NOTIFY_KEYS,
    ("storage", "shares"): shares.SHARE_KEYS,
    ("firewall", "allow"): _firewall.ALLOW_KEYS,
    ("nginx", "sites"): sites.SITE_KEYS,
    ("nginx", "tls"): sites.TLS_KEYS,
    ("nginx", "routes"): sites.ROUTE_KEYS,
    ("nginx", "cache"): sites.CACHE_KEYS,
    ("nginx", "pools"): pools.POOL_KEYS,
    ("nginx", "servers"): pools.SERVER_KEYS,
    ("apache", "virtual hosts"): _apache.VIRTUAL_HOST_KEYS,
    ("apache", "access"): access.KEYS,
    ("apache", "mpm"): tuple(_apache.MPM),
    ("php", "pools"): _php.POOL_KEYS,
    ("eaccelerator", "directives"): _eaccelerator.KNOWN,
    ("eaccelerator", "native"): _eaccelerator.NATIVE_KEYS,
    ("monitor", "users"): _monitor.USER_KEYS,
    **{("php", f"sessions in {store}"): keys for store, keys in _php.SESSION_KEYS.items()},
}


def blocks(page: Path) -> list[Any]:
    return [yaml.safe_load(block) for block in re.findall(r"```yaml\n(.*?)```", page.read_text(), re.DOTALL)]


def shown(role: str, variable: str) -> list[Any]:
    """Every value that a role's README gives to a variable."""
    found = [block[variable] for block in blocks(PAGES[role]) if isinstance(block, dict) and variable in block]
    assert found
    return found


def declared(block: dict[str, Any]) -> Inventory:
    """A whole inventory, or variables for the group all of one with storage."""
    if "all" not in block:
        return short(storage={"store1": "192.0.2.31"}, **block)
    groups = {name: group["hosts"] for name, group in block["all"]["children"].items()}
    hosts: dict[str, dict[str, Any]] = {}
    for group in block["all"]["children"].values():
        for name, own in group["hosts"].items():
            hosts.setdefault(name, {}).update({**group.get("vars", {}), **(own or {})})
    names = {name: list(members) for name, members in groups.items()}
    return inventory({}, {}, hosts, groups=names, **block["all"].get("vars", {}))


@pytest.mark.parametrize(("page", "subject"), KEYS)
def test_every_key_is_shown(page: str, subject: str) -> None:
    text = PAGES[page].read_text()
    assert [key for key in KEYS[page, subject] if not re.search(rf"\b{key}\b", text)] == []


@pytest.mark.parametrize("page", PAGES)
def test_what_is_shown_is_yaml(page: str) -> None:
    assert all(blocks(PAGES[page]))


@pytest.mark.parametrize(
    ("page", "pattern"),
    [
        ("docs/README.md", "docs/[a-z]*.md"),
        ("docs/reference.md", "roles/*"),
        ("docs/reference.md", "plugins/modules/*.py"),
        ("docs/operating.md", "playbooks/*.yml"),
    ],
)
def test_the_page_names_all(page: str, pattern: str) -> None:
    text = (REPO / page).read_text()
    names = [path.stem for path in REPO.glob(pattern)]
    assert names
    assert [name for name in names if not re.search(rf"[`/.(]{name}([` /]|\.md)", text)] == []


@pytest.mark.parametrize(
    "block",
    [
        block
        for page in (*INVENTORY_PAGES, PAGES["storage"])
        for block in blocks(page)
        if isinstance(block, dict)  # A list holds tasks.
    ],
    ids="-".join,
)
def test_what_is_shown_of_the_inventory_is_right(block: dict[str, Any]) -> None:
    assert not report_of(declared(block))


def test_the_readme_has_the_site_that_the_tutorials_soak_deploys() -> None:
    [readme] = (one["all"] for one in blocks(REPO / "README.md"))
    _vault, hosts, variables, *_others = blocks(REPO / "docs/tutorial.md")
    assert readme == {"children": hosts["all"]["children"], "vars": variables}


def test_what_is_shown_of_nginx_is_right() -> None:
    [[site]], [routes], [[api, shards]] = (shown("nginx", name) for name in ("nginx_sites", "routes", "nginx_pools"))
    others = [{"name": name, "servers": ["192.0.2.9:80"]} for name in ("beta", "live")]
    values = {
        "sites": [{**site, "tls": TLS, "routes": routes}],
        "pools": [api, {**shards, "servers": ["192.0.2.9:81"]}, *others],
    }
    assert not nginx_errors(values, HOSTS)


def test_what_is_shown_of_apache_is_right() -> None:
    [hosts], [mpm] = shown("apache", "apache_virtual_hosts"), shown("apache", "apache_mpm")
    values = {"document_root": "/srv", "allow_override": "None", "modules": [], "trusted_proxies": [], "status_port": 0}
    assert not apache_errors({**values, "virtual_hosts": hosts, "mpm": mpm})


@pytest.mark.parametrize("block", blocks(REPO / "docs/applications.md"), ids="-".join)
def test_what_applications_need_is_right(block: dict[str, Any]) -> None:
    block = block["all"]["vars"] if "all" in block else block
    cluster = {name: value for name, value in block.items() if name.startswith("ha_web_")}
    groups = {"database": ["store1"]} if "ha_web_database_vip" in cluster else {}
    assert not report_of(short(storage={"store1": "192.0.2.31"}, groups=groups, **cluster))
    own = block.get("ha_web_applications")
    virtual = derived.virtual_hosts(block.get("apache_virtual_hosts", []), applications.read(Problems(), own))
    served = [{**one, "tls": TLS} if "tls" in one else one for one in block.get("nginx_sites", [])]
    hosts = {"virtual_hosts": virtual, "allow_override": "None", "document_root": "/srv"}
    assert not apache_errors({**hosts, "modules": [], "trusted_proxies": [], "status_port": 0, "mpm": {}})
    assert not nginx_errors({"sites": derived.sites(served, applications.read(Problems(), own))}, HOSTS)
    assert not php_errors(
        {"pools": [{"name": "www"}], "extensions": block.get("php_extensions", []), "settings": {}, "sessions": {}}
    )


@pytest.mark.parametrize(
    "sessions",
    [one for one in shown("php", "php_sessions") if "{{" not in one["store"]],
    ids=lambda sessions: sessions["store"],
)
def test_what_is_shown_of_php_is_right(sessions: dict[str, Any]) -> None:
    [declared] = shown("php", "php_pools")
    assert not php_errors({"pools": declared, "sessions": sessions, "settings": {}, "extensions": []})


def test_what_is_shown_of_the_firewall_is_right() -> None:
    names = ("ssh_ports", "ssh_from", "allow", "raw")
    assert not firewall_errors({name: shown("firewall", f"firewall_{name}")[0] for name in names})


def test_what_is_shown_of_eaccelerator_is_right() -> None:
    values = {
        "provider": "auto",
        "settings": shown("eaccelerator", "eaccelerator_settings")[0],
        "control_users": shown("eaccelerator", "eaccelerator_control_users")[0],
        "control_secret": shown("eaccelerator", "eaccelerator_control_secret")[0],
        "port": shown("eaccelerator", "ha_web_eaccelerator_port")[0],
        "php": {
            "pools": shown("php", "php_pools")[0],
            "sessions": {"store": "files"},
            "settings": {},
            "extensions": [],
        },
    }
    assert not eaccelerator_errors(values, "8.2")


def test_what_is_shown_of_the_monitor_is_right() -> None:
    [users], [names] = shown("monitor", "monitor_users"), shown("monitor", "monitor_names")
    assert not monitor_errors({"users": users, "names": names, "retention": "15d", "retention_size": "1GB"})
