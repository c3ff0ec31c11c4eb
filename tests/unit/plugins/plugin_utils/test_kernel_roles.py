# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The configuration that the roles ipvsadm, realserver and firewall compute for a host."""

from __future__ import annotations

import pytest
from ansible.template import Templar
from ansible_collections.lvs.ha_web.plugins.plugin_utils import _firewall, _ipvsadm, _realserver
from ansible_collections.lvs.ha_web.plugins.plugin_utils._role import Role, role_file
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.topology_inventories import VIP, long, service, short

SHORT = build(short()).as_dict()
NAT = build(long(service(forwarding="nat"), ha_web_nat_gateway="192.0.2.1")).as_dict()
TUNNEL = build(long(service(forwarding="tun"))).as_dict()


def role(name, host, topology, **variables):
    files = {**role_file(name, "defaults/main"), **role_file(name, "vars/main")}
    return Role(name, Templar(None, {**files, "inventory_hostname": host, "ha_web_topology": topology, **variables}))


def test_modules_of_the_kernel():
    services = [{}, {"scheduler": "wlc"}, {"scheduler": "rr", "persistence_engine": "sip"}]
    assert _ipvsadm.kernel_modules(services) == ["ip_vs", "ip_vs_wlc", "ip_vs_rr", "ip_vs_pe_sip"]


@pytest.mark.parametrize(
    ("topology", "manage", "forwards", "nat"),
    [(SHORT, "no", False, False), ({}, "yes", True, False), (NAT, False, True, True)],
)
def test_only_nat_makes_a_director_a_router(topology, manage, forwards, nat):
    found = _ipvsadm.configure(role("ipvsadm", "lvs1", topology, ipvsadm_manage=manage))
    assert found["forwarding"] == ({"net.ipv4.ip_forward": 1} if forwards else {})
    assert (found["errors"], found["ipv4_nat"]) == ("", nat)


def test_static_services_are_checked_only_if_managed():
    def errors(manage):
        return _ipvsadm.configure(role("ipvsadm", "lvs1", {}, ipvsadm_manage=manage, ipvsadm_services=[7]))["errors"]

    assert errors(True) and not errors(False)


def test_sysctls_of_a_vlan():
    arp = role("realserver", "web1", SHORT, realserver_interface="bond0.7").variable("__realserver_arp")
    assert arp["net.ipv4.conf.bond0/7.arp_ignore"] == 1
    redirects = role("ipvsadm", "lvs1", NAT, __ipvsadm_interface="bond0.7").variable("__ipvsadm_no_redirects")
    assert redirects == {"net.ipv4.conf.all.send_redirects": 0, "net.ipv4.conf.bond0/7.send_redirects": 0}


@pytest.mark.parametrize(
    ("topology", "unit", "headers"),
    [
        (SHORT, f"vip@{VIP}", 40),
        (NAT, "nat@1101_192.0.2.21_6_443_192.0.2.1", 40),
        (TUNNEL, f"tunnel@tunl0_{VIP}_0", 60),
    ],
)
def test_units_of_a_real_server(topology, unit, headers):
    needs = _realserver.configure(role("realserver", "web1", topology, realserver_table="1100"))
    assert (needs["units"][-1], needs["headers"]["ipv4"]) == (f"ha-web-{unit}.service", headers)


def test_former_ports_stay_open_until_they_are_closed():
    def configure(allow, former=""):
        own = role("firewall", "web1", SHORT, ha_web_firewall="yes", firewall_allow=allow)
        return _firewall.configure(own, former=former)

    before = configure([{"ports": [25]}])["ruleset"]
    after = configure([], "\n".join(before["record"]))
    assert after["ruleset"] == before != after["declared"] == configure([])["ruleset"]
