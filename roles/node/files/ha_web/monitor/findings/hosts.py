# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of any host: silence, units, disks, clocks and certificates."""

from __future__ import annotations

import math
from collections.abc import Iterator
from pathlib import PurePosixPath

from .. import storage
from ..database import TIERS, UNITS
from ..figures import Figures
from ..view import clock_errors, exporters, latest, reach, units
from .database import explained_nodes
from .model import Finding, Situation, no_exporter, silent

_FULL = 0.02  # of a disk, that is left
_RENEW_DAYS = 14
_CLOCK = 10  # seconds
# Tiers whose nodes may fail without an outage, with the prefix of their findings' codes.
_REDUNDANT = {"servers": "host", storage.TIER: "host", "monitor": "monitor"}
# Units whose failure keepalived_down and exporter_down report, and sooner than the nodes do.
_WATCHED = {"directors": ("keepalived",), "web": ("nginx", "apache2", "php*-fpm")}


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    yield from _hosts(situation)
    yield from _daemons(situation)
    yield from _machines(situation)
    yield from _history(situation)


def _hosts(situation: Situation) -> Iterator[Finding]:
    """Find nodes that do not answer. Directors have findings of their own."""
    tiers = [tier.name for tier in situation.configuration.plain_tiers() if tier.name not in _REDUNDANT]
    explained = explained_nodes(situation)
    for node in situation.configuration.nodes:
        if "web" in node.groups:
            yield from _node(situation, node.name, "web", "warning")
        # One finding for all of its other tiers, named after the innermost.
        told = TIERS if node.name in explained else ()
        if needed := [name for name in tiers if name in node.groups and name not in told]:
            yield from _node(situation, node.name, needed[-1], "critical")
        elif node.groups and set(node.groups) <= set(_REDUNDANT):
            yield from _node(situation, node.name, _REDUNDANT[node.groups[0]], "warning")


def _daemons(situation: Situation) -> Iterator[Finding]:
    """Find units that are stopped or do not stay up, and silent exporters on nodes that answer."""
    explained = explained_nodes(situation)
    for node in situation.configuration.nodes:
        if reach(situation.seen(node.name)) != "ok":
            continue
        reported = {pattern for tier in node.groups for pattern in _WATCHED.get(tier, ())}
        if not any(tier.exporters for tier in situation.configuration.tiers):
            reported -= set(_WATCHED["web"])
        reported.update(UNITS if node.name in explained else ())
        looping = {unit for (unit,) in latest(situation.seen(node.name)).by("ha_web_unit_restarting", "unit")}
        # The database has findings of its own.
        looping -= set(UNITS if node.name in explained else ())
        for tier in (one for one in situation.configuration.tiers if one.name in node.groups):
            inactive = [one for one in units(tier, node.name, situation.scrapes) if one.state != "running"]
            for unit in inactive:
                if unit.state == "stopped" and unit.pattern not in reported and unit.name not in looping:
                    reported.add(unit.pattern)
                    yield _stopped(node.name, unit.name)
            # An exporter may be silent because its daemon is stopped, or still starting.
            if all(unit.pattern in _WATCHED.get(tier.name, ()) for unit in inactive):
                for name, word in exporters(tier, node.name, situation.scrapes).items():
                    if word == "down":
                        yield no_exporter(name, node.name, "", f"of {name} or its exporter")
        yield from (_restarting(node.name, unit) for unit in sorted(looping))


def _stopped(node: str, unit: str) -> Finding:
    return Finding(
        "critical",
        "unit_down",
        f"{unit} is not running on {node}.",
        f"Start it on {node}: systemctl start {unit}. journalctl -u {unit} shows why it stopped.",
        [node],
        [{"node": node, "unit": unit}],
    )


def _restarting(node: str, unit: str) -> Finding:
    return Finding(
        "critical",
        "unit_restarting",
        f"{unit} ends and is started again, time after time, on {node}.",
        f"journalctl -u {unit} on {node} shows why it ends.",
        [node],
        [{"code": "unit_down", "node": node, "unit": unit}],
    )


