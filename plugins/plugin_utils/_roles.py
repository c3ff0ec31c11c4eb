# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What roles would refuse, found with their own variables and argument specifications, and without a host."""

from __future__ import annotations

import re
import stat
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from types import ModuleType
from typing import Any

from ansible.errors import AnsibleError, AnsibleTemplateSyntaxError, AnsibleUndefinedVariable
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template

from ..module_utils._problems import report
from ._fields import Problems
from ._inventory import plain, untemplated
from ._role import ROLES, Role, UnavailableError, role_file, specifications
from ._topology.declared.fields import names
from ._topology.tiers import TIERS, roles


def _modules() -> Iterator[tuple[str, ModuleType]]:
    for role in ROLES.iterdir():
        for name in (f"_{role.name}", f"_{role.name}/role"):
            if (Path(__file__).parent / f"{name}.py").exists():
                yield role.name, import_module(f".{name.replace('/', '.')}", __package__)


# Imported here and not on demand: a filter imports this file in Ansible's main process, so every task inherits them.
MODULES = dict(_modules())
# The tiers that have each role.
GROUPS = {role: tuple(tier for tier in TIERS if role in roles([tier])) for role in roles(TIERS, applications=False)}
# When a role looks at its __ROLE_errors.
_WHEN = {
    "firewall": "__firewall_wanted",
    "ipvsadm": "ipvsadm_manage | bool",
    "eaccelerator": "eaccelerator_native.php_config is not defined",
}
# In place of what roles ask their hosts: answers that stand against nothing.
_UNASKED = {
    **{name: {"stdout": ""} for name in ("__firewall_there", "__ipvsadm_keepalived")},
    "__eaccelerator_asked": {"skipped": True},
    "__php_packages": [],
    "__php_version": trust_as_template("{{ php_version | string or __php_versions.values() | first }}"),
}
# Neither a fact nor anything else that a run defines on its way.
_NEVER_DEFINED = re.compile(r"'(?!ansible_|role_|packages_|ha_web_topology|__)\w+' is undefined")
_PERSONAL = ("ha_web_topology", "ha_web_address", "ha_web_address6", "ha_web_management_address")
_CHECK_THEIR_LISTS = ("apache", "eaccelerator", "firewall", "ipvsadm", "monitor", "nginx", "php")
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
    wanted: Sequence[str] = tuple(GROUPS),
) -> str:
    """Return the reports of these roles, each once, with the hosts that it is true for."""
    found: dict[str, list[str]] = {}
    known: dict[tuple[str, str], str] = {}
    for name in hosts:
        for words in _Host(name, variables(name), loader).reports(wanted, known):
            found.setdefault(words, []).append(name)
    return "\n".join(f"{names(where)}: {words}" for words, where in found.items())


