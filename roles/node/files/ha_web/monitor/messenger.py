# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Tells people of faults through one channel. Each channel has a process of its own, so none waits for another.

Every host with the page runs it, and the first that is ready sends. Each publishes what has been told in a textfile of
its node exporter, so that the next can go on where a dead one has stopped.
"""

from __future__ import annotations

import time
from pathlib import Path
from typing import NoReturn, Protocol

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import gauge, metric
from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import standing

from ..systemd import Notifier
from .configuration import Configuration, Origin
from .figures import Figures, Reader
from .findings import findings
from .findings.causes import causes
from .outbox import Letter, Outbox, Told
from .outside import UndeliveredError
from .scrape import Rounds
from .state import situation
from .view import NOTHING, Scrapes, is_ready, latest

EVERY = 10.0  # seconds
_TAKEOVER = 15.0  # seconds: one missed scrape makes no second sender
_PAUSE = 40.0  # seconds after a failure, for each host: all others get their turn, and no provider locks the account
_PROBE = 3600.0  # seconds


class Channel(Protocol):
    """Both methods raise UndeliveredError."""

    name: str

    def probe(self) -> None:
        """Find out that it fails before there is a fault to tell."""

    def send(self, letter: Letter) -> None:
        """Deliver a message."""


def signed(letter: Letter, configuration: Configuration, origin: Origin) -> Letter:
    """Return it with the names of its cluster and of this host."""
    own = configuration.node
    cluster = origin.cluster or next((vip for router in configuration.routers for vip in router.vips), own)
    return letter._replace(
        subject=" ".join(f"[{cluster}] {letter.subject}".split())[:200],
        body=f"{letter.body}\nSent by the monitor on {own}: {origin.url}\n",
    )


class Messenger:
    """That of one host and one channel."""

    def __init__(self, configuration: Configuration, channel: Channel, textfile: Path, now: float) -> None:
        self._configuration, self._channel, self._textfile = configuration, channel, textfile
        self._metric = f"ha_web_{channel.name}"
        self._outbox = Outbox(configuration.reminder)
        self._sent = 0.0  # by all hosts: who knows of the most messages knows best
        self._ready = False
        self._probe_at = now
        self._first_since: float | None = None
        # Why the last probe has failed, and the last message. No probe shows that messages are taken again.
        self._unreachable = self._undelivered = ""
        if textfile.exists():
            self._learn(Reader().read(textfile.read_text("utf-8")), now)

    def turn(self, scrapes: Scrapes, now: float) -> None:
        """Send what is due, if that is up to this host."""
        hosts = {name: scrapes.get((name, "node"), NOTHING) for name in self._configuration.monitors}
        for seen in hosts.values():
            self._learn(latest(seen), now)
        known = situation(self._configuration, scrapes, time.time())
        self._outbox.see(causes(known, findings(known)), now)
        own = self._configuration.node
        first = next((name for name, seen in hosts.items() if is_ready(seen, self._channel.name)), own)
        if not self._ready or first != own:
            self._first_since = None
        elif self._first_since is None:
            self._first_since = now
        # The others may not hear what it has told, and would tell it again.
        if "directors" in standing().tiers and len(hosts) > 1:
            self._ready, self._probe_at = False, now
        elif now >= self._probe_at:
            self._probe(now)
        elif self._first_since is not None and now - self._first_since >= _TAKEOVER:
            self._send(now)
        self._publish(now)

    def _probe(self, now: float) -> None:
        try:
            self._channel.probe()
            self._ready, self._unreachable, self._probe_at = True, "", now + _PROBE
        except UndeliveredError as error:
            self._unreachable = str(error)
            self._fail(error, now, pause=error.refused)

    def _send(self, now: float) -> None:
        try:
            while letter := self._outbox.due():
                self._channel.send(letter)
                self._outbox.sent(letter)
                self._sent, self._undelivered = self._sent + 1, ""
                self._publish(now)
                print(f"Sent: {letter.subject!r}", flush=True)
        except UndeliveredError as error:
            self._undelivered = str(error)
            self._fail(error, now, pause=True)

    def _fail(self, error: UndeliveredError, now: float, pause: bool) -> None:
        print(f"Cannot send by {self._channel.name}: {error}", flush=True)
        self._ready, self._probe_at = False, now + pause * _PAUSE * len(self._configuration.monitors)

    def _learn(self, figures: Figures, now: float) -> None:
        if (sent := figures.one(f"{self._metric}_sent") or 0) > self._sent:
            told = figures.by(f"{self._metric}_told", "alert", "level", "text")
            self._outbox.told = {alert: Told(level, text, bool(cause)) for (alert, level, text), cause in told.items()}
            self._outbox.reminded = now - (figures.one(f"{self._metric}_reminded_seconds") or 0)
            self._sent, self._undelivered = sent, ""

    def _publish(self, now: float) -> None:
        name, outbox = self._metric, self._outbox
        told = [
            ({"alert": alert, "level": one.level, "text": one.text}, int(one.as_cause))
            for alert, one in outbox.told.items()
        ]
        cause = self._unreachable or self._undelivered
        text = (
            gauge(f"{name}_ready_timestamp_seconds", "When this host was ready to send.", time.time() * self._ready)
            + metric(f"{name}_failing", "gauge", "Why it cannot send.", [({"cause": cause}, 1)] if cause else [])
            + gauge(f"{name}_sent", "Messages of all hosts.", self._sent)
            + metric(f"{name}_told", "gauge", "Alerts that were sent.", told)
            + gauge(f"{name}_reminded_seconds", "Since they were told.", round(now - outbox.reminded) * bool(told))
        )
        replace(str(self._textfile), text, durable=False)


def serve(configuration: Configuration, channel: Channel, textfile: str) -> NoReturn:
    """Look again and again."""
    messenger = Messenger(configuration, channel, Path(textfile), time.monotonic())
    rounds, notifier = Rounds(configuration), Notifier()
    while True:
        began = time.monotonic()
        messenger.turn(rounds.ask(), began)
        notifier.alive()
        time.sleep(max(began + EVERY - time.monotonic(), 0))
