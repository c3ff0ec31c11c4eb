# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""When a certificate is ordered, and by which server; nothing here asks anybody."""

from __future__ import annotations

from typing import NamedTuple

from .configuration import Configuration, Keys
from .pairs import Pair

_LONGEST_PAUSE_S = 6 * 3600
_DAY_S = 86400
# With three servers, these are the failures of two days.
_HOPELESS = 12


class Failure(NamedTuple):
    """The orders of one name that have failed in a row on this server."""

    number: int
    at: float
    cause: str


def is_ours(pair: Pair | None, name: str, keys: Keys) -> bool:
    """Tell whether it was ordered for this name with the present keys. Any other is served only until one is."""
    return pair is not None and pair.issued and name in pair.names and pair.public_key == keys.server_public


def is_due(pair: Pair | None, name: str, keys: Keys, now: float) -> bool:
    """It is when a third of its lifetime is left."""
    return pair is None or not is_ours(pair, name, keys) or pair.ends - now < (pair.ends - pair.begins) / 3


def merit(pair: Pair, name: str, keys: Keys, now: float) -> tuple[float, ...]:
    """Return what is greatest for the pair that is best served. Lifetimes shrink, so the newest need not end last."""
    return pair.issued, pair.ends > now, is_ours(pair, name, keys), pair.begins, pair.ends


def has_turn(configuration: Configuration, now: float) -> bool:
    """Servers take turns by the clock. An order begins in the first half of a turn, to end before the next."""
    turn, elapsed = divmod(now - configuration.offset, configuration.interval)
    return turn % len(configuration.servers) == configuration.place and elapsed < configuration.interval / 2


def backs_off(configuration: Configuration, failure: Failure | None, pair: Pair | None, now: float) -> bool:
    """The pause is one round of turns at first, and doubles. Ten pauses always fit into the last third of a life."""
    if failure is None:
        return False
    if failure.number >= _HOPELESS and not (pair and pair.issued and now < pair.ends + 3 * _DAY_S):
        # Let's Encrypt forgives one failure a day, and pauses a name that has more for months. So servers take days.
        today = now // _DAY_S
        return today % len(configuration.servers) != configuration.place or failure.at // _DAY_S == today
    longest = min(_LONGEST_PAUSE_S, (pair.ends - pair.begins) / 30) if pair else _LONGEST_PAUSE_S
    pause = min(configuration.interval * len(configuration.servers) << min(failure.number - 1, 20), longest)
    return bool(0 <= now - failure.at < pause - configuration.interval / 2)
