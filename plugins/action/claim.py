# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The action of the module claim: identifies this run, and detects ended runs on the same controller."""

from __future__ import annotations

import math
import time
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ansible import constants
from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.action import ActionBase

from ..plugin_utils._ansible_private import remote_shell
from ..plugin_utils._failures import unreachable
from ..plugin_utils._run import has_ended, this_run

# A claim of this age needs no renewal yet.
_FRESH_S = 120


class ActionModule(ActionBase):
    """What the module's documentation says."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        # Ansible makes this folder when it starts.
        folder = Path(constants.DEFAULT_LOCAL_TMP)
        stamp = folder / f"claim-{quote(str(self._task.delegate_to), safe='')}"
        # A release or a longer lease is recorded at once, and so is the renewal after it.
        usual = self._task.args.get("state", "present") == "present" and "seconds" not in self._task.args
        if usual and stamp.exists() and 0 <= time.time() - stamp.stat().st_mtime < _FRESH_S:
            return {"changed": False, "holder": {}}
        stamp.unlink(missing_ok=True)
        try:
            result = self._ask({**self._task.args, "run": this_run(folder.name)}, task_vars)
        except AnsibleConnectionFailure as error:
            return dict(unreachable(error))
        if usual and self._task.delegate_to and result.get("holder") == {}:
            stamp.touch()
        return result

    def _ask(self, given: dict[str, Any], task_vars: dict[str, Any] | None) -> dict[str, Any]:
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
            process = f" (process {holder['pid']})" if holder["pid"] else ""
            result["msg"] = (
                f"{holder['who']} is changing this cluster{process}, so this run stops here. Run it "
                f"again when that one has ended. If it has died, wait {math.ceil(holder['left'] / 60)} min."
            )
        return result
