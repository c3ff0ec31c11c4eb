# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters that several playbooks use."""

from __future__ import annotations

import os
from collections.abc import Callable, Container
from pathlib import Path
from typing import Any

from ansible.constants import config
from ansible.plugins.loader import callback_loader

from ..plugin_utils._topology.tiers import TIERS


def cluster_groups(groups: Container[str], retired: bool = False) -> list[str]:
    return [name for name in (*(tier.group for tier in TIERS.values()), *("retired",) * retired) if name in groups]


def controller_path(path: object) -> str:
    return str(Path(os.path.expandvars(str(path))).expanduser().absolute())


def readable(text: str) -> str | list[str]:
    # A plugin's options are known once it is loaded, and another callback may be in use.
    callback_loader.get("default", class_only=True)
    form = config.get_config_value("result_format", plugin_type="callback", plugin_name="default")
    return text if form == "yaml" else text.splitlines()


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {one.__name__: one for one in (cluster_groups, controller_path, readable)}
