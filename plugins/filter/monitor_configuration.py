# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compute the Graphic Monitor's configuration for a node."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ..plugin_utils._monitor import monitor_configuration


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"monitor_configuration": monitor_configuration}
