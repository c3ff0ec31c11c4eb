# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The controller's half of the module declared, which has no other."""

from __future__ import annotations

from functools import partial
from typing import Any

from ansible.plugins.action import ActionBase

from ..plugin_utils._ansible_private import task_variables
from ..plugin_utils._roles import CHECKED, refusals


class ActionModule(ActionBase):
    """What the module's documentation says."""

    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Look at each host's variables as its tasks will: hostvars lacks those of the play."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        self.validate_argument_spec({})
        run = task_vars or {}
        tags, skipped = set(run["ansible_run_tags"]), set(run["ansible_skip_tags"])
        roles = [role for role in CHECKED if tags & {role, "all", "validate"} and not skipped & {role, "validate"}]

        variables = partial(task_variables, self._task)
        words = refusals(run["ansible_play_hosts"], variables, self._loader, roles) if roles else ""
        return {**result, "changed": False, **({"failed": True, "msg": words} if words else {})}
