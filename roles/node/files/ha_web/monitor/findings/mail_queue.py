# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of the queues of outgoing mail."""

from __future__ import annotations

from collections.abc import Iterator

from ..view import latest
from .model import Finding, Situation, some

# A relay's restart is no fault.
_STUCK_S = 300


def find(situation: Situation) -> Iterator[Finding]:
    """Yield one for all hosts whose mail waits: they have one relay."""
    nodes = {node.name: latest(situation.seen(node.name)) for node in situation.configuration.nodes}
    for name, figures in nodes.items():
        if figures.by("ha_web_mail_queue_running").get(()) == 0:
            text, remedy = (
                f"Postfix is not running on {name}, so its mail is lost.",
                "Start the unit ha-web-mail there.",
            )
            yield Finding("warning", "mail_queue_down", text, remedy, [name], [{"node": name}])
    stuck = {
        name: (arrival, reason)
        for name, figures in nodes.items()
        for (reason,), arrival in figures.by("ha_web_mail_queue_oldest_timestamp_seconds", "reason").items()
        if situation.state["at"] - arrival > _STUCK_S
    }
    if stuck:
        count = sum(int(nodes[name].by("ha_web_mail_queue_messages").get((), 1)) for name in stuck)
        reason = min(stuck.values())[1].rstrip(".") or "the relay has not been tried"
        text = f"{count} mail{' is' if count == 1 else 's are'} stuck in the queue of {some(list(stuck))}: {reason}."
        remedy = "Correct ha_web_mail_relay or your account there, or wait. Mail is kept for 30 days; mailq shows it."
        yield Finding("warning", "mail_queue_stuck", text, remedy, list(stuck), [{}])
