# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which host should take the floating address. Nothing here asks anybody."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

# How fit a host is. One that is leaving is on standby or in quarantine, or shuts down.
WITNESS, NO_SERVERS, LEAVING, FIT = range(4)
# Holders that are no host of the cluster. Inventories have no such names.
NOBODY, STRANGER, UNKNOWN = "no server", "another server", ""


class Vote(NamedTuple):
    """What a host says in its heartbeats. It hears itself too."""

    fitness: int
    master: bool
    hears: Sequence[str]
    holder: str = UNKNOWN
    # Of the API, in a row.
    failures: int = 0


class Move(NamedTuple):
    to: str = ""
    reason: str = ""


def undisputed_master(voters: Sequence[str], votes: Mapping[str, Vote]) -> str:
    """Return the VRRP master, if all hosts that are there hear each other."""
    masters = [name for name, one in votes.items() if one.master]
    whole = 2 * len(votes) > len(voters) and all(set(one.hears) == set(votes) for one in votes.values())
    return masters[0] if whole and len(masters) == 1 and votes[masters[0]].fitness == FIT else ""


def move(host: str, voters: Sequence[str], votes: Mapping[str, Vote], master: str) -> Move:
    """Return what is due, as ``host`` sees it. ``votes`` are of those that it hears; ``master`` may be empty."""

    def has_majority(name: str) -> bool:
        mutual = [one for one in votes[name].hears if one not in votes or name in votes[one].hears]
        return 2 * len(mutual) > len(voters)

    holder = votes[host].holder
    # A stranger may be the site's old server, or the cluster of which this one is a copy.
    if holder in (UNKNOWN, STRANGER) or not has_majority(host):
        return Move()
    if holder == NOBODY:
        above, reason = WITNESS, "it leads to no server"
    elif not any(holder in one.hears for one in votes.values()):
        above, reason = WITNESS, f"no host hears {holder}"
    elif holder not in votes:
        return Move()
    elif (above := votes[holder].fitness) < FIT:
        reason = f"{holder} is leaving" if above == LEAVING else f"{holder} has no real server"
    else:
        return Move(master, f"{master} is the master") if master not in ("", holder) else Move()
    able = [one for one in voters if one in votes and votes[one].fitness > above and has_majority(one)]
    able.sort(key=lambda one: (votes[one].fitness == NO_SERVERS, votes[one].failures, -votes[one].fitness))
    return Move(able[0], reason) if able else Move()
