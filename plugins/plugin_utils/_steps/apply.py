# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Runs the steps that are pending on a host, then reloads the units whose files have changed."""

from __future__ import annotations

import os
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Any, NamedTuple, Protocol

from . import batch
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


class Host(Protocol):
    """Each of these is one call at least."""

    def ask(self) -> list[Result]:
        """Return an answer for each step: module_utils/_step_state.py."""

    def make(self, changes: list[Result], contents: list[bytes]) -> Result:
        """Make changes in order, until one fails; ``made`` is the number of those before."""

    def do(self, step: Step) -> Result:
        """Run a step's action."""


class _Queued(NamedTuple):
    """A change that waits for its batch; ``reported`` changes came before it."""

    change: Result
    title: str
    reported: int
    content: bytes = b""
    secret: bool = False
    remedy: str = ""


class Applier:
    """One task's work. Changes wait in a batch until an action must run, or the task ends."""

    def __init__(self, host: Host, check: bool, diff: bool = False) -> None:
        self.result: Result = {"changed_names": [], "changes": [], "unread": [], "diff": []}
        self._host, self._check, self._diff = host, check, diff
        self._queue: list[_Queued] = []
        self._enabled: list[str] = []
        # Whether systemd has to read the files of its units, and whether it just has.
        self._behind = self._fresh = False
        # Folders with changes that a power loss may still undo.
        self._unsaved = {_SETTINGS}

    def apply(self, steps: Sequence[Step], reload: bool) -> None:
        """Do what is left, in order. Without ``reload``, units that need a reload are only listed.

        Raises FailedError at the first step that fails.
        """
        answers = self._host.ask()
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
            if answer.get("lapsed") or answer.get("outdated") or answer.get("replaced"):
                stale.setdefault(step.name, "reloaded")
            # Packages bring files, users and units.
            if changed and step.kind == "apt" and not self._check:
                answers = self._host.ask()
        for step in strays(steps, answers):
            self._run(step, {})
            self._report(step)
        self._daemon_reload()
        stopped = [step.name for step in steps if step.arguments.get("state") == "stopped"]
        later = () if reload else stale.keys() - {step.name for step in steps if step.program}
        self._refresh({name: state for name, state in stale.items() if name not in stopped}, later)
        if self.result["changed_names"] or self.result["unread"]:
            self._unsaved |= {_SETTINGS} if any(step.kind == "unit" for step in steps) else set()
            self._save()
        self._send()

    def _step(self, step: Step, answer: Mapping[str, Any]) -> bool:
        if self._check and self._awaits(step, answer):
            return True
        if step.kind == "sysctl":
            values = parameters(step)
            unset = {name: values[name] for name in answer["unset"]}
            return self._run(Step("sysctl", {"sysctl_file": step.name, "values": unset}), answer)
        if step.kind == "unit":
            self._behind |= bool(answer.get("reload")) and not self._fresh
            self._save()
            self._daemon_reload()
            if step.name in self._enabled:
                self._unit(step)
                return True
        if "missing" in answer:
            step = replace(step, arguments={**step.if_new, **step.arguments})
        changed = self._run(step, answer)
        self._behind |= changed and "/systemd/" in step.name
        return changed

    def _awaits(self, step: Step, answer: Mapping[str, Any]) -> bool:
        """Tell whether an action would look for what check mode has not made: a unit, a file, an owner, a tool."""
        owners = (step.arguments.get("owner"), step.arguments.get("group"))
        made = self.result["changed_names"]
        return (
            step.kind == "sysctl"
            or bool(answer.get("reload"))
            or (step.kind == "unit" and f"/etc/systemd/system/{step.name}" in made)
            or (step.action == "file" and step.kind == "file" and "missing" in answer)
            or ("missing" not in answer and any(name in made for name in owners))
        )

    def _refresh(self, stale: Mapping[str, str], later: Collection[str]) -> None:
        for name, state in stale.items():
            if state == "reloaded" and name in later:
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
        """Enable units in one call: one by one, each would cost a daemon-reload."""
        self._save()
        if not self._check:
            self._command(f"enable {', '.join(units)}", "systemctl", "enable", "--no-reload", "--", *units)
            self._enabled += units
            self._behind = True

    def _unit(self, step: Step) -> None:
        """Start or reload a unit whose state is known: the module would ask systemd for it several times."""
        if verb := _VERBS.get(step.arguments.get("state", "")):
            self._command(step.title, "systemctl", verb, "--", step.name)
        else:
            self._run(step, {})

    def _save(self) -> None:
        """Wait until what has been changed is on the disk."""
        if self._unsaved:
            sync = ("sync", "--file-system", "--", *sorted(self._unsaved))
            self._command("sync changes to disk", *sync, remedy=". Fix the disk and run again.")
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
            self._command("reload systemd", "systemctl", "daemon-reload")
            self._behind, self._fresh = False, True

    def _command(self, title: str, *argv: str, remedy: str = "") -> None:
        if not self._check:
            command = {"kind": "command", "argv": list(argv)}
            self._queue.append(_Queued(command, title, len(self.result["changes"]), remedy=remedy))

    def _run(self, step: Step, answer: Mapping[str, Any]) -> bool:
        shown = self._diff and step.diff and not step.secret and step.kind != "sysctl"
        if change := batch.change(step, answer):
            queued = {**change, "diff": shown}, step.title, len(self.result["changes"]), step.content or b""
            self._queue.append(_Queued(*queued, step.secret))
        else:
            self._send()
            done = self._host.do(step)
            if done.get("failed"):
                raise _failure(done, step.title, step.secret)
            diff = (shown and done.get("diff")) or []
            self.result["diff"] += diff if isinstance(diff, list) else [diff]
            if not done.get("changed"):
                return False
        self._note_unsaved(step)
        return True

    def _send(self) -> None:
        queue, self._queue = self._queue, []
        if not queue or (self._check and not self._diff):
            return
        done = self._host.make([one.change for one in queue], [one.content for one in queue])
        self.result["diff"] += done.pop("diff", [])
        if done.get("failed"):
            # Without the number, the module itself has failed, and may show any of the batch.
            made = done.pop("made", None)
            failed = queue[made or 0]
            for key in ("changed_names", "changes"):
                del self.result[key][failed.reported :]
            secret = any(one.secret for one in (queue if made is None else [failed]))
            raise _failure(done, failed.title, secret, failed.remedy)


def _failure(done: Result, title: str, secret: bool, remedy: str = "") -> FailedError:
    shown = {"msg": "the error is hidden, because the step handles a secret"} if secret else done
    return FailedError({**shown, "msg": f"Could not {title}: {shown.get('msg', 'failed')}{remedy}"})
