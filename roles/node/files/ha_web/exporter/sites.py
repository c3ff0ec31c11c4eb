# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Writes a textfile about a web server's sites and releases: ha-web sites TEXTFILE LOG.

LOG has the lines of requests.conf. Most of them are alike, so they are counted first and parsed afterwards.
"""

from __future__ import annotations

import re
import time
from collections import Counter, deque
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import NoReturn

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import Sample, gauge, metric

from ..tail import Tail

EVERY_S = 2.0
RECENT_S = 30.0
QUIET_S = 3600.0  # without a page, after which the last ones say nothing of a site
APPLICATIONS = Path("/srv/applications")
NGINX = Path("/etc/nginx/nginx.conf")
RESULTS = ("pool", "nginx", "cached", "stale", "failed")
BOUNDS = ("0.001", "0.005", "0.025", "0.05", "0.1", "0.25", "0.5", "1.0", "2.5", "5.0", "10.0", "60.0", "+Inf")
# STALE takes the place of a page that has failed.
_CACHE = {"HIT": "cached", "UPDATING": "cached", "STALE": "stale"}


def result(status: int, cache: str, upstream: str) -> str:
    """Return who has answered a request, or that it has failed."""
    # 501 and 505 refuse a client's method or protocol. nginx's own 503 is declared: maintenance, or a route.
    if status >= 500 and status not in (501, 505) and (status, upstream) != (503, "-"):
        return "failed"
    # Nothing has failed: the page is being renewed in the background.
    if (cache, upstream) == ("STALE", "-"):
        return "cached"
    return _CACHE.get(cache, "nginx" if upstream == "-" else "pool")


class Site:
    """A site's requests, by result and by each bound that their time is within."""

    def __init__(self) -> None:
        self.total: Counter[str] = Counter()
        self.failed_in_a_row: int | None = None
        self._last_page = 0.0
        self._past: deque[tuple[float, Counter[str]]] = deque([(float("-inf"), Counter())])

    def count(self, status: int, seconds: float, cache: str, upstream: str, times: int) -> None:
        """Count requests that are alike."""
        self.total[result(status, cache, upstream)] += times
        # A WebSocket's time is that of the whole conversation.
        if status != 101:
            self.total.update({bound: times for bound in BOUNDS if seconds <= float(bound)})

    def tick(self, now: float) -> Counter[str]:
        """Return the counts of the last RECENT_S seconds."""
        new = self.total - self._past[-1][1]
        failed = new["failed"] + new["stale"]
        if new["pool"] or failed:
            self.failed_in_a_row = 0 if new["pool"] else (self.failed_in_a_row or 0) + failed
            self._last_page = now
        elif now - self._last_page > QUIET_S:
            self.failed_in_a_row = None
        self._past.append((now, self.total.copy()))
        while now - self._past[1][0] >= RECENT_S:
            self._past.popleft()
        return self.total - self._past[0][1]


class Sites:
    """Those that nginx has now."""

    def __init__(self) -> None:
        self._sites: dict[str, Site] = {}

    def metrics(self, names: Iterable[str], lines: Counter[bytes], now: float) -> str:
        """Count new lines, and return all figures."""
        sites = self._sites = {name: self._sites.get(name) or Site() for name in names}
        for line, times in lines.items():
            # Torn by a full disk, or of a site that has just gone.
            with suppress(ValueError, KeyError):
                name, status, seconds, cache, upstream = line.decode().split(" ", 4)
                sites[name].count(int(status), float(seconds), cache, upstream, times)
        total = {name: one.total for name, one in sites.items()}
        recent = {name: one.tick(now) for name, one in sites.items()}
        rows = [({"site": name}, one.failed_in_a_row) for name, one in sites.items() if one.failed_in_a_row is not None]
        return "".join(
            metric(f"ha_web_site_{name}", kind, meaning, samples)
            for name, kind, meaning, samples in (
                ("requests_total", "counter", "Requests of visitors.", _by(total, "result", RESULTS)),
                ("answered_total", "counter", "Requests answered within le seconds.", _by(total, "le", BOUNDS)),
                ("recent_requests", "gauge", "Requests of the last seconds.", _by(recent, "result", RESULTS)),
                ("recent_answered", "gauge", "Those answered within le seconds.", _by(recent, "le", BOUNDS)),
                ("recent_seconds", "gauge", "How many seconds these are.", [({}, RECENT_S)]),
                ("failed_in_a_row", "gauge", "Requests that have failed since the pool last answered well.", rows),
            )
        )


def _by(counts: dict[str, Counter[str]], label: str, keys: tuple[str, ...]) -> list[Sample]:
    return [({"site": name, label: key}, one[key]) for name, one in counts.items() for key in keys]


def names_in(configuration: Path) -> list[str]:
    """Return the sites of nginx.conf, which may change in a run without this role."""
    with suppress(FileNotFoundError):
        return re.findall(r"set \$ha_web_site ([\w.-]+);", configuration.read_text("utf-8", "replace"))
    return []


def releases(homes: Path) -> str:
    """Return which release of each application serves, since when, and whether it is in maintenance."""
    names, dates, closed = [], [], []
    for link in sorted(homes.glob("*/current")):
        about = {"application": link.parent.name}
        with suppress(FileNotFoundError):
            dates.append((about, int(link.lstat().st_mtime)))
            names.append(({**about, "release": link.resolve().name}, 1))
            closed.append((about, int(link.with_name("maintenance.html").exists())))
    return (
        metric("ha_web_release_info", "gauge", "The release of an application that serves.", names)
        + metric("ha_web_release_timestamp_seconds", "gauge", "Since when it serves.", dates)
        + metric("ha_web_maintenance", "gauge", "Whether an application is in maintenance.", closed)
    )


def text(sites: Sites, lines: Iterable[bytes]) -> str:
    counted = sites.metrics(names_in(NGINX), Counter(lines), time.monotonic())
    return (
        counted
        + releases(APPLICATIONS)
        + gauge("ha_web_sites_timestamp_seconds", "When this was written.", time.time())
    )


def main(textfile: str, path: str) -> NoReturn:
    """Look again and again."""
    log, sites = Tail(Path(path)), Sites()
    while True:
        replace(textfile, text(sites, log.lines()), durable=False)
        time.sleep(EVERY_S)
