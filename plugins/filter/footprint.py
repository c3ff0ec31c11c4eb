# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""All that a role may change, by its steps."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import Any

from jinja2 import UndefinedError

from ..plugin_utils._inventory import plain
from ..plugin_utils._steps.footprint import footprint
from ..plugin_utils._steps.model import steps


def of_role(role: Mapping[str, Any], lists: Sequence[Any] | Mapping[str, Sequence[Any]]) -> dict[str, Any]:
    known = []
    for one in lists.values() if isinstance(lists, Mapping) else [lists]:
        for declared in one:
            # It rests on an answer that comes later, or on a topology that the host has left.
            with suppress(UndefinedError):
                known += steps({"steps": [plain(declared)]})
    return footprint(plain(role), known)


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"footprint": of_role}
