# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The action of the module audit_steps: one query of the module ensure for all roles."""

from __future__ import annotations

from itertools import islice
from typing import Any

from ansible.plugins.action import ActionBase

from ..plugin_utils._inventory import plain
from ..plugin_utils._steps import postponed
from ..plugin_utils._steps.audit import compared
from ..plugin_utils._steps.questions import query


class ActionModule(ActionBase):
    """See the module's documentation."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        _found, given = self.validate_argument_spec({"roles": {"type": "dict", "required": True}})
        roles = plain(given["roles"])
        steps = {name: postponed.take(one.pop("postponed")) for name, one in roles.items() if "postponed" in one}
        asked = {"steps": [], **query([step for own in steps.values() for step in own])}
        answer = self._execute_module("lvs.ha_web.ensure", asked, task_vars=task_vars)
        if answer.get("failed"):
            return dict(answer)
        answers = iter(answer["there"])
        roles |= {name: compared(roles[name], own, list(islice(answers, len(own)))) for name, own in steps.items()}
        return {"changed": False, "roles": roles}
