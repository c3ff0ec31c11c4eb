# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters of the playbooks rehearse_failover and switchover."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict
from typing import Any

from ansible.errors import AnsibleFilterError

from ..plugin_utils._inventory import plain
from ..plugin_utils._rehearsal import outage
from ..plugin_utils._rehearsal.clocks import Offset
from ..plugin_utils._rehearsal.page import page
from ..plugin_utils._rehearsal.plan import NUMBERS, Director, Options, difference, plan
from ..plugin_utils._rehearsal.report import Mark, Seen, report, table


def rehearsal_plan(
    topology: Mapping[str, Any],
    groups: Mapping[str, Sequence[str]],
    directors: Sequence[Mapping[str, Any]],
    wishes: Mapping[str, Any],
) -> dict[str, Any]:
    asked: dict[str, Any] = {name: value if name in NUMBERS else str(value) for name, value in plain(wishes).items()}
    errors = []
    for name in NUMBERS:
        try:
            asked[name] = float(asked[name])
        except (TypeError, ValueError):
            errors.append(f"rehearse_{name} is {asked[name]!r}. It must be a number.")
    if errors:
        return {"errors": errors}
    said = [Director(**one) for one in plain(directors)]
    return plan(plain(topology), plain(groups), said, Options(**asked))


def rehearsal_difference(text: str, plan: Mapping[str, Any], name: str) -> str:
    return difference(str(text), plain(plan), str(name))


def rehearsal_report(plan: Mapping[str, Any], samples: str, seen: Mapping[str, Any]) -> dict[str, Any]:
    given = plain(seen)
    read = _samples(samples)
    content = report(
        plain(plan),
        Seen(
            samples=read,
            killed=_mark(given["killed"]),
            restored=_mark(given["restored"]) if given["restored"] else None,
            offsets={
                name: Offset(float(one["offset_s"]), float(one["uncertainty_s"]))
                for name, one in given["offsets"].items()
            },
            watched=given["watched"],
            words=given["words"],
            trouble=given["trouble"],
        ),
    )
    return {"report": content, "page": page(content, read), "table": table(content)}


def _samples(given: str | Sequence[Mapping[str, Any]]) -> list[outage.Sample]:
    try:
        return outage.samples(str(given) if isinstance(given, str) else plain(given))
    except (TypeError, ValueError) as error:
        raise AnsibleFilterError(f"these are not samples of lvs.ha_web.http_probe: {error}") from error


def _mark(given: Mapping[str, Any]) -> Mark:
    return Mark(float(given["at"]), given["host"], float(given["uncertainty_s"]))


def probe_reading(
    samples: str | Sequence[Mapping[str, Any]],
    timeout: float = 0.8,
    since: float | None = None,
    until: float | None = None,
) -> dict[str, Any]:
    read = _samples(samples)
    chosen = outage.within(
        read, -math.inf if since is None else float(since), math.inf if until is None else float(until)
    )
    return asdict(outage.read(chosen, float(timeout)))


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {one.__name__: one for one in (rehearsal_plan, rehearsal_difference, rehearsal_report, probe_reading)}
