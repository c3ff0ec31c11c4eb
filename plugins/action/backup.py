# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The controller's half of the module backup: it fetches a dump, on its way to the database's writer."""

from __future__ import annotations

from tempfile import mkdtemp
from typing import Any

from ansible import constants
from ansible.plugins.action import ActionBase

from ..plugin_utils._ansible_private import remote_shell


class ActionModule(ActionBase):
    """What the module's documentation says."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """With become, the module fetch would hold all of the dump in memory."""
        super().run(tmp, task_vars)
        given, shell = dict(self._task.args), remote_shell(self._connection)
        try:
            if given["operation"] == "dump":
                given["file"] = shell.join_path(shell.tmpdir or self._make_tmp_path(), "dump.sql.gz")
            result: dict[str, Any] = self._execute_module("lvs.ha_web.backup", given, task_vars=task_vars)
            if "file" in given and not result.get("failed") and not self._task.check_mode:
                # Ansible removes the folder when it ends.
                result["file"] = f"{mkdtemp(dir=constants.DEFAULT_LOCAL_TMP)}/dump.sql.gz"
                self._connection.fetch_file(given["file"], result["file"])
            return result
        finally:
            self._remove_tmp_path(shell.tmpdir)
