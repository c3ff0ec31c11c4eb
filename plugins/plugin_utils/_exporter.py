# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role exporter: which exporters a node runs, and who may scrape them."""

from __future__ import annotations

import ipaddress
import json
import posixpath
import re
from collections.abc import Iterable, Mapping
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ..module_utils import _quarantine
from ..module_utils._galera.layout import FIGURES
from ..module_utils._glusterfs.layout import RUN
from ..module_utils._metrics import TEXTFILES
from ..module_utils._problems import report
from ..module_utils._users import WEB_USER
from ._fields import Problems, quote
from ._role import Role
from ._topology.declared.fields import names
from ._topology.model import endpoint
from ._topology.tiers import INVENTORY_GROUPS, TIERS, exporters

# The monitor requests these, and a request for a disabled collector returns nothing at all.
_REQUIRED = ("filesystem", "loadavg", "netdev", "textfile", "time")
# Where the watchers of tiers write.
_WATCHED = {"database": posixpath.dirname(FIGURES), "replicated_storage": RUN, "quarantine": _quarantine.RUN}
_PROMETHEUS = 9090
# A file system whose server is gone would block the scrape.
_NO_FILE_SYSTEMS = (
    "^(autofs|binfmt_misc|bpf|ceph|cgroup2?|configfs|debugfs|devpts|devtmpfs|fuse.*|hugetlbfs|iso9660|mqueue|nfs4?|nfsd"
    "|nsfs|overlay|proc|pstore|rpc_pipefs|securityfs|selinuxfs|squashfs|sysfs|tmpfs|tracefs)$"
)


def configure(role: Role, apache_exporter: str | None = None) -> dict[str, Any]:
    """Return the errors and, given the host's version of Apache's exporter, what its exporters need."""
    problems, node = Problems(), role.node
    if apache_exporter is not None and not node:
        problems.add(role.host, "is not a node of the cluster.", f"Add it to one of {names(INVENTORY_GROUPS)}.")
    if (secret := role["peer_secret"]) and not re.fullmatch("[0-9a-f]{32,}", str(secret)):
        remedy = "Generate one with openssl rand -hex 32, or leave it to the role monitor."
        problems.add("exporter_peer_secret", "is not 32 or more hexadecimal digits.", remedy)
    clients = [one for written in role["clients"] if (one := _network(problems, written))]
    if problems.found:
        return {"errors": report(problems.found, "the settings of the exporters", "nothing was changed")}
    if apache_exporter is None:
        return {"errors": ""}
    sources = (source for one in node["openings"] if one["purpose"] == "monitor" for source in one["sources"])
    scrapers = sorted({*sources, node["management_address"], *clients})
    daemons = _arguments(role, node, apache_exporter)
    return {
        "errors": "",
        "daemons": [{"unit": f"prometheus-{name}-exporter", "arguments": words} for name, words in daemons.items()],
        "ports": exporters(node["tiers"]),
        "units": list(dict.fromkeys(unit for tier in node["tiers"] for unit in TIERS[tier].units)),
        "links": _links(role),
        "director": json.dumps(director(role.topology, role.host), indent=1) if "directors" in node["tiers"] else "",
        "scrapers": scrapers,
        "filter": _filter(role, scrapers),
    }


def _network(problems: Problems, written: Any) -> str:
    try:
        return str(ipaddress.ip_network(str(written).strip(), strict=False))
    except ValueError:
        problems.add("exporter_clients", f"{quote(written)} is no address or network.", "Write [192.0.2.0/24].")
        return ""


def _filter(role: Role, scrapers: Iterable[str]) -> dict[str, Any]:
    """Return who may not ask for metrics: local users, and strangers where no firewall decides on those."""

    def by_family(addresses: Iterable[str]) -> dict[str, list[str]]:
        networks = [ipaddress.ip_network(one) for one in addresses]
        return {
            name: [str(one) for one in ipaddress.collapse_addresses(x for x in networks if x.version == version)]  # type: ignore[type-var]
            for name, version in (("ip", 4), ("ip6", 6))
        }

    pools = role.other("php")["pools"] if "web" in role.node["tiers"] else []
    # Those with a number of their own may have it among the system's.
    of_pools = {one["user"] for one in pools if one.get("user")} | {
        x.user for x in role.applications if 0 < x.uid < 1000
    }
    return {
        "ports": sorted(exporters(list(TIERS)).values()),
        "strangers": not boolean(role.variable("ha_web_firewall", bool(role.topology["overlay"]["network"])), False),
        "clients": by_family(scrapers),
        "listens": by_family([role.node["management_address"]]),
        "nodes": by_family(one["management_address"] for one in role.topology["nodes"].values()),
        "users": [*(f'"{name}"' for name in sorted({WEB_USER, *of_pools})), "1000-4294967294"],
        "prometheus": _PROMETHEUS if role.host in role.topology["monitor"]["hosts"] else 0,
    }


