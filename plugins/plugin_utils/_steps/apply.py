# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Runs the steps that are pending on a host, then reloads the units whose files have changed."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Any

from .model import Step
from .questions import parameters, strays

Result = dict[str, Any]

_VERBS = {"started": "start", "reloaded": "reload-or-restart", "restarted": "restart"}
# Where units are enabled, and where packages and earlier tasks write what units read.
_SETTINGS = "/etc"


class FailedError(Exception):
    """An action, or the query of the host, has failed."""

    def __init__(self, result: Result) -> None:
        super().__init__()
        self.result = result


class Applier:
    """One task's work. ``ask`` returns the host's answers (module_utils/_step_state.py); ``do`` runs a step."""

    def __init__(self, ask: Callable[[], list[Result]], do: Callable[[Step], Result], check: bool) -> None:
        self.result: Result = {"changed_names": [], "changes": [], "unread": [], "diff": []}
        self._ask, self._do, self._check = ask, do, check
        self._enabled: list[str] = []
        # Whether systemd has to read the files of its units, and whether it just has.
        self._behind = self._fresh = False
        # Folders with changes that a power loss may still undo.
        self._unsaved = {_SETTINGS}

    def apply(self, steps: Sequence[Step], reload: bool) -> None:
        """Do what is left, in order. Without ``reload``, units that need a reload are only listed.

        Raises FailedError at the first step that fails.
        """
        answers = self._ask()
        stale: dict[str, str] = {}
        for place, step in enumerate(steps):
            answer = answers[place]
            if answer.get("disabled") and step.name not in self._enabled:
                units = takewhile(lambda one: one.kind == "unit", steps[place:])
                self._enable([one.name for one, its in zip(units, answers[place:]) if its.get("disabled")])
            changed = not answer["done"] and self._step(step, answer)
            if changed:
                self._report(step)
            for name in answer.get("readers" if changed else "unread", ()):
                stale[name] = "restarted" if name in step.restarts else stale.get(name, "reloaded")
            if answer.get("lapsed") or answer.get("outdated"):
                stale.setdefault(step.name, "reloaded")
            # Packages bring files, users and units.
            if changed and step.kind == "apt" and not self._check:
                answers = self._ask()
        for step in strays(steps, answers):
            self._run(step)
            self._report(step)
        self._daemon_reload()
        stopped = [step.name for step in steps if step.arguments.get("state") == "stopped"]
        self._refresh({name: state for name, state in stale.items() if name not in stopped}, reload)
        if self.result["changed_names"] or self.result["unread"]:
            self._unsaved |= {_SETTINGS} if any(step.kind == "unit" for step in steps) else set()
            self._save()

    def _step(self, step: Step, answer: Mapping[str, Any]) -> bool:
        if self._check and self._awaits(step, answer):
            return True
        if step.kind == "sysctl":
            values = parameters(step)
            unset = {name: values[name] for name in answer["unset"]}
            return self._run(Step("sysctl", {"sysctl_file": step.name, "values": unset}))
        if step.kind == "unit":
            self._behind |= bool(answer.get("reload")) and not self._fresh
            self._save()
            self._daemon_reload()
            if step.name in self._enabled:
                self._unit(step)
                return True
        if "missing" in answer:
            step = replace(step, arguments={**step.if_new, **step.arguments})
        changed = self._run(step)
        self._behind |= changed and "/systemd/" in step.name
        return changed

    def _awaits(self, step: Step, answer: Mapping[str, Any]) -> bool:
        """Tell whether an action would look for what check mode has not made: a unit, a file, an owner, a tool."""
        owners = (step.arguments.get("owner"), step.arguments.get("group"))
        return (
            step.kind == "sysctl"
            or bool(answer.get("reload"))
            or (step.action == "file" and step.kind == "file" and "missing" in answer)
            or ("missing" not in answer and any(name in self.result["changed_names"] for name in owners))
        )

    def _refresh(self, stale: Mapping[str, str], reload: bool) -> None:
        for name, state in stale.items():
            if state == "reloaded" and not reload:
                self.result["unread"].append(name)
            else:
                self._save()
                step = Step("systemd_service", {"name": name, "state": state})
                self._unit(step)
                self._report(step)

    def _report(self, step: Step) -> None:
        self.result["changed_names"].append(step.name)
        self.result["changes"].append(step.title)

    def _enable(self, units: list[str]) -> None:
        """Enable units in one call: one by one, each would cost a daemon-reload.

        If that fails, the step of the faulty unit reports it.
        """
        self._save()
        if not self._check and not self._systemctl("enable", "--no-reload", "--", *units).get("failed"):
            self._enabled += units
            self._behind = True

    def _unit(self, step: Step) -> None:
        """Start or reload a unit whose state is known: the module would ask systemd for it several times."""
        verb = _VERBS.get(step.arguments.get("state", ""))
        if not verb:
            self._run(step)
        elif not self._check and (done := self._systemctl(verb, "--", step.name)).get("failed"):
            raise FailedError({"msg": f"Could not {step.title}: {done.get('stderr') or done.get('msg')}"})

    def _save(self) -> None:
        """Wait until what has been changed is on the disk."""
        if self._unsaved and not self._check:
            done = self._do(Step("command", {"argv": ["sync", "--file-system", "--", *sorted(self._unsaved)]}))
            if done.get("failed"):
                reason = done.get("stderr") or done.get("msg")
                raise FailedError({"msg": f"Could not sync changes to disk: {reason}. Fix the disk and run again."})
        self._unsaved = set()

    def _note_unsaved(self, step: Step) -> None:
        if step.kind == "apt":
            self._unsaved.add(_SETTINGS)
        elif step.action in ("template", "copy", "file"):
            path = os.path.normpath(step.name)
            if step.kind == "absent":
                self._unsaved = {one for one in self._unsaved if not f"{one}/".startswith(f"{path}/")}
            self._unsaved.add(os.path.dirname(path) or ".")

    def _daemon_reload(self) -> None:
        if self._behind and not self._check:
            done = self._systemctl("daemon-reload")
            if done.get("failed"):
                raise FailedError({**done, "msg": f"Could not reload systemd: {done.get('stderr') or done.get('msg')}"})
            self._behind, self._fresh = False, True

    def _systemctl(self, *words: str) -> Result:
        return self._do(Step("command", {"argv": ["systemctl", *words]}))

    def _run(self, step: Step) -> bool:
        done = self._do(step)
        if done.get("failed"):
            shown = {"msg": "the error is hidden, because the step handles a secret"} if step.secret else done
            raise FailedError({**shown, "msg": f"Could not {step.title}: {shown.get('msg', 'failed')}"})
        if step.diff and not step.secret:
            diff = done.get("diff") or []
            self.result["diff"] += diff if isinstance(diff, list) else [diff]
        if done.get("changed"):
            self._note_unsaved(step)
        return bool(done.get("changed"))
