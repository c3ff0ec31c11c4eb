# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Find a host's network interface by an address it holds."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError


def interface_with(facts: Mapping[str, Any], address: str) -> str:
    held = dict(_held_addresses(facts))
    if address in held:
        return held[address]
    found = ", ".join(f"{name} {other}" for other, name in held.items()) or "none (were network facts gathered?)"
    raise AnsibleFilterError(
        f"no interface holds the address {address}. Found: {found}. Correct ha_web_address, or name the interface."
    )


def _held_addresses(facts: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    # Facts spell eth0-1 as eth0_1 in their keys.
    interfaces = {name: facts.get(name.replace("-", "_"), {}) for name in facts.get("interfaces", ())}
    devices = [name for name, interface in interfaces.items() if "device" in interface]
    for name, interface in interfaces.items():
        held = [interface.get("ipv4", {}), *interface.get("ipv4_secondaries", ()), *interface.get("ipv6", ())]
        for entry in held:
            if "address" in entry:
                yield entry["address"], name if "device" in interface else _device_of(name, devices)


def _device_of(alias: str, devices: Sequence[str]) -> str:
    """An address may have a label, such as eth0:0, which facts list as an interface eth0_0; no device is called so."""
    return max((name for name in devices if alias.startswith(f"{name}_")), key=len, default=alias)
