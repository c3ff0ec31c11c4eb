# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The one check of a playbook's arguments: their values, and variables that it would ignore."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import is_encrypted_file
from ansible.template import Templar

from ...module_utils._problems import Problem, report
from .._ansible_private import raw_variables
from .._misspelt import role_variables
from . import guesses
from .declared import Option, argument, how, options, playbooks
from .usage import Usage

_CUT = Problem(
    "-e",
    "has a word that is not NAME=VALUE. Ansible cuts a value at its first space.",
    "Quote it twice, as in -e \"NAME='two words'\". A switch is NAME=true, and a file @FILE.",
)
# Ansible sets these itself, after -e.
_OVERRULED = ("ansible_limit", "ansible_check_mode")
_NOT_WRITTEN = ("vars", "hostvars", "groups", "ha_web_topology")


class Run(NamedTuple):
    """``given`` has the variables of -e and of the import, untemplated; ``tags`` are those of the import."""

    playbook: str
    given: Mapping[str, Any]
    tags: Collection[str]
    command_line: Mapping[str, Any]
    templar: Templar
    loader: DataLoader

    def selects(self, tags: Collection[str]) -> bool:
        """Tell whether tasks with these tags run."""
        wanted, skipped = (set(self.command_line.get(one) or ()) for one in ("tags", "skip_tags"))
        has = {*tags, "tagged" if tags else "untagged"}
        implied = {"all", *has} if "never" not in has else set(tags)
        return not has & skipped and ("always" in has or bool(implied & (wanted or {"all"})))

    @property
    def is_uninstall(self) -> bool:
        return self.playbook == "site" and "uninstall" in (self.command_line.get("tags") or ())


def errors(run: Run) -> str:
    """Return the report, or nothing."""
    # Tags leave the user's import out. site has tags of its own.
    if run.tags and not run.selects(run.tags) and (run.playbook != "site" or "never" in run.tags):
        return ""
    taken = {**options(run.playbook), **(options("uninstall") if run.is_uninstall else {})}
    ignored = list(_ignored(run, taken))
    # What is missing has most likely been misspelt.
    found = [*ignored, *_wrong_values(run, taken, demand=not ignored and run.selects(run.tags))]
    if not found:
        return ""
    own = ", ".join(playbooks()[run.playbook]["options"]) or "none of its own"
    lines = [report(found, f"the arguments of {run.playbook}", "nothing was changed"), f"It takes: {own}."]
    if any(one is not _CUT for one in ignored):
        lines.append("If a variable is your own, list its name in ha_web_own_variables.")
    return "\n".join(lines)


def _wrong_values(run: Run, taken: Mapping[str, Option], demand: bool) -> Iterator[Problem]:
    for name, option in taken.items():
        # It may never be read, so the inventory may use the name for something else.
        if name in playbooks()[run.playbook]["borrows"] and name not in run.given:
            continue
        try:
            if argument(name, option, run.templar, run.given) in (None, []) and option.get("required") and demand:
                yield Problem(name, "is missing.", how(name, option))
        except ValueError as error:
            yield Problem(name, str(error), how(name, option))
        except AnsibleError:
            continue  # It needs facts, or a variable of a later play.


def _ignored(run: Run, taken: Collection[str]) -> Iterator[Problem]:
    if "_raw_params" in run.given:
        yield _CUT
    meant = "uninstall" if run.is_uninstall else run.playbook
    doubts = {
        name: remedy
        for name, value in run.given.items()
        # A mapping names no host and no direction.
        if name not in taken and not isinstance(value, Mapping) and isinstance(name, str)
        if name in _OVERRULED or not name.startswith(("ansible_", "_"))
        if (remedy := guesses.remedy(meant, name)) and name not in role_variables()
    }
    # Only now is anything read.
    for name in sorted(doubts.keys() - _users_own(run, taken) if doubts else ()):
        yield Problem(name, f"is no argument of {meant}, and would be ignored.", doubts[name])


def _users_own(run: Run, taken: Collection[str]) -> set[str]:
    """Return the names that something else in this run reads, and those that the user vouches for."""
    usage, variables = Usage(run.loader, run.selects), run.templar.available_variables
    for name in run.command_line.get("args") or ():
        usage.playbook(str(name), Path.cwd())
    of_host = raw_variables(variables["hostvars"])
    for own in (run.given, *map(of_host, variables["groups"]["all"])):
        written = {name: own[name] for name in own if name not in _NOT_WRITTEN}
        usage.data(written, Path(own.get("inventory_dir") or "."))
    listed: list[str] = []
    with suppress(AnsibleError, ValueError):
        listed = argument("ha_web_own_variables", {"type": "list", "default": []}, run.templar)
        if "update_tasks" in taken:
            usage.file(Path(argument("update_tasks", {"type": "path", "default": ""}, run.templar)).expanduser())
    of_others = {name for playbook in usage.playbooks for name in options(playbook)}
    return {*usage.variables, *of_others, *_in_vaults(run)}.difference(_OVERRULED).union(listed)


def _in_vaults(run: Run) -> Iterator[str]:
    """Nobody encrypts a guess."""
    for given in run.command_line.get("extra_vars") or ():
        if given.startswith("@"):
            with suppress(OSError, AnsibleError), Path(given[1:]).expanduser().open("rb") as file:
                if is_encrypted_file(file):
                    yield from run.loader.load_from_file(str(Path(file.name).absolute()))
