# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""When a backup with new VRRP settings may take part, by the adverts that it hears."""

from __future__ import annotations

from ipaddress import ip_address
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._vrrp import Heard, parse
from ha_web.director import vrrp_guard as guard
from unit.plugins.module_utils.test_vrrp import IPV6, VERSION_2, VERSION_3

MASTER, OWN, VIP = "192.0.2.11", "192.0.2.12", "192.0.2.100"
ROUTER = {
    "mode": "unicast",
    "version": 3,
    "vrid": 51,
    "advert_int_s": 0.1,
    "authentication": "",
    "vips": [f"{VIP}/24", "192.0.2.101"],
    "addresses": [{"address": f"{VIP}/24", "advertised": True}, {"address": "192.0.2.101", "advertised": False}],
    "members": {"lvs2": {"peers": [{"address": MASTER}]}},
}
NEW = guard.Advert(MASTER, "unicast", 3, 51, 0.1, frozenset({VIP}), b"")
LATE = guard.PATIENCE_S + 1


def advert_to(destination: str, payload: bytes) -> Any:
    family = f"ipv{ip_address(destination).version}"
    return guard.compared(Heard(family, MASTER, ip_address(destination).is_multicast, parse(payload, family)))


def verdict(*heard: Any, routers: tuple[dict[str, Any], ...] = (ROUTER,), at: float = LATE, ago: float = 0) -> str:
    watching = guard.Guard(guard.Order("lvs2", list(routers), "", 0), 0)
    for advert in heard:
        watching.hear(advert, at - ago)
    return str(watching.verdict(at))


@pytest.mark.parametrize(
    ("destination", "payload", "told"),
    [
        (OWN, VERSION_3, ("unicast", 3, 51, 0.1, {VIP, "192.0.2.101"}, b"")),
        ("224.0.0.18", VERSION_2, ("multicast", 2, 51, 1, {VIP}, b"abcd")),
        ("ff02::12", IPV6, ("multicast", 3, 7, 40.95, {"2001:db8::100"}, b"")),
    ],
)
def test_advert(destination: str, payload: bytes, told: tuple[Any, ...]) -> None:
    assert advert_to(destination, payload) == (MASTER, *told)


def test_a_master_with_the_new_settings_ends_it() -> None:
    assert verdict(NEW) == "agreed"
    with_password = {**ROUTER, "version": 2, "advert_int_s": 1.0, "authentication": "abcd"}
    assert verdict(advert_to(OWN, VERSION_2), routers=(with_password,)) == "agreed"


@pytest.mark.parametrize(
    "old",
    [
        {"vrid": 52},
        {"mode": "multicast"},
        {"version": 2},
        {"interval": 0.5},
        {"addresses": frozenset({"192.0.2.101"})},
        {"addresses": frozenset({"192.0.2.99"})},
        {"addresses": frozenset({VIP, "192.0.2.101"})},
        {"password": b"abcd"},
        {"source": "192.0.2.10"},
    ],
    ids=lambda old: next(iter(old)),
)
def test_a_master_with_old_settings_keeps_it_muted_however_long(old: dict[str, Any]) -> None:
    assert verdict(NEW._replace(**old), at=86400) == "wait"
    assert verdict(NEW._replace(**old), NEW) == "wait"


def test_a_router_that_the_master_does_not_know_yet_keeps_it_muted() -> None:
    assert verdict(NEW, routers=(ROUTER, {**ROUTER, "vrid": 52, "vips": ["192.0.2.102"]})) == "wait"


def test_it_follows_a_master_that_has_died_by_the_interval_of_that() -> None:
    old = NEW._replace(interval=2)
    assert [verdict(old, ago=seconds) for seconds in (8, 10)] == ["wait", "alone"]


def test_a_directors_router_with_hosts_of_its_own_does_not_count() -> None:
    watching = guard.Guard(guard.Order("lvs2", [ROUTER], "", 0, ["192.0.2.110/32"]), 0)
    watching.hear(NEW._replace(vrid=151, addresses=frozenset({"192.0.2.110"})), LATE)
    assert watching.verdict(LATE) == "alone"


def test_routers_of_others_do_not_count() -> None:
    other = NEW._replace(source="192.0.2.77", mode="multicast", addresses=frozenset({"192.0.2.78"}))
    assert (verdict(other), verdict(other, NEW)) == ("alone", "agreed")


def test_at_first_the_playbook_alone_decides() -> None:
    assert {verdict(at=1), verdict(NEW, at=1)} == {"wait"}
