# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The filter public_services."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from .._inventory import plain


def public_services(topology: Mapping[str, Any], absent: Collection[str]) -> list[dict[str, Any]]:
    services, hosts = plain(topology["virtual_services"]), plain(topology["overlay"]["hosts"])
    if not hosts:
        return list(services)
    entrances = [hosts[one]["public_address"] for one in topology["groups"]["directors"] if one not in absent]
    return [{**service, "address": address} for service in services for address in entrances]
