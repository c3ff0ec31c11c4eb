# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""How a server gets its certificates: from another server if one has them, and else from the CA."""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress

from . import authority, pairs, schedule
from .configuration import Wanted
from .pairs import Pair
from .schedule import Failure
from .store import RUN, Store

_RELOAD_S = 20


class Renewal:
    """One run. It prints a line for each change."""

    def __init__(self, store: Store) -> None:
        self._store = store
        self._configuration, self._keys = store.configuration, store.keys
        self._peers = dict(enumerate(self._configuration.servers))
        self._own_address = self._peers.pop(self._configuration.place)
        self._account_error = ""
        self._new: list[Wanted] = []

    def due(self) -> list[Wanted]:
        return [one for one in self._configuration.certificates if self._is_due(one)]

    def _is_due(self, wanted: Wanted) -> bool:
        return schedule.is_due(self._store.pairs[wanted.name], wanted.name, self._keys, time.time())

    def _take(self, wanted: Wanted, offered: Iterable[Pair | None], source: str) -> None:
        """Keep the best of these, if it is better than what this server has."""
        own, now = self._store.pairs[wanted.name], time.time()
        known = (one for one in (own, *offered) if one)
        best = max(known, key=lambda one: schedule.merit(one, wanted.name, self._keys, now), default=None)
        if best is not None and best is not own:
            self._store.keep(wanted.name, best)
            self._new.append(wanted)
            print(f"{wanted.name}: stored {source}", flush=True)
        if not self._is_due(wanted):
            self._store.record(wanted.name, None)

    def prepare(self, offered: Mapping[str, Sequence[str]]) -> None:
        """Give each name a file that nginx can start with. ``offered`` has the files of the other servers."""
        for wanted in self.due():
            self._take(wanted, map(pairs.parse, offered.get(wanted.name, ())), "the certificate of another server")
        missing = [one for one in self.due() if not ((own := self._store.pairs[one.name]) and own.issued)]
        served = list(pairs.configured(self._store.nginx_conf)) if missing else []
        for wanted in missing:
            fitting = [one for one in served if one.covers(wanted.name) and one.ends > time.time()]
            self._take(wanted, fitting, "the certificate that nginx serves now")
            if self._store.pairs[wanted.name] is None:
                self._take(wanted, [pairs.stand_in(self._keys.server)], "a self-signed stand-in")

    def fetch(self, wanted: Wanted) -> None:
        """Take what the other servers present. Only who has the cluster's key can present a chain that fits it."""
        for place, address in list(self._peers.items()):
            own = self._store.pairs[wanted.name]
            try:
                if own and pairs.is_served(address, wanted.port, wanted.host, own):
                    continue
                pair = pairs.join(pairs.presented(address, wanted.port, wanted.host), self._keys.server)
            except pairs.SilentError:
                del self._peers[place]
                continue
            if schedule.is_ours(pair, wanted.name, self._keys):
                self._take(wanted, [pair], f"the certificate of {address}")

    def order(self, wanted: Wanted) -> None:
        """Order it if it is still due, and record a failure."""
        if not self._is_due(wanted):
            return
        before = self._store.failures.get(wanted.name)
        failure = Failure(before.number + 1 if before else 1, time.time(), "the order was interrupted")
        # First: a server that cannot store a certificate must not use up the CA's limits.
        self._store.record(wanted.name, failure)
        if cause := self._account_error or self._ordered(wanted):
            self._store.record(wanted.name, failure._replace(cause=cause))

    def _ordered(self, wanted: Wanted) -> str:
        """Return the cause of a failure."""
        try:
            chain = authority.order(wanted, self._configuration, self._keys, self._store.path(RUN))
        except authority.AccountError as error:
            self._account_error = str(error)
            return str(error)
        except authority.OrderError as error:
            return str(error)
        pair = pairs.join(chain, self._keys.server)
        if not schedule.is_ours(pair, wanted.name, self._keys):
            return "the CA has sent a certificate for another name or key"
        self._take(wanted, [pair], "a new certificate")
        # At once: the server with the next turn must find it.
        self.load()
        return "the new certificate is due already: check this server's clock" if self._is_due(wanted) else ""

    def load(self) -> None:
        """Reload nginx if anything is new, and wait until it presents that."""
        self._store.publish(reload=True)
        end = time.monotonic() + _RELOAD_S
        with suppress(pairs.SilentError):
            while self._new and not self._store.reload_error and time.monotonic() < end:
                wanted = self._new[-1]
                shown = pairs.join(pairs.presented(self._own_address, wanted.port, wanted.host), self._keys.server)
                if shown is None or shown == self._store.pairs[wanted.name]:
                    break
                time.sleep(0.2)
        self._new.clear()
