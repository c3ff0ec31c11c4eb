# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a host compares to tell that a step is up to date."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

from .model import Step, unit

_GROUP = re.compile(r"[a-z_][a-z0-9_-]*")
_MODE = re.compile(r"0?[0-7]{3,4}")
_SWITCHES = {"true": "1", "yes": "1", "on": "1", "false": "0", "no": "0", "off": "0"}
# Arguments of which a host can see whether they hold. With another one the action itself must look.
_SEEN = {
    "template": {"src", "dest", "owner", "group", "mode", "validate"},
    "copy": {"src", "content", "dest", "owner", "group", "mode", "validate"},
    "file": {"path", "state", "owner", "group", "mode", "src", "force"},
    "systemd_service": {"name", "state", "enabled", "masked"},
    "apt": {"name", "install_recommends", "policy_rc_d"},
    "user": {"name", "uid", "group", "groups", "append", "shell", "home", "system", "create_home", "force"},
    "group": {"name", "gid", "system", "force"},
    "sysctl": {"sysctl_file", "values"},
}


def query(steps: Sequence[Step]) -> dict[str, Any]:
    """Return the arguments with which the module answers for these steps."""
    return {"questions": list(map(question, steps)), "checksums": json.dumps(list(map(checksum, steps)))}


def question(step: Step) -> dict[str, Any]:
    """Return what the module is asked about a step."""
    readers = {key: {name: unit(name) for name in getattr(step, key)} for key in ("read_by", "restarts")}
    more = {"program": step.program, "status": step.status, "purge": step.purge, "watch": [*step.watch]}
    return {**wanted(step), **readers, **more}


def checksum(step: Step) -> str | None:
    return None if step.content is None else hashlib.sha256(step.content).hexdigest()


def wanted(step: Step) -> dict[str, Any]:
    """Return what the host shall compare; ``kind`` is empty where it cannot tell."""
    given, mode = step.arguments, step.arguments.get("mode", "0644")
    seen = set(given) <= _SEEN[step.action] and isinstance(mode, str) and _MODE.fullmatch(mode)
    # Into a directory goes a file of the source's name.
    unknown = step.action in ("template", "copy") and (step.content is None or step.name.endswith("/"))
    # The host can tell whether a user is in one further group.
    unknown |= "groups" in given and not (given.get("append") is True and _GROUP.fullmatch(str(given["groups"])))
    if not seen or unknown or step.kind in ("touch", "hard"):
        return {"kind": ""}
    if step.kind == "unit":
        state = given.get("state")
        return {
            "kind": "unit",
            "path": unit(step.name),
            "active": {"started": True, "stopped": False}.get(str(state)),
            "enabled": given.get("enabled"),
            "masked": given.get("masked"),
            # All else is the action's. Whether systemd has to read files first, the host can tell.
            "anew": state not in (None, "started", "stopped"),
        }
    asked = {"kind": step.kind, "path": step.name}
    if step.kind == "sysctl":
        return {**asked, "values": parameters(step)}
    if step.kind in ("user", "group") and given.get("force") is False:
        return asked
    keys = ("mode", "owner", "group", "groups", "shell", "home", "uid", "gid", *["src"] * (step.kind == "link"))
    return {**asked, **{key: str(given[key]) for key in keys if key in given}}


def parameters(step: Step) -> dict[str, str]:
    """Return the kernel parameters of a step, as the kernel takes them."""
    words = {name: str(value).strip() for name, value in step.arguments.get("values", {}).items()}
    return {name: _SWITCHES.get(word.lower(), word) for name, word in words.items()}


def strays(steps: Sequence[Step], answers: Sequence[Mapping[str, Any]]) -> list[Step]:
    """Return a step that removes each file of a purged directory that no step names."""
    named = {step.name for step in steps}
    return [
        Step("file", {"path": path, "state": "absent"})
        for step, answer in zip(steps, answers)
        for path in answer.get("files", ())
        if path not in named and path.removeprefix(f"{step.name}/") not in step.keep
    ]
