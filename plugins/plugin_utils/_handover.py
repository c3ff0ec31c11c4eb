# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role handover."""

from __future__ import annotations

from ansible.module_utils.parsing.convert_bool import boolean

from ._fields import Problems
from ._role import Role


def check_cluster(role: Role, problems: Problems) -> None:
    if role.topology["handover"]["serving"] and not boolean(role["enabled"], strict=False):
        problems.add("handover_enabled", "is false, but directors that are real servers need handover.", "Remove it.")
