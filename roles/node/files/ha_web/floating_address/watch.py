# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The daemon: it compares where the provider sends the address with where it should go.

A host assigns the address only to itself, and only right after it has asked where it is.
"""

from __future__ import annotations

import json
import os
import signal
import threading
import time
from collections.abc import Mapping
from itertools import count, takewhile
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import TEXTFILES, gauge, metric, publish

from ..systemd import Notifier
from . import election, providers
from .election import Move, Vote
from .fitness import RUN, Fitness, holds
from .heartbeats import Heartbeats
from .providers.base import ApiError, Provider

STATE = f"{RUN}/state.json"
_PAUSE_S, _COMPARE_S, _PUBLISH_S = 0.25, 30, 10
_TURNS_TO_REPORT = 4
# So long must a master be undisputed until the address follows it.
_CALM_S = 30
_RESTART_S = 20


class Watcher:
    def __init__(self, settings: Mapping[str, Any]) -> None:
        self._settings, self._host = settings, settings["host"]
        self._heartbeats, self._fitness = Heartbeats(settings), Fitness()
        self._holder, self._read_at = election.UNKNOWN, 0.0
        self._failures, self._error = 0, ""
        self._compare_at = self._not_before = self._publish_at = 0.0
        self._claims: dict[str, str] = {}
        self._master, self._master_since = "", 0.0
        self._look()

    def run(self) -> None:
        systemd = Notifier()
        beating = threading.Thread(target=self._heartbeats.run, args=(self._look,), daemon=True)
        beating.start()
        signal.signal(signal.SIGTERM, self._stop)
        provider = providers.connect(self._settings) if self._settings["api"] else None
        for turn in takewhile(lambda _turn: beating.is_alive(), count()):
            if provider and self._is_due():
                self._compare(provider)
            if turn % _TURNS_TO_REPORT == 0:
                self._report()
            systemd.alive()
            time.sleep(_PAUSE_S)

    def _stop(self, *_signal: object) -> None:
        """A holder's restart is no reason for a move."""
        if (vote := self._vote()).holder == self._host:
            self._heartbeats.valid_s = _RESTART_S
            self._heartbeats.send(vote)
        os._exit(0)

    def _look(self) -> Vote:
        fitness = self._fitness.read() if self._settings["api"] else election.WITNESS
        self._own = fitness, holds(self._settings["vip"])
        return self._vote()

    def _vote(self) -> Vote:
        return Vote(*self._own, self._heartbeats.heard(), self._holder, self._failures)

    def _move(self) -> Move:
        voters, votes = self._settings["voters"], {**self._heartbeats.votes(), self._host: self._vote()}
        if (master := election.undisputed_master(voters, votes)) != self._master:
            self._master, self._master_since = master, time.monotonic()
        calm = time.monotonic() - self._master_since > _CALM_S
        return election.move(self._host, voters, votes, master if calm else "")

    def _is_due(self) -> bool:
        """Also when a peer falls silent, or has news of the address."""
        claims = {name: one.holder for name, one in self._heartbeats.votes().items()}
        news = {holder for _name, holder in claims.items() - self._claims.items()} - {self._holder, election.UNKNOWN}
        if news or self._claims.keys() - claims.keys() or self._move().to == self._host:
            self._compare_at = 0
        self._claims = claims
        return time.monotonic() >= max(self._compare_at, self._not_before)

    def _compare(self, provider: Provider) -> None:
        self._publish_at, self._compare_at = 0, time.monotonic() + _COMPARE_S
        try:
            self._note(provider.holder())
            if (move := self._move()).to == self._host:
                print(f"Taking {provider.address}: {move.reason}.", flush=True)
                provider.take()
                self._note(self._host)
        except ApiError as error:
            if str(error) != self._error:
                print(f"<4>{error}", flush=True)
            self._failures, self._error, self._compare_at = self._failures + 1, str(error), 0
            self._not_before = time.monotonic() + max(error.wait_s, min(2 ** (self._failures - 1), _COMPARE_S))
        else:
            # A token that may only read has not begun to work because it is another host's turn.
            if move.to in ("", self._host):
                self._failures, self._error = 0, ""

    def _note(self, holder: str) -> None:
        if holder != self._holder:
            print(f"The provider sends the floating address to {holder}.", flush=True)
        if holder == self._host:
            self._heartbeats.announce()
        self._holder, self._read_at = holder, time.time()

    def _report(self) -> None:
        """One failure may be the provider's bad moment."""
        error = self._error if self._failures > 1 else ""
        state = {"at": time.monotonic(), "holder": self._holder, "due": self._move().to, "error": error}
        replace(STATE, json.dumps(state), durable=False)
        if time.monotonic() >= self._publish_at:
            self._publish_at, name = time.monotonic() + _PUBLISH_S, "ha_web_floating_address"
            read = [({"holder": self._holder}, self._read_at)] if self._holder else []
            publish(
                f"{TEXTFILES}/{name}.prom",
                gauge(f"{name}_timestamp_seconds", "When this was written.", int(time.time()))
                + metric(f"{name}_read_timestamp_seconds", "gauge", "When the provider named this holder.", read)
                + metric(f"{name}_failing", "gauge", "Why the API fails.", [({"cause": error}, 1)] if error else []),
            )
