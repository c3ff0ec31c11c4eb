# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which findings follow from which."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .model import LEVELS, Finding, Situation, silent

_HOST = "host"  # the kind of all findings that only say that a host does not answer
_DISK = ("read_only", "disk_full")
# By kind: whether all or any of its suspects must have a cause, and the kinds of causes, the likeliest first. The first
# rule that fits counts. Of findings of one kind, the first is the cause. No rules may form a circle.
_RULES: Mapping[str, Sequence[tuple[Callable[[Iterable[bool]], bool], Sequence[str]]]] = {
    _HOST: [(all, [_HOST])],
    "no_master": [(all, [_HOST, "keepalived_down", "fault"])],
    "vip_nowhere": [(any, ["no_master"])],
    "vip_without_master": [(all, ["keepalived_down"])],
    "vip_twice": [(any, ["two_masters", "vip_without_master"])],
    "tables_differ": [(any, ["keepalived_down"])],
    "weight_drift": [(any, ["tables_differ"])],
    "floating_address_astray": [(all, [_HOST])],
    "floating_address_stale": [(all, _DISK)],
    "stale": [(all, _DISK)],
    "unit_down": [(all, _DISK)],
    "unit_restarting": [(all, _DISK)],
    "no_writer": [(all, [_HOST, *_DISK])],
    "database_degraded": [(all, [_HOST, *_DISK])],
    "storage_no_quorum": [(all, [_HOST, "read_only"])],
    "storage_degraded": [(all, [_HOST, "read_only"])],
    "storage_stale": [(all, ["unit_down"])],
    "storage_gone": [(any, ["storage_no_quorum", _HOST]), (all, ["unit_down", "storage_gone"])],
    "all_down": [(all, [_HOST, "storage_gone", "all_down"])],
    "server_down": [(all, [_HOST, "storage_gone", "read_only", "all_down", "server_down"])],
    "below_quorum": [(any, ["server_down"])],
    "last_server": [(any, ["server_down"])],
    "exporter_down": [(all, ["server_down", "storage_gone"])],
    "pages_failing": [(all, ["no_writer", "storage_gone", "server_down", *_DISK])],
    "tasks_stalled": [(any, ["no_writer", _HOST, *_DISK])],
    "task_late": [(all, ["no_writer", "storage_gone"])],
    "task_failed": [(all, [_HOST, "no_writer", "storage_gone", *_DISK])],
    "worker_down": [(all, ["no_writer", "storage_gone", *_DISK])],
    "scheduler_stale": [(all, ["unit_down", *_DISK])],
    "backup_failed": [(all, ["backup_repository"])],
    "backup_overdue": [(all, ["backup_repository", "backup_failed"])],
    "proof_overdue": [(all, ["backup_repository", "backup_failed"])],
    "security_updates": [(any, ["update_stopped"])],
    "reboot_needed": [(any, ["update_stopped"])],
    "certificate_ends": [(all, ["certificate_ends"])],
    "certificate_ended": [(all, ["certificate_ended"])],
    "mail_failing": [(all, ["mail_failing"])],
    "webhook_failing": [(all, ["webhook_failing"])],
    "heartbeat_failing": [(all, ["heartbeat_failing"])],
    "heartbeat_stopped": [
        (any, ["vip_nowhere", "floating_address_astray", "all_down", "below_quorum", "no_writer", "pages_failing"])
    ],
}
# A host in quarantine explains what is found of it alone, unless that is unrelated, and some of what it has a share in.
_QUARANTINE = ("snapshots", "snapshot", "quarantined")
_UNRELATED = (*_QUARANTINE, "disk_full", "storage_filling", "storage_unhealed", "storage_owner", "drained", "standby")
_SHARED = ("releases_differ", "tables_differ", "weight_drift", "pages_failing", "maintenance_differs", "tasks_stalled")


class Cause(NamedTuple):
    """A finding that no other explains, and those that it explains."""

    finding: Finding
    consequences: list[Finding]

    @property
    def level(self) -> str:
        """The worst of all."""
        return min((one.level for one in (self.finding, *self.consequences)), key=LEVELS.index)

    def shown(self) -> dict[str, Any]:
        """Return what pages get. A host in several tiers is found in each, and told once."""
        others = [one.shown() for one in self.consequences if one.text != self.finding.text]
        others.sort(key=lambda one: one["code"] != "pages_failing")  # what visitors notice comes first
        return {**self.finding.shown(), "level": self.level, "consequences": others}


def causes(situation: Situation, found: Sequence[Finding]) -> list[Cause]:
    """Return the findings by their causes, the worst first."""
    kinds = [_kind(situation, one) for one in found]
    backwards = list(enumerate(found))[::-1]
    about = {(kinds[number], name): number for number, one in backwards for name in (*one.nodes, *one.affects)}
    alike = {(kinds[number], name): number for number, one in backwards for name in one.suspects or one.nodes}

    def firsts(kind: str, names: Sequence[str], own: str) -> Iterator[tuple[str, int]]:
        """Yield the first finding of a kind that is about each name."""
        index = alike if kind == own else about
        return ((name, index[kind, name]) for name in names if (kind, name) in index)

    def root(number: int) -> int:
        for enough, possible, suspects in _rules(kinds[number], found[number]):
            others = [pair for kind in possible for pair in firsts(kind, suspects, kinds[number])]
            explained = {name for name, other in others if other != number}
            if explained and enough(name in explained for name in suspects):
                return root(next(other for _name, other in others if other != number))
        return number

    roots = [root(number) for number in range(len(found))]
    made = {number: Cause(found[number], []) for number in roots}
    for number, one in enumerate(found):
        if number not in made:
            made[roots[number]].consequences.append(one)
    return list(made.values())


def _rules(kind: str, one: Finding) -> Iterator[tuple[Callable[[Iterable[bool]], bool], Sequence[str], Sequence[str]]]:
    """Yield each with the suspects."""
    if kind not in _UNRELATED:
        yield all, _QUARANTINE, one.nodes
    yield from ((*rule, one.suspects or one.nodes) for rule in _RULES.get(kind, ()))
    if kind in _SHARED:
        yield any, _QUARANTINE, [*one.nodes, *one.suspects]


def _kind(situation: Situation, one: Finding) -> str:
    # A host that refuses connections runs: its exporter alone is down, and nothing follows from that.
    gone = any(list(one.alerts) == [silent(name)] and not situation.seen(name).refused for name in one.nodes[:1])
    return _HOST if gone else one.code
