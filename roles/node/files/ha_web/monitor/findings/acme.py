# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of certificates by ACME: one for each name, whichever server has tried to order it."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping

from ..figures import Figures
from ..view import latest
from .model import Finding, Situation, some

# Servers renew when a third is left.
_OVERDUE = 1 / 4
# One failed order may be the CA's bad minute.
_FAILURES = 2


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    nodes = {node.name: latest(situation.seen(node.name)) for node in situation.configuration.nodes}
    names = {name for one in nodes.values() for (name,) in one.by("ha_web_acme_expiry_timestamp_seconds", "name")}
    for name in sorted(names):
        yield from _certificate(name, nodes, situation.state["at"])
    for node, figures in nodes.items():
        for (cause,) in figures.by("ha_web_acme_reload_failed", "cause"):
            text = f"nginx on {node} has not loaded its renewed certificates: {cause}."
            remedy = f"Correct what nginx -t reports on {node}, or run site.yml."
            yield Finding("warning", "certificate_not_loaded", text, remedy, [node], [{"node": node}])


def _certificate(name: str, nodes: Mapping[str, Figures], now: float) -> Iterator[Finding]:
    def values(figure: str) -> dict[str, float]:
        found = {node: one.by(f"ha_web_acme_{figure}", "name").get((name,)) for node, one in nodes.items()}
        return {node: value for node, value in found.items() if value is not None}

    starts, ends = values("start_timestamp_seconds"), values("expiry_timestamp_seconds")
    overdue = [node for node, end in ends.items() if end - now < (end - starts.get(node, 0)) * _OVERDUE]
    if not overdue and sum(values("failures").values()) < _FAILURES:
        return
    concerned = overdue or list(ends)
    where = f" on {some(concerned)}" if len(concerned) < len(ends) else ""
    cause, remedy = _cause(name, nodes, concerned)
    end, about = min(ends[node] for node in concerned), {"name": name}
    if end > now:
        text = f"The certificate of {name}{where} is not renewed, and expires within {_span(end - now)}. {cause}"
        yield Finding("warning", "certificate_not_renewed", text, remedy, concerned, [about])
    else:
        text = f"The certificate of {name}{where} has expired." if end else f"{name} has no certificate{where}."
        # The warning goes on: its end would be told as good news.
        alerts = [about, {**about, "code": "certificate_not_renewed"}]
        yield Finding("critical", "certificate_missing", f"{text} {cause}", remedy, concerned, alerts)


def _cause(name: str, nodes: Mapping[str, Figures], concerned: list[str]) -> tuple[str, str]:
    """Return why the last order has failed, and the remedy."""
    failures = [
        (at, node, cause)
        for node, figures in nodes.items()
        for (its, cause), at in figures.by("ha_web_acme_failure_timestamp_seconds", "name", "cause").items()
        if its == name
    ]
    if not failures:
        return "No order has been tried.", f"On {concerned[0]}: systemctl status ha-web-acme.timer ha-web-acme."
    _at, node, cause = max(failures)
    remedy = f"Remove the cause. The servers try again by themselves; ha-web-acme order on {node} does so at once."
    return f"The last order, by {node}, failed: {cause}.", remedy


def _span(seconds: float) -> str:
    unit, length = ("day", 86400) if seconds > 86400 else ("hour", 3600)
    number = math.ceil(seconds / length)
    return f"{number} {unit}{'s' * (number > 1)}"
