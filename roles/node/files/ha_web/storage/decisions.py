# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the storage watcher makes of a share's answers. Nothing here reads or changes anything."""

from __future__ import annotations

import errno
from collections.abc import Callable, Mapping
from typing import NamedTuple

# An answer is one of these, or an errno.
THERE, SILENT = 0, -1
ALL_THERE = "All shares are there"
# More for a server that restarts: calls that wait for it would fail.
RESTART_S = 15
# In which one server of a distributed file system takes over from another.
TAKEOVER_S = 60


class Share(NamedTuple):
    name: str
    path: str
    unit: str
    servers: tuple[str, ...]
    port: int
    distributed: bool
    # The cluster's own GlusterFS.
    replicated: bool
    # While it exists, nginx answers requests for the share's files with 503.
    away_file: str
    # Of the application that it belongs to; else 0.
    uid: int = 0


class Policy(NamedTuple):
    """The role's variables of these names. A ``detach_after`` of 0 is never."""

    check_timeout: float
    detach_after: float
    storage_counts: bool
    replicated_storage_counts: bool


class State(NamedTuple):
    """A share is ``missing`` from its first error until it is there again. Silence may be a wait for a lost host."""

    mounted: bool = True
    missing: bool = False
    answer: int = THERE
    repeated: bool = False
    failing_since: float | None = None

    @property
    def there(self) -> bool:
        return self.mounted and self.answer == THERE


# The last mount's silence says nothing of the next.
UNMOUNTED = State(mounted=False, missing=True)


def answered(before: State, answer: int, asked_at: float) -> State:
    if answer == THERE:
        return State()
    since = asked_at if before.failing_since is None else before.failing_since
    return State(True, before.missing or answer != SILENT, answer, answer == before.answer, since)


def must_remount(share: Share, state: State, client_runs: Callable[[], bool]) -> bool:
    """Its files are not those that were mounted, or GlusterFS' client has ended.

    A client that runs finds its bricks again sooner than a new one would.
    """
    broken = state.answer == errno.ESTALE or (state.answer == errno.ENOTCONN and state.repeated)
    return broken and not (share.replicated and client_runs())


def must_detach(share: Share, state: State, policy: Policy, now: float, host_answers: Callable[[], bool]) -> bool:
    """Whoever needs the share then fails, and waits no longer."""
    if state.failing_since is None or not policy.detach_after:
        return False
    overdue = now - state.failing_since - policy.detach_after - TAKEOVER_S * share.distributed
    return overdue >= RESTART_S or (overdue >= 0 and not host_answers())


def is_unhealthy(states: Mapping[Share, State], policy: Policy) -> bool:
    """Tell whether the host must leave the pool."""
    return any(
        policy.storage_counts or (policy.replicated_storage_counts and share.replicated and state.missing)
        for share, state in states.items()
        if not state.there
    )


def summary(states: Mapping[Share, State]) -> str:
    faults = [
        f"{share.name} of {','.join(share.servers)} {'does not answer' if state.mounted else 'is not there'}."
        for share, state in states.items()
        if not state.there
    ]
    return " ".join(faults) or ALL_THERE
