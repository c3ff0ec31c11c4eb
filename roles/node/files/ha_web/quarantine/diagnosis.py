# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which hosts are much worse off than all others. Nothing here asks anybody."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from .model import BROKEN, HARMS, SICK, UNWELL, WEB, Case, Report, Symptom

# So many times as bad as the worst of the others.
_CONTRAST = 4
# What these wait for may be slow on another host.
_WAITS_FOR = {"php": ("mount",)}
Reports = Mapping[str, Report]


def suspects(reports: Reports, hosts: Sequence[str], out: Sequence[str]) -> list[Case]:
    """Either end of a bad link may go: one that is ``out`` already, or else the later of ``hosts``."""
    found = [
        Case(host, kind, own.words)
        for host in hosts
        for kind, own, others in _symptoms(reports, host, SICK)
        if _stands_out(own, others) and not (kind == "link" and _comes_up(reports, host))
    ]

    def rank(case: Case) -> tuple[int, ...]:
        return len(_bad_links(reports, case.host)), case.host in out, hosts.index(case.host)

    ends = sorted((one for one in found if one.kind == "link"), key=rank)
    return [one for one in found if one not in ends[:-1]]


def is_unwell(reports: Reports, host: str, tier: str) -> bool:
    """Less keeps a host out of a tier than takes it out."""
    return any(
        tier in HARMS[kind] and (own.level >= BROKEN or _stands_out(own, others))
        for kind, own, others in _symptoms(reports, host, UNWELL)
    )


def serving(reports: Reports, tier: str) -> set[str]:
    if tier == WEB:
        return {host for one in reports.values() for host in one.pool if host in reports}
    return {host for host, one in reports.items() if tier in one.serves}


def _comes_up(reports: Reports, host: str) -> bool:
    return reports[host].starting or all(reports[peer].starting for peer in _bad_links(reports, host))


def _stands_out(own: Symptom, others: Sequence[Symptom]) -> bool:
    return bool(others) and all(one.peak * _CONTRAST <= own.level for one in others)


def _symptoms(reports: Reports, host: str, least: float) -> Iterator[tuple[str, Symptom, list[Symptom]]]:
    """Yield each of a host that reaches a level, with those that it is compared with."""
    if host not in reports:
        return
    if (bad := _bad_links(reports, host)) and (worst := max(bad.values())).level >= least:
        words = f"its link to {' and '.join(sorted(bad))} {worst.words}"
        yield "link", worst._replace(words=words), [one for ends, one in _links(reports) if host not in ends]
    for kind, own in reports[host].symptoms.items():
        if kind in HARMS and own.level >= least:
            # A drained server is idle, and proves nothing.
            peers = serving(reports, WEB) if kind == "php" else set(reports)
            alike = (kind, *_WAITS_FOR.get(kind, ()))
            yield kind, own, [x for one in peers - {host} for name, x in reports[one].symptoms.items() if name in alike]


def _links(reports: Reports) -> Iterator[tuple[tuple[str, str], Symptom]]:
    return (((host, to), link) for host, one in reports.items() for to, link in one.links.items() if to in reports)


def _bad_links(reports: Reports, host: str) -> dict[str, Symptom]:
    """By the other end, the worse of what the two ends say."""
    own = sorted((link, ends) for ends, link in _links(reports) if host in ends and link.level >= UNWELL)
    return {peer: link for link, ends in own for peer in ends if peer != host}
