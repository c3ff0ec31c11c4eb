# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which steps a host can do by itself, many in one call. An action of Ansible takes up to six calls for one."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .model import Step
from .questions import wanted

# A batch is held in memory on both sides.
_LARGEST_FILE = 1 << 20


def change(step: Step, answer: Mapping[str, Any]) -> dict[str, Any] | None:
    """Return a step as module_utils/_step_changes.py takes it, or None if it needs its action."""
    asked = wanted(step)
    kind, attributes = asked["kind"], {"owner", "group", "mode"} & set(asked)
    # Actions expand paths, and each has its rules for something else that is in the way.
    if not step.name.startswith("/") or "$" in step.name or answer.get("obstructed"):
        return None
    if kind == "file":
        # An action keeps the attributes that are not declared.
        complete = attributes == {"owner", "group", "mode"} or ("mode" in attributes and "missing" in answer)
        if step.content is None or len(step.content) > _LARGEST_FILE or not complete:
            return None
        return {**asked, **({"validate": step.arguments["validate"]} if step.arguments.get("validate") else {})}
    if kind == "link":
        return asked if step.arguments.get("force") is True and "src" in asked and not attributes else None
    return asked if kind in ("directory", "absent", "sysctl") else None
