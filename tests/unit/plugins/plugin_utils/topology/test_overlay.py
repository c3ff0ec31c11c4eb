# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Inventories of rented hosts."""

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._floating_address.declaration import read
from ansible_collections.lvs.ha_web.plugins.plugin_utils._monitor import monitor_urls
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.topology_inventories import FLOATING, RENTED, Broken, clusters_of, inventory, rented, report_of

ONE = {"host1": RENTED["host1"]}
BLOG = [{"name": "blog", "kind": "wordpress", "source": "wordpress.tar.gz"}]
VIPS = {"ha_web_vip": "203.0.113.100", "ha_web_database_vip": "203.0.113.110"}


def addresses(declared):
    return {name: node.address for name, node in build(declared).nodes.items()}


def floating(**changes):
    return rented(ha_web_floating_address={**FLOATING, **changes})


def serving(**keys):
    return rented(ha_web_virtual_services=[{"name": "web"}, {"name": "more", "ports": [81], **keys}])


def test_addresses_never_change():
    """Stored bricks and members have them."""
    known = {"host1": "10.213.3.62", "host2": "10.213.9.216", "host3": "10.213.14.202"}
    assert addresses(rented()) == addresses(rented(dict(reversed(RENTED.items())))) == known
    assert addresses(rented(ONE)).items() < known.items() < addresses(rented(web={"a": "192.0.2.9", **RENTED})).items()
    assert addresses(rented(ONE, ha_web_overlay_number="256")) == {"host1": "10.213.1.0"}


@pytest.mark.parametrize("value", [True, "yes", "True", 1, {}, {"port": "51820", "network": " 10.213.0.0/16"}])
def test_one_setting_replaces_both_vips(value):
    made = build(rented(ha_web_overlay=value, ha_web_applications=BLOG, ha_web_floating_address=FLOATING))
    assert (made.virtual_services[0].address, made.database.vip, made.warnings) == ("10.213.0.1", "10.213.0.2", [])
    assert [(one.advert_int_s, one.mode, len(one.vips)) for one in made.virtual_routers] == [(1, "multicast", 1)] * 2
    assert made.applications["blog"].url == "http://203.0.113.100"
    assert monitor_urls(made.as_dict())[:2] == ["https://203.0.113.100:9443", "https://203.0.113.11:9443"]
    assert FLOATING["token"] not in str(made.as_dict())


def test_default_checks_outlast_a_pause():
    assert [one.check.timeout for one in build(serving(ports=[25, 8080])).virtual_services] == [3, 3, 3]


def test_default_scheduler_counts_no_connections():
    assert [one.scheduler for one in build(serving(scheduler="wlc")).virtual_services] == ["wrr", "wlc"]


def test_one_host_has_no_stand_in():
    made = build(rented(ONE, ha_web_applications=BLOG))
    assert made.single_points == {
        "host1": "host1 has no stand-in as director, as server of web, as database, as storage."
    }


@pytest.mark.parametrize("network", [{}, {"ha_web_overlay": None, **VIPS}], ids=["rented", "with VIPs"])
def test_one_host_is_promised_no_failover(network):
    assert all("no failover" in line for line in build(rented(ONE, **network)).summary[:2])


def test_private_network_carries_the_tunnel():
    own = build(rented(ONE, ha_web_address="10.0.0.2")).overlay.hosts["host1"]
    assert (own.endpoint, own.public_address) == ("10.0.0.2", "203.0.113.11")


def test_two_directors_get_a_witness():
    made = build(inventory(ha_web_overlay=True, ha_web_floating_address=FLOATING))
    assert made.overlay.voters == ["lvs1", "lvs2", "web1"]


def test_staging_copy_in_the_same_inventory():
    own = {"staging": {"ha_web_cluster": "staging"}}
    assert len(clusters_of(rented({**RENTED, "staging": "192.0.2.77"}, hosts=own, ha_web_cluster="live"))) == 2


def test_rented_hosts_without_the_setting_are_told_of_it():
    def without(**variables):
        return rented(ha_web_overlay=None, groups={}, **variables)

    assert "ha_web_overlay: true" in report_of(without())
    assert "ha_web_overlay: true" in report_of(without(ha_web_vip=RENTED["host1"]))
    made = build(without(ha_web_vip=FLOATING["address"]))
    assert "ha_web_overlay: true" in " ".join(made.warnings)
    assert "failover bound" not in " ".join(made.summary + build(rented(ha_web_overlay=None, **VIPS)).summary)


TWO = dict(list(RENTED.items())[:2])
AWS = {"provider": "AWS", "token": None, "region": "eu-central-1", "access_key": "a", "secret_key": "the-secret"}
REFUSED = {
    "neither true nor false": rented(ha_web_overlay="wireguard"),
    "Did you mean port?": rented(ha_web_overlay={"ports": 1}),
    "/19 or larger": rented(ha_web_overlay={"network": "10.0.0.0/24"}),
    "no private IPv4 network": rented(ha_web_overlay={"network": "8.8.0.0/16"}),
    "belongs in ha_web_floating_address": rented(ha_web_vip="203.0.113.100"),
    "ha_web_database_vip: is set beside": rented(ha_web_database_vip="10.0.0.9"),
    "AAAA records": rented(hosts={"host1": {"ha_web_address6": "2001:db8::1"}}),
    "host1: no IPv4 address is known": rented({"host1": "2001:db8::1"}),
    "runs over IPv4": rented(ONE, ha_web_public_address="2001:db8::1"),
    "the overlay's network": rented({"host1": "10.213.0.77"}),
    "set its ha_web_overlay_number": rented(ha_web_overlay_number=40),
    "from 32 to 4094": rented(ONE, ha_web_overlay_number=1),
    "its template fails": rented(ha_web_floating_address=Broken("'vault_token' is undefined")),
    "neither UDP nor FTP": serving(protocol="udp", check="ping"),
    "from the hosts' SSH": serving(ports=[22], check="tcp"),
    "chooses the address of services": serving(address="203.0.113.7"),
    "needs the overlay": inventory(ha_web_vip="192.0.2.100", ha_web_floating_address=FLOATING),
    "not a mapping": rented(ha_web_floating_address="203.0.113.100 the-secret"),
    "takes no visitors over IPv6": floating(address="2001:db8:1::/64"),
    "have the same address 203.0.113.11": floating(address="203.0.113.11"),
    "Use one of: hetzner, digitalocean, aws, hooks": floating(provider="ovh"),
    "no provider": floating(provider=None),
    "no token": floating(token=None),
    "token has blanks": floating(token="Bearer the-secret"),
    "saved as UTF-8": floating(token="the-secret".encode("utf-16").decode("latin-1")),
    "region has no meaning": floating(region="fsn1"),
    "not the URL of an API": floating(endpoint="https://me:the-secret@example.org"),
    "has no ha_web_anchor_address": floating(**AWS),
    "Add a third host": rented(TWO, groups={}, ha_web_floating_address=FLOATING),
}


@pytest.mark.parametrize("words", REFUSED)
def test_one_error(words):
    report = report_of(REFUSED[words])
    assert words in report
    assert report.startswith("1 error")
    assert "the-secret" not in report


def test_service_over_ipv6_is_refused():
    assert "takes no visitors over IPv6" in report_of(serving(address="2001:db8::100"))


def test_floating_address_as_people_write_it():
    problems = Problems()
    written = {"address": " 203.0.113.100/32", "provider": "Hetzner Cloud", "token": "\ufeffthe-secret\r\n"}
    assert (read(problems, written), problems.found) == (FLOATING, [])
