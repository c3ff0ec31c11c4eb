# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What servers tell each other of an application."""

from __future__ import annotations

from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils._application import declared, live, maintenance
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application

STATE = {"release": str, "serial": int, "before": [str], "declared": str, "maintenance": {"serial": int, "page": str}}


def state(application: Application) -> dict[str, Any]:
    release = live.release(application)
    return {
        "release": release,
        **live.record(application, release),
        "declared": declared.digest(application),
        "maintenance": maintenance.read(application),
    }
