# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The action of the module ensure: renders files, queries the host once, and runs the pending steps."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any

from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure, AnsibleError
from ansible.module_utils.common.text.converters import to_bytes
from ansible.plugins.action import ActionBase

from ..plugin_utils._inventory import plain
from ..plugin_utils._steps.apply import Applier, FailedError
from ..plugin_utils._steps.audit import said
from ..plugin_utils._steps.footprint import footprint
from ..plugin_utils._steps.model import Step, StepError, flushed, steps, tree
from ..plugin_utils._steps.questions import question
from ..plugin_utils._steps.render import render

# All other steps are modules without an action of their own.
_ACTIONS = {"template": "ansible.legacy.template", "copy": "ansible.legacy.copy"}


@contextmanager
def _naming(step: Step) -> Iterator[None]:
    """Name the step in an error; Ansible appends the cause."""
    try:
        yield
    except AnsibleConnectionFailure:
        raise
    except AnsibleError as error:
        raise AnsibleActionFail(f"Could not {step.title}.") from error


class ActionModule(ActionBase):
    """See the module's documentation."""

    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Ask the host once, then run what is left to do, one action after the other."""
        super().run(tmp, task_vars)
        variables, given = task_vars or {}, plain(self._task.args)
        try:
            declared = steps(given)
        except StepError as error:
            raise AnsibleActionFail(str(error)) from error
        if "role" in given or "audit" in given:
            declared = [one for step in declared for one in self._files(step)]
        contents = []
        for step in declared:
            with _naming(step):
                contents.append(self._content(step, variables))
        asked: dict[str, Any] = {"steps": list(map(question, declared, contents))}
        if "role" in given and "audit" not in given and any(step.present for step in declared):
            asked["role"] = footprint(given["role"], declared)

        def ask() -> list[dict[str, Any]]:
            answer = self._execute_module(module_args=dict(asked), task_vars=variables)
            if answer.get("failed"):
                raise FailedError(answer)
            return list(answer["there"])

        applier = Applier(ask, lambda step: self._do(step, variables), self._task.check_mode)
        result = applier.result
        try:
            if "audit" in given:
                # Only queries the host: _do, the one way to an action that writes, is not reached.
                result["said"] = said(given["audit"], declared, contents, ask())
            else:
                # Another user than root may be unable to validate a file that was transferred for it.
                durable = [
                    flushed(step)
                    if known is not None and ("role" in given or step.arguments.get("owner") == "root")
                    else step
                    for step, known in zip(declared, contents)
                ]
                applier.apply(durable, given.get("reload", True))
        except FailedError as failure:
            result = {**failure.result, **result, "failed": True}
        return {**result, "changed": bool(result["changed_names"] or result["unread"])}

    def _files(self, step: Step) -> Iterable[Step]:
        """Return the step; for one that copies what a folder holds, a step for each file."""
        source = step.arguments.get("src", "") if step.action == "copy" else ""
        return tree(step, self._find_needle("files", source)) if source.endswith("/") else [step]

    def _content(self, step: Step, variables: dict[str, Any]) -> bytes | None:
        """Return the content that a file should have, or None if only its action can tell."""
        given = step.arguments
        if step.action == "template":
            if "src" not in given:
                raise AnsibleActionFail("src is required")
            source = self._find_needle("templates", given["src"])
            return render(self._templar, self._loader, source, given, {**variables, **step.variables})
        if step.action == "copy" and isinstance(given.get("content"), str):
            return bytes(to_bytes(given["content"]))
        if step.action == "copy" and "src" in given and not given.get("remote_src"):
            source = self._find_needle("files", given["src"])
            if os.path.isfile(source):
                with open(self._loader.get_real_file(source), "rb") as file:
                    return file.read()
        return None

    def _do(self, step: Step, variables: dict[str, Any]) -> dict[str, Any]:
        if step.action in _ACTIONS:
            with _naming(step):
                return self._action(step, variables)
        if step.action == "sysctl":
            # ansible-core has no module for it, so the module ensure does it.
            return dict(self._execute_module(module_args={"steps": [{"sysctl": step.arguments}]}, task_vars=variables))
        module = f"ansible.builtin.{step.action}"
        return dict(self._execute_module(module_name=module, module_args=dict(step.arguments), task_vars=variables))

    def _action(self, step: Step, variables: dict[str, Any]) -> dict[str, Any]:
        """Run an action of Ansible as if it were the task."""
        task = self._task.copy()
        task.args = dict(step.arguments)
        task.no_log = bool(self._task.no_log) or step.secret or not step.diff
        action = self._shared_loader_obj.action_loader.get(
            _ACTIONS[step.action],
            task=task,
            connection=self._connection,
            play_context=self._play_context,
            loader=self._loader,
            templar=self._templar,
        )
        # The action template appends to the search path, which later steps must not inherit.
        search_path = list(variables.get("ansible_search_path", ()))
        return dict(action.run(task_vars={**variables, "ansible_search_path": search_path, **step.variables}))
