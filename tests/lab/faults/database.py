# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Faults of the database, while clients write: no acknowledged row is lost, and there are never two writers."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from typing import NamedTuple

from .. import playbook
from ..measure.database import JOIN_S, Database, Writes, writers
from ..report import LabError, wait_for
from .cut_off import CUT, MENDED

RESUMES_S = 5.0
# Rarely a member suspects a lost one only after a second timeout.
RESUMES_LATE_S = 8.0
MOVES_S = 1.0
_DATA = "/var/lib/mysql"
_FILL = f"cd {_DATA}; fallocate -l 1G .full; dd if=/dev/zero of=.fuller bs=4k; true"


class Result(NamedTuple):
    """The gaps are the longest times without an acknowledged row, on new connections and on a kept one."""

    gap_s: float
    kept_gap_s: float
    rows: int
    failed: int
    writers: list[str]


Inject = Callable[[Database, Writes, str], None]


class Fault(NamedTuple):
    """``victim`` is writer, member or all. Without a bound the gap is only told."""

    inject: Inject
    victim: str
    bound_s: float | None = RESUMES_LATE_S


def _outlived(database: Database, writes: Writes, victim: str, at: float) -> None:
    """Wait until the others have gone on without it."""
    other = next(one for one in database.members if one != victim)
    votes = f"ha_web_database_votes {len(database.members) + len(database.arbitrators) - 1}"
    figures = "cat /run/ha-web-database/database.prom"
    wait_for(f"the cluster without {victim}", lambda: votes in database.cluster.run(other, figures), 60, every=0.5)
    writes.wait_until_written(max(at, database.cluster.command_at(other, "true")), 60, without=victim)


def _power_loss(database: Database, writes: Writes, victim: str) -> None:
    _outlived(database, writes, victim, database.cluster.unplug(victim))
    database.cluster.power_cycle(victim)


def _cut_off(database: Database, writes: Writes, victim: str) -> None:
    cluster = database.cluster
    try:
        _outlived(database, writes, victim, cluster.command_at(victim, CUT))
        wait_for(f"{victim} to give the VIP up", lambda: victim not in database.holders(), 30)
    finally:
        cluster.run(victim, MENDED)


def _link_cut(database: Database, writes: Writes, victim: str) -> None:
    """Between it and the writer, for 8 s: the third member relays. Only TCP is cut, or one end would go."""
    cluster, chain = database.cluster, "ip link_cut input"
    cut = f"add table ip link_cut; add chain {chain} {{ type filter hook input priority -500; }}"
    writer = cluster.address(database.holders()[0])
    try:
        at = cluster.command_at(victim, f"nft '{cut}; add rule {chain} ip saddr {writer} meta l4proto tcp drop'")
        writes.wait_until_written(at + 8, 60)
    finally:
        cluster.run(victim, "nft delete table ip link_cut")


def _crash(database: Database, writes: Writes, victim: str) -> None:
    at = database.cluster.command_at(victim, "pkill -KILL -x mariadbd")
    writes.wait_until_written(at + 1, 60, without=victim)


def _disk_full(database: Database, writes: Writes, victim: str) -> None:
    cluster = database.cluster
    if not cluster.run(victim, f"findmnt --noheadings {_DATA} || true"):
        raise LabError(f"{_DATA} of {victim} is no disk of its own: to fill it would fill that of all nodes")
    try:
        _outlived(database, writes, victim, cluster.command_at(victim, _FILL))
        wait_for(f"{victim} to wait for room", lambda: "MiB free" in database.waits_for(victim), 60, every=1)
    finally:
        cluster.run(victim, f"rm -f {_DATA}/.full {_DATA}/.fuller")


def _switchover(database: Database, writes: Writes, victim: str) -> None:
    cluster = database.cluster
    playbook.output(cluster.engine, cluster.inventory, "lvs.ha_web.database_switchover")
    writes.wait_until_written(0, 30, without=victim)


def _all_lose_power(database: Database, _writes: Writes, _victim: str) -> None:
    """In one instant, before any has noticed the loss of another."""
    cluster, voters = database.cluster, [*database.members, *database.arbitrators]
    at = cluster.command_at(cluster.client, "true") + 2
    freeze = f"sleep $(awk 'BEGIN {{ print {at} - '$(date +%s.%N)' }}'); pkill -STOP -x 'mariadbd|garbd'"
    with ThreadPoolExecutor(len(voters)) as pool:
        list(pool.map(lambda one: cluster.run(one, f"{freeze}; ip link set group default down"), voters))
        list(pool.map(cluster.kill, voters))
    for one in voters:
        cluster.power_on(one)


def _all_shut_down(database: Database, _writes: Writes, victim: str) -> None:
    """The member that is shut down last has the oldest Debian, and is started last."""
    members = sorted(database.members, key=lambda one: (-database.debian(one), one != victim))
    order = [*database.arbitrators, *members]
    for one in order:
        database.cluster.shut_down(one)
    for one in order:
        database.cluster.power_on(one)


FAULTS = {
    "writer-power-loss": Fault(_power_loss, "writer"),
    "member-power-loss": Fault(_power_loss, "member"),
    "writer-cut-off": Fault(_cut_off, "writer"),
    "member-cut-off": Fault(_cut_off, "member"),
    "member-link-cut": Fault(_link_cut, "member", RESUMES_S),
    "writer-crash": Fault(_crash, "writer"),
    "writer-disk-full": Fault(_disk_full, "writer", RESUMES_S),
    "member-disk-full": Fault(_disk_full, "member", RESUMES_S),
    "switchover": Fault(_switchover, "writer", MOVES_S),
    "all-power-loss": Fault(_all_lose_power, "all", None),
    "all-shut-down": Fault(_all_shut_down, "all", None),
}


def inject(database: Database, name: str, choose: Callable[[Sequence[str]], str] = lambda hosts: hosts[0]) -> Result:
    """Break a whole database and wait until it is whole again; ``choose`` picks the victim.

    Raises:
        LabError: a row is lost, two members took rows, or the VIP moved without need.
    """
    fault, writer = FAULTS[name], database.wait_until_whole()
    victims = {"writer": [writer], "member": [x for x in database.members if x != writer], "all": database.members}
    victim = choose(victims[fault.victim])
    with ExitStack() as stack:
        clients = [stack.enter_context(Writes(database))]
        # Only a client on its side of the cut could find a second writer.
        if fault.inject is _cut_off:
            clients.append(stack.enter_context(Writes(database, victim)))
        fault.inject(database, clients[0], victim)
        database.wait_until_whole()
        clients[0].wait_until_written(database.cluster.command_at(database.cluster.client, "true"), JOIN_S)
    rows = [row for one in clients for row in one.acknowledged()]
    turns = writers(rows)
    gaps = clients[0].longest_gap(), clients[0].longest_gap("kept")
    result = Result(*gaps, len(rows), sum(not row.server for row in clients[0].rows), turns)
    if lost := [missing for one in clients if (missing := one.missing())]:
        raise LabError(f"{name} of {victim}: acknowledged rows are lost: {lost}")
    if fault.victim != "all" and len(turns) != (2 if fault.victim == "writer" else 1):
        raise LabError(f"{name} of {victim}: the writers were {turns}\n{database.cluster.evidence(database.members)}")
    return result
