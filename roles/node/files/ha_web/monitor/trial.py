# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Sends a test alert from this host by mail and to the webhook, and one heartbeat. Exits with 1 if any fails."""

from __future__ import annotations

import argparse
import os

from .. import terminal
from .configuration import ConfigurationError, load
from .heartbeat import Heart, described
from .mailer import Mailer
from .messenger import Channel
from .outbox import Letter
from .outside import UndeliveredError
from .scrape import Rounds
from .webhook import Webhook

_LETTER = Letter("test", "ok", "Test alert", "Somebody has run ha-web test-alert. Faults arrive like this.\n", {})
_NONE = "Set monitor_mail, monitor_webhook or monitor_heartbeat, and run lvs.ha_web.site."


def main(*arguments: str) -> int:
    """Try each, whatever becomes of the others."""
    parser = argparse.ArgumentParser("ha-web test-alert", description=__doc__)
    parser.add_argument("--configuration", default="/etc/ha-web-monitor/config.json", help=argparse.SUPPRESS)
    path = parser.parse_args(arguments).configuration
    if not os.access(path, os.R_OK):
        parser.exit(2, "Run it as root, on a host of the monitor.\n")
    try:
        known = load(path)
        if not known.page:
            parser.exit(2, f"This host sends no alerts. Run it on {' or '.join(known.monitors)}.\n")
        channels: list[Channel] = [Mailer(known, known.mail)] if known.mail else []
        channels += [Webhook(known, known.webhook)] if known.webhook else []
        heart = Heart(known, known.heartbeat) if known.heartbeat else None
    except ConfigurationError as error:
        parser.exit(2, f"{error}\n")
    if not channels and not heart:
        parser.exit(2, f"Nobody is told of faults. {_NONE}\n")
    failed = False
    for channel in channels:
        try:
            channel.send(_LETTER)
            print(f"The test alert was sent by {channel.name}.", flush=True)
        except UndeliveredError as error:
            failed = True
            print(terminal.printable(f"The test alert was not sent by {channel.name}: {error}."), flush=True)
    if heart:
        beat = heart.beat(Rounds(known).ask())
        failed = failed or bool(beat.stopped or beat.failing)
        print(terminal.printable(described(beat)))
    return int(failed)
