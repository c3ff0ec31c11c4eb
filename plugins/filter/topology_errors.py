# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documented in topology_errors.yml."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ..plugin_utils._validate import topology_errors


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"topology_errors": topology_errors}
