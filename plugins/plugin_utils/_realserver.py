# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role realserver: the units for a host's VIPs, NAT routes and tunnels."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ._role import Role

Values = Mapping[str, Any]

# By number: not every machine has names for them (/etc/protocols).
_PROTOCOLS = {"": 0, "tcp": 6, "udp": 17, "sctp": 132}
# Of IP and TCP.
_HEADERS = {"ipv4": 40, "ipv6": 60}


def configure(role: Role) -> dict[str, Any]:
    """A host that has left the topology has no configuration."""
    return {"errors": "", **(network(role.node, role.topology, role["table"]) if role.node else {})}


def network(node: Values, topology: Values, table: int | str) -> dict[str, Any]:
    """Return a node's units and tunnel devices, the directors' addresses, and the bytes of headers by family."""
    instances = [
        {"kind": kind, "instance": instance, "unit": f"ha-web-{kind}@{instance}.service"}
        for kind, instance in _instances(node, topology, int(table))
    ]
    ends, nodes = node["tunnel_ends"], topology["nodes"]
    return {
        "instances": instances,
        "kinds": sorted({one["kind"] for one in instances}),
        "units": [*(f"ha-web-vip@{vip}.service" for vip in node["local_vips"]), *(one["unit"] for one in instances)],
        "devices": sorted(set(map(_device, ends))),
        "directors": [address for one in topology["directors"] for address in nodes[one["name"]]["addresses"]],
        "headers": {
            family: size + max((end["overhead"] for end in ends if end["inner"] == family), default=0)
            for family, size in _HEADERS.items()
        },
    }


def _instances(node: Values, topology: Values, table: int) -> Iterator[tuple[str, str]]:
    """Yield the kind and the instance name of each NAT and tunnel unit."""
    # Of the whole cluster, so that a gateway keeps its table.
    gateways = list(dict.fromkeys(one["nat_gateway"] for one in topology["virtual_services"] if one["nat_gateway"]))
    for reply in node["nat_replies"]:
        number = table + 1 + gateways.index(reply["gateway"])
        yield "nat", f"{number}_{reply['address']}_{_PROTOCOLS[reply['protocol']]}_{reply['port']}_{reply['gateway']}"
    for end in node["tunnel_ends"]:
        yield from (("tunnel", f"{_device(end)}_{vip}_{end['port']}") for vip in end["vips"])


def _device(end: Values) -> str:
    """Return the device that decapsulates the tunnel's packets."""
    if end["type"] == "gre":
        return "gre0" if end["outer"] == "ipv4" else "ip6gre0"
    if end["outer"] == "ipv6":
        return "ip6tnl0"
    return "tunl0" if end["inner"] == "ipv4" else "sit0"
