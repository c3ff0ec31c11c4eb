# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Keeps a textfile of whether the node's folders can be written to, and which releases they hold: disks.py TEXTFILE.

The node exporter goes by how a file system is mounted, which does not show that ext4 has stopped after an error.
"""

from __future__ import annotations

import sys
import time
from pathlib import Path
from typing import NoReturn

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import is_read_only, replace
from textfile import metric

EVERY_S = 15.0
FOLDERS = ("/etc", "/var/lib", "/var/log")  # others may be read-only on purpose
APPLICATIONS = Path("/srv/applications")


def releases(homes: Path) -> str:
    """Return which release of each application serves."""
    links = sorted(homes.glob("*/current"))
    samples = [({"application": link.parent.name, "release": link.resolve().name}, 1) for link in links]
    return metric("ha_web_release_info", "gauge", "The release of an application that serves.", samples)


def main(textfile: str) -> NoReturn:
    """Look again and again."""
    while True:
        samples = [({"path": folder}, int(is_read_only(folder))) for folder in FOLDERS]
        disks = metric("ha_web_read_only", "gauge", "Whether a folder can only be read.", samples)
        replace(textfile, disks + releases(APPLICATIONS), durable=False)
        time.sleep(EVERY_S)


if __name__ == "__main__":
    main(sys.argv[1])
