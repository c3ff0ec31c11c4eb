# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether the applications answer, by what PHP on each server and a visitor of the VIP have said."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

# By web server: the name, state and errors of each application.
States = Mapping[str, Sequence[Mapping[str, Any]]]
# Of the module visit, on one host after another until one has reached the VIP.
Results = Sequence[Mapping[str, Any]]

_IN_PLACE = "All changes of this run are in place."
_REMEDY = (
    f"{_IN_PLACE} See the application's log, and /var/log/apache2/error.log.",
    "To return to the release before: lvs.ha_web.rollback -e application=NAME",
)


def application_verdict(states: States, visited: Sequence[str], results: Results, whole_run: bool) -> dict[str, Any]:
    """Return ``passed`` and ``report``. Only a whole run must reach the VIP: else directors may not be deployed yet."""
    visit: Mapping[str, Any] = next((one for one in results if "answers" in one), {"answers": [], "errors": []})
    errors = [*visit["errors"], *_errors_of_php(states)]
    if errors:
        return _verdict(False, *(f"{one}." for one in errors), *_REMEDY)
    lines = [f"{one}, asked from {visit['item']}" for one in visit["answers"]]
    lines += dict.fromkeys(_not_visited(states, visited))
    if visit["answers"] or not visited:
        return _verdict(True, *lines)
    for one in results:
        if one.get("failed") and not one.get("unreachable"):
            return _verdict(False, f"The check itself has failed on {one['item']}: {one.get('msg')}", _IN_PLACE)
    causes = dict.fromkeys(one["no_connection"] for one in results if "no_connection" in one)
    unreached = f"No host reaches the VIP: {'; '.join(causes) or 'none could be asked'}."
    if whole_run:
        return _verdict(False, unreached, f"{_IN_PLACE} Check the directors: lvs.ha_web.audit")
    return _verdict(True, *lines, f"NOT VERIFIED. {unreached}")


def _verdict(passed: bool, *lines: str) -> dict[str, Any]:
    # Ansible wraps a line that has no end.
    return {"passed": passed, "report": "".join(f"{line}\n" for line in lines)}


def _errors_of_php(states: States) -> Iterator[str]:
    for host, applications in states.items():
        yield from (
            f"{one['name']}: on {host}, PHP {', '.join(one['errors'])}" for one in applications if one["errors"]
        )


def _not_visited(states: States, visited: Sequence[str]) -> Iterator[str]:
    everywhere = [one for applications in states.values() for one in applications]
    resting = {one["name"]: one["state"] for one in everywhere if one["state"] != "live"}
    for name in (one["name"] for one in everywhere):
        if name in resting:
            yield f"NOT VERIFIED: {name} is {resting[name]}"
        elif name not in visited:
            yield f"NOT VERIFIED: no virtual service leads to {name}"
