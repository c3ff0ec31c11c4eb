# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Web servers change before the directors do: what holds between the old inventory and the new one."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._deployed_servers import deployed
from ansible_collections.lvs.ha_web.plugins.plugin_utils._nginx.transition import (
    ports_in_transition,
    sites_in_transition,
)
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.keepalived_conf import render
from unit.support.topology_inventories import VIP, long, service

ONE, TWO = ({"name": f"s{number}", "address": f"192.0.2.2{number}"} for number in (1, 2))


def topology(**keys):
    return build(long(service(**{"name": "web", "ports": [80], "check": "http", "real_servers": [ONE, TWO], **keys})))


@pytest.mark.parametrize(
    ("before", "after", "known"),
    [
        ({}, {}, [(80, 80, "web/s2")]),
        ({}, {"ports": [80, 8000]}, [(80, 80, "web/s2")]),
        ({"ports": [80, 8000]}, {"ports": [8000]}, [(8000, 8000, "web/s2")]),
        ({}, {"name": "www"}, [(80, 80, "web/s2")]),
        ({}, {"real_servers": [ONE]}, [(80, 80, "web/s2")]),
        ({"real_servers": [ONE]}, {}, []),
        ({"real_servers": [ONE, {**TWO, "name": "old"}]}, {}, [(80, 80, "web/old")]),
        ({}, {"check": "https"}, []),
        ({"check": "https"}, {"check": "https", "real_servers": [ONE]}, []),
        ({}, {"check": "tcp"}, [(80, 80, "web/s2")]),
        ({"check": "tcp"}, {"check": "ping", "protocol": "sctp"}, []),
    ],
)
def test_server_as_the_director_has_it(before, after, known):
    found = deployed(topology(**after).as_dict()["virtual_services"], "s2", render(topology(**before)))
    assert [(one["port"], its["port"], its["track_file"].split("servers/")[1]) for one, its in found] == known


def at(port):
    return {"forwarding": "nat", "real_servers": [{**TWO, "port": port}]}


@pytest.mark.parametrize(
    ("sent", "declared", "heard", "awaited", "former"),
    [
        ({}, {}, [80], [], []),
        ({}, {}, [80, 443], [443], []),
        ({"port": 8000}, at(8001), [8001], [], [(8000, 8001)]),
        ({}, at(8000), [8000], [], [(80, 8000)]),
        ({"port": 8000}, {}, [80], [], [(8000, 80)]),
        ({}, {"real_servers": [ONE]}, [], [], [(80, 80)]),
        ({}, {"real_servers": [ONE], "check": "https"}, [], [], []),
        ({"port": 2525}, {**at(2525), "check": "smtp"}, [], [], []),
    ],
)
def test_ports(sent, declared, heard, awaited, former):
    table = [{"address": VIP, "port": 80, "protocol": "tcp", "destinations": [{"address": TWO["address"], **sent}]}]
    node = {"addresses": [TWO["address"]], "listeners": [{"port": port} for port in heard]}
    services = topology(**declared).as_dict()["virtual_services"]
    former = [{"port": old, "successor": new} for old, new in former]
    assert ports_in_transition(table, services, node) == {"awaited": awaited, "former": former}
    assert ports_in_transition([], services, node) == {"awaited": [], "former": []}


def test_former_port_is_served_as_its_successor():
    tls = {"certificate": "/a.crt", "key": "/a.key"}
    sites = [{"name": "a", "ports": ["8000"], "tls": tls}, {"name": "b", "ports": [81]}, {"name": "c"}, "wrong"]
    former = [{"port": 80, "successor": 8000}, {"port": 8443, "successor": 443}]
    changed = {"name": "a", "ports": [8000, 80], "tls": {**tls, "ports": [443, 8443]}}
    assert sites_in_transition(sites, {"awaited": [], "former": former}) == [changed, *sites[1:]]


def test_only_redirects_to_a_port_that_is_awaited_wait():
    tls = {"certificate": "/a.crt", "key": "/a.key"}
    sites = [
        {"name": "new", "tls": {**tls, "ports": [8443]}},
        {"name": "old", "tls": tls},
        {"name": "moved", "tls": {**tls, "ports": [8443]}, "redirect": "https://example.org"},
        {"name": "plain"},
    ]
    changed = sites_in_transition(sites, {"awaited": [8443], "former": []})
    assert [site.get("redirect") for site in changed] == [False, None, "https://example.org", None]
