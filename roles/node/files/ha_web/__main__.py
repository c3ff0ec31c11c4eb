# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""For tests: python3 -m ha_web."""

from __future__ import annotations

import sys

from .commands import main

sys.exit(main())
