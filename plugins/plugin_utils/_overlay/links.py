# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the probes between the hosts say."""

from __future__ import annotations

from collections.abc import Mapping

from ...module_utils._overlay.layout import PACKET_SIZES, VXLAN_OVERHEAD
from ...module_utils._problems import Problem, report
from .host import State


def mtu(states: Mapping[str, State], *, whole: bool) -> int:
    """Return the overlay's. It grows only when all links have been probed."""
    links = [link for one in states.values() for link in one["links"].values()]
    probed = [one["size"] - VXLAN_OVERHEAD for one in links if one["size"]]
    known = [int(one["settings"]["mtu"]) for one in states.values() if one["settings"].get("mtu", "").isdigit()]
    complete = whole and probed and len(probed) == len(links)
    return int(min(probed if complete else probed + known, default=PACKET_SIZES[0] - VXLAN_OVERHEAD))


def verdict(states: Mapping[str, State], port: int, limit_ms: int) -> dict[str, str]:
    """A bad link keeps a new host out. Between hosts that serve it is a warning: the run may be their repair."""
    errors: list[Problem] = []
    warnings: list[Problem] = []
    pairs = {(min(name, peer), max(name, peer)): x for name, one in states.items() for peer, x in one["links"].items()}
    for pair, link in pairs.items():
        if link["round_trip_ms"] is None:
            words = "do not reach each other by WireGuard."
            remedy = f"Open UDP port {port} between them in your provider's firewall, and check their addresses."
        elif not link["size"]:
            words, remedy = "lose all large packets between them.", "The overlay needs a path with an MTU of 1280."
        elif link["round_trip_ms"] > limit_ms:
            words = f"are too far apart: a round trip takes {link['round_trip_ms']:.0f} ms, and a page needs many."
            remedy = f"Rent hosts in one location, or raise overlay_max_round_trip from {limit_ms}."
        else:
            continue
        serving = all(states[name]["serving"] for name in pair if name in states)
        (warnings if serving else errors).append(Problem(" and ".join(pair), words, remedy))
    times = [one["round_trip_ms"] for one in pairs.values() if one["round_trip_ms"] is not None]
    return {
        "errors": report(errors, "the links between the hosts", "no service was changed") if errors else "",
        "warnings": "\n".join(" ".join(one) for one in warnings),
        "summary": f"round trips from {min(times):.1f} to {max(times):.1f} ms" if times else "no link was probed",
    }
