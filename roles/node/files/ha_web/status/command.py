# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Shows the whole cluster. Exits with 1 if it has a fault."""

from __future__ import annotations

import argparse
import json
import time

from .. import settings, terminal
from .ask import ask
from .screen import screen
from .summary import summary


def main(*arguments: str) -> int:
    parser = argparse.ArgumentParser("ha-web status", description=__doc__)
    parser.add_argument("--json", action="store_true", help="print it for programs")
    parser.add_argument("--all", action="store_true", help="do not shorten it to one screen")
    parser.add_argument(
        "--timeout", type=float, default=2.5, metavar="SECONDS", help="to wait for a host; 2.5 by default"
    )
    given = parser.parse_args(arguments)
    if not 0 < given.timeout <= 60:
        parser.error("--timeout must be more than 0, and 60 at most")
    if not (known := settings.load()):
        parser.exit(2, "This host does not know its cluster yet. Run lvs.ha_web.site to its end.\n")
    if not known["port"]:
        parser.exit(2, "ha-web status is turned off. Remove ha_web_status_port: 0, and run lvs.ha_web.site.\n")
    terminal.prepare()
    found = summary(known, ask(known, given.timeout), time.time())
    text = terminal.printable("\n".join(screen(found, given.all)))
    print(json.dumps({**found, "text": text}, indent=2) if given.json else text)
    return int(bool(found["faults"]))
