# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The controller's half of the module ensure: it knows what files shall hold, and runs what is not done."""

from __future__ import annotations

import os
from collections.abc import Iterable
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.module_utils.common.text.converters import to_bytes
from ansible.plugins.action import ActionBase

from ..plugin_utils._inventory import plain
from ..plugin_utils._steps.apply import Applier, FailedError
from ..plugin_utils._steps.audit import said
from ..plugin_utils._steps.footprint import footprint
from ..plugin_utils._steps.model import Step, StepError, flushed, steps, tree
from ..plugin_utils._steps.questions import question

# Ansible's own, whatever else has these names.
_TEMPLATE, _COPY = "ansible.legacy.template", "ansible.legacy.copy"
# All others are modules without an action of their own.
_ACTIONS = {"template": _TEMPLATE, "copy": _COPY}


class _RenderedError(Exception):
    """What the action template would have copied."""

    def __init__(self, content: bytes) -> None:
        super().__init__()
        self.content = content


class _Catcher:
    """In place of the action copy, to which the action template gives what it has rendered."""

    def __init__(self, task: Any, **_more: Any) -> None:
        self._file = task.args["src"]

    def run(self, **_more: Any) -> dict[str, Any]:
        with open(self._file, "rb") as file:
            raise _RenderedError(file.read())


class _Loaders:
    """Ansible's loaders of plugins, but for that action."""

    def __init__(self, real: Any) -> None:
        self._real = real
        self.action_loader = self

    def __getattr__(self, name: str) -> Any:
        return getattr(self._real, name)

    def get(self, name: str, **options: Any) -> Any:
        return _Catcher(**options) if name == _COPY else self._real.action_loader.get(name, **options)


class ActionModule(ActionBase):
    """What the module's documentation says."""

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
        contents = [self._content(step, variables) for step in declared]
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
        """Return what a file shall hold; None: that is for the action itself to say."""
        given = step.arguments
        if step.action == "template":
            try:
                self._action(step, variables, renders=True)
            except _RenderedError as rendered:
                return rendered.content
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
            return self._action(step, variables)
        if step.action == "sysctl":
            # ansible-core has no module for it, so the host's half of this one does it.
            return dict(self._execute_module(module_args={"steps": [{"sysctl": step.arguments}]}, task_vars=variables))
        module = f"ansible.builtin.{step.action}"
        return dict(self._execute_module(module_name=module, module_args=dict(step.arguments), task_vars=variables))

    def _action(self, step: Step, variables: dict[str, Any], renders: bool = False) -> dict[str, Any]:
        """Run an action of Ansible as if it were the task; one that ``renders`` ends with what it would have copied."""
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
        if renders:
            action._shared_loader_obj = _Loaders(self._shared_loader_obj)
            # Nothing is transferred: no folder for it on the host.
            action.TRANSFERS_FILES = False
        result: dict[str, Any] = action.run(task_vars={**variables, **step.variables})
        return result
