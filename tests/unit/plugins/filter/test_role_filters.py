# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What roles work out for one host."""

from __future__ import annotations

from base64 import b64encode

from ansible_collections.lvs.ha_web.plugins.filter import exporter, monitor
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.certificates import KEY_TEXT, certificate
from unit.support.topology_inventories import short

SHORT = build(short(ha_web_vrid=51)).as_dict()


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
