# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The module assert, which runs on the controller."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ..plugin_utils._failures import RefusalError


class ActionModule(ActionBase):
    """See the module's documentation."""

    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        _found, given = self.validate_argument_spec(
            {
                "that": {"type": "raw", "required": True},
                "fail_msg": {"type": "raw", "required": True},
                "warn": {"type": "bool", "default": False},
            }
        )
        conditions = given["that"] if isinstance(given["that"], list) else [given["that"]]
        if all(self._templar.evaluate_conditional(one) for one in conditions):
            return {"changed": False}
        if not given["warn"]:
            raise RefusalError(given["fail_msg"])
        return {"changed": False, "warnings": [given["fail_msg"]]}
