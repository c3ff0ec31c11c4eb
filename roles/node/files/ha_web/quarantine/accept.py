# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Declares the disks of this host current, although they were restored from a snapshot. See docs/sick-hosts.md."""

from __future__ import annotations

import argparse
import json
import time
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import UPDATING, standing

from .generations import Counter
from .model import SETTINGS
from .snapshots import SYSTEM, SYSTEM_COUNTER, brick_counters

_WAIT_S = 20


def main(*arguments: str) -> str | None:
    parser = argparse.ArgumentParser("ha-web accept-snapshot", description=__doc__)
    parser.add_argument("--bricks", action="store_true", help="its bricks too; nothing heals what they have missed")
    bricks = parser.parse_args(arguments).bricks
    try:
        root = json.loads(Path(SETTINGS).read_bytes())["bricks"] if bricks else ""
        paths = {SYSTEM: SYSTEM_COUNTER, **brick_counters(root)}
        for path in paths.values():
            Counter(path).accept()
        end = time.monotonic() + _WAIT_S
        while paths.keys() & standing().outdated_disks and time.monotonic() < end:
            time.sleep(0.2)
        Path(UPDATING).unlink(missing_ok=True)
    except OSError as error:
        return f"{error.filename}: {error.strerror}. Run this as root, on the host that was restored."
    left = ", ".join(standing().outdated_disks)
    return f"Still outdated: {left}. The playbook lvs.ha_web.site refills bricks." if left else None
