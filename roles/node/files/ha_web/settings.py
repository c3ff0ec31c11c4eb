# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the role node has written down for the commands status and logs."""

from __future__ import annotations

import json
from typing import Any

FILE = "/etc/ha-web/node.json"
Settings = dict[str, Any]


def load() -> Settings:
    """Empty where roles are used without site."""
    try:
        with open(FILE, encoding="utf-8") as file:
            return dict(json.load(file))
    except FileNotFoundError:
        return {}
