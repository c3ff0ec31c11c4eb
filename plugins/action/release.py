# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The controller's half of the module release: it sends and fetches the archive, and takes the time."""

from __future__ import annotations

import json
import time
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase

from ..module_utils._application.model import Application, ReleaseError
from ..plugin_utils._ansible_private import remote_shell
from ..plugin_utils._release import dashboard


class ActionModule(ActionBase):
    """What the module's documentation says."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        given, began = dict(self._task.args), time.time()
        host = self._task.delegate_to or (task_vars or {})["inventory_hostname"]
        try:
            result = self._step(given, task_vars)
        except AnsibleConnectionFailure:
            raise
        except (AnsibleError, ReleaseError) as error:
            # As a result, so that the other servers hear of it.
            result = {"failed": True, "msg": str(error)}
        finally:
            self._remove_tmp_path(remote_shell(self._connection).tmpdir)
        return {**result, "host": host, "began": began, "ended": time.time()}

    def _step(self, given: dict[str, Any], task_vars: dict[str, Any] | None) -> dict[str, Any]:
        """The archive travels as a file: with become, the module fetch would hold all of it in memory."""
        here, fetches = "" if self._task.check_mode else given.get("archive"), given["step"] == "fetch"
        if here:
            folder = remote_shell(self._connection).tmpdir or self._make_tmp_path()
            given = {**given, "archive": remote_shell(self._connection).join_path(folder, "release.tar.gz")}
        if here and not fetches:
            self._transfer_file(here, given["archive"])
        result: dict[str, Any] = self._execute_module("lvs.ha_web.release", given, task_vars=task_vars)
        if here and fetches and not result.get("failed"):
            self._connection.fetch_file(given["archive"], here)
            if given.get("into"):
                application = Application(**json.loads(given["applications"])[given["plan"]["name"]])
                words = dashboard.export(application, Path(here), Path(given["into"]))
                return {"changed": bool(words), "words": words}
        return result
