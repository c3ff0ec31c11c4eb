# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the playbooks backups and backup_restore are asked for."""

from __future__ import annotations

from collections.abc import Iterator

from ansible.module_utils.parsing.convert_bool import boolean

from ...module_utils._galera.layout import NOT_BACKED_UP
from ...module_utils._problems import Problem, report
from .._fields import quote
from .._role import Role
from .._topology.declared.fields import names

_JOBS = ("backup_now", "prove_now", "prune_now")
_PARTS = ("restore_database", "restore_folder")
_OPTIONS = ("restore_from", "restore_into", "restore_overwrite")
_WHAT = "Say what to restore, with -e restore_database=NAME, restore_folder=PATH or restore_site=true."


def errors(role: Role) -> str:
    """Only the first problem: the others may follow from it."""
    first = next(_problems(role), None)
    return report([first], "the arguments", "nothing was changed") if first else ""


def _problems(role: Role) -> Iterator[Problem]:
    if not role.topology["backup"]["declared"]:
        yield Problem("ha_web_backup", "is not in the inventory.", "Declare the repository and its password there.")
    jobs = [name for name in _JOBS if boolean(role.variable(name, False))]
    restores = [*filter(role.defines, _PARTS), *["restore_site"] * boolean(role.variable("restore_site", False))]
    if restores and len(restores + jobs) > 1:
        yield Problem(names(restores + jobs), "cannot be done in one run.", "Ask for one thing at a time.")
    if restores:
        yield from _of_restore(role, restores[0])
    elif options := [*filter(role.defines, _OPTIONS)]:
        yield Problem(options[0], "is for a restore.", _WHAT)
    elif role.defines("__backup_restores"):
        yield Problem("backup_restore", "has nothing to restore.", _WHAT)


def _of_restore(role: Role, what: str) -> Iterator[Problem]:
    if role.variable(what) in ("", None):
        yield Problem(what, "is empty.", _WHAT)
    if what != "restore_site" and role.variable("restore_as") == "copy":
        yield Problem("restore_as", "makes a copy only of the whole site.", "First run site -e restore_as=copy.")
    into = role.variable("restore_into")
    if what == "restore_folder":
        if into is not None and not str(into).startswith("/"):
            yield Problem("restore_into", f"{quote(into)} is no absolute path.", "Begin it with a slash.")
        return
    if what == "restore_site" and into is not None:
        yield Problem("restore_into", "is for a database or a folder.", "Remove it.")
    declared = [one["name"] for one in role.topology["database"]["databases"] if one["name"] not in NOT_BACKED_UP]
    given = what if into is None else "restore_into"
    if what == "restore_database" and str(role.variable(given)) not in declared:
        remedy = f"Put the backup into one with -e restore_into=NAME. Declared are: {names(declared or ['none'])}."
        yield Problem(given, f"{quote(role.variable(given))} is no declared database.", remedy)
    needed = dict.fromkeys([*role.topology["groups"]["web"], *role.topology["groups"]["database"]])
    if absent := [host for host in needed if host not in role.variable("ansible_play_hosts_all")]:
        yield Problem("--limit", f"leaves out {names(absent)}.", "Run without it.")
