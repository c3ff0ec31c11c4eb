# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of the floating address."""

from __future__ import annotations

from collections.abc import Iterator

from ...floating_address.election import NOBODY, STRANGER
from ..view import reach
from .model import Finding, Situation, some

_UNIT = "ha-web-floating-address"


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    if not (known := situation.state["floating_address"]):
        return
    address, holder, failing = known["address"], known["holder"], known["failing"]
    gone = holder not in ("", NOBODY, STRANGER) and reach(situation.seen(holder)) == "down"
    if holder in (NOBODY, STRANGER) or (gone and not situation.seen(holder).refused):
        where = "a server outside the cluster" if holder == STRANGER else holder + ", which does not answer" * gone
        text = f"The provider sends the floating address {address} to {where}."
        remedy = "If it stays there, run ha-web floating-address take on a director, or move it at your provider."
        up = [one.name for one in situation.directors if one.reach == "ok"]
        yield Finding("critical", "floating_address_astray", text, remedy, up, [{}], suspects=[holder])
    if failing:
        text = f"{some(list(failing))} cannot move the floating address. {failing[min(failing)]}"
        remedy = "Check the credentials in ha_web_floating_address, and the provider's status page."
        yield Finding("warning", "floating_address_api", text, remedy, list(failing), [{}])
    for name in known["stale"]:
        text = f"{name} does not watch the floating address: its metrics are stale or missing."
        alerts = [{"code": "stale", "node": name, "unit": _UNIT}]
        yield Finding("warning", "floating_address_stale", text, f"Look at the unit {_UNIT} on {name}.", [name], alerts)
