# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The metric of a clock that nothing sets."""

from __future__ import annotations

import os
import time

from ansible_collections.lvs.ha_web.plugins.module_utils._clock import is_synchronised
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import gauge

CONTAINER = "/run/systemd/container"
# After a boot, for the time service to find its servers.
PATIENCE_S = 3600


def text() -> str:
    """A container has the clock of its machine, and cannot set it."""
    if os.path.exists(CONTAINER) or time.monotonic() < PATIENCE_S:
        return ""
    return gauge("ha_web_clock_unsynchronised", "Whether no time service sets it.", int(is_synchronised() is False))
