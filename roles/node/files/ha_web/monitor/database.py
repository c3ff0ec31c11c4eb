# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What is known of the database, from the figures of its members' watchers; nothing here asks anybody."""

from __future__ import annotations

from typing import NamedTuple

from .configuration import Configuration
from .view import NOTHING, Scrapes, Seen, file_age, latest, reach

TIERS = ("database", "arbitrator")
UNITS = ("mariadb", "ha-web-database-watcher", "ha-web-garbd")
SERVING = ("synced", "donor")
_LIMIT = 15.0  # seconds until the figures are stale
_WRITTEN = "ha_web_database_timestamp_seconds"
_LAG = "ha_web_database_lag_transactions"


class Voter(NamedTuple):
    """A member or the arbitrator.

    Its state is synced or donor (the arbitrator's is ok), joining, outside or stopped; stale where it runs without
    new figures; down or unknown where its host gives none.
    """

    state: str
    writer: bool | None = False  # None where nobody knows
    votes: int = 0  # that it counts
    lag: int | None = None
    lasting_lag: int = 0  # the least of the last seconds


class Database(NamedTuple):
    """All of them, by name."""

    members: dict[str, Voter]
    arbitrators: dict[str, Voter]
    writers: list[str]
    # It is sure that there is none.
    writerless: bool
    votes: int | None
    # Those that the cluster does without.
    absent: list[str]

    @property
    def voters(self) -> dict[str, Voter]:
        """Members, then the arbitrator."""
        return {**self.members, **self.arbitrators}

    @property
    def awaited(self) -> list[str]:
        """The members for which those that run wait, after all have stopped or the majority was lost."""
        waits = not self.votes and any(one.state in ("joining", "outside") for one in self.members.values())
        return [name for name, one in self.members.items() if waits and one.state in ("down", "stopped")]


def database(configuration: Configuration, scrapes: Scrapes) -> Database:
    """Return the database; it has no members where the cluster has none."""
    seen = {node.name: scrapes.get((node.name, "node"), NOTHING) for node in configuration.nodes}
    members = {node.name: _member(seen[node.name]) for node in configuration.group("database")}
    arbitrators = {node.name: _arbitrator(seen[node.name]) for node in configuration.group("arbitrator")}
    claims = [name for name, one in members.items() if one.writer]
    # The last words of a dead writer are still new when another has followed it.
    writers = [name for name in claims if not seen[name].failures] or claims[:1]
    counted = [one.votes for one in members.values() if one.state in SERVING]
    votes = min(counted, default=None if any(one.state in ("stale", "unknown") for one in members.values()) else 0)

    voters = {**members, **arbitrators}
    absent = [name for name, one in voters.items() if one.state in ("joining", "outside", "stopped")]
    # The others may well vote. They are blamed for votes that are still missing, the most likely first.
    for suspect in ("down", "unknown", "stale"):
        # One that joins may have its vote already, so it is no excuse for a host that is gone.
        without = [name for name in absent if suspect != "down" or voters[name].state != "joining"]
        if votes is not None and votes + len(without) < len(voters):
            absent += [name for name, one in voters.items() if one.state == suspect]
    # The arbitrator has no figures: that it runs and is cut off shows only in the members' count.
    if votes and votes + len(absent) < len(voters) and votes == len(counted):
        outside = {name: Voter("outside") for name in arbitrators if name not in absent}
        arbitrators |= outside
        absent += outside
    # A member that says nothing may be the writer while the others count its vote, but hardly while most are out.
    unsure = [name for name, one in members.items() if one.writer is None and name not in absent]
    if not counted:
        unsure = [name for name in unsure if members[name].state != "down"]
    writerless = not writers and (not unsure or (not counted and 2 * len(unsure) < len(members)))
    return Database(members, arbitrators, writers, writerless, votes, absent)


def _member(seen: Seen) -> Voter:
    figures = latest(seen)
    if reach(seen) != "ok":
        return Voter(reach(seen), None)
    if figures.one(_WRITTEN) is None:
        # The watcher starts when MariaDB has joined, and ends with it. Without it a member gets no VIP.
        if figures.one("ha_web_unit_activating", unit="mariadb"):
            return Voter("joining")
        return Voter("stale" if figures.one("ha_web_unit_state", unit="mariadb", state="running") else "stopped")
    if file_age(figures, _WRITTEN, seen.samples[0].age, _LIMIT) is None:
        return Voter("stale", None)
    serving, writer, donor, votes = (
        int(figures.one(f"ha_web_database_{name}") or 0) for name in ("serving", "writer", "donor", "votes")
    )
    if not serving:
        return Voter("joining" if votes else "outside")
    # By the time of writing: several scrapes may bring the same file.
    lags = {one.figures.one(_WRITTEN): int(one.figures.one(_LAG) or 0) for one in seen.samples}
    lasting = min(lags.values()) if len(lags) > 1 else 0
    return Voter("donor" if donor else "synced", bool(writer), votes, lags[figures.one(_WRITTEN)], lasting)


def _arbitrator(seen: Seen) -> Voter:
    states = latest(seen).by("ha_web_unit_state", "unit", "state")
    stopped = any(("ha-web-garbd", state) in states for state in ("starting", "stopped"))
    return Voter("stopped" if stopped else reach(seen))
