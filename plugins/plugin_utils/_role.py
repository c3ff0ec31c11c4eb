# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a role's Python reads: the variables of one host, templated when first asked for.

A role plugs in by its module, ``_ROLE.py`` or ``_ROLE/role.py`` in this folder, with some of:

``configure(role: Role, ANSWER=DEFAULT, ...) -> dict``
    Returns ``errors``, a report that is empty if there are none, and the configuration. The lookup ``lvs.ha_web.role``
    passes the host's answers as keyword arguments. Validation passes none, and may have no topology.

``check_cluster(role: Role, problems: Problems) -> None``
    Adds what is wrong only in a cluster. Validation alone calls it, and only with a topology.

``doubts(role: Role) -> Iterable[Problem]``
    Yields what is valid and probably does not work. Validation warns of it, for a host with a topology and no errors.

A module that the topology or the applications import cannot import this one: give the role a package with ``role.py``.
"""

from __future__ import annotations

from collections import ChainMap
from collections.abc import Iterator, Mapping
from functools import cache, cached_property
from pathlib import Path
from typing import Any

import yaml
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

from ..module_utils._application.model import Application
from ..module_utils._problems import Problem, report
from ._application import declaration, users
from ._fields import Problems
from ._inventory import plain
from ._vault import undecryptable

ROLES = Path(__file__).parents[2] / "roles"


class UnavailableError(AnsibleError):  # type: ignore[misc]
    """A variable needs facts, or has an error that another check reports. Validation leaves it to the role."""


class UndecryptableError(UnavailableError):
    """A variable has a vaulted value that cannot be read, which no later step would mend."""

    def __init__(self, problem: Problem) -> None:
        super().__init__(report([problem], "the variables of roles", "the role was not applied"))
        self.problem = problem


@cache
def specifications(role: str) -> dict[str, Any]:
    """Return a role's entry points. The loader in C is ten times as fast, where PyYAML has it."""
    text = (ROLES / role / "meta/argument_specs.yml").read_text(encoding="utf-8")
    return dict(yaml.load(text, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))["argument_specs"])


@cache
def role_file(role: str, name: str) -> Mapping[str, Any]:
    """Return the variables in a role's ``defaults/main`` or ``vars/main``, untemplated."""
    path = ROLES / role / f"{name}.yml"
    return DataLoader().load_from_file(str(path), trusted_as_template=True) or {} if path.exists() else {}


class Role(Mapping[str, Any]):
    """The variables of a role's argument specification that are defined, without the prefix: ``role["port"]``."""

    def __init__(self, name: str, templar: Templar) -> None:
        self.name, self._templar = name, templar
        self._values: dict[str, Any] = {}
        options = specifications(name).get("main", {}).get("options", {})
        self._names = {one.removeprefix(f"{name}_"): one for one in options if self.defines(one)}

    def __getitem__(self, key: str) -> Any:
        return self.variable(self._names[key])

    def __iter__(self) -> Iterator[str]:
        return iter(self._names)

    def __len__(self) -> int:
        return len(self._names)

    def defines(self, name: str) -> bool:
        """Tell whether a variable is set, without templating it."""
        return name in self._templar.available_variables

    def variable(self, name: str, default: Any = None) -> Any:
        """Return any variable by its full name, as plain data."""
        if name not in self._values and self.defines(name):
            try:
                # In a mapping, so that a value of omit leaves it undefined.
                self._values |= plain(self._templar.template({name: self._templar.available_variables[name]}))
            except AnsibleError as error:
                if problem := undecryptable(name, str(error)):
                    raise UndecryptableError(problem) from None
                raise UnavailableError(f"Cannot evaluate {name}.") from error
        return self._values.get(name, default)

    def other(self, name: str) -> Role:
        """Return the variables of another role, with that role's defaults even if the play does not have it."""
        layers: Any = (self._templar.available_variables, role_file(name, "defaults/main"))
        return Role(name, self._templar.copy_with_new_env(available_variables=ChainMap(*layers)))

    @property
    def host(self) -> str:
        return str(self.variable("inventory_hostname"))

    @property
    def hostvars(self) -> Any:
        return self._templar.available_variables.get("hostvars", {})

    @property
    def topology(self) -> Mapping[str, Any]:
        """Empty where the role is used alone. It is data already, and too large to copy: do not change it."""
        found = self._templar.available_variables.get("ha_web_topology", {})
        return found if isinstance(found, Mapping) else self.variable("ha_web_topology") or {}

    @cached_property
    def node(self) -> dict[str, Any]:
        """What the topology says of this host; empty without one."""
        return dict(plain(self.topology.get("nodes", {}).get(self.host, {})))

    @cached_property
    def applications(self) -> list[Application]:
        problems = Problems()
        written = self.variable("ha_web_applications", [])
        found = declaration.read(problems, written, self._users_of_pools() if written else ())
        if problems.found:
            raise UnavailableError(report(problems.found, "the applications", "nothing was changed"))
        return found

    def _users_of_pools(self) -> list[str]:
        """The topology has given the shares their owners by this, so it decides."""
        if self.topology.get("applications"):
            return list(self.topology.get("users_of_pools", ()))
        return users.of_their_pools(self.variable("apache_virtual_hosts"), self.variable("php_pools"))
