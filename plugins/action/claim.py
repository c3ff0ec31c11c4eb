# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The action of the module claim: identifies this run, and detects ended runs on the same controller."""

from __future__ import annotations

import math
import os
from typing import Any

from ansible import constants
from ansible.plugins.action import ActionBase

from ..plugin_utils._ansible_private import remote_shell
from ..plugin_utils._run import has_ended, this_run


class ActionModule(ActionBase):
    """What the module's documentation says."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        # Ansible makes this folder when it starts.
        given = {**self._task.args, "run": this_run(os.path.basename(constants.DEFAULT_LOCAL_TMP))}
        result: dict[str, Any] = self._execute_module("lvs.ha_web.claim", given, task_vars=task_vars)
        if result.get("holder") and has_ended(result["holder"]):
            given["ended"] = result["holder"]["id"]
            result = self._execute_module("lvs.ha_web.claim", given, task_vars=task_vars)
        self._remove_tmp_path(remote_shell(self._connection).tmpdir)
        if result.get("failed"):
            # A broken director must not block a deployment.
            host, why = self._task.delegate_to, result.get("msg", "")
            return {"changed": False, "warnings": [f"This run's claim on {host} was not updated: {why}"]}
        if holder := result.get("holder"):
            result["msg"] = (
                f"{holder['who']} is changing this cluster (process {holder['pid']}), so this run stops here. Run it "
                f"again when that one has ended. If it has died, wait {math.ceil(holder['left'] / 60)} min."
            )
        return result
