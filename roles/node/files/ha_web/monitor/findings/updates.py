# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Findings of updates: those that are overdue, and a turn that is under way or has stopped."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from .model import Finding, Situation, some

_STALE_S = 3 * 86400
_BY_HAND = "lvs.ha_web.rolling_update -e tier=all -e update_all=true"
# What is found of a host because it is out of service, and what besides while it restarts.
_OUT = ("updating", "drained", "standby")
_RESTARTING = (
    *(f"{kind}_{word}" for kind in ("director", "web", "host", "monitor") for word in ("down", "unknown")),
    *("keepalived_down", "fault", "stale", "no_report", "unit_down", "unit_restarting", "exporter_down", "server_down"),
    *("database_degraded", "database_stale", "database_lag", "storage_degraded", "storage_stale", "storage_gone"),
    *("quarantined", "quarantine_unheard", "floating_address_stale", "sites_stale", "scheduler_stale", "task_late"),
    *("worker_down", "mail_failing", "webhook_failing", "heartbeat_failing", "mail_queue_down", "weight_drift"),
)
Row = Mapping[str, Any]


def find(situation: Situation) -> Iterator[Finding]:
    """Yield all of them."""
    rows = situation.state["updates"]
    for one in rows:
        yield from _turn(one, [other["name"] for other in rows])
    resting = [one for one in rows if not one["phase"]]
    for one in resting:
        yield from _lists(one)
    yield from _overdue([one for one in resting if not one["other_release"]])


def unplanned(situation: Situation, found: Iterable[Finding]) -> list[Finding]:
    """Return the findings that no host's turn explains. What visitors notice is always among them."""
    phases = {one["name"]: one["phase"] for one in situation.state["updates"] if one["phase"]}

    def is_planned(one: Finding, host: str) -> bool:
        about = one.nodes or [alert.get("node", "") for alert in one.alerts]
        if phases[host] == "stopped":
            return one.code in _OUT and about == [host]
        shared = one.code in ("last_server", "tables_differ") and len(one.suspects or one.nodes) <= 2
        return (one.code in (*_OUT, *_RESTARTING) and about == [host]) or (shared and host in (*about, *one.suspects))

    return [one for one in found if not any(is_planned(one, host) for host in phases)]


def _turn(one: Row, hosts: list[str]) -> Iterator[Finding]:
    name = one["name"]
    if one["phase"] == "stopped":
        yield Finding(
            "warning",
            "update_stopped",
            f"The weekly update has stopped at {name}: {one['problem']}.",
            f"No other host is updated. On {name}, journalctl -u ha-web-updates shows what was installed. When it is"
            " mended, run there: ha-web updates resume",
            [name],
            [{"node": name}],
            affects=hosts,
        )
    elif one["phase"]:
        text = f"{name} is being updated: it is {one['phase']}."
        yield Finding("warning", "update_running", text, "It returns by itself. Change nothing meanwhile.", [name])


def _lists(one: Row) -> Iterator[Finding]:
    name = one["name"]
    if one["other_release"]:
        text = f"The sources of {name} lead to Debian {one['other_release']}, so it gets no updates."
        remedy = "Name its own release in them, not stable, or upgrade it."
        yield Finding("warning", "update_sources", text, remedy, [name], [{"node": name}])
    elif one["checked"] and one["now"] - (one["refreshed"] if one["refresh_error"] else one["checked"]) > _STALE_S:
        text = f"The updates of {name} are not known: {one['refresh_error'] or 'it has not looked for days'}."
        remedy = f"Check its sources and its mirror, and the unit ha-web-updates.timer on {name}."
        yield Finding("warning", "updates_unknown", text, remedy, [name], [{"node": name}])


def _overdue(rows: Sequence[Row]) -> Iterator[Finding]:
    if late := [one for one in rows if one["security"] and one["security_due"] <= one["now"]]:
        most = max(late, key=lambda one: int(one["security"]))
        more = most["security"] - len(most["security_names"])
        packages = ", ".join(most["security_names"]) + f" and {more} more" * (more > 0)
        yield _finding("security_updates", "Security updates are pending on {}", packages, late)
    if late := [one for one in rows if one["reboot"] and one["reboot_due"] <= one["now"]]:
        yield _finding("reboot_needed", "A reboot is needed on {}", late[0]["reboot"], late)


def _finding(code: str, words: str, detail: str, late: Sequence[Row]) -> Finding:
    names = [one["name"] for one in late]
    remedy = f"Run {_BY_HAND}, or set ha_web_update_window."
    if late[0]["window"]:
        # The others wait for the one whose problem is its own.
        first = min(late, key=lambda one: ("comes first" in one["problem"], not one["problem"]))
        why = first["problem"] or "the packages may be on hold, or need others to be removed"
        remedy = f"The last window has passed {first['name']} over: {why}. Mend that, or run {_BY_HAND}."
    return Finding(
        "warning", code, f"{words.format(some(names))}: {detail}.", remedy, names, [{"node": x} for x in names]
    )
