# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A role's variables as its one call reads them."""

from __future__ import annotations

from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.lvs.ha_web.plugins.plugin_utils._role import Role, role_file


def role(name: str, **variables: Any) -> Role:
    """Return them for the host web1, over the role's defaults."""
    known = {**role_file(name, "defaults/main"), "inventory_hostname": "web1", **variables}
    return Role(name, Templar(DataLoader(), known))
