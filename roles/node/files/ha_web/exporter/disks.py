# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Writes a textfile about a node's read-only folders, clock and units: ha-web disks TEXTFILE [UNIT_PATTERN...].

The node exporter goes by how a file system is mounted, which does not show that ext4 has stopped after an error.
"""

from __future__ import annotations

import time
from typing import NoReturn

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import is_read_only, replace
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import metric

from . import clock
from .units import Units

EVERY_S = 15.0
RETRY_S = 4.0  # while a unit does not run
FOLDERS = ("/etc", "/var/lib", "/var/log")  # others may be read-only on purpose


def read_only() -> str:
    samples = [({"path": folder}, int(is_read_only(folder))) for folder in FOLDERS]
    return metric("ha_web_read_only", "gauge", "Whether a folder can only be read.", samples)


def main(textfile: str, *patterns: str) -> NoReturn:
    """Look again and again."""
    units = Units(patterns)
    while True:
        replace(textfile, read_only() + clock.text() + units.metrics(time.monotonic()), durable=False)
        time.sleep(RETRY_S if units.inactive_since else EVERY_S)
