# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Writes a textfile about Postfix' queue."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import TEXTFILES, gauge, metric, publish

# So roles/mail/templates/deferrals.j2 begins the reasons that keep no other mail from leaving.
_OF_RECIPIENT = "only for this recipient:"
_LONGEST_REASON = 300


def main() -> None:
    running = not subprocess.run(["/usr/sbin/postfix", "status"], capture_output=True, check=False).returncode
    with subprocess.Popen(["/usr/sbin/postqueue", "-j"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as listing:
        mails = (json.loads(line.decode(errors="replace"), strict=False) for line in listing.stdout or ())
        text = figures(mails)
    text += gauge("ha_web_mail_queue_running", "Whether Postfix runs.", int(running))
    publish(f"{TEXTFILES}/ha_web_mail_queue.prom", text)


def figures(mails: Iterable[Mapping[str, Any]]) -> str:
    waiting = sorted(_waiting(mails))
    # The newest knows best what is wrong now.
    reason = next((reason for _arrival, reason in reversed(waiting) if reason), "")
    oldest = [({"reason": " ".join(reason.split())[:_LONGEST_REASON]}, arrival) for arrival, _reason in waiting[:1]]
    return gauge("ha_web_mail_queue_messages", "Mails that wait for the relay.", len(waiting)) + metric(
        "ha_web_mail_queue_oldest_timestamp_seconds", "gauge", "When the oldest of them came.", oldest
    )


def _waiting(mails: Iterable[Mapping[str, Any]]) -> Iterator[tuple[int, str]]:
    """Yield the arrival of each, and why it waits. Bounces and what an operator has put on hold do not count."""
    for mail in mails:
        reasons = [one.get("delay_reason", "") for one in mail["recipients"]]
        reasons = [one for one in reasons if not one.startswith(_OF_RECIPIENT)]
        if reasons and mail["sender"] != "MAILER-DAEMON" and mail["queue_name"] != "hold":
            yield mail["arrival_time"], max(reasons)