def director(topology: Mapping[str, Any], host: str) -> dict[str, Any]:
    """Return what the readers of keepalived's state and of the IPVS table know."""

    def part(whole: Mapping[str, Any], *keys: str) -> dict[str, Any]:
        return {key: whole[key] for key in keys}

    return {
        "address": topology["nodes"][host]["address"],
        "fifos": {"vrrp": "/run/ha-web/vrrp.fifo", "checkers": "/run/ha-web/lvs.fifo"},
        "textfile": f"{TEXTFILES}/ha_web_keepalived.prom",
        "textfile_ipvs": f"{TEXTFILES}/ha_web_ipvs.prom",
        "events": "/var/lib/ha-web-exporter/events.jsonl",
        "state": "/var/lib/ha-web-exporter/notify.json",
        "standby_file": topology["standby_file"],
        "routers": {
            router["name"]: [
                {"address": vip["address"].partition("/")[0], "interface": vip["interface"] or member["interface"]}
                for vip in router["addresses"]
            ]
            for router in topology["virtual_routers"]
            if (member := router["members"].get(host))
        },
        "services": [
            {
                **part(one, "name", "family", "address", "port", "protocol", "fwmark", "endpoints", "forwarding"),
                "sorry_server": one["sorry_server"] and part(one["sorry_server"], "name", "address"),
                "servers": [part(server, "name", "address", "port", "track_file") for server in one["real_servers"]],
            }
            for one in topology["virtual_services"]
        ],
    }


def _links(role: Role) -> list[dict[str, str]]:
    """Return the links to the folders with textfiles, where a host has more than one.

    A watcher's file comes and goes with its daemon, and a link to the file itself would be an error in each scrape.
    """
    watched = {tier: folder for tier, folder in _WATCHED.items() if tier in (*role.node["tiers"], *role.node["roles"])}
    folders = {"node": role.variable("__exporter_textfiles"), **watched} if watched else {}
    return [{"path": f"{role.variable('__exporter_links')}/{name}", "src": src} for name, src in folders.items()]


def _arguments(role: Role, node: Mapping[str, Any], apache_exporter: str) -> dict[str, list[str]]:
    """Return the arguments of the exporters that this role installs. Any other is installed by its tier's role."""
    listen = {name: endpoint(node["management_address"], port) for name, port in exporters(node["tiers"]).items()}
    collectors = dict.fromkeys([*role["collectors"], *_REQUIRED, *["ipvs"] * ("directors" in node["tiers"])])
    # The collector reads all folders that match a pattern.
    textfiles = f"{role.variable('__exporter_links')}/*" if _links(role) else role.variable("__exporter_textfiles")
    daemons = {
        "node": [
            f"--web.listen-address={listen['node']}",
            "--web.disable-exporter-metrics",
            f"--collector.textfile.directory={textfiles}",
            f"--collector.filesystem.fs-types-exclude={_NO_FILE_SYSTEMS}",
            "--collector.disable-defaults",
            *(f"--collector.{name}" for name in collectors),
        ]
    }
    # They read the status pages of the roles nginx and apache, unless those are switched off.
    if "nginx" in listen and (status := role.other("nginx")["status_listen"]):
        uri = f"{status}:/status" if status.startswith("unix:") else f"http://{status}/status"
        daemons["nginx"] = [f"--web.listen-address={listen['nginx']}", f"--nginx.scrape-uri={uri}"]
    if "apache" in listen and (port := int(role.other("apache")["status_port"])):
        option = "--telemetry.address" if apache_exporter.startswith("0.") else "--web.listen-address"
        daemons["apache"] = [f"{option}={listen['apache']}", f"--scrape_uri=http://127.0.0.1:{port}/server-status?auto"]
    return daemons
