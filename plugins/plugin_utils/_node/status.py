# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What ha-web status and ha-web logs know of the cluster, and who may ask a node for its report."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ...module_utils._application.model import Application
from .._exporter import director
from .._monitor import configuration
from .._topology.model import Opening, endpoint, family

# The monitor misses their metrics instead.
_MORE_UNITS = ("ha-web-storage", "ha-web-monitor", "ha-web-monitor-front")


def _source(node: Mapping[str, Any], version: str) -> str:
    return next((one for one in (node["management_address"], *node["addresses"]) if family(one) == version), "")


def openings(topology: Mapping[str, Any], host: str) -> list[Opening]:
    """Not among those of the topology, whose size would grow with the square of its hosts."""
    nodes, port = topology.get("nodes", {}), topology.get("status_port")
    if not port or not nodes.get(host, {}).get("tiers"):
        return []
    address = nodes[host]["management_address"]
    sources = sorted({_source(one, family(address)) for one in nodes.values() if one["tiers"]} - {""})
    return [Opening("status", ["ha_web_status_port"], family(address), "tcp", [str(port)], sources, [address])]


def settings(topology: Mapping[str, Any], host: str, applications: Sequence[Application]) -> dict[str, Any]:
    """Everybody on the node can read it."""
    node = topology["nodes"][host]
    cluster = configuration(
        topology, topology["groups"], host, {"users": [], "names": [], "preempt": True, "version": ""}
    )
    tiers = [{**one, "units": [*one["units"], *_MORE_UNITS], "exporters": []} for one in cluster["tiers"]]
    return {
        "host": host,
        "roles": node["roles"],
        "units": sorted({unit for one in tiers if one["name"] in node["tiers"] for unit in one["units"]}),
        "port": topology["status_port"],
        "listen": endpoint(node["management_address"], topology["status_port"]),
        "allowed": [source for one in openings(topology, host) for source in one.sources],
        "sources": {version: _source(node, version) for version in ("ipv4", "ipv6")},
        "cluster": {**cluster, "tiers": tiers, "prometheus": ""},
        "vips": {
            vip.partition("/")[0]: list(one["members"]) for one in topology["virtual_routers"] for vip in one["vips"]
        },
        "director": director(topology, host) if "directors" in node["tiers"] else None,
        "backups": topology["backup"]["declared"],
        "applications": {
            one.name: {
                "server_names": one.server_names,
                "local": one.local_root,
                "log_folders": [path for path in one.local if path.endswith(("log", "logs"))],
                "written": {
                    "local": [
                        *(f"{one.local_root}/{path}" for path in one.local),
                        *(f"{one.home}/releases/*/{path}" for path in one.writable),
                    ],
                    "shared": [f"{one.current}/{path}" for path in one.shared],
                },
            }
            for one in applications
        },
    }


def updates(topology: Mapping[str, Any], host: str, preempt: bool, lists_valid_s: int) -> dict[str, Any]:
    """A broken package should show on a host that has a stand-in, and is not the preferred master."""
    nodes = {name: one for name, one in topology["nodes"].items() if one["tiers"]}
    routers = [one for one in topology["virtual_routers"] if not one["own_hosts"]]

    def rank(name: str) -> tuple[bool, int]:
        return name in topology["single_points"], max((one["priorities"].get(name, 0) for one in routers), default=0)

    version = family(topology["nodes"][host]["management_address"])
    return {
        "window": topology["update_window"],
        "order": sorted(reversed(nodes), key=rank),
        "senders": {name: _source(one, version) for name, one in nodes.items()},
        "preempts": any(preempt if one["preempt"] is None else one["preempt"] for one in routers),
        "steady_s": max([15, *(one["ejection_content_s"] for one in topology["virtual_services"])]),
        "lists_valid_s": lists_valid_s,
    }
