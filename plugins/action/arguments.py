# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The module arguments, which runs on the controller."""

from __future__ import annotations

from typing import Any

from ansible import context
from ansible.plugins.action import ActionBase

from ..plugin_utils._ansible_private import given_variables
from ..plugin_utils._arguments.check import Run, errors
from ..plugin_utils._arguments.declared import options
from ..plugin_utils._failures import RefusalError


class ActionModule(ActionBase):
    """See the module's documentation."""

    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        _found, given = self.validate_argument_spec({"playbook": {"type": "str", "required": True}})
        tags = set(self._task.tags) - {"always"}
        run = Run(given["playbook"], given_variables(self._task), tags, context.CLIARGS, self._templar, self._loader)
        if words := errors(run):
            raise RefusalError(words)
        return {"changed": False, "explicit": [name for name in options(run.playbook) if name in run.given]}
