# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What roles work out for one host."""

from __future__ import annotations

from base64 import b64encode

import pytest
from ansible_collections.lvs.ha_web.plugins.filter import exporter, keepalived, monitor
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.certificates import KEY_TEXT, certificate
from unit.support.topology_inventories import VIP, short

SHORT = build(short(ha_web_vrid=51)).as_dict()


@pytest.mark.parametrize(("host", "preempt", "own"), [("lvs1", True, [VIP]), ("lvs1", False, []), ("lvs2", True, [])])
def test_vips_that_a_director_takes_back(host, preempt, own):
    found = keepalived.director(SHORT, host, preempt)
    assert (found["own_vips"], found["preempts"], found["vips"]) == (own, preempt, [VIP])


def test_where_it_speaks_and_who_follows():
    assert keepalived.vrrp_places(SHORT, "lvs1", "eth0") == {"interfaces": ["eth0"], "ids": ["eth0 51"]}
    assert keepalived.successors(SHORT, ["lvs2", "lvs1"]) == [{"director": "lvs1", "vips": [VIP]}]


@pytest.mark.parametrize(("interface", "held"), [("eth0", [VIP]), ("lo", [])])
def test_a_vip_on_the_loopback_is_not_held(interface, held):
    assert keepalived.vips_held(f"2: eth0 inet 192.0.2.10/24\n1: {interface}    inet {VIP}/32 scope", SHORT) == held


@pytest.mark.parametrize(
    ("other", "ready"),
    [
        ({"rc": 0, "stdout_lines": ["-t a", "-t b"]}, ["lvs2"]),
        ({"rc": 0, "stdout_lines": ["-t b"]}, []),
        ({"rc": 0, "stdout_lines": ["standby", "-t a"]}, []),
        ({"rc": 3, "stdout_lines": []}, []),
        ({"unreachable": True}, []),
    ],
)
def test_who_could_take_the_vips(other, ready):
    looks = [{"item": "lvs1", "rc": 0, "stdout_lines": ["standby", "-t a"]}, {"item": "lvs2", **other}]
    assert keepalived.readiness(looks, "lvs1", ["lvs2"]) == {"runs": True, "served": ["-t a"], "ready": ready}


@pytest.mark.parametrize(
    ("source", "vrid", "taken"), [("192.0.2.77", 51, True), ("192.0.2.77", 52, False), ("192.0.2.12", 51, False)]
)
def test_a_stranger_with_our_vrid(source, vrid, taken):
    heard = [{"skipped": True}, {"speakers": [{"family": "ipv4", "vrid": vrid, "source": source, "addresses": ["a"]}]}]
    assert (f"by {source}, which is none of our" in keepalived.vrid_errors(heard, SHORT, "lvs1")) is taken


def test_hosts_by_address_and_by_host_name():
    hosts = {"a": {"ansible_host": "192.0.2.1"}, "b": {"ha_web_address": "192.0.2.2"}, "192.0.2.3": {}}
    leaving = [{"destinations": [{"address": "192.0.2.2"}, {"address": "192.0.2.3"}]}]
    assert keepalived.hosts_of(leaving, hosts, {"web": ["a", "192.0.2.3"], "retired": ["b"]}) == ["192.0.2.3", "b"]


def test_parameters_by_interface_and_family():
    assert monitor.nonlocal_bind(["2001:db8::1"]) == {"net.ipv6.ip_nonlocal_bind": 1}


def test_exporters_of_a_web_server():
    wishes = {"address": "2001:db8::1", "groups": ["web"], "release": "12", "collectors": [], "figures": "/f"}
    node, nginx = exporter.exporter_daemons({**wishes, "nginx_status": "unix:/s", "apache_status": "0"})
    assert "--collector.filesystem" in node["arguments"] and "--collector.ipvs" not in node["arguments"]
    assert nginx["arguments"] == ["--web.listen-address=[2001:db8::1]:9113", "--nginx.scrape-uri=unix:/s:/status"]
    assert exporter.exporter_askers(SHORT["nodes"]["web1"]) == ["192.0.2.11", "192.0.2.12", "192.0.2.21"]


def slurped(text):
    return {"item": "lvs1", "content": b64encode(text.encode()).decode()}


def test_credentials_that_any_host_has_are_kept():
    kept = monitor.monitor_credentials([{"unreachable": True}, slurped("a" * 64 + "\n"), slurped("# x\nadmin:$6$h\n")])
    assert kept == {"secret": "a" * 64, "hash": "$6$h", "password": ""}
    assert monitor.monitor_accounts([], kept) == {"passwords": {}, "hashes": {"admin": "$6$h"}}
    assert monitor.monitor_accounts([{"name": "o", "password": "p"}], kept) == {"passwords": {"o": "p"}, "hashes": {}}


def test_new_credentials():
    new, other = monitor.monitor_credentials([slurped("short")]), monitor.monitor_credentials([])
    assert (len(new["secret"]), len(new["password"])) == (64, 24)
    assert new["secret"] != other["secret"] and new["password"] != other["password"]


def test_peers_see_no_key_and_trust_no_authority():
    own = certificate("monitor.example.org")
    key, shown = monitor.monitor_given(own, KEY_TEXT)
    assert "PRIVATE KEY" in key["content"] and shown == {"file": "certificate.pem", "content": own}
    hosts = [slurped(own + certificate("authority.example.org")), {"item": "off"}]
    assert monitor.monitor_trusted(hosts) == [{"file": "lvs1.pem", "content": own}]
