# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Who gets a mail when VIPs move, or when the monitor finds a fault."""

from __future__ import annotations

import re
from typing import Any

from ..._fields import PORTS, Entry, Problems, quote
from ..model import FailoverMail

MAIL_KEYS = ("to", "from", "relay", "port")
ADDRESS = re.compile(r"[^\s@\"'{}#!]+@[A-Za-z0-9.-]+")
RELAY = re.compile(r"[A-Za-z0-9][A-Za-z0-9.:-]*")
_EXAMPLE = "Write ops@example.org, or {to: [...], relay: mail.example.org}."


def read_mail(problems: Problems, value: Any, item: str = "ha_web_failover_mail") -> FailoverMail | None:
    if value is None:
        return None
    entry = Entry(problems, item, value if isinstance(value, dict) else {"to": value}, MAIL_KEYS)
    to = entry.values.get("to")
    listed = to if isinstance(to, list) else [to]
    receivers = [one for one in listed if isinstance(one, str) and ADDRESS.fullmatch(one)]
    if not receivers or len(receivers) < len(listed):
        wrong = next((one for one in listed if one not in receivers), None)
        entry.problem(f"{quote(wrong)} is no mail address.", _EXAMPLE)
        return None
    return FailoverMail(
        to=receivers,
        sender=entry.match("from", ADDRESS, "a mail address", "Write cluster@example.org."),
        relay=entry.match("relay", RELAY, "a host", "Write the name or address of a mail server.", "127.0.0.1"),
        port=entry.integer("port", PORTS, 25),
    )
