# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Several clusters in one inventory, and real servers that are no web servers."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._monitor import monitor_urls
from hypothesis import given
from hypothesis import strategies as st
from unit.support.topology_inventories import DIRECTORS, VIP, WEB, clusters_of, inventory, report_of, short

OTHER = "192.0.2.200"
POST = {"post1": {"ansible_host": "192.0.2.31"}}


def two(first, second, **more):
    return inventory(hosts={"lvs1": first, "web1": first, "lvs2": second, "web2": second, **more})


def services(address, **keys):
    return {"ha_web_virtual_services": [{"name": "web", "address": address, **keys}]}


@pytest.mark.parametrize(
    ("first", "second", "names"),
    [
        ({"ha_web_vip": VIP}, {"ha_web_vip": f"{OTHER}/24"}, [VIP, OTHER]),
        (services(VIP), services(OTHER), [VIP, OTHER]),
        ({"ha_web_vip": VIP}, {"ha_web_vip": OTHER, **services(OTHER)}, [VIP, OTHER]),
        ({"ha_web_cluster": "Live", "ha_web_vip": VIP}, {"ha_web_cluster": 2, **services(OTHER)}, ["live", "2"]),
    ],
)
def test_hosts_that_agree_form_a_cluster(first, second, names):
    found = clusters_of(two(first, second))
    assert [one.cluster for one in found] == names
    assert [list(one.nodes) for one in found] == [["lvs1", "web1"], ["lvs2", "web2"]]
    assert [one.virtual_services[0].address for one in found] == [VIP, OTHER]


@given(*[st.sets(st.sampled_from([*DIRECTORS, *WEB]), min_size=1)] * 2)
def test_values_that_some_hosts_lack_split_nothing(with_vip, with_services):
    hosts = {name: {"ha_web_vip": VIP} for name in with_vip}
    for name in with_services:
        hosts.setdefault(name, {}).update(services(OTHER))
    (only,) = clusters_of(inventory(hosts=hosts))
    assert (only.cluster, len(only.nodes)) == ("", 4)


@pytest.mark.parametrize(
    ("declared", "words"),
    [
        (two({"ha_web_vip": VIP}, {"ha_web_vip": OTHER}, web2={}), "web2: in no cluster, because ha_web_vip is not"),
        (two({"ha_web_cluster": "a"}, {"ha_web_cluster": "b"}, web2={"ha_web_cluster": "c"}), 'says "c", as on no'),
        (two(*({"ha_web_cluster": name, "ha_web_vip": VIP} for name in "ab")), f"{VIP}: belongs to the clusters"),
        (two(*(services(at, real_servers=["post1"]) for at in (VIP, OTHER)), **POST), "post1: belongs to the clusters"),
        (two(services(VIP), services(OTHER, scheduler="no")), f"cluster {OTHER} (lvs2), ha_web_virtual_services[0]"),
    ],
)
def test_what_is_unclear_is_one_error(declared, words):
    said = report_of(declared)
    assert said.startswith("1 error") and words in said


def test_routers_tell_clusters_apart_whose_services_have_marks():
    marked = {"ha_web_virtual_services": [{"name": "web", "fwmark": 1, "check": {"port": 80}}]}
    own = ({**marked, "ha_web_virtual_routers": [{"name": "one", "vips": [vip]}]} for vip in (VIP, OTHER))
    assert [one.cluster for one in clusters_of(two(*own))] == [VIP, OTHER]


@pytest.mark.parametrize(
    "kept",
    [{"php_sessions": {"store": "redis"}}, services(VIP, persistence_timeout=60), {"web": {"web1": WEB["web1"]}}],
)
def test_nothing_is_said_of_logins_that_last(kept):
    assert "note:" not in " ".join(clusters_of(short(**kept))[0].summary)


def beside_web(**keys):
    return clusters_of(short(ha_web_virtual_services=[{"name": "web"}, {"name": "other", **keys}], hosts=POST))[0]


@pytest.mark.parametrize(
    ("keys", "heard", "checks"),
    [
        ({"ports": [25, 143, 8080]}, [8080], ["smtp", "tcp", "http"]),
        ({"ports": [2525], "check": {"type": "smtp"}}, [], ["smtp"]),
        ({"ports": [9000], "http": False}, [], ["tcp"]),
        ({"ports": [9000], "check": {"type": "tcp"}}, [9000], ["tcp"]),
        ({"ports": [9000], "check": {"type": "smtp", "port": 25}}, [9000], ["smtp"]),
        ({"ports": [3306], "check": {"type": "http", "port": 9200}}, [], ["http"]),
        ({"ports": [110], "check": {"type": "http"}}, [110], ["http"]),
    ],
)
def test_nginx_listens_for_http_alone(keys, heard, checks):
    topology = beside_web(**keys)
    assert [one.port for one in topology.nodes["web1"].listeners] == [80, *heard]
    assert [one.check.type for one in topology.virtual_services[1:]] == checks


@pytest.mark.parametrize(("server", "prepared"), [("post1", ["post1"]), ({"address": "192.0.2.31"}, [])])
def test_servers_are_prepared_unless_named_by_address(server, prepared):
    assert beside_web(ports=[25], real_servers=[server]).groups["servers"] == prepared


@pytest.mark.parametrize("written", ["50000-50002", "50000:50002", [50000, 50002]])
def test_ftp_takes_its_data_ports_along(written):
    topology = beside_web(ports=[21], passive_ports=written)
    assert topology.virtual_services[1].persistence_timeout
    for node in ("lvs1", "web1"):
        opened = [one.ports for one in topology.nodes[node].openings if one.items == ["other"]]
        assert opened == [["21", "20", "50000", "50001", "50002"]]
    assert VIP not in " ".join(monitor_urls(topology.as_dict()))


def test_a_director_that_serves_leaves_the_pool_as_fast_as_its_vip_moves():
    (topology,) = clusters_of(short(web={**DIRECTORS, **WEB}))
    beats = {one.name: one.heartbeat for one in topology.virtual_services[0].real_servers}
    assert beats["web1"] is None
    assert beats["lvs1"].ejection_s == pytest.approx(topology.bounds.failover_s, abs=0.002)
