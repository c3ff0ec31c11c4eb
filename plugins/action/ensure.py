# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The action of the module ensure: renders files, queries the host once, and runs the pending steps."""

from __future__ import annotations

import json
import os
from base64 import b64encode
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import Any

from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure, AnsibleError
from ansible.module_utils.common.text.converters import to_bytes
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..plugin_utils._inventory import plain
from ..plugin_utils._steps import postponed
from ..plugin_utils._steps.apply import Applier, FailedError
from ..plugin_utils._steps.audit import compared, expected
from ..plugin_utils._steps.footprint import footprint
from ..plugin_utils._steps.model import Step, StepError, flushed, steps, tree
from ..plugin_utils._steps.questions import query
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
        """Ask the host once, then do what is left."""
        super().run(tmp, task_vars)
        self._variables, given = task_vars or {}, plain(self._task.args)
        try:
            declared = steps(given)
        except StepError as error:
            raise AnsibleActionFail(str(error)) from error
        if "role" in given or "audit" in given:
            declared = [one for step in declared for one in self._files(step)]
        self._steps = [self._with_content(step) for step in declared]
        recorded = "role" in given and "audit" not in given and any(step.present for step in declared)
        self._role = {"role": footprint(given["role"], declared)} if recorded else {}

        applier = Applier(self, self._task.check_mode, self._task.diff)
        result = applier.result
        try:
            if "audit" in given:
                # Only queries the host: make and do, the ways to write, are not reached.
                result["said"] = self._audit(given["audit"])
            else:
                applier.apply(self._steps, given.get("reload", True))
        except FailedError as failure:
            result = {**failure.result, **result, "failed": True}
        return {**result, "changed": bool(result["changed_names"] or result["unread"])}

    def ask(self) -> list[dict[str, Any]]:
        answer = self._module(**query(self._steps), **self._role)
        if answer.get("failed"):
            raise FailedError(answer)
        return list(answer["there"])

    def make(self, changes: list[dict[str, Any]], contents: list[bytes]) -> dict[str, Any]:
        return self._module(changes=changes, contents=json.dumps([b64encode(one).decode() for one in contents]))

    def do(self, step: Step) -> dict[str, Any]:
        if step.action == "apt" and not self._task.check_mode and not self._task.no_log:
            # It can take minutes. Not on stdout, which a program may read.
            Display().display(f"waiting: [{self._variables['inventory_hostname']}] to {step.title}", stderr=True)
        if step.action not in _ACTIONS:
            module = f"ansible.builtin.{step.action}"
            return dict(self._execute_module(module, dict(step.arguments), task_vars=self._variables))
        # Another user than root may be unable to validate a file that was transferred for it.
        durable = step.content is not None and (self._role or step.arguments.get("owner") == "root")
        with _naming(step):
            return self._action(flushed(step) if durable else step)

    def _audit(self, more: dict[str, Any]) -> dict[str, Any]:
        said = expected(more, self._steps)
        if self._variables.get("__audit_postponed"):
            return {**said, "postponed": postponed.put(self._steps)}
        return compared(said, self._steps, self.ask())

    def _module(self, **arguments: Any) -> dict[str, Any]:
        done = self._execute_module(module_args={"steps": [], **arguments}, task_vars=self._variables)
        return {key: value for key, value in done.items() if key != "invocation"}

    def _with_content(self, step: Step) -> Step:
        with _naming(step):
            return replace(step, content=self._content(step))

    def _files(self, step: Step) -> Iterable[Step]:
        """Return the step; for one that copies what a folder holds, a step for each file."""
        source = step.arguments.get("src", "") if step.action == "copy" else ""
        return tree(step, self._find_needle("files", source)) if source.endswith("/") else [step]

    def _content(self, step: Step) -> bytes | None:
        """Return the content that a file should have, or None if only its action can tell."""
        given = step.arguments
        if step.action == "template":
            if "src" not in given:
                raise AnsibleActionFail("src is required")
            source = self._find_needle("templates", given["src"])
            return render(self._templar, self._loader, source, given, {**self._variables, **step.variables})
        if step.action == "copy" and isinstance(given.get("content"), str):
            return bytes(to_bytes(given["content"]))
        if step.action == "copy" and "src" in given and not given.get("remote_src"):
            source = self._find_needle("files", given["src"])
            if os.path.isfile(source):
                with open(self._loader.get_real_file(source), "rb") as file:
                    return file.read()
        return None

    def _action(self, step: Step) -> dict[str, Any]:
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
        search_path = list(self._variables.get("ansible_search_path", ()))
        return dict(action.run(task_vars={**self._variables, "ansible_search_path": search_path, **step.variables}))
