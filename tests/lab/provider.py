# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A provider of rented hosts: python -m lab.provider INVENTORY

Each node has a link of its own to the node ``router``, and one address of /32. The router drops foreign source
addresses, and packets above 1450 bytes without a word. host3 is behind a 1:1 NAT.
"""

from __future__ import annotations

import json
import shlex
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from .authority import ROOTS, Authority
from .cluster import Cluster
from .engine import image, namespace
from .in_nodes import provider_api
from .in_nodes.people import SITE
from .report import wait_for
from .settings import GUEST_ADDRESS, NETNS, RELEASES, TAP_ADDRESS

ROUTER, GATEWAY, FLOATING, MTU = "router", "172.31.1.1", "203.0.113.100", 1450
PUBLIC = {
    "host1": "203.0.113.11",
    "host2": "198.51.100.12",
    "host3": "192.0.2.13",
    "host4": "198.51.100.14",
    "host5": "198.51.100.15",
}
OWN = {**PUBLIC, "host3": "172.31.5.13", "client": "10.91.9.50"}
HOSTS = ["host1", "host2", "host3"]
ENTRANCES = [FLOATING, *(PUBLIC[host] for host in HOSTS)]
STATUS = "curl --silent --insecure --max-time 20 --output /dev/null --write-out %{http_code}"
# A server of the same project.
STRANGER = "192.0.2.99"
API = f"http://{GATEWAY}:{provider_api.PORT}"

_UNIT = """[Unit]
Before=network.target network-online.target
[Service]
Type=oneshot
ExecStart=/bin/sh -e /etc/lab-network
[Install]
WantedBy=multi-user.target
"""
_NAT = f"""
table ip provider {{
    chain in {{ type nat hook prerouting priority -100; ip daddr {PUBLIC["host3"]} dnat to {OWN["host3"]}; }}
    chain out {{
        type nat hook postrouting priority 100
        ip daddr {TAP_ADDRESS} masquerade
        ip saddr {OWN["host3"]} snat to {PUBLIC["host3"]}
    }}
    # SSH would stall, and so would the hosts' own connections: to backups, mail and CA.
    chain clamp {{
        type filter hook forward priority 0
        tcp sport {{ 22, 587, 14000 }} tcp flags syn tcp option maxseg size set {MTU - 40}
        tcp dport 22 tcp flags syn tcp option maxseg size set {MTU - 40}
    }}
    chain cut {{ type filter hook forward priority 0; }}
    set paused {{ type ifname; flags timeout; }}
    chain from_paused {{ type filter hook prerouting priority 0; iifname @paused drop; }}
    chain to_paused {{ type filter hook postrouting priority 0; oifname @paused drop; }}
}}"""


def _link(node: str) -> int:
    return 9 if node == "client" else int(node[-1])


def ipv6(node: str) -> str:
    return f"2001:db8:{_link(node)}::2"


def visit(cluster: Cluster, address: str, path: str = "/visitor.php", times: int = 1, node: str = "") -> list[str]:
    """Return the answers to requests by HTTPS, each on a new connection."""
    options = "--http1.1 --max-time 60 " + ("--insecure" if node else f"--cacert {ROOTS}")
    ask = f"curl -sS --fail {options} --resolve {SITE}:443:{address} -H 'Connection: close' --write-out '\\n'"
    return cluster.run(node or cluster.client, f"{ask} --fail-early" + f" 'https://{SITE}{path}'" * times).splitlines()


def answers(cluster: Cluster, address: str) -> set[str]:
    """Return one of each server."""
    seen: set[str] = set()

    def complete() -> bool:
        seen.update(visit(cluster, address, times=6))
        return len(seen) >= len(cluster.web)

    wait_for("an answer of each server", complete, 30)
    return seen


class Provider:
    """The router's interfaces have the names of their nodes."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster

    def run(self, script: str) -> str:
        return self._cluster.run(ROUTER, f"set -e\n{script}")

    def build(self) -> None:
        nodes = [one for one in self._cluster.nodes if one != ROUTER]
        self.run(f"""sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.ipv4.conf.all.rp_filter=1
            ip address replace {GATEWAY}/32 dev lo
            nft {shlex.quote(_NAT)}""")
        for node in nodes:
            self._connect(node)
        cases = " ".join(f"{PUBLIC[x]}) ip route replace $1 via {OWN[x]} dev {x} onlink;;" for x in PUBLIC)
        route = f"#!/bin/sh\ncase $2 in {cases} *) ip route replace blackhole $1;; esac"
        self.run(f"""ip route replace {TAP_ADDRESS} via 10.91.9.1
            echo {shlex.quote(route)} >/root/route; chmod +x /root/route; /root/route {FLOATING}""")
        servers = " ".join([*PUBLIC.values(), STRANGER])
        self.run(f"""printf %s {shlex.quote(Path(provider_api.__file__).read_text(encoding="utf-8"))} >/root/api.py
            systemd-run --unit=api --nice=-10 python3 /root/api.py {GATEWAY} {FLOATING} {servers}
            curl --silent --retry 30 --retry-delay 1 --retry-connrefused {API}/lab""")

    def _connect(self, node: str) -> None:
        mtu = 1500 if node == "client" else MTU
        # Docker gives a node another MAC address at each start.
        card = f"02:00:00:00:00:0{_link(node)}"
        self.run(f"""set -- $(ip -oneline address show to 10.91.{_link(node)}.2)
            ip link set $2 down; ip link set $2 name {node} mtu {mtu} up
            sysctl -qw net.ipv4.conf.{node}.rp_filter=1 net.ipv6.conf.{node}.disable_ipv6=0
            ip address replace 2001:db8:{_link(node)}::1/64 dev {node} nodad
            ip route replace {OWN[node]} dev {node}""")
        # Without gso_max_segs large packets would pass in batches, which no link measures.
        network = f"""ip -4 address flush dev eth0
            ip link set eth0 address {card} gso_max_segs 1
            sysctl -qw net.ipv6.conf.eth0.disable_ipv6=0
            ip address add {OWN[node]}/32 dev eth0
            ip address replace {ipv6(node)}/64 dev eth0 nodad
            ip route replace default via {GATEWAY} dev eth0 onlink
            ip route replace default via 2001:db8:{_link(node)}::1"""
        self._cluster.run(
            node,
            f"echo '{network}' >/etc/lab-network && echo '{_UNIT}' >/etc/systemd/system/lab-network.service"
            " && systemctl enable --now lab-network",
        )

    @contextmanager
    def reached_from_the_lab(self) -> Iterator[None]:
        """Let the namespace of the embedded engine reach the public addresses, as a controller on the internet does."""

        def routes(verb: str) -> None:
            for address in (*ENTRANCES, OWN["client"]):
                route = ["ip", "route", verb, address, "via"]
                subprocess.run([*namespace.inside(NETNS), *route, GUEST_ADDRESS], check=True)
                self._cluster.engine.client().containers.run(
                    image.name(RELEASES[0], "stack"),
                    [*route, "10.91.9.2"],
                    network_mode="host",
                    cap_add=["NET_ADMIN"],
                    remove=True,
                )

        routes("replace")
        try:
            yield
        finally:
            routes("delete")

    def api(self, **values: object) -> dict[str, Any]:
        """Set parts of the API's state, and return all of it."""
        return dict(json.loads(self.run(f"curl --silent --fail --data '{json.dumps(values)}' {API}/lab")))

    def holder(self) -> str:
        address = self.api()["holder"]
        return str(next((name for name, one in PUBLIC.items() if one == address), address))

    def wait_for_holder(self, *hosts: str) -> None:
        wait_for(f"the floating address on {' or '.join(hosts)}", lambda: self.holder() in hosts, 90, 1)

    @contextmanager
    def failing(self, fault: str | int) -> Iterator[None]:
        self.api(fault=fault)
        try:
            yield
        finally:
            self.api(fault="")

    @contextmanager
    def cut(self, host: str, *others: str) -> Iterator[float]:
        """Drop what passes between a host and these; it still reaches the API. Yield when that began."""
        pairs = ", ".join(f'"{host}" . "{one}", "{one}" . "{host}"' for one in others)
        try:
            yield self._cluster.command_at(ROUTER, f"nft 'add rule provider cut iifname . oifname {{ {pairs} }} drop'")
        finally:
            self.run("nft flush chain provider cut")

    def pause(self, host: str, seconds: float) -> float:
        """Drop a host's packets, and return when that began. The kernel ends it on time, however busy the lab is."""
        element = f'"{host}" timeout {seconds * 1000:.0f}ms'
        return self._cluster.command_at(ROUTER, f"nft 'add element provider paused {{ {element} }}'")


def prepare(cluster: Cluster) -> None:
    Provider(cluster).build()
    Authority(cluster, 0, 90 * 86400).introduce(one for one in cluster.nodes if one in PUBLIC)


if __name__ == "__main__":
    prepare(Cluster(Path(sys.argv[1])))
