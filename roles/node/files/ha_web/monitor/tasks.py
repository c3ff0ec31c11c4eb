# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Scheduled tasks and workers, by what the web servers tell; nothing here asks anybody."""

from __future__ import annotations

from typing import Any, NamedTuple

from .configuration import Configuration
from .figures import Figure, Figures
from .view import NOTHING, TIER_PERIOD, Scrapes, file_age, latest

OUTPUT = "output"  # what is scraped beside the exporters
_LIMIT = 45.0  # seconds until the figures are stale
_WORST_FIRST = ("failing", "stopped", "waiting", "running")


class Server(NamedTuple):
    """What one web server tells."""

    name: str
    figures: Figures
    outputs: Figures

    @property
    def outdated(self) -> bool:
        """Whether it has missed a change of the tasks."""
        return bool(self.figures.one("ha_web_scheduler_outdated"))

    def line(self, name: str, task: str) -> Figure | None:
        """Return a figure of a task."""
        return next((one for one in self.figures.all(f"ha_web_task_{name}") if one.labels.get("task") == task), None)

    def output(self, kind: str, name: str, started: float = 0) -> str | None:
        """Return the last lines of a run; None until they have been scraped."""
        lines = (one for one in self.outputs.all("ha_web_output") if one.labels.get(kind) == name)
        return next((one.labels.get("output", "") for one in lines if one.value == started), None)


def servers(configuration: Configuration, scrapes: Scrapes) -> list[Server]:
    """Return those whose figures are new."""
    found = []
    for node in configuration.group("web"):
        seen = scrapes.get((node.name, "node"), NOTHING)
        age = seen.samples[0].age if seen.samples else None
        if file_age(latest(seen), "ha_web_scheduler_timestamp_seconds", age, _LIMIT) is not None:
            outputs = latest(scrapes.get((node.name, OUTPUT), NOTHING), TIER_PERIOD)
            found.append(Server(node.name, latest(seen), outputs))
    return found


def tasks(known: list[Server]) -> list[dict[str, Any]]:
    """Return a row for each task; for one that runs on all servers, a row for each."""
    told: dict[tuple[str, str], list[tuple[Server, Figure]]] = {}
    for server in [one for one in known if not one.outdated] or known:
        for line in server.figures.all("ha_web_task_state"):
            only = server.name if line.labels.get("servers") == "all" else ""
            told.setdefault((line.labels.get("task", ""), only), []).append((server, line))
    return [_task(name, only, reports) for (name, only), reports in sorted(told.items())]


def _task(name: str, only: str, reports: list[tuple[Server, Figure]]) -> dict[str, Any]:
    def freshness(report: tuple[Server, Figure]) -> tuple[float, ...]:
        lines = (report[0].line(f"{one}_timestamp_seconds", name) for one in ("planned", "last"))
        state = report[1].labels.get("state")
        return (state != "unknown", *(one.value if one else 0 for one in lines), state == "late")

    server, line = max(reports, key=freshness)
    due, planned, last = (server.line(f"{one}_timestamp_seconds", name) for one in ("due", "planned", "last"))
    seconds = server.line("last_duration_seconds", name)
    outputs = (one.output("task", name, last.value) for one, _line in reports) if last else ()
    return {
        "name": name,
        "only": only,
        "schedule": line.labels.get("schedule", ""),
        # No server that answers has its record.
        "state": "stalled" if line.labels.get("state") == "unknown" else line.labels.get("state", ""),
        "reasons": list(dict.fromkeys(filter(None, (one.labels.get("reason") for _server, one in reports)))),
        "due": due.value if due else None,
        "server": planned.labels.get("server", "") if planned else "",
        "last": last
        and {
            "started": last.value,
            "server": last.labels.get("server", ""),
            "seconds": seconds.value if seconds else None,
            "problem": last.labels.get("problem", ""),
            "output": next((one for one in outputs if one is not None), None),
        },
    }


def workers(known: list[Server]) -> list[dict[str, Any]]:
    """Return a row for each worker, with the state of its worst process."""
    told: dict[str, list[dict[str, Any]]] = {}
    for server in known:
        for line in server.figures.all("ha_web_worker_state"):
            instance, state = line.labels.get("worker", ""), line.labels.get("state")
            process = {"server": server.name, "instance": instance, "state": state}
            process |= {"reason": line.labels.get("reason", ""), "output": server.output("worker", instance)}
            told.setdefault(instance.rpartition(":")[0], []).append(process)
    return [
        {
            "name": name,
            "state": next((state for state in _WORST_FIRST if any(x["state"] == state for x in processes)), "unknown"),
            "processes": processes,
        }
        for name, processes in sorted(told.items())
    ]
