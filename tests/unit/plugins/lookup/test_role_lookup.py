# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The one call for a role, by the example of nginx and Apache."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.lvs.ha_web.plugins.lookup.role import LookupModule
from ansible_collections.lvs.ha_web.plugins.plugin_utils._role import UnavailableError
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.topology_inventories import VIP, long, service


def call(role: str, variables: dict[str, Any], **answers: Any) -> Any:
    templar = Templar(DataLoader(), {"inventory_hostname": "web1", **variables})
    return LookupModule(templar=templar).run([role], **answers)[0]


def test_variables_are_templated() -> None:
    found = call("nginx", {"nginx_client_max_body_size": trust_as_template("{{ size }}m"), "size": 3})
    assert not found["errors"]
    assert "        client_max_body_size 3m;" in found["lines"]


def test_errors_are_returned_and_not_raised() -> None:
    assert "nginx_cache_size: " in call("nginx", {"nginx_cache_size": "much"})["errors"]


def test_variable_that_needs_facts_is_named() -> None:
    with pytest.raises(UnavailableError, match="nginx_cache_size"):
        call("nginx", {"nginx_cache_size": trust_as_template("{{ ansible_facts.memtotal_mb }}m")})


@pytest.mark.parametrize("hosts", ["site", [None], [{"access": "/a", "aliases": []}], [{"access": [{}]}]])
def test_nginx_leaves_wrong_virtual_hosts_to_the_role_apache(hosts: Any) -> None:
    assert not call("nginx", {"apache_virtual_hosts": hosts})["errors"]


@pytest.mark.parametrize("in_transition", [True, False])
def test_nginx_keeps_the_old_port_only_until_the_directors_have_changed(in_transition: bool) -> None:
    server = {"name": "web1", "address": "192.0.2.21", "port": 8001}
    topology = build(long(service(name="web", ports=[80], check="http", forwarding="nat", real_servers=[server])))
    destinations = [{"address": server["address"], "port": 8000}]
    table = {"services": [{"address": VIP, "port": 80, "protocol": "tcp", "destinations": destinations}]}
    first, *others = topology.groups["directors"]
    hostvars = {first: {"ha_web_balanced": table}, **{name: {} for name in others}}
    found = call("nginx", {"ha_web_topology": topology.as_dict(), "hostvars": hostvars}, in_transition=in_transition)
    listened = {line.split()[1] for line in found["servers"][0]["lines"] if line.startswith("listen ")}
    assert listened == ({"8000", "8001"} if in_transition else {"8001"})
    assert found["transition_pending"] is in_transition
