# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether this host belongs to a copy of another site, which must not act in the original's place.

Programs look each time, so nothing needs to be restarted. The mark is part of the data: uninstall leaves it.
"""

from __future__ import annotations

import os

# Anybody may read it. _backup/original.py says what is in it.
MARK = "/var/lib/ha-web-copy"
REASON = "this cluster is a copy"
REMEDY = "If it succeeds the original, run lvs.ha_web.site -e restore_as=successor."


def is_copy() -> bool:
    return os.path.exists(MARK)
