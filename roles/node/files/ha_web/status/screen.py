# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The summary on one screen."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils._copy import REMEDY

from ..monitor.findings.model import some

# Of the rows of a part, of faults, and of the consequences of each.
_MOST = 3
Summary = Mapping[str, Any]


def screen(summary: Summary, everything: bool = False) -> Iterator[str]:
    most = None if everything else _MOST
    parts = {
        "hosts": [_by_state(summary["hosts"])],
        "copy": _copy(summary["copy"]),
        "VIPs": _alike(
            {vip: f"on {' and '.join(hosts) or 'no host that answers'}" for vip, hosts in summary["vips"].items()}
        ),
        "floating IP": [_floating(one)] if (one := summary["floating_address"]) else [],
        "pool": _alike({name: _by_state(servers) for name, servers in summary["pool"].items()}),
        "database": list(_database(summary["database"])) if summary["database"] else [],
        "storage": list(_storage(summary["storage"])),
        "releases": [
            f"{name}{', in maintenance' * (name in summary['maintenance'])}: {_by_state(hosts, '{state} on {names}')}"
            for name, hosts in summary["releases"].items()
        ],
        "WordPress": [_wordpress(name, one, most) for name, one in summary["wordpress"].items()],
        "certificates": [
            f"{name} until {_date(end)}" if end else f"{name} has none" for name, end in summary["certificates"].items()
        ],
        "last backup": [_backups(summary["backups"])],
        "updates": list(_updates(summary["updates"])),
    }
    yield f"{'seen from':<14}{summary['host']}, {_date(summary['at'])}"
    for title, rows in parts.items():
        for number, row in enumerate(_cut(rows, most)):
            yield f"{title * (not number):<14}{row}"
    for one in summary["faults"][:most]:
        yield f"\n{one['level'].upper()}: {one['text']}"
        yield from (f"  - {text}" for text in _cut([other["text"] for other in one["consequences"]], most))
        yield f"  {one['remedy']}"
        yield f"  Next, on {one['on']}: {one['command']}"
    if most and (more := summary["faults"][most:]):
        yield f"\nAnd {len(more)} more: ha-web status --all"
    if not summary["faults"]:
        yield "\nNo faults."


def _cut(rows: list[str], most: int | None) -> list[str]:
    return [*rows[:most], f"and {len(rows) - most} more: --all"] if most and len(rows) > most + 1 else rows


def _grouped(states: Mapping[str, str]) -> dict[str, str]:
    return {state: some([name for name in states if states[name] == state]) for state in dict.fromkeys(states.values())}


def _by_state(states: Mapping[str, str], form: str = "{names} {state}") -> str:
    return "; ".join(form.format(state=state, names=names) for state, names in _grouped(states).items()) or "not known"


def _alike(rows: Mapping[str, str]) -> list[str]:
    return [f"{names}: {row}" for row, names in _grouped(rows).items()]


def _date(moment: float) -> str:
    return time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(moment))


def _copy(hosts: list[str]) -> list[str]:
    return [f"on {some(hosts)}: no tasks, workers, applications' mail, heartbeat or backups", REMEDY] if hosts else []


def _floating(one: Summary) -> str:
    if not one["holder"]:
        return f"{one['address']}: not known"
    return f"{one['address']}: on {one['holder']}, as the provider said at {_date(one['read_at'])}"


def _database(one: Summary) -> Iterator[str]:
    writer = f"writer {' and '.join(one['writers'])}" if one["writers"] else "no writer that answers"
    yield f"{writer}; {_by_state(one['members'])}"
    if one["waits_for"]:
        yield f"waits for {' and '.join(one['waits_for'])}, which may have the newest data. To go on without that data:"
        yield f"  ansible-playbook lvs.ha_web.database_recover -e without={','.join(one['waits_for'])}"
    else:
        yield from (f"{name} waits: {why}" for name, why in one["waiting"].items())


def _storage(one: Summary) -> Iterator[str]:
    if one["copies"]:
        yield f"copies: {_by_state(one['copies'])}" + f"; {one['healing_files']} files heal" * bool(
            one["healing_files"]
        )
    yield from _alike({path: _by_state(hosts, "{state} on {names}") for path, hosts in one["shares"].items()})


def _wordpress(name: str, one: Summary, most: int | None) -> str:
    pending = ", ".join(_cut([f"{x['item']} {x['version']}" for x in one["pending"]], most))
    parts = [f"pending: {pending}" * bool(pending), f"updates are not known: {one['unknown']}" * bool(one["unknown"])]
    return f"{name}: {one['version']}; {'; '.join(filter(None, parts)) or 'none pending'}"


def _backups(last: Summary | None) -> str:
    if last is None:
        return "none: ha_web_backup is not set"
    backup, proof = (_date(last[kind]) if last[kind] else "none known" for kind in ("backup", "proof"))
    return f"{backup}; last proof of a restore: {proof}"


def _updates(hosts: list[Summary]) -> Iterator[str]:
    if hosts:
        states = {one["name"]: one["phase"] or f"{one['pending'] or 'none'} pending" for one in hosts}
        yield f"{max(one['window'] for one in hosts) or 'no window'}; {_by_state(states, '{state} on {names}')}"
