# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Looks at what a role is going to change, before it does."""

from __future__ import annotations

from . import model, node
from .model import UNKNOWN, Record, Spec


def extend(spec: Spec, run: node.Run) -> None:
    """Write down what the spec names and the role's record has not, if there is any. Its key is the role's name."""
    records = node.records()
    was = records.get(spec.name)
    if was is None or any(model.unseen(was, spec)) or not set(spec.owns) <= set(was.owns):
        look(spec, spec.name, records, run, write=True)


def look(spec: Spec, key: str, records: dict[str, Record], run: node.Run, *, write: bool) -> Record:
    """Return the role's record with all that the spec names. What is recorded already stays as it is.

    Where the role has no record and has left traces, it came before records were kept, or another release of it did:
    what was there then is not known.

    With ``write``, files are copied, and the record is written last, so that it is there whole or not at all.
    """
    was = records.get(spec.name)
    unknown = was is None and bool(node.traces([*spec.owns, *spec.marks]))
    others = [other for name, other in records.items() if name != spec.name]
    there = node.installed(run)
    before_all = model.held(others, "installed") if others else there
    record = was or Record(spec.name, complete=not unknown, installed=sorted(before_all))
    new = model.unseen(record, spec)

    record.wanted += new.packages
    record.missing += sorted(set(new.packages) - there - model.held(others, "missing"))
    record.owns += [one for one in spec.owns if one not in record.owns]
    record.replaces += new.replaces
    if not unknown:
        for path in node.matching(new.replaces):
            found = node.keep(path, node.copies(spec.name)) if write else node.entry(path)
            if found:
                record.files[path] = found
    for path in new.directories:
        if path in model.held(others, "directories"):
            record.directories[path] = model.first(others, "directories", path)
        else:
            record.directories[path] = None if unknown else node.entry(path)
    for unit, state in node.unit_states(new.units, run).items():
        record.units[unit] = model.first(others, "units", unit) or (
            {"enabled": UNKNOWN, "active": UNKNOWN} if unknown else state
        )
    for name in new.sysctl:
        value = None if unknown else node.parameter(name)
        record.sysctl[name] = model.first(others, "sysctl", name) or {"found": value, "default": spec.sysctl[name]}
    for kind in ("users", "groups"):
        for name in getattr(new, kind):
            existed = model.first(others, kind, name)
            if existed is None:
                existed = UNKNOWN if unknown and node.exists(kind, name) else node.exists(kind, name)
            getattr(record, kind)[name] = existed
    record.key = key
    if write:
        node.save(record)
    return record
