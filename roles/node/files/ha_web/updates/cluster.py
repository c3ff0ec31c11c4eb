# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether the cluster can do without a host, and whether that is back, by the nodes' reports. Nothing here asks."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ..monitor.findings import findings
from ..monitor.findings.model import Finding, Situation
from ..status.faults import left_behind

# Findings that an update neither causes nor makes worse. Any other holds it up.
_HARMLESS = (
    *("backup_", "proof_", "task", "worker_", "mail_", "webhook_", "heartbeat_failing", "htaccess_", "opcache_"),
    *("certificate_end", "certificate_missing", "certificate_not_renewed", "storage_filling", "undeclared"),
    *("clock_wrong", "storage_owner", "wordpress_"),
)
# What follows from a host's being out of service.
_OF_A_TURN = ("updating", "drained", "standby", "last_server")


class Cluster:
    """As one host sees it. Each method returns what is in the way, or nothing."""

    def __init__(self, situation: Situation, host: str) -> None:
        self._situation, self._host = situation, host
        self._updates = {one["name"]: one for one in situation.state["updates"]}

    def _faults(self) -> Iterator[Finding]:
        """Also those that a turn explains, and people are spared."""
        plain = self._situation._replace(state={**self._situation.state, "updates": []})
        return (one for one in (*findings(plain), *left_behind(plain)) if not one.code.startswith(_HARMLESS))

    def _servers(self) -> Iterator[tuple[str, dict[str, Any]]]:
        services = self._situation.state["services"]
        return ((one["name"], server) for one in services for server in one["servers"] if server["name"] == self._host)

    def not_whole(self) -> str:
        for name, one in self._updates.items():
            if one["phase"]:
                return f"the update of {name} has not ended"
        for one in self._situation.state["tasks"]:
            if one["state"] == "running" and one["name"] in ("backup", "backup-proof"):
                return f"the task {one['name']} runs on {one['server']}"
        return next((_clause(one) for one in self._faults()), "")

    def others_not_whole(self) -> str:
        found = (one for one in self._faults() if one.code not in _OF_A_TURN and set(one.nodes) - {self._host})
        return next(map(_clause, found), "")

    def not_back(self) -> str:
        """The faults of others keep no host out of service."""
        for one in self._faults():
            if one.code not in (*_OF_A_TURN, "all_down", "below_quorum") and self._host in one.nodes:
                return _clause(one)
        answering = [one.name for one in self._situation.directors if one.table is not None]
        for service, server in self._servers():
            if any(server["directors"][name]["weight"] is None for name in answering):
                return f"it fails the health checks of {service}"
        return ""

    def still_in_pool(self, services: list[str]) -> str:
        for service, server in self._servers():
            if service in services and any(one["weight"] for one in server["directors"].values()):
                return f"it is still in the pool of {service}"
        return ""

    def still_serves(self, services: list[str]) -> str:
        busy = (service for service, server in self._servers() if service in services and server["active"])
        return next((f"it has connections of {service}" for service in busy), "")

    def is_joining(self) -> bool:
        member = self._situation.database.members.get(self._host)
        return bool(member and member.state == "joining")

    def cannot_rejoin(self) -> str:
        """Once only members with a newer Galera serve, it changes its protocol."""
        members = self._situation.database.members
        releases = {name: self._updates.get(name, {}).get("debian", "") for name in members}
        own = releases.pop(self._host, "")
        if own and releases and all(one > own for one in releases.values()):
            return "it is the database's last member with an older Debian, and could not join the others again"
        return ""


def _clause(one: Finding) -> str:
    return one.text.rstrip(".")
