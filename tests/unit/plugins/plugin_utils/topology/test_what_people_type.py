# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Spellings whose meaning is plain give what the manual's own give."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.declared.inventory import Inventory
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.declared.services import SERVICE_KEYS
from hypothesis import assume, given
from hypothesis import strategies as st
from unit.support.topology_inventories import VIP, WEB, inventory, long, report_of, service, short

MAIL = {"mail1": {"ansible_host": "192.0.2.31"}, "mail2": {"ansible_host": "192.0.2.32"}}
SMTP = {"name": "smtp", "ports": [25], "check": {"type": "smtp"}}


def mail(real_servers: object) -> Inventory:
    declared = {**SMTP, "real_servers": real_servers}
    return long(declared, hosts=MAIL, groups={"mail": list(MAIL)}, ha_web_vip=VIP)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        (short(ha_web_vip="192.0.2.100/24"), short()),
        (short(ha_web_vip=[VIP]), short()),
        (short(web={**WEB, "web1": "192.0.2.21/24"}), short()),
        (short(ha_web_vip=f"[{VIP}]"), short()),
        (long(service(ports=443)), long(service())),
        (long(service(ports="443, 8443")), long(service(ports=[443, 8443]))),
        (long(service(scheduler="WRR", protocol="TCP")), long(service(scheduler="wrr"))),
        (long(service(forwarding="masquerade")), long(service(forwarding="nat"))),
        (long(service(forwarding="Gatewaying", check={"type": "HTTP"})), long(service())),
        (short(ha_web_vip=f"{VIP}:81"), long(service(name="web", ports=[81]))),
        (short(web={**WEB, "web1": ""}, hosts={"web1": {"ansible_ssh_host": WEB["web1"]}}), short()),
        (short(ha_web_vrid=7, hosts={"lvs2": {"ha_web_vrid": "7"}}), short(ha_web_vrid=7)),
        (short(ha_web_monitor=0, ha_web_sync_daemon=0), short(ha_web_monitor=False, ha_web_sync_daemon=False)),
        (short(ha_web_advert_interval="500ms"), short(ha_web_advert_interval=0.5)),
        (long({"name": "api", "address": f"{VIP}:81"}), long(service(ports=[81]))),
        (long(service(ports=["HTTP", "81-82"])), long(service(ports=[80, 81, 82]))),
        (long(service(check="TCP_CHECK")), long(service(check={"type": "tcp"}))),
        (long(service(check=["/up", "ping"])), long(service(checks=[{"path": "/up"}, {"type": "ping"}]))),
        (
            long(service(ports="smtp", check={"interval": "5s"})),
            long(service(ports=[25], check={"type": "smtp", "interval": 5})),
        ),
        (mail("mail1 mail2"), mail("mail")),
        (mail([["mail1"], {"name": "192.0.2.32"}]), mail("mail")),
        (mail("mail:25"), mail("mail1 25, mail2 25")),
        (mail([{"name": "mail", "weight": "2"}]), mail([{"name": name, "weight": 2} for name in MAIL])),
        (mail("mail"), mail(["mail1", "mail2"])),
        (mail(["mail"]), mail(["mail1", "mail2"])),
        (mail("mail1, mail2"), mail(["mail1", "mail2"])),
        (mail(["192.0.2.31"]), mail(["mail1"])),
        (mail(["198.51.100.1"]), mail([{"address": "198.51.100.1"}])),
        (
            long(service(forwarding="nat", real_servers=["web1:8443", "198.51.100.1:8443", "[192.0.2.22]:8443"])),
            long(
                service(
                    forwarding="nat",
                    real_servers=[
                        {"name": "web1", "port": 8443},
                        {"address": "198.51.100.1", "port": 8443},
                        {"name": "web2", "port": 8443},
                    ],
                )
            ),
        ),
        (long(service(sorry_server="198.51.100.1")), long(service(sorry_server={"address": "198.51.100.1"}))),
    ],
)
def test_it_means_the_same(typed: Inventory, meant: Inventory) -> None:
    assert build(typed).as_dict() == build(meant).as_dict()


def test_names_are_looked_up() -> None:
    known = {"web1.example.org": "192.0.2.21", "web2": "192.0.2.22"}
    typed = replace(short(web={"web1": "web1.example.org", "web2": ""}), resolve=lambda name: known.get(name, ""))
    assert build(typed).as_dict() == build(short()).as_dict()


def test_packets_with_a_mark_come_for_the_vip() -> None:
    topology = build(long({"name": "web", "fwmark": 1, "check": {"port": 80}}, ha_web_vip=VIP))
    assert topology.virtual_routers[0].vips == [f"{VIP}/32"]
    assert topology.nodes["web1"].local_vips == [VIP]


def test_groups_of_other_names_are_told_with_the_way_to_use_them() -> None:
    hosts = {"lb1": {"ansible_host": "192.0.2.11"}, "app1": {"ansible_host": "192.0.2.21"}}
    groups = {"loadbalancers": ["lb1"], "webservers": ["app1"]}
    said = report_of(inventory(directors={}, web={}, hosts=hosts, groups=groups, ha_web_vip=VIP))
    assert "ha_web_vip" not in said
    for group, child in (("directors", "loadbalancers"), ("web", "webservers")):
        assert f"{group}: {{children: {{{child}: {{}}}}}}" in said


@given(st.lists(st.integers(1, 9000), min_size=1, max_size=4, unique=True), st.sampled_from([",", ", ", " "]))
def test_ports_may_be_text(ports: list[int], between: str) -> None:
    built = build(long(service(ports=between.join(map(str, ports)))))
    assert [one.port for one in built.virtual_services] == ports


@given(st.sampled_from([key for key in SERVICE_KEYS if len(key) > 6]), st.integers(0, 6), st.booleans())
def test_a_key_that_has_lost_a_letter_is_recognised(key: str, place: int, capitals: bool) -> None:
    typed = key[:place] + key[place + 1 :]
    assume(typed not in SERVICE_KEYS)
    assert f"Did you mean {key}?" in report_of(long(service(**{typed.upper() if capitals else typed: None})))
