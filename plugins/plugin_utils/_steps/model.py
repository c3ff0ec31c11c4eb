# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Steps of the module ensure: what they are, and how a list of them is read."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

# Actions, and the argument that names what each is about.
ACTIONS = {
    "template": "dest",
    "copy": "dest",
    "file": "path",
    "systemd_service": "name",
    "apt": "name",
    "user": "name",
    "group": "name",
    "sysctl": "sysctl_file",
}
_FLAGS = ("diff", "present", "secret", "when")
_MORE = (*_FLAGS, "each", "keep", "program", "purge", "read_by", "restarts", "status", "vars", "watch")
_OF_ROOT = {"owner": "root", "group": "root"}
# Defaults for the steps of a role.
_DEFAULTS: dict[str, dict[str, Any]] = {
    "template": {**_OF_ROOT, "mode": "0644"},
    "copy": {**_OF_ROOT, "mode": "0644"},
    "directory": {**_OF_ROOT, "mode": "0755"},
    # No package may start its daemon with the distribution's configuration.
    "apt": {"install_recommends": False, "policy_rc_d": 101},
    "user": {"system": True, "shell": "/usr/sbin/nologin", "home": "/nonexistent", "create_home": False},
    "group": {"system": True},
}
# {item} or {item[key]}, with a format as in str.format, but not {{item}}. {item.key} matches so that it is refused.
_PLACEHOLDER = re.compile(r"(?!(?<=\{)\{[^{}]*\}\})\{item(\[[^\]{}]+\]|\.\w+)*(![rsa])?(:[\w<>^.]+)?\}")
_TITLES = {"apt": "install packages", "sysctl": "set kernel parameters in", "absent": "remove"}
_VERBS = {"started": "start", "stopped": "stop", "reloaded": "reload", "restarted": "restart", "absent": "remove"}


class StepError(ValueError):
    """An invalid step; the message names it and the remedy."""


@dataclass(frozen=True)
class Step:
    """An action with its arguments, and the other keys that the module documents; ``variables`` are its ``vars``.

    ``if_new`` are further arguments for a path that is missing: the umask must not decide what a role leaves open.
    ``content`` is what a file shall hold, where that is known without its action.
    """

    action: str
    arguments: dict[str, Any]
    variables: dict[str, Any] = field(default_factory=dict)
    secret: bool = False
    diff: bool = True
    present: bool = True
    read_by: tuple[str, ...] = ()
    restarts: tuple[str, ...] = ()
    watch: tuple[str, ...] = ()
    program: str = ""
    status: str = ""
    purge: str = ""
    keep: tuple[str, ...] = ()
    if_new: dict[str, Any] = field(default_factory=dict)
    content: bytes | None = None

    @property
    def names(self) -> tuple[str, ...]:
        """What it is about: a path, a unit, a user, a group, or packages."""
        return _several(self.arguments[ACTIONS[self.action]])

    @property
    def name(self) -> str:
        """The same in one text."""
        return " ".join(self.names)

    @property
    def kind(self) -> str:
        """What it makes: file, directory, link, absent, unit, or what its action is called."""
        if self.action == "file":
            return str(self.arguments.get("state", "file"))
        return {"template": "file", "copy": "file", "systemd_service": "unit"}.get(self.action, self.action)

    @property
    def title(self) -> str:
        """What it does, for results and errors: "write file /etc/a", "restart unit nginx"."""
        verb = _VERBS.get(self.arguments.get("state", ""), "write" if self.action in ("template", "copy") else "set up")
        if self.kind == "apt" and verb == "remove":
            return f"remove packages {self.name}"
        return f"{_TITLES.get(self.kind, f'{verb} {self.kind}')} {self.name}"

    @property
    def runs(self) -> bool:
        """Whether it is a unit that should run, now or at boot."""
        given = self.arguments
        return self.kind == "unit" and (given.get("state", "stopped") != "stopped" or bool(given.get("enabled")))


def steps(arguments: Mapping[str, Any]) -> list[Step]:
    """Return the steps of a task, without those whose ``when`` is false. Units that go come before their files."""
    unknown = sorted(set(arguments) - {"steps", "role", "present", "reload", "audit"})
    declared = arguments.get("steps")
    if unknown or not isinstance(declared, list):
        raise StepError(f"ensure takes steps, a list, and not {', '.join(unknown) or 'nothing'}.")
    defaults = _DEFAULTS if "role" in arguments or "audit" in arguments else {}
    read = [step for number, one in enumerate(declared, 1) for step in _read(number, one, defaults)]
    if defaults:
        read = [replace(one, if_new={"mode": "0755"}) if one.kind == "directory" else one for one in read]
    if not arguments.get("present", True):
        read = [replace(step, present=False) for step in read if step.kind != "directory"]
    left = [one for step in read for one in ([step] if step.present else _undone(step))]
    return sorted(left, key=lambda step: step.present or step.kind != "unit")


def tree(step: Step, source: str) -> Iterator[Step]:
    """Yield a step for each folder and file that the copy of a folder makes, but for Python's caches."""
    folders = {**_DEFAULTS["directory"], "state": "directory"}
    for folder, below, files in os.walk(source):
        below[:] = sorted(set(below) - {"__pycache__"})
        there = os.path.normpath(os.path.join(step.name, os.path.relpath(folder, source)))
        if folder != source:
            yield Step("file", {**folders, "path": there})
        for name in sorted(files):
            yield replace(step, arguments={**step.arguments, "src": f"{folder}/{name}", "dest": f"{there}/{name}"})


