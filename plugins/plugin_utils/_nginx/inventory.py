# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the filters of the role nginx share: the declaration, with the addresses of the inventory's hosts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ...module_utils._problems import Problem, report
from .. import _certificates
from .._certificates import Pair
from .._inventory import inventory, plain
from . import declaration, rules
from .model import Declaration


def read(values: Mapping[str, Any], hostvars: Mapping[str, Any]) -> tuple[Declaration, list[Pair], list[Problem]]:
    known = inventory(hostvars, {})

    def address_of(host: str) -> str:
        return str(known.address(host)) if host in hostvars else ""

    declared, problems = declaration.read(plain(values), address_of)
    pairs, found = _certificates.read(declared.sites)
    return declared, pairs, [*problems, *(rules.validate(declared) if not problems else []), *found]


def read_right(values: Mapping[str, Any], hostvars: Mapping[str, Any]) -> tuple[Declaration, list[Pair]]:
    """The same where nothing may be wrong any more."""
    declared, pairs, problems = read(values, hostvars)
    if problems:
        raise AnsibleFilterError(in_words(problems))
    return declared, pairs


def in_words(problems: list[Problem]) -> str:
    return report(problems, "what nginx shall serve", "nothing was changed") if problems else ""