def _node(situation: Situation, name: str, kind: str, level: str) -> Iterator[Finding]:
    seen = situation.seen(name)
    why = seen.error or "it has not answered yet"
    if reach(seen) == "down":
        yield Finding(
            level,
            f"{kind}_down",
            f"{name} does not answer: {why}.",
            f"Start {name}, or fix its network.",
            [name],
            [silent(name)],
        )
    elif reach(seen) == "unknown":
        yield Finding(
            "warning",
            f"{kind}_unknown",
            f"The state of {name} is not known: {why}.",
            f"Check that {name} runs, and the unit prometheus-node-exporter on it.",
            [name],
            [silent(name)],
        )


def _machines(situation: Situation) -> Iterator[Finding]:
    nodes = {node.name: situation.seen(node.name) for node in situation.configuration.nodes}
    for name, seen in nodes.items():
        yield from _disks(name, latest(seen))
        yield from _certificates(name, latest(seen), situation.state["at"])
    for name, seconds in clock_errors(nodes, situation.state["at"]).items():
        yield from _clock(name, latest(nodes[name]), seconds)


def _clock(node: str, figures: Figures, ahead: float) -> Iterator[Finding]:
    if abs(ahead) > _CLOCK:
        text = f"The clock of {node} is {abs(ahead):.0f} s {'ahead of' if ahead > 0 else 'behind'} the others."
    elif figures.one("ha_web_clock_unsynchronised"):
        text = f"The clock of {node} is not synchronised."
    else:
        return
    remedy = f"Look at the time service on {node}: timedatectl."
    yield Finding("warning", "clock_wrong", text, remedy, [node], [{"node": node}])


def _disks(node: str, figures: Figures) -> Iterator[Finding]:
    sizes, free, read_only = (
        figures.by(f"node_filesystem_{what}", "mountpoint") for what in ("size_bytes", "avail_bytes", "readonly")
    )
    stopped = {
        max((mount for (mount,) in sizes if PurePosixPath(path).is_relative_to(mount)), key=len, default="")
        for (path,), refuses in figures.by("ha_web_read_only", "path").items()
        if refuses
    }
    for (mount,), size in sizes.items():
        if mount in stopped:
            yield Finding(
                "critical",
                "read_only",
                f"The file system {mount} of {node} is read-only.",
                f"Look for errors of the disk on {node}: journalctl -k. Then check the file system, and reboot.",
                [node],
                [{"node": node, "path": mount}],
            )
        elif not read_only.get((mount,)) and free.get((mount,), size) < _FULL * size:
            yield Finding(
                "warning",
                "disk_full",
                f"The disk of {node} is full: less than {_FULL:.0%} of {mount} is left.",
                f"Free some space on {node}: du -x {mount} | sort -n | tail shows what takes it.",
                [node],
                [{"node": node, "path": mount}],
            )


def _certificates(node: str, figures: Figures, now: float) -> Iterator[Finding]:
    remedy = "Renew it and run site.yml."
    for (path,), end in figures.by("ha_web_certificate_expiry_timestamp_seconds", "path").items():
        days, about = math.ceil((end - now) / 86400), {"node": node, "path": path}
        if days <= 0:
            text = f"The certificate {path} on {node} has expired: browsers refuse it."
            # The warning goes on: its end would be told as good news.
            alerts = [about, {**about, "code": "certificate_ends"}]
            yield Finding("critical", "certificate_ended", text, remedy, [node], alerts, suspects=[path])
        elif days <= _RENEW_DAYS:
            text = f"The certificate {path} on {node} expires within {days} day{'s' * (days > 1)}."
            yield Finding("warning", "certificate_ends", text, remedy, [node], [about], suspects=[path])


def _history(situation: Situation) -> Iterator[Finding]:
    if situation.configuration.prometheus and situation.state["prometheus"] == "down":
        node = situation.configuration.node
        yield Finding(
            "warning",
            "prometheus_down",
            f"Prometheus on {node} does not answer: there is no history, and nobody is alerted.",
            f"Look at the unit prometheus on {node}.",
            [node],
        )
