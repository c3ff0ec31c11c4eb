# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The module sh, which sends no Python to the host."""

from __future__ import annotations

import secrets
import shlex
from typing import Any

from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.action import ActionBase

from ..plugin_utils._failures import unreachable

# sudo prints before it, and a terminal would mix both outputs, so marks part them. No file: the disk may be full.
_FRAME = (
    "{{ printf {mark}; {{ errors=$(LC_ALL=C {command} 2>&1 >&3 </dev/null); code=$?; }} 3>&1;"
    ' printf {mark}%s{mark}%s{mark} "$errors" $code; }} | cat'
)


class ActionModule(ActionBase):
    """See the module's documentation."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        _found, given = self.validate_argument_spec(
            {"cmd": {"type": "str", "required": True}, "executable": {"type": "str", "default": "/bin/sh"}}
        )
        command = f"{self._compute_environment_string()} {shlex.join([given['executable'], '-c', given['cmd']])}"
        mark = f"={secrets.token_hex(8)}="
        try:
            done = self._low_level_execute_command(_FRAME.format(mark=mark, command=command))
        except AnsibleConnectionFailure as error:
            return dict(unreachable(error))
        parts = [part.rstrip("\n") for part in done["stdout"].replace("\r\n", "\n").split(mark)]
        if len(parts) != 5:
            words = f"{done['stdout']} {done['stderr']}".strip()
            return {"changed": False, "failed": True, "msg": f"The host's shell failed: {words}"}
        _before, output, errors, code, _after = parts
        result = {"changed": False, "rc": int(code), "stdout": output, "stderr": errors}
        result |= {"stdout_lines": output.splitlines(), "stderr_lines": errors.splitlines()}
        return {**result, "failed": True, "msg": errors or output or f"exit code {code}"} if int(code) else result
