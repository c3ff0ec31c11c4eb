# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Asks the provider where it sends the floating address, or assigns it to this host."""

from __future__ import annotations

import argparse
import json
import subprocess
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from . import providers
from .election import STRANGER
from .fitness import LEAVES
from .providers.base import ApiError
from .watch import STATE, Watcher

_SETTINGS = "/etc/ha-web-floating-address/settings.json"
_WAIT_S = 75
Settings = Mapping[str, Any]


def where(settings: Settings) -> None:
    print(providers.connect(settings).holder())


def take(settings: Settings) -> None:
    provider = providers.connect(settings)
    if provider.holder() != settings["host"]:
        provider.take()
    print(f"{provider.address} leads to {settings['host']}.")


def watch(settings: Settings) -> None:
    Watcher(settings).run()


def check(settings: Settings) -> None:
    """Refuse settings that the provider refuses. Its outage does not stop a run."""
    try:
        if settings["api"]:
            providers.connect(settings).check()
    except ApiError as error:
        if error.lasting:
            raise


def _wait(done: Callable[[Mapping[str, Any]], object]) -> str | None:
    """Return why the daemon has not got there."""
    began = time.monotonic()
    if not Path(STATE).parent.exists():
        return "The unit ha-web-floating-address does not run."
    while time.monotonic() - began < _WAIT_S:
        with suppress(FileNotFoundError):
            # By then it has heard what the others say to a change.
            if (state := json.loads(Path(STATE).read_bytes()))["at"] > began + 1:
                if done(state):
                    return None
                if state["holder"] == STRANGER:
                    return "It leads to a server outside the cluster. To take it, run: ha-web floating-address take"
                if state["error"]:
                    return str(state["error"])
        time.sleep(0.2)
    return f"It has not moved within {_WAIT_S} s. See ha-web status."


def settle(settings: Settings) -> str | None:
    """Wait until it is on a host that is fit."""
    if not settings["api"]:
        return None
    return _wait(lambda state: state["holder"] in settings["directors"] and not state["due"])


def arrive(settings: Settings) -> str | None:
    return _wait(lambda state: state["holder"] == settings["host"])


def depart(settings: Settings) -> str | None:
    """Wait until it is elsewhere, unless no other host can take it."""
    return _wait(lambda state: state["holder"] != settings["host"] or not state["due"])


def leave(settings: Settings) -> str | None:
    """After a failure the run ends, and the host serves on."""
    with suppress(FileNotFoundError):
        Path(LEAVES).touch()
    if failure := depart(settings):
        Path(LEAVES).unlink(missing_ok=True)
    return failure


def stop(settings: Settings) -> str | None:
    system = subprocess.run(["systemctl", "is-system-running"], capture_output=True, text=True, check=False)
    return leave(settings) if system.stdout.strip() == "stopping" else None


_ACTIONS: tuple[Callable[[Settings], str | None], ...] = (
    where,
    take,
    watch,
    check,
    settle,
    arrive,
    depart,
    leave,
    stop,
)


def main(*arguments: str) -> str | None:
    actions = {one.__name__: one for one in _ACTIONS}
    parser = argparse.ArgumentParser("ha-web floating-address", description=__doc__)
    parser.add_argument("action", choices=actions, metavar="where|take")
    parser.add_argument("settings", nargs="?", default=_SETTINGS, help=argparse.SUPPRESS)
    given = parser.parse_args(arguments)
    try:
        settings = json.loads(Path(given.settings).read_bytes())
    except OSError:
        return "Run this as root, on a director of a cluster with ha_web_floating_address."
    try:
        return actions[given.action](settings)
    except ApiError as error:
        return str(error)
