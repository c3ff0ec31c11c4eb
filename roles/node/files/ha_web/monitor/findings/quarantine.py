# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of sick hosts, and of those from a snapshot."""

from __future__ import annotations

from collections.abc import Iterator

from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import PORT

from ...quarantine.model import DATABASE, DIRECTORS, HARMS, STORAGE, WEB
from ..view import latest
from .model import Finding, Situation

_UNIT = "ha-web-quarantine"
_TIERS = {DIRECTORS: "the directors", WEB: "the pool", DATABASE: "the database", STORAGE: "replicated storage"}
_REMEDIES = {
    "link": "Check the network of {host}, and that it answers pings.",
    "memory": "Find what takes the memory of {host}: ps aux --sort=-rss.",
    "stalled": "Look at the console of {host}, or reboot it.",
    "mount": "The share is mounted anew after about 90 s. If that does not help, reboot {host}.",
    "php": "Restart PHP-FPM on {host}.",
}
_DISK_REMEDY = "Look for errors of the disk on {host}: journalctl -k."


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    figures = [latest(situation.seen(node.name)) for node in situation.configuration.nodes]

    def told(name: str, *labels: str) -> list[tuple[str, ...]]:
        samples = (one.by(f"ha_web_quarantine_{name}", "host", *labels) for one in figures)
        return sorted({key for one in samples for key, value in one.items() if value})

    if restored := [host for (host,) in told("outdated")]:
        yield _restored(restored)
    out = told("out", "tier", "kind", "cause")
    for host in sorted({one[0] for one in out}):
        yield _quarantined(host, [one[1:] for one in out if one[0] == host])
    for (host,) in told("unheard"):
        text = f"{host} sends no heartbeats: a sick host may stay in service."
        remedy = f"Look at the unit {_UNIT} on {host}, and let UDP port {PORT} pass between the hosts."
        alerts = [{"code": "stale", "node": host, "unit": _UNIT}]
        yield Finding("warning", "quarantine_unheard", text, remedy, [host], alerts)


def _quarantined(host: str, cases: list[tuple[str, ...]]) -> Finding:
    _tier, kind, cause = min(cases, key=lambda one: [*HARMS, one[1]].index(one[1]))
    tiers = ", ".join(words for tier, words in _TIERS.items() if any(one[0] == tier for one in cases))
    remedy = _REMEDIES.get(kind, _DISK_REMEDY).format(host=host)
    remedy += f" It is out of {' and '.join(tiers.rsplit(', ', 1))}, and returns when it has been well for a while."
    return Finding("warning", "quarantined", f"{host} is in quarantine: {cause}.", remedy, [host], [{"node": host}])


def _restored(hosts: list[str]) -> Finding:
    if len(hosts) > 1:
        text = f"{' and '.join(hosts)} were restored from snapshots, and do not serve."
        remedy = 'Decide whose data counts: see "Several hosts from snapshots" in docs/sick-hosts.md.'
        return Finding("critical", "snapshots", text, remedy, hosts, [{}])
    text = f"{hosts[0]} was restored from a snapshot, and does not serve."
    remedy = "Run site.yml. It sets the old bricks aside, and brings the host up to date."
    return Finding("warning", "snapshot", text, remedy, hosts, [{"node": hosts[0]}])
