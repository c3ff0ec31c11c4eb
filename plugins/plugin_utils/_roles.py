# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Validate the variables of roles, by their argument specifications and their own checks. Contacts no host."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from importlib import import_module
from pathlib import Path
from types import ModuleType
from typing import Any

from ansible.errors import AnsibleError, AnsibleTemplateSyntaxError, AnsibleUndefinedVariable
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible.utils.display import Display

from ..module_utils._problems import report
from ._fields import Problems
from ._inventory import plain
from ._role import ROLES, Role, UnavailableError, UndecryptableError, role_file, specifications
from ._topology.declared.fields import names
from ._topology.tiers import TIERS, roles
from ._vault import undecryptable


def _modules() -> Iterator[tuple[str, ModuleType]]:
    for role in ROLES.iterdir():
        for name in (f"_{role.name}", f"_{role.name}/role"):
            if (Path(__file__).parent / f"{name}.py").exists():
                yield role.name, import_module(f".{name.replace('/', '.')}", __package__)


# Imported here and not on demand: a filter imports this file in Ansible's main process, so every task inherits them.
MODULES = dict(_modules())
# The tiers that have each role.
GROUPS = {role: tuple(tier for tier in TIERS if role in roles([tier])) for role in roles(TIERS, applications=False)}
GROUPS["overlay"] = GROUPS["quarantine"] = tuple(TIERS)
GROUPS["mail"] = ("directors", "web", "monitor")
# With those whose variables the topology checks, and which only have doubts.
CHECKED = (*GROUPS, "application", "scheduler")
# Neither a fact nor anything else that a run defines on its way.
_NEVER_DEFINED = re.compile(r"'(?!ansible_|role_|packages_|ha_web_topology|__)\w+' is undefined")
# Roles that report, or accept, a string in place of a list.
_CHECK_THEIR_LISTS = ("apache", "eaccelerator", "firewall", "ipvsadm", "monitor", "nginx", "php")
_LOOKUP = "Files are looked for on the controller: write an absolute path."
_ON_NODES = {"nginx_sites": " For a certificate on the web servers, write its paths without lookup, and remote: true."}
_FORMS = {
    "bool": "true or false",
    "int": "a whole number, without a unit",
    "float": "a number, without a unit",
    "dict": "a mapping, {key: value}",
    "list of dict": "a list of mappings, [{key: value}]",
    "list of int": "a list of numbers",
}


def refusals(
    hosts: Iterable[str],
    variables: Callable[[str], Mapping[str, Any]],
    loader: DataLoader | None,
    wanted: Sequence[str] = CHECKED,
) -> str:
    """Return the reports of these roles, and warn of their doubts: each once, with the hosts that it is true for."""
    found: dict[str, list[str]] = {}
    doubted: dict[str, list[str]] = {}
    for name in hosts:
        host = _Host(name, variables(name), loader)
        reports = list(host.reports(wanted))
        for words in reports:
            found.setdefault(words, []).append(name)
        for words in () if reports else dict.fromkeys(host.doubts(wanted)):
            doubted.setdefault(words, []).append(name)
    for words, where in doubted.items():
        Display().warning(f"{names(where)}: {words}")
    return "\n".join(f"{names(where)}: {words}" for words, where in found.items())


