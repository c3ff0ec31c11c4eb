# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""python3 -m ha_web_scheduler daemon | purge | task INSTANCE | worker INSTANCE | check FILE"""

from __future__ import annotations

import sys
from importlib import import_module

if __name__ == "__main__":
    sys.exit(import_module(f"ha_web_scheduler.{sys.argv[1]}").main(*sys.argv[2:]))