def flushed(step: Step) -> Step:
    """Return a step whose new file is on the disk before it gets its name.

    Ansible does not wait for that, so a power loss may leave the file empty. But it validates a file just before.
    """
    try:
        words = shlex.split((step.arguments.get("validate") or "true %s") % "\0")
    except (TypeError, ValueError):
        return step  # for the action to refuse
    check = " ".join('"$0"'.join(map(shlex.quote, word.split("\0"))) for word in words)
    script = f'sync -- "$0" && exec {check}'.replace("%", "%%")
    return replace(step, arguments={**step.arguments, "validate": f"sh -c {shlex.quote(script)} '%s'"})


def unit(name: str) -> str:
    """Return a unit's whole name."""
    whole = re.search(r"\.(service|socket|timer|path|target|mount|slice|scope|device|swap)$", name)
    return name if whole else f"{name}.service"


def _read(number: int, declared: Any, defaults: Mapping[str, Mapping[str, Any]]) -> Iterator[Step]:
    action = _action(number, declared)
    if not declared.get("when", True):
        return
    arguments = declared[action]
    if not isinstance(arguments, Mapping):
        raise StepError(f"step {number}, {action}, has no {ACTIONS[action]}.")
    arguments = {**defaults.get(arguments.get("state", "") if action == "file" else action, {}), **arguments}
    if "each" not in declared:
        yield _step(number, action, arguments, declared)
        return
    if not isinstance(declared["each"], list):
        raise StepError(f"step {number}: each is {declared['each']!r}, and must be a list.")
    keys = {key: value for key, value in declared.items() if key not in (action, "each", "vars")}
    for place, item in enumerate(declared["each"], 1):
        try:
            filled, more = _filled([arguments, keys], item)
        except KeyError as error:
            # The item is not shown: it may hold a private key.
            remedy = "Write {item} or {item[key]}, with a key that every item has."
            raise StepError(f"step {number}: item {place} of each has no {error.args[0]}. {remedy}") from None
        yield _step(number, action, filled, {**more, "vars": {**(declared.get("vars") or {}), "item": item}})


def _action(number: int, declared: Any) -> str:
    if not isinstance(declared, Mapping):
        raise StepError(f"step {number} is {declared!r}. Write an action with its arguments.")
    actions = [str(name) for name in declared if name in ACTIONS]
    unknown = sorted(str(name) for name in declared if name not in (*ACTIONS, *_MORE))
    if len(actions) != 1 or unknown:
        raise StepError(
            f"step {number} has {', '.join([*actions, *unknown]) or 'no action'}. Give it one of"
            f" {', '.join(ACTIONS)}, and of {', '.join(sorted(_MORE))} what it needs."
        )
    for name in _FLAGS:
        if not isinstance(declared.get(name, True), bool):
            raise StepError(f"step {number}: {name} is {declared[name]!r}, and must be true or false.")
    return actions[0]


def _step(number: int, action: str, arguments: Mapping[str, Any], declared: Mapping[str, Any]) -> Step:
    if arguments.get(ACTIONS[action]) in (None, ""):
        raise StepError(f"step {number}, {action}, has no {ACTIONS[action]}.")
    more = {
        key: declared[key] for key in ("secret", "diff", "present", "program", "status", "purge") if key in declared
    }
    more |= {key: _several(declared.get(key)) for key in ("read_by", "restarts", "keep", "watch")}
    # Null counts as not given, as for Ansible's own actions.
    given = {key: value for key, value in arguments.items() if value is not None}
    return Step(action, given, dict(declared.get("vars") or {}), **more)


def _undone(step: Step) -> Iterator[Step]:
    """Yield the step that undoes one. Packages and users stay, and so do kernel parameters until the next boot."""
    if step.runs:
        yield replace(step, arguments={"name": step.name, "state": "stopped", "enabled": False}, status="", watch=())
    elif step.kind in ("file", "directory", "link", "absent", "sysctl"):
        yield replace(step, action="file", arguments={"path": step.name, "state": "absent"}, purge="")


def _filled(value: Any, item: Any) -> Any:
    """Replace placeholders in one pass, so the item's own text is never searched. KeyError names one that fails."""

    def replacement(found: re.Match[str]) -> str:
        try:
            return found[0].format(item=item)
        except (LookupError, ValueError, TypeError, AttributeError):
            raise KeyError(found[0]) from None

    if isinstance(value, list):
        return [filled for one in value if (filled := _filled(one, item)) is not None or one is None]
    if isinstance(value, Mapping):
        return {_filled(key, item): _filled(one, item) for key, one in value.items()}
    if not isinstance(value, str):
        return value
    alone = re.fullmatch(r"\{item\[(\w+)\]\}", value)
    if alone and isinstance(item, Mapping) and item.get(alone[1], "") is None:
        return None
    return _PLACEHOLDER.sub(replacement, value)


def _several(names: Any) -> tuple[str, ...]:
    return (names,) if isinstance(names, str) else tuple(names or ())
