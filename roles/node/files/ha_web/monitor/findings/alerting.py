# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of the ways by which people are told: mail, webhook and heartbeat."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from ..view import is_ready, latest, reach
from .model import Finding, Situation


class Reported(NamedTuple):
    """What a host has found at its last heartbeat."""

    stopped: str
    at_vip: bool


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    configuration = situation.configuration
    if mail := configuration.mail:
        yield from _failing(situation, "mail", f"send mail through {mail.relay}, port {mail.port}")
    if configuration.webhook:
        yield from _failing(situation, "webhook", "post to the webhook")
    if configuration.heartbeat:
        yield from _failing(situation, "heartbeat", "deliver the heartbeat")
        stopped = [one.stopped for one in heartbeats(situation).values()]
        if stopped and all(stopped):
            yield Finding(
                "critical",
                "heartbeat_stopped",
                f"The heartbeat has stopped: {min(stopped, key=len)}.",
                "Look at the site. If that answer is right, name another page in pages of monitor_heartbeat.",
                [],
                [{}],
                suspects=[node.name for node in configuration.nodes],
            )


def heartbeats(situation: Situation) -> dict[str, Reported]:
    """Return them by host."""
    return {
        name: Reported(
            _cause(situation, name, "ha_web_heartbeat_stopped"),
            bool(latest(situation.seen(name)).one("ha_web_heartbeat_at_vip")),
        )
        for name in _senders(situation)
        if is_ready(situation.seen(name), "heartbeat")
    }


def _senders(situation: Situation) -> Iterator[str]:
    """Yield the hosts of the monitor that answer, and are not in quarantine."""
    for name in situation.configuration.monitors:
        seen = situation.seen(name)
        if reach(seen) == "ok" and not latest(seen).one("ha_web_quarantine_out", host=name, tier="directors"):
            yield name


def _cause(situation: Situation, host: str, metric: str) -> str:
    return next((cause for (cause,) in latest(situation.seen(host)).by(metric, "cause")), "")


def _failing(situation: Situation, channel: str, what: str) -> Iterator[Finding]:
    for name in _senders(situation):
        cause = _cause(situation, name, f"ha_web_{channel}_failing")
        if cause or not is_ready(situation.seen(name), channel):
            yield Finding(
                "warning",
                f"{channel}_failing",
                f"{name} cannot {what}{': ' * bool(cause)}{cause}.",
                f"Check monitor_{channel}, and try it on {name}: ha-web test-alert."
                if cause
                else f"Look at the unit ha-web-monitor-{channel} on {name}.",
                [name],
                [{"node": name}],
                suspects=[channel],
            )
