# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Requests an outside URL while visitors get their pages: ha-web monitor-heartbeat CONFIGURATION TEXTFILE.

Every host with the page does so by itself, so the loss of one leaves no gap.
"""

from __future__ import annotations

import random
import sys
import time
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple, NoReturn

from ansible_collections.lvs.ha_web.plugins.module_utils import _atomic_write, _copy
from ansible_collections.lvs.ha_web.plugins.module_utils._application.visit import UnreachableError, Visit, look
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import gauge, metric

from ..systemd import Notifier
from .configuration import Configuration, Heartbeat, Service, load
from .findings import findings
from .findings.alerting import heartbeats
from .findings.model import Situation
from .messenger import EVERY
from .outside import Receiver, UndeliveredError
from .scrape import Rounds
from .state import situation
from .view import Scrapes

_PAGE = 20.0  # seconds
_TRIES = 3
_AGAIN = 15.0  # seconds after a beat that was left out or has failed


class Beat(NamedTuple):
    """Why visitors get no pages, and why the URL was not reached."""

    stopped: str = ""
    at_vip: bool = False  # whether the pages came by a director
    failing: str = ""


class Heart:
    """That of one host."""

    def __init__(self, configuration: Configuration, heartbeat: Heartbeat) -> None:
        self._configuration = configuration
        self._visits = [Visit(**one, page_s=_PAGE) for one in heartbeat.visits]
        self._outside = Receiver(**configuration.secrets("heartbeat"))

    def beat(self, scrapes: Scrapes) -> Beat:
        """Request the pages, and then the URL. The beat of a copy would hide the death of the original."""
        if _copy.is_copy():
            return Beat()
        known = situation(self._configuration, scrapes, time.time())
        found = self._pages(known)
        if found.stopped:
            return found
        try:
            # So healthchecks.io answers for a check that it does not know.
            if self._outside.ask().startswith(b"OK (not found)"):
                return found._replace(failing="it knows no such check")
        except UndeliveredError as error:
            return found._replace(failing=str(error))
        return found

    def _pages(self, known: Situation) -> Beat:
        if closed := _closed(known, self._visits):
            return Beat(closed)
        resting = [one["name"] for one in known.state["sites"] if one["state"] == "maintenance"]
        ways = [(one, _past_director(known, one)) for one in self._visits if one.name not in resting]
        for visit, servers in ways:
            if why := _failure(servers or [visit] * _TRIES):
                return Beat(why, at_vip=not servers)
        if not any(servers for _visit, servers in ways):
            return Beat(at_vip=bool(ways))
        # Hosts that can take the visitors' whole way know better.
        others = {name: one for name, one in heartbeats(known).items() if name != self._configuration.node}
        witnesses = {name: one.stopped for name, one in others.items() if one.at_vip}
        if witnesses and all(witnesses.values()):
            return Beat(f"from {min(witnesses)}, {witnesses[min(witnesses)]}")
        return Beat()


def _services(configuration: Configuration, visit: Visit) -> list[Service]:
    """Return those that lead to a page. A firewall mark or a range names no address."""
    endpoint = f"[{visit.address}]" if ":" in visit.address else visit.address
    web = {node.name for node in configuration.group("web")}
    named = [one for one in configuration.services if f"{endpoint}:{visit.port}/tcp" in one.endpoints]
    return named or [one for one in configuration.services if any(server.name in web for server in one.servers)]


def _closed(known: Situation, visits: Sequence[Visit]) -> str:
    """Return what keeps visitors from the servers, which a host's own requests need not notice."""
    services = {service.name for one in visits for service in _services(known.configuration, one)}
    vips = {one.address for one in visits}
    for one in findings(known):
        labels = next(iter(one.alerts), {})
        if (
            one.code == "floating_address_astray"
            or (one.code == "vip_nowhere" and (not visits or labels["vip"] in vips))
            or (one.code in ("all_down", "below_quorum") and (not visits or labels["service"] in services))
        ):
            return one.text.rstrip(".")
    return ""


def _past_director(known: Situation, visit: Visit) -> list[Visit]:
    """Return the visits of the servers in the pool, its own first, for a host that cannot be a client of the VIP.

    Its holder gets no answer, and a real server only its own, whether or not visitors are sent there.
    """
    own, services = known.configuration.node, _services(known.configuration, visit)
    holds = any(
        vrrp.holds(visit.address) for one in known.directors if one.name == own for vrrp in one.routers.values()
    )
    if not holds and not any(server.name == own for service in services for server in service.servers):
        return []
    rows = {one["name"]: one["servers"] for one in known.state["services"]}
    found = {}
    for service in services:
        for server in rows[service.name]:
            if server["state"] not in ("down", "drained", "updating"):
                address, _colon, port = server["address"].rpartition(":")
                translated = int(port) if service.forwarding == "nat" and len(service.endpoints) == 1 else 0
                found[server["name"]] = replace(visit, address=address.strip("[]"), port=translated or visit.port)
    return [found[name] for name in sorted(found, key=lambda name: (name != own, random.random()))][:_TRIES]


def _failure(tries: Sequence[Visit]) -> str:
    """Return why none of them gets its page."""
    words = ""
    for visit in tries:
        page = visit.pages[0]
        # The cache of a site without an application knows no cookie.
        unique = "" if visit.name else f"{'&' if '?' in page else '?'}ha_web_heartbeat={time.time_ns()}"
        try:
            level, words = look(visit, page + unique)
        except UnreachableError as error:
            level, words = "error", f"{page} does not answer at {error}"
        if level == "ok":
            return ""
        words = visit.url + words.replace(unique, "").partition(". ")[0]
    return words


def figures(beat: Beat) -> str:
    """Return the textfile."""
    failing = [({"cause": beat.failing}, 1)] if beat.failing else []
    return (
        gauge("ha_web_heartbeat_ready_timestamp_seconds", "When this was written.", time.time())
        + gauge("ha_web_heartbeat_at_vip", "Whether this host's requests pass a director.", int(beat.at_vip))
        + metric("ha_web_heartbeat_stopped", "gauge", "Why.", [({"cause": beat.stopped}, 1)] if beat.stopped else [])
        + metric("ha_web_heartbeat_failing", "gauge", "Why the URL is not reached.", failing)
    )


def main(path: str, textfile: str) -> NoReturn:
    """Beat again and again."""
    configuration = load(path)
    if not (heartbeat := configuration.heartbeat):
        sys.exit("monitor_heartbeat is not set. Run site.yml again.")
    heart, rounds, notifier = Heart(configuration, heartbeat), Rounds(configuration), Notifier()
    beat, due = Beat(), time.monotonic()
    while True:
        if (began := time.monotonic()) >= due:
            before, beat = beat, heart.beat(rounds.ask())
            due = began + (min(_AGAIN, heartbeat.interval) if beat.stopped or beat.failing else heartbeat.interval)
            if (beat.stopped, beat.failing) != (before.stopped, before.failing):
                print(described(beat), flush=True)
        _atomic_write.replace(textfile, figures(beat), durable=False)
        notifier.alive()
        time.sleep(min(max(due - time.monotonic(), 0), EVERY))


def described(beat: Beat) -> str:
    """Return it in a sentence."""
    if _copy.is_copy():
        return f"No heartbeat is sent, because {_copy.REASON}."
    if beat.stopped:
        return f"The heartbeat was left out: {beat.stopped}."
    return f"The heartbeat was not delivered: {beat.failing}." if beat.failing else "The heartbeat was delivered."
