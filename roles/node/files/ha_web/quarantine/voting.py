# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Who is out of which tier. A host has one vote in each, so no two can have a majority. Nothing here asks anybody."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from math import inf

from . import diagnosis
from .diagnosis import Reports
from .model import ABSENT, DATABASE, HARMS, STORAGE, Case

# Without a heartbeat, beyond the time for which the last one counts.
_STALLED_S, _DEAD_S = 3, 15
_PRESENT_S = 2
# A tier stumbles while it loses a host.
_STUMBLE_S = 10
# These have a backlog after a host has gone or come.
_QUEUES, _BACKLOG_S = ("mount", "php"), 10
# A host that has been well for so long makes room for a sick one.
_MAKES_ROOM_S = 5
# In probations: how soon a sickness is a relapse, and the longest probation.
_RELAPSE, _LONGEST = 10, 16


@dataclass
class _Stay:
    """Of a host outside a tier."""

    probation_s: float
    since: float
    unwell_at: float
    until: float


class Voter:
    """``out`` is by tier what most ``hosts`` say."""

    def __init__(self, hosts: Sequence[str], tiers: Mapping[str, Sequence[str]], probation_s: float) -> None:
        self._hosts, self._tiers, self._probation_s = hosts, tiers, probation_s
        self.out: dict[str, Case] = {}
        self._now, self._changed_at = 0.0, -inf
        self._reports: Reports = {}
        self._heard_at: dict[str, float] = {}
        self._silent_at: dict[str, float] = {}
        # Those whose service should run: it has not said goodbye, and their kernel has not been away.
        self._expected: set[str] = set()
        self._served_at: dict[tuple[str, str], float] = {}
        self._stays: dict[tuple[str, str, str], _Stay] = {}

    def vote(self, reports: Reports, now: float) -> dict[str, Case]:
        """``reports`` are the recent ones, with this host's own."""
        self._take(reports, now)
        self._count()
        out = [one.host for one in self.out.values()]
        cases = [*diagnosis.suspects(self._reports, self._hosts, out), *self._unheard()]
        cases = [x for x in cases if x.kind not in _QUEUES or x.host in out or now - self._changed_at > _BACKLOG_S]
        cases.sort(key=lambda one: list(HARMS).index(one.kind))
        votes = {
            tier: self._choose(tier, [one for one in cases if one.host in hosts and tier in HARMS[one.kind]])
            for tier, hosts in self._tiers.items()
        }
        return {tier: case for tier, case in votes.items() if case}

    def _take(self, reports: Reports, now: float) -> None:
        self._now, self._reports = now, {host: one for host, one in reports.items() if not one.stopping}
        silent = {host for one in self._reports.values() for host in one.silent}
        self._expected = (self._expected - silent - reports.keys()) | self._reports.keys()
        self._heard_at |= dict.fromkeys(reports, now)
        for host, one in self._reports.items():
            # A cut link is silent at both ends.
            ends = [*one.silent, host] if self._reports.keys() & one.silent else one.silent
            self._silent_at |= dict.fromkeys(ends, now)
        self._served_at |= {(tier, x): now for tier in self._tiers for x in diagnosis.serving(self._reports, tier)}

    def _count(self) -> None:
        before, self.out = self.out, {}
        for tier, hosts in self._tiers.items():
            cases = [one.votes[tier] for _host, one in sorted(self._reports.items()) if tier in one.votes]
            counts = Counter(one.host for one in cases if one.host in hosts)
            if carried := [one for one in cases if 2 * counts[one.host] > len(self._hosts)]:
                case = self.out[tier] = Counter(carried).most_common(1)[0][0]
                self._note_stay(tier, case, tier in before and before[tier].host == case.host)
        if before.keys() != self.out.keys():
            self._changed_at = self._now

    def _note_stay(self, tier: str, case: Case, goes_on: bool) -> None:
        last = self._stays.get(key := (tier, case.host, case.kind))
        if not last or self._now - last.until > _RELAPSE * self._probation_s:
            self._stays[key] = _Stay(self._probation_s, self._now, self._now, self._now)
        # A few heartbeats that were lost are no return.
        elif not goes_on and self._now - last.until > _STALLED_S:
            longer_s = min(2 * last.probation_s, _LONGEST * self._probation_s)
            self._stays[key] = _Stay(longer_s, self._now, self._now, self._now)
        else:
            last.until = self._now

    def _unheard(self) -> Iterator[Case]:
        for host in (one for one in self._hosts if one not in self._reports):
            if all(host in one.silent for one in self._reports.values()):
                yield Case(host, ABSENT)
            elif host in self._expected and self._now - self._heard_at[host] > _STALLED_S:
                yield Case(host, "stalled", "its programs stand still while its kernel answers")

    def _choose(self, tier: str, cases: Sequence[Case]) -> Case | None:
        if tier not in self.out:
            gone = {host for host, one in self._reports.items() if tier in one.left}
            return next((one for one in cases if gone <= {one.host} and self._can_spare(tier, one.host, 0)), None)
        return self._review(tier, cases) if self._can_spare(tier, self.out[tier].host, _STUMBLE_S) else None

    def _review(self, tier: str, cases: Sequence[Case]) -> Case | None:
        """Return the case of the host that is out, unless it may come back."""
        case, now = self.out[tier], self._now
        own = next((one for one in cases if one.host == case.host), None)
        if case.kind == ABSENT:
            return own or (case if now - self._silent_at.get(case.host, -inf) < _PRESENT_S else None)
        if case.host not in self._expected and now - self._heard_at.get(case.host, 0) > _DEAD_S:
            return own
        stay = self._stays[tier, case.host, case.kind]
        if own or diagnosis.is_unwell(self._reports, case.host, tier):
            stay.unwell_at = now
        if now - stay.unwell_at > (_MAKES_ROOM_S if cases else stay.probation_s):
            return None
        # The second of two bad links shows a moment later.
        return own if own and own.kind == case.kind == "link" and now - stay.since < _STUMBLE_S else case

    def _can_spare(self, tier: str, host: str, grace_s: float) -> bool:
        """Data needs a quorum. A sick host is better than none."""
        hosts = self._tiers[tier]
        others = [x for x in hosts if x != host and self._now - self._served_at.get((tier, x), -inf) <= grace_s]
        return len(self._reports.keys() & others) > (len(hosts) // 2 if tier in (DATABASE, STORAGE) else 0)
