# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of virtual routers, directors and their tables."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from .. import pool
from ..configuration import Router
from ..view import KEY, Director, Key, Vrrp, latest
from .model import Finding, Situation, no_exporter, silent


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    yield from _routers(situation)
    yield from _directors(situation)
    yield from _tables(situation)


def _routers(situation: Situation) -> Iterator[Finding]:
    for router in situation.configuration.routers:
        yield from _router(situation, router)


def _router(situation: Situation, router: Router) -> Iterator[Finding]:
    directors = [one for one in situation.directors if one.name in router.priorities]
    on = {one.name: one.routers[router.name] for one in directors}
    masters = [name for name, one in on.items() if one.state == "master"]
    sure = all(_is_sure(one, router.name, directors) for one in directors)
    if len(masters) > 1:
        yield Finding(
            "critical",
            "two_masters",
            f"{' and '.join(masters)} are both master of {router.name}.",
            "Adverts are lost: check the network and the firewall between them (VRRP, protocol 112).",
            masters,
            [{"router": router.name}],
        )
    if not masters and sure:
        yield Finding(
            "critical",
            "no_master",
            f"No director is master of {router.name}.",
            "Look into keepalived's journal on the directors: journalctl -u keepalived.",
            list(on),
            [{"router": router.name}],
        )
    for vip in router.vips:
        yield from _vip(situation, vip, router, on, sure)
    for name, one in on.items():
        if one.state == "fault":
            yield Finding(
                "critical",
                "fault",
                f"{router.name} is in state FAULT on {name}.",
                f"An interface or a tracked script of {name} has failed: look into keepalived's journal there.",
                [name],
                [{"node": name, "router": router.name, "state": "fault"}],
            )


def _is_sure(one: Director, router: str, directors: Sequence[Director]) -> bool:
    """Tell whether a director has spoken since the last change of any other; a dead one has nothing to say."""
    if one.reach == "down":
        return True
    if one.notify_age is None or one.routers[router].state == "unknown":
        return False
    changes = [other.routers[router].since_age for other in directors if other is not one]
    return all(change is None or one.notify_age <= change for change in changes)


def _vip(situation: Situation, vip: str, router: Router, on: dict[str, Vrrp], sure: bool) -> Iterator[Finding]:
    about = {"router": router.name, "vip": vip}
    holders = [name for name, one in on.items() if one.holds(vip)]
    stray = [name for name in holders if on[name].state != "master"]
    if len(holders) > 1:
        yield Finding(
            "critical",
            "vip_twice",
            f"{' and '.join(holders)} both hold {vip}.",
            "Requests go to either. Restart keepalived of the one that is not master.",
            holders,
            [about],
        )
    for name in stray:
        yield Finding(
            "critical",
            "vip_without_master",
            f"{name} holds {vip} and is not master of {router.name} ({on[name].state}).",
            f"Start or restart keepalived on {name}; it takes the address away where another is master.",
            [name],
            [{**about, "node": name, "interface": _interface(situation, name, vip)}],
        )
    if not holders and sure and not any(one.held and one.holds(vip) is None for one in on.values()):
        yield Finding(
            "critical",
            "vip_nowhere",
            f"No director holds {vip}.",
            "Look into keepalived's journal on the directors, and at ip address there.",
            list(on),
            [about],
        )


def _interface(situation: Situation, node: str, vip: str) -> str:
    places = latest(situation.seen(node)).by("ha_web_vip_held", "vip", "interface")
    return next(interface for address, interface in places if address == vip)


def _directors(situation: Situation) -> Iterator[Finding]:
    for one in situation.directors:
        if one.reach == "down":
            yield Finding(
                "critical",
                "director_down",
                f"{one.name} does not answer: {one.error}.",
                f"Start {one.name}, or fix its network. Its state is not known.",
                [one.name],
                [silent(one.name)],
            )
        elif one.refused and one.reach == "unknown":
            yield no_exporter("node", one.name, one.error, "prometheus-node-exporter")
        elif one.reach == "unknown":
            yield Finding(
                "warning",
                "director_unknown",
                f"The state of {one.name} is not known: {one.error or 'it has not answered yet'}.",
                f"Wait some seconds. If it stays so, check that {one.name} runs.",
                [one.name],
                [silent(one.name)],
            )
        else:
            yield from _reached(situation, one)


def _reached(situation: Situation, one: Director) -> Iterator[Finding]:
    if one.keepalived == "down":
        parts = latest(situation.seen(one.name)).by("ha_web_keepalived_up", "part")
        yield Finding(
            "critical",
            "keepalived_down",
            f"keepalived of {one.name} does not run.",
            f"Start it on {one.name}: systemctl start keepalived. Its journal shows why it stopped.",
            [one.name],
            [{"node": one.name, "part": part} for (part,), up in parts.items() if not up],
        )
    masters = [pool.master_of(router.name, situation.directors) for router in situation.configuration.routers]
    for age, what, unit in (
        (one.notify_age, "state of keepalived", "ha-web-notify"),
        (one.ipvs_age, "kernel's table", "ha-web-ipvs-reader"),
    ):
        if age is None:
            yield Finding(
                "critical" if None in masters or one.name in masters else "warning",
                "stale",
                f"The {what} on {one.name} is not known: its metrics are stale or missing.",
                f"Look at the unit {unit} on {one.name}.",
                [one.name],
                [{"node": one.name, "unit": unit}],
            )
    if one.standby:
        yield Finding(
            "warning",
            "standby",
            f"{one.name} is on standby: it takes no address while another director can.",
            f"Move the addresses back when {one.name} is well.",
            [one.name],
        )


def _tables(situation: Situation) -> Iterator[Finding]:
    differing = [one["name"] for one in situation.state["directors"] if one["table"] == "differs"]
    if differing:
        yield Finding(
            "critical",
            "tables_differ",
            f"The tables of {' and '.join(differing)} have differed for more than 5 s.",
            "A failover would change who is served. Compare their weights; run site.yml, or drain and restore again.",
            differing,
            [dict(zip(KEY, key)) for key in pool.differences(situation.directors)],
        )
    for one in situation.directors:
        # In the kernel a sorry server has the port of its service.
        sorry = {service.sorry_server.rpartition(":")[0] for service in situation.configuration.services}
        odd = [key for key in one.table or {} if not (key[0] and key[2]) and key[3].rpartition(":")[0] not in sorry]
        if odd:
            yield Finding(
                "warning",
                "undeclared",
                f"{one.name} has undeclared entries in its IPVS table ({len(odd)}): {_some(odd)}.",
                "Declare it in the inventory, or remove it with site.yml.",
                [one.name],
            )


def _some(keys: Sequence[Key]) -> str:
    words = [f"{address} of {endpoint}"[:100] for _service, endpoint, _server, address in sorted(keys)[:3]]
    return ", ".join(words) + (" and others" if len(keys) > 3 else "")
