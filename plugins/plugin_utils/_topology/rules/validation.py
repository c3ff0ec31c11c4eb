# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Second stage: how the declared things fit together.

A rule is a function from the declaration to the problems it finds. Every public function of the files named here is
one, so none can be forgotten. Addresses that the first stage could not read are absent, and rules pass over them.
"""

from __future__ import annotations

from collections.abc import Sequence
from inspect import isfunction
from types import ModuleType

from ....module_utils._problems import Problem
from ..declared.declaration import Declaration
from . import gateways, hosts, monitor, routers, services


def validate(declared: Declaration, tiers: Sequence[ModuleType]) -> list[Problem]:
    return [
        problem
        for file in (hosts, routers, services, gateways, *tiers, monitor)
        for name, rule in vars(file).items()
        if isfunction(rule) and rule.__module__ == file.__name__ and not name.startswith("_")
        for problem in rule(declared)
    ]
