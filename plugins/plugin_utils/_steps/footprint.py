# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What steps change on a node, as the module found records it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from fnmatch import fnmatch
from typing import Any

from jinja2 import UndefinedError

from ...module_utils._found.model import trace
from ...module_utils._found.node import SHARED
from .._inventory import plain
from .model import Step, steps, unit

# Files and units with such names are ours alone. Of all others, a copy or the state is recorded.
_OURS = re.compile("ha[-_]web")
_UNITS = "/etc/systemd/system"
# Kernel parameters where nobody sets them, by the last part of their names; all others of the roles are 0.
_DEFAULTS = {
    **dict.fromkeys(("conn_reuse_mode", "leases-enable", "pmtu_disc", "send_redirects"), "1"),
    "tcp_keepalive_time": "7200",
    "tcp_keepalive_intvl": "75",
    "tcp_keepalive_probes": "9",
}


def footprint(role: Mapping[str, Any], declared: Sequence[Step]) -> dict[str, Any]:
    """Return what ``role`` names by hand, and all that the steps change besides."""
    named = [trace(one).path for key in ("owns", "replaces") for one in role.get(key, ())]
    written = {step.name for step in declared if step.kind == "file"}
    made = [step for step in declared if step.present]
    found: dict[str, list[str]] = {}
    for key, name in dict.fromkeys(change for step in made for change in _changes(step)):
        covered = any(fnmatch(name, one) or name.startswith(f"{one}/") for one in named)
        own_unit = key == "units" and (_OURS.match(name) or f"{_UNITS}/{name}" in written)
        if not (covered or own_unit or name in SHARED or name in role.get(key, ())):
            found.setdefault(key, []).append(name)
    parameters = [name for step in made if step.kind == "sysctl" for name in step.arguments["values"]]
    defaults = {name: _DEFAULTS.get(re.split("[./]", name)[-1], "0") for name in parameters}
    return {
        **role,
        **{key: [*names, *role.get(key, ())] for key, names in found.items()},
        "sysctl": {**defaults, **role.get("sysctl", {})},
    }


def of_role(role: Mapping[str, Any], lists: Sequence[Any] | Mapping[str, Sequence[Any]]) -> dict[str, Any]:
    """Return the footprint of a role's lists of steps, without the steps that are still undefined."""
    known = []
    for one in lists.values() if isinstance(lists, Mapping) else [lists]:
        for declared in one:
            # It depends on a later result, or on a topology that the host has left.
            with suppress(UndefinedError):
                known += steps({"steps": [plain(declared)]})
    return footprint(plain(role), known)


def _changes(step: Step) -> Iterator[tuple[str, str]]:
    if step.kind in ("file", "link", "sysctl"):
        yield "owns" if _OURS.search(step.name) else "replaces", step.name
    elif step.kind == "directory":
        yield "directories", step.name
    elif step.kind == "apt":
        yield from (("packages", name) for name in step.names)
    elif step.kind == "group":
        yield "groups", step.name
    elif step.kind == "user":
        yield "users", step.name
        yield "groups", step.arguments.get("group", step.name)
        if isinstance(further := step.arguments.get("groups"), str):
            yield "groups", f"{further}:{step.name}"
    elif step.kind == "unit":
        yield "units", unit(step.name)
        if step.arguments.get("masked"):
            yield "replaces", f"{_UNITS}/{unit(step.name)}"
    yield from (("units", unit(name)) for name in (*step.read_by, *step.restarts))
