# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Applications for their own role and for others. Each filter has its page beside this file."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError

from ..module_utils._application.model import Application
from ..module_utils._problems import report
from ..plugin_utils._application import declaration, derived
from ..plugin_utils._fields import Problems
from ..plugin_utils._inventory import plain


def _read(declared: Any) -> list[Application]:
    problems = Problems()
    found = declaration.read(problems, plain(declared))
    if problems.found:
        raise AnsibleFilterError(report(problems.found, "the applications", "nothing was changed"))
    return found


def with_applications(value: Any, what: str, declared: Any) -> Any:
    return getattr(derived, what)(plain(value) if declared else value, _read(declared))


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {one.__name__: one for one in [with_applications]}