class _Host:
    """Without a topology, because that is wrong too, roles tell what they would if they were used alone."""

    def __init__(self, name: str, own: Mapping[str, Any], loader: DataLoader | None) -> None:
        self._name, self._own = name, own
        self._values = {
            key: untemplated(value) for key, value in own.items() if key.startswith("ha_web_") and key not in _PERSONAL
        }
        self._topology = own.get("ha_web_topology")
        groups = (self._topology or own).get("groups", {})
        off = ("monitor", "exporter") if self._topology and not self._topology["monitor"]["enabled"] else ()
        self._roles = [
            role for role, its in GROUPS.items() if role not in off and any(name in groups.get(one, ()) for one in its)
        ]
        defaults = [role_file(role, "defaults/main") for role in self._roles]
        layers = [*defaults, own, *(role_file(role, "vars/main") for role in self._roles), _UNASKED]
        layers.append({"inventory_hostname": name})
        self._templar = Templar(loader, {key: value for layer in layers for key, value in layer.items()})

    def reports(self, wanted: Sequence[str], known: dict[tuple[str, str], str]) -> Iterator[str]:
        """Templates are slow, and most hosts are alike: ``known`` keeps what roles have said of others."""
        problems = Problems()
        typed = [role for role in self._roles if role in wanted and self._has_right_types(role, problems)]
        node = self._topology["nodes"].get(self._name, {}) if self._topology else {}
        alike = repr([self._values, *(node.get(key) for key in ("listeners", "mounts", "unstated"))])
        for role in typed:
            module: Any = MODULES.get(role)
            # The role itself reports what cannot be known yet.
            with suppress(UnavailableError):
                if self._topology and hasattr(module, "check_cluster"):
                    module.check_cluster(Role(role, self._templar), problems)
            with suppress(UnavailableError):
                if hasattr(module, "configure") and (errors := module.configure(Role(role, self._templar))["errors"]):
                    yield errors
            if (role, alike) not in known:
                old = not hasattr(module, "configure") and f"__{role}_errors" in role_file(role, "vars/main")
                looks = old and (role not in _WHEN or self._value(_WHEN[role]))
                known[role, alike] = self._value(f"__{role}_errors") if looks else ""
            if known[role, alike]:
                yield known[role, alike]
            if self._topology and role in _MORE and not hasattr(module, "check_cluster"):
                _MORE[role](problems, self._value, self._topology, self._name)
        if problems.found:
            yield report(list(dict.fromkeys(problems.found)), "the variables of roles", "nothing was changed")

    def _value(self, expression: str) -> Any:
        """None where it needs facts, or a variable that is reported by itself. The role looks again."""
        try:
            return plain(self._templar.evaluate_expression(trust_as_template(expression)))
        except AnsibleError:
            return None

    def _has_right_types(self, role: str, problems: Problems) -> bool:
        """No message repeats a value: it may be a secret."""
        before = len(problems.found)
        for name, option in specifications(role)["main"].get("options", {}).items():
            if name not in self._own:
                continue
            try:
                value = self._values[name] = plain(self._templar.template(self._own[name]))
            except AnsibleError as error:
                if isinstance(error, AnsibleUndefinedVariable) and (never := _NEVER_DEFINED.search(str(error))):
                    remedy = "Define what it refers to, or write the value itself."
                    problems.add(name, f"its template fails: {never[0]}.", remedy)
                elif isinstance(error, AnsibleTemplateSyntaxError):
                    problems.add(name, "its template is not valid Jinja.", "Check its braces, quotes and filter names.")
                elif "undecryptable" in error.message:
                    problems.add(name, "cannot be decrypted.", "Give the vault password: --ask-vault-pass.")
                elif "lookup plugin" in error.message:
                    problems.add(name, error.message, "Files are looked for on the controller: write an absolute path.")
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


_Value = Callable[[str], Any]


def _php(problems: Problems, value: _Value, topology: Mapping[str, Any], host: str) -> None:
    if value("__php_store") != "shared":
        return
    mounts = {one["name"]: one["path"] for one in topology["nodes"][host]["mounts"]}
    exports = [one for node in topology["nodes"].values() for one in node["exports"] if one["name"] in mounts]
    for pool in value("__php_identities") or ():
        for share in exports:
            if pool["session_path"].startswith(f"{mounts[share['name']]}/") and not _may_enter(pool, share):
                problems.add(
                    "php_sessions",
                    f"{pool['user']} may not enter the share {share['name']}, which has its sessions.",
                    f'Declare it in ha_web_shares: {{name: {share["name"]}, mode: "0751"}}.',
                )


def _may_enter(pool: Mapping[str, Any], share: Mapping[str, Any]) -> bool:
    """Where the storage host squashes all users, it alone knows."""
    own, group = share["owner"] in (pool["user"], str(pool["uid"])), share["group"] in (pool["group"], str(pool["gid"]))
    needed = stat.S_IXUSR if own else stat.S_IXGRP if group else stat.S_IXOTH
    return "all_squash" in share["options"] or bool(int(share["mode"], 8) & needed)


def _handover(problems: Problems, value: _Value, topology: Mapping[str, Any], host: str) -> None:
    if topology["handover"]["serving"] and value("handover_enabled | bool") is False:
        problems.add("handover_enabled", "is false, and directors that serve need the role.", "Remove it.")


# What a role finds in another way than by its __ROLE_errors, or only its daemon.
_MORE = {"php": _php, "handover": _handover}
