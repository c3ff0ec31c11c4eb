# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What visitors get from each site, by the figures of the web servers; nothing here asks anybody."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from .configuration import Configuration
from .view import NOTHING, Scrapes, Seen, file_age, latest

_LIMIT = 15.0  # seconds until the figures are stale
# Pages fail where this many have, and they are this share of all pages.
_FAILURES, _SHARE = 5, 0.05
# The cache hides a failure from visitors, and must not hide it from operators.
_FAILED = ("failed", "stale")


@dataclass
class Served:
    """A site on one web server, in the last seconds."""

    seconds: float
    results: dict[str, float] = field(default_factory=dict)
    within: dict[float, float] = field(default_factory=dict)  # requests, by a bound of their time
    failed_in_a_row: float | None = None  # None where no page was asked for in a long time
    release: str = ""
    released: float | None = None
    maintenance: bool = False


Site = Mapping[str, Served]  # by web server


def counts(seen: Seen) -> bool:
    """Tell whether a web server's figures of its sites are new."""
    age = seen.samples[0].age if seen.samples else None
    return file_age(latest(seen), "ha_web_sites_timestamp_seconds", age, _LIMIT) is not None


def sites(configuration: Configuration, scrapes: Scrapes) -> dict[str, Site]:
    """Return the sites by name. An application has the name of its site."""
    found: dict[str, dict[str, Served]] = {}
    for node in configuration.group("web"):
        if counts(seen := scrapes.get((node.name, "node"), NOTHING)):
            for name, one in _served(seen).items():
                found.setdefault(name, {})[node.name] = one
    return dict(sorted(found.items()))


def _served(seen: Seen) -> dict[str, Served]:
    figures = latest(seen)
    requests = figures.by("ha_web_site_recent_requests", "site", "result")
    releases = {key[0]: key[1] for key in figures.by("ha_web_release_info", "application", "release")}
    found = {
        name: Served(
            seconds=figures.one("ha_web_site_recent_seconds") or 1,
            failed_in_a_row=figures.by("ha_web_site_failed_in_a_row", "site").get((name,)),
            release=releases.get(name, ""),
            released=figures.by("ha_web_release_timestamp_seconds", "application").get((name,)),
            maintenance=bool(figures.by("ha_web_maintenance", "application").get((name,))),
        )
        for name in {key[0] for key in requests}
    }
    for (name, result), number in requests.items():
        found[name].results[result] = number
    for (name, bound), number in figures.by("ha_web_site_recent_answered", "site", "le").items():
        with suppress(KeyError, ValueError):
            found[name].within[float(bound)] = number
    return found


def _sum(servers: Collection[Served], *results: str) -> float:
    return sum(one.results.get(result, 0) for one in servers for result in results or one.results)


def _many_fail(servers: Collection[Served]) -> bool:
    """Files and cached pages are left out: thousands of them would hide that nobody can log in."""
    return _sum(servers, *_FAILED) >= max(_FAILURES, _SHARE * _sum(servers, *_FAILED, "pool"))


def failing(site: Site) -> list[str]:
    """Return the servers on which pages fail."""
    serving = {name: one for name, one in site.items() if not one.maintenance}
    # A site with few visitors is judged by its last pages.
    rows = {name: one.failed_in_a_row for name, one in serving.items() if one.failed_in_a_row is not None}
    if all(rows.values()) and sum(rows.values()) >= _FAILURES:
        return list(rows)
    if _many_fail(serving.values()):
        return [name for name, one in serving.items() if _sum([one], *_FAILED)]
    return [name for name, one in serving.items() if _many_fail([one])]


def shown(name: str, site: Site) -> dict[str, Any]:
    """Return a site's row, with one for each of its servers."""
    fails = failing(site)
    servers = [_row(node, [one], node in fails) for node, one in site.items()]
    return {**_row(name, site.values(), bool(fails)), "servers": servers}


def _row(name: str, servers: Collection[Served], fails: bool) -> dict[str, Any]:
    requests, closed = _sum(servers), [one.maintenance for one in servers]
    states = {"failing": fails, "maintenance": all(closed), "differs": any(closed), "ok": requests, "idle": True}
    return {
        "name": name,
        "state": next(state for state, holds in states.items() if holds),
        "requests_per_second": round(sum(_sum([one]) / one.seconds for one in servers), 2),
        **{key: round(_sum(servers, key) / requests, 4) if requests else None for key in ("failed", "cached", "stale")},
        "median_seconds": _quantile(servers, 0.5),
        "slow_seconds": _quantile(servers, 0.95),
        "releases": [
            {"release": release, "servers": number, "since": _since(servers, release)}
            for release, number in Counter(one.release for one in servers if one.release).most_common()
        ],
    }


def _since(servers: Collection[Served], release: str) -> float | None:
    """The earliest: a server that has joined later does not make a release new."""
    return min((one.released for one in servers if one.release == release and one.released), default=None)


def _quantile(servers: Collection[Served], share: float) -> float | None:
    """Estimate it as Prometheus does for the charts."""
    rank = share * sum(one.within.get(math.inf, 0) for one in servers)
    if rank <= 0:
        return None
    lower = below = 0.0
    for bound in sorted({bound for one in servers for bound in one.within if math.isfinite(bound)}):
        number = sum(one.within.get(bound, 0) for one in servers)
        if number >= rank:
            return round(lower + (bound - lower) * (rank - below) / (number - below), 4)
        lower, below = bound, number
    return lower