class _Host:
    """If the topology has errors too, there is none, and roles are checked as if they were used alone."""

    def __init__(self, name: str, own: Mapping[str, Any], loader: DataLoader | None) -> None:
        self._own = own
        self._topology = own.get("ha_web_topology")
        groups = (self._topology or own).get("groups", {})
        off = ["monitor", "exporter"] if self._topology and not self._topology["monitor"]["enabled"] else []
        # Other tools have variables that begin with these names too.
        own_roles = (self._topology or {}).get("nodes", {}).get(name, {}).get("roles", ())
        off += [role for role in ("acme", "overlay") if role not in own_roles]
        self._roles = [
            role for role, its in GROUPS.items() if role not in off and any(name in groups.get(one, ()) for one in its)
        ]
        self._doubting = [*self._roles, *(role for role in CHECKED if role in own_roles and role not in GROUPS)]
        defaults = [role_file(role, "defaults/main") for role in self._roles]
        private = [role_file(role, "vars/main") for role in self._roles]
        layers = [*defaults, own, *private, {"inventory_hostname": name}]
        self._templar = Templar(loader, {key: value for layer in layers for key, value in layer.items()})

    def reports(self, wanted: Sequence[str]) -> Iterator[str]:
        problems = Problems()
        typed = [name for name in self._roles if name in wanted and self._has_right_types(name, problems)]
        for name in typed:
            module: Any = MODULES.get(name)
            role = Role(name, self._templar)
            with self._as_far_as_known(problems):
                if hasattr(module, "configure") and (errors := module.configure(role)["errors"]):
                    yield errors
            with self._as_far_as_known(problems):
                if self._topology and hasattr(module, "check_cluster"):
                    module.check_cluster(role, problems)
        if problems.found:
            yield report(list(dict.fromkeys(problems.found)), "the variables of roles", "nothing was changed")

    def doubts(self, wanted: Sequence[str]) -> Iterator[str]:
        for name in self._doubting if self._topology else ():
            module: Any = MODULES.get(name)
            if name in wanted and hasattr(module, "doubts"):
                with suppress(UnavailableError):
                    for one in module.doubts(Role(name, self._templar)):
                        yield f"{one.item}: {one.message} {one.remedy}"

    @contextmanager
    def _as_far_as_known(self, problems: Problems) -> Iterator[None]:
        """What cannot be known yet is reported when the role runs."""
        try:
            yield
        except UnavailableError as error:
            # Otherwise it has been told, or is told once the rest is right.
            if isinstance(error, UndecryptableError) and self._topology and not problems.found:
                problems.add(*error.problem)

    def _has_right_types(self, role: str, problems: Problems) -> bool:
        """No message repeats a value: it may be a secret."""
        before = len(problems.found)
        for name, option in specifications(role)["main"].get("options", {}).items():
            if name not in self._own:
                continue
            try:
                value = plain(self._templar.template(self._own[name]))
            except AnsibleError as error:
                if isinstance(error, AnsibleUndefinedVariable) and (never := _NEVER_DEFINED.search(str(error))):
                    remedy = "Define what it refers to, or write the value itself."
                    problems.add(name, f"its template fails: {never[0]}.", remedy)
                elif isinstance(error, AnsibleTemplateSyntaxError):
                    problems.add(name, "its template is not valid Jinja.", "Check its braces, quotes and filter names.")
                elif locked := undecryptable(name, str(error)):
                    problems.add(*locked)
                elif "lookup plugin" in error.message:
                    problems.add(name, error.message, _LOOKUP + _ON_NODES.get(name, ""))
                continue
            if ArgumentSpecValidator({name: option}).validate({name: value}).error_messages or _unlisted(
                role, option, value
            ):
                problems.add(name, f"has a value that the role {role} does not take.", f"Write {_form(option)}.")
        return len(problems.found) == before


def _unlisted(role: str, option: Mapping[str, Any], value: Any) -> bool:
    """Ansible's check makes a list or mapping of a string, and then gives the role the string."""
    mappings = "dict" in (option.get("type"), option.get("elements"))
    unchecked = "elements" in option and role not in _CHECK_THEIR_LISTS
    return isinstance(value, str) and bool(value) and (mappings or unchecked)


def _form(option: Mapping[str, Any]) -> str:
    if "choices" in option:
        return f"one of: {', '.join(option['choices'])}"
    kind = " of ".join(option[key] for key in ("type", "elements") if key in option)
    keys = f", with the keys {names(option['options'])}" if "options" in option else ""
    return _FORMS.get(kind, "a list, [...]" if "elements" in option else "a string") + keys
