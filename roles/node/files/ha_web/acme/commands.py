# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The commands of ha-web-acme."""

from __future__ import annotations

import argparse
import fcntl
import json
import os
import sys
import time
from pathlib import Path
from subprocess import SubprocessError

from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import TEXTFILES, publish

from . import report, schedule
from .renewal import Renewal
from .store import RUN, Store

_TEXTFILE = f"{TEXTFILES}/ha_web_acme.prom"
# The role creates it: site orders the first certificates itself, when all servers answer for their names.
_DEPLOYING = f"{RUN}/deploying"
_DEPLOYMENT_S = 3600
# The same for the timer, for Ansible and for a shell: an order that works once works again.
_ENVIRONMENT = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME": "/root", "LC_ALL": "C"}


def status(store: Store, _names: list[str]) -> int:
    """Show each certificate. Exit with 1 if one needs attention."""
    states = list(report.states(store, time.time()))
    for name, well, words in states:
        print(f"{'ok' if well else 'WARNING'}: {name} {words}.")
    return int(not all(well for _name, well, _words in states))


def due(store: Store, _names: list[str]) -> int:
    """List the names that need a new certificate."""
    for wanted in Renewal(store).due():
        print(wanted.name)
    return 0


def order(store: Store, names: list[str]) -> int:
    """Order what is due now, whoever's turn it is: all, or the names given."""
    renewal = Renewal(store)
    chosen = [one for one in renewal.due() if not names or one.name in names]
    for wanted in chosen:
        renewal.fetch(wanted)
        renewal.order(wanted)
    _finish(store, renewal)
    return _tell_failures(store, [one.name for one in chosen])


def renew(store: Store, _names: list[str]) -> int:
    """For the timer: fetch what is due, and order the rest if it is this server's turn."""
    renewal, tried = Renewal(store), []
    for wanted in renewal.due():
        renewal.fetch(wanted)
        name, now = wanted.name, time.time()
        paused = schedule.backs_off(store.configuration, store.failures.get(name), store.pairs[name], now)
        if schedule.has_turn(store.configuration, now) and not paused and not _is_left_to_site(store, name):
            renewal.order(wanted)
            tried.append(name)
    _finish(store, renewal)
    _tell_failures(store, tried)
    return 0


def prepare(store: Store, _names: list[str]) -> int:
    """For site, before nginx is configured: read the other servers' files from standard input."""
    Renewal(store).prepare(json.load(sys.stdin))
    if store.publish(reload=False):
        print("wrote nginx's variables")
    return 0


def fetch(store: Store, _names: list[str]) -> int:
    """For the end of site: take what is due from the other servers, and leave the rest to the timer."""
    store.path(_DEPLOYING).unlink(missing_ok=True)
    renewal = Renewal(store)
    for wanted in renewal.due():
        renewal.fetch(wanted)
    _finish(store, renewal)
    return 0


def boot(store: Store, _names: list[str]) -> int:
    """Before nginx starts: take what was renewed while this server was off."""
    renewal = Renewal(store)
    for wanted in renewal.due():
        renewal.fetch(wanted)
    renewal.prepare({})
    store.publish(reload=False)
    _write_metrics(store)
    return 0


def _finish(store: Store, renewal: Renewal) -> None:
    renewal.load()
    if not _is_deploying(store):
        for file in store.prune():
            print(f"removed {file}")
    _write_metrics(store)


def _tell_failures(store: Store, names: list[str]) -> int:
    failed = [name for name in names if name in store.failures]
    for name in failed:
        print(f"{name}: the order has failed: {store.failures[name].cause}.", file=sys.stderr)
    return int(bool(failed))


def _is_deploying(store: Store) -> bool:
    marker = store.path(_DEPLOYING)
    return marker.exists() and abs(time.time() - marker.stat().st_mtime) < _DEPLOYMENT_S


def _is_left_to_site(store: Store, name: str) -> bool:
    return _is_deploying(store) and not schedule.is_ours(store.pairs[name], name, store.keys)


def _write_metrics(store: Store) -> None:
    names = [name for name in store.pairs if name in store.failures or not _is_left_to_site(store, name)]
    publish(str(store.path(_TEXTFILE)), report.metrics(store, names))


COMMANDS = {one.__name__: one for one in (status, due, order, renew, prepare, fetch, boot)}


def main(*given: str) -> int:
    parser = argparse.ArgumentParser(prog="ha-web-acme", description="This server's certificates by ACME.")
    parser.set_defaults(names=[])
    commands = parser.add_subparsers(dest="command", required=True)
    for name, command in COMMANDS.items():
        commands.add_parser(name, help=command.__doc__)
    commands.choices["order"].add_argument("names", nargs="*", type=str.lower)
    arguments = parser.parse_args(given)
    try:
        if arguments.command not in ("status", "due"):
            os.makedirs(RUN, 0o700, exist_ok=True)
            fcntl.flock(os.open(RUN, os.O_RDONLY), fcntl.LOCK_EX)
        os.environ.clear()
        os.environ.update(_ENVIRONMENT)
        store = Store(Path("/"))
        os.environ.update(store.configuration.environment)
        if unknown := [name for name in arguments.names if name not in store.pairs]:
            parser.error(f"no site with tls: acme has the server name {unknown[0]}")
        return COMMANDS[arguments.command](store, arguments.names)
    except (OSError, ValueError, SubprocessError) as error:
        print(f"ha-web-acme: {error}", file=sys.stderr)
        return 2
