# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the role overlay makes of the hosts' answers."""

import re

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._nginx import role as nginx
from ansible_collections.lvs.ha_web.plugins.plugin_utils._overlay import host, links
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.role_variables import role
from unit.support.topology_inventories import FLOATING, RENTED, rented

PUBLIC = RENTED["host1"]
BARE = {
    **{"settings": {}, "deployed_without": False, "serving": False, "links": {}, "udp_ports": [68], "ssh_ports": [22]},
    **{"addresses": {"127.0.0.1": "lo", PUBLIC: "eth0"}, "default_source": PUBLIC, "routes": ["10.0.0.0/8"]},
}
BEHIND_NAT = {"addresses": {"172.31.5.1": "ens5"}, "default_source": "172.31.5.1"}
DROPLET = {"addresses": {PUBLIC: "eth0", "10.19.0.5": "eth0", "10.114.0.2": "eth1"}}


def overlay(provider="hetzner", **own):
    return build(rented(ha_web_floating_address={**FLOATING, "provider": provider}, hosts={"host1": own})).as_dict()[
        "overlay"
    ]


@pytest.mark.parametrize(
    ("made", "state", "expected"),
    [
        (overlay(), {}, [PUBLIC, FLOATING["address"]]),
        (overlay(ha_web_anchor_address="172.31.5.2"), BEHIND_NAT, ["172.31.5.1", "172.31.5.2"]),
        (overlay("digitalocean", ha_web_address="10.114.0.2"), DROPLET, ["10.114.0.2", PUBLIC, "10.19.0.5"]),
    ],
)
def test_addresses_at_which_visitors_arrive(made, state, expected):
    found = host.arrivals(made["hosts"]["host1"], made, BARE | state, floats=True)
    assert [one["address"] for one in found] == expected
    assert len({one["mark"] for one in found}) == len(expected)
    assert list(host.problems("host1", made, BARE | state, [80])) == []


REFUSED = {
    "cannot change its network": {"deployed_without": True},
    "{network: 172.29.0.0/19}": {"settings": {"network": "172.29.0.0/19"}},
    "ha_web_overlay_number: 77": {"settings": {"number": "77", "address": "10.213.0.77"}},
    "has a route to 10.213.4.0/24": {"routes": ["10.213.4.0/24"]},
    "{port: 51821}": {"udp_ports": [51820]},
    "has SSH at port 443": {"ssh_ports": [22, 443]},
    "has no anchor address": {"addresses": BARE["addresses"]},
}


@pytest.mark.parametrize("words", REFUSED)
def test_refused_host(words):
    [problem] = host.problems("host1", overlay("digitalocean"), BARE | DROPLET | REFUSED[words], [80, 443])
    assert words in " ".join(problem)


def pair(size=1440, round_trip_ms=1, **state):
    link = {"size": size, "round_trip_ms": round_trip_ms}
    return {name: {**BARE, "links": {peer: link}, **state} for name, peer in ("ab", "ba")}


@pytest.mark.parametrize(
    ("size", "whole", "expected"), [(1440, True, 1390), (1440, False, 1326), (0, True, 1326), (1216, False, 1166)]
)
def test_mtu_grows_only_when_all_links_are_known(size, whole, expected):
    assert links.mtu(pair(size, settings={"mtu": "1326"}), whole=whole) == expected


@pytest.mark.parametrize(
    ("link", "words"), [((1440, 25), "too far apart"), ((0, None), "Open UDP port 51820"), ((0, 1), "MTU of 1280")]
)
def test_bad_link_stops_only_new_hosts(link, words):
    new, old = (links.verdict(pair(*link, serving=serving), 51820, 5) for serving in (False, True))
    assert (new["errors"].count(words), new["warnings"], old["errors"], old["warnings"].count(words)) == (1, "", "", 1)


def test_nginx_reaches_the_hosts_of_a_pool_within_the_overlay():
    hostvars = {name: {"ansible_host": address} for name, address in {**RENTED, "backend": "192.0.2.77"}.items()}
    variables = {
        "inventory_hostname": "host1",
        "hostvars": hostvars,
        "ha_web_topology": build(rented()).as_dict(),
        "nginx_pools": [{"name": "api", "servers": ["host2:8080", "backend:8080"]}],
    }
    text = "\n".join(nginx.configure(role("nginx", **variables))["lines"])
    assert re.findall(r"server (\S+):8080", text.partition("upstream api")[2])[:2] == ["10.213.9.216", "192.0.2.77"]
