# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Warnings about variables and groups that seem meant for the collection. Other code may use them: none is an error."""

from __future__ import annotations

import difflib
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache
from itertools import product

from ._inventory import Written
from ._other_roles import equivalent, other_form, our_role
from ._role import ROLES, specifications
from ._roles import GROUPS
from ._suggestions import meant
from ._topology.declared.services import SERVICE_KEYS
from ._topology.tiers import INVENTORY_GROUPS
from ._unused import unused

# Of letters that two names share: one is wrong, or two of a long name.
_ALIKE = 0.9


@cache
def role_variables() -> dict[str, str]:
    """Return the variables of all roles, each with its role."""
    return {
        name: file.parents[1].name
        for file in sorted(ROLES.glob("*/meta/argument_specs.yml"))
        for entry_point in specifications(file.parents[1].name).values()
        for name in entry_point.get("options") or ()
    }


def misspelt(names: Iterable[str]) -> Iterator[str]:
    """Yield a sentence for each that is not ours, but is like one of ours or belongs to a role like ours."""
    for written in names:
        name = written.lower().replace("-", "_")
        if written in role_variables() or name.startswith(("ansible_", "_")):
            continue
        if near := _meant(name):
            yield f"{written} is not a variable of lvs.ha_web. Did you mean {near}?"
        elif role := our_role(name):
            yield (
                f"{written} is not a variable of lvs.ha_web, and no equivalent is known. Remove it, unless another"
                f" role reads it. For what can be set, see: ansible-doc -t role lvs.ha_web.{role}"
            )


@cache
def _meant(name: str) -> str:
    if found := equivalent(name):
        return found
    alike = difflib.get_close_matches(name, [one for one in role_variables() if one[0] == name[:1]], 1, _ALIKE)
    if not alike and name.startswith("ha_web_"):
        key = meant(name.removeprefix("ha_web_"), SERVICE_KEYS, 0.85)
        return f"the key {key} of a service in ha_web_virtual_services" if key else ""
    return next(iter(alike), "")


def unread_variables(groups: Mapping[str, Sequence[str]], written: Written) -> Iterator[str]:
    """Yield a sentence for each that has another role's form, and for each that no role and no template reads."""
    tiers = {tier: {name for host in groups.get(tier, ()) for name in written(host)} for tier in ("directors", "web")}
    members = [host for tier in INVENTORY_GROUPS for host in groups.get(tier, ())] if tiers["directors"] else []
    hosts = [written(host) for host in members or groups.get("all", ())]
    yield from sorted({words for own in hosts for name in own if (words := other_form(name, own[name]))})
    names = {name for own in hosts for name in own}
    database = "ha_web_database_vip" in names or ("ha_web_overlay" in names and bool(groups.get("database")))
    doubts = {name: found for name in names if (found := [*misspelt([name]), *_misplaced(name, tiers, database)])}
    for name in sorted(unused(doubts, hosts, role_variables()) if doubts else ()):
        yield from doubts[name]


def unread_groups(groups: Mapping[str, Sequence[str]]) -> Iterator[str]:
    """Yield a sentence for each that is written almost like one of ours that has no host."""
    # Where directors or web servers are missing, an error names the groups that may have them.
    ours = [one for one in (*INVENTORY_GROUPS, "retired", "outside") if one not in ("directors", "web")]
    for name, group in product([name for name in groups if groups[name] and name not in ours], ours):
        if not groups.get(group) and _is_written_for(name, group):
            yield (
                f"The group {name} means nothing to lvs.ha_web, and the group {group} has no host. If you mean that,"
                f" rename it, or make it a child: [{group}:children]."
            )


def _is_written_for(name: str, group: str) -> bool:
    """In another case, with other separators, as "... servers", or with a slip of one letter."""
    written, right = (re.sub(r"[^a-z]|(server|host|node)s?$", "", one.lower()) for one in (name, group))
    if group == "replicated_storage" and written in ("replicated", "storagereplicated"):
        return True
    return abs(len(written) - len(right)) < 2 and difflib.SequenceMatcher(None, written, right).ratio() > 0.85


def _misplaced(name: str, tiers: Mapping[str, Collection[str]], database: bool) -> Iterator[str]:
    """Of our variables, those whose role does not run where they are set."""
    role = role_variables().get(name, "")
    for tier, seen in tiers.items():
        if GROUPS.get(role) == (tier,) and seen and name not in seen:
            yield f"{name} is set for no host of the group {tier}, where it is read. Set it there."
    if role == "mariadb" and tiers["directors"] and not database:
        yield (
            f"{name} has no effect: the cluster has no database. For one, put hosts into the group database, and set "
            "ha_web_database_vip unless they are in an overlay."
        )
