# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether all copies are equal and in use, as GlusterFS' commands tell it."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Sequence

Run = Callable[[list[str]], tuple[int, str, str]]

_TIMEOUT_S, _TIMED_OUT = 30, 124
_NAMED = 5
# To list more slows the healing.
_LISTED = 20


def problems(run: Run, volume: str, bricks: Sequence[str], pending: int, without: Collection[str]) -> list[str]:
    """Return why no host may be stopped now.

    ``pending`` is the number of this host's files that others lack. ``without`` has bricks, or their addresses, that
    may be offline.
    """
    command = ["timeout", str(_TIMEOUT_S), "gluster", "--mode=script", "volume"]
    code, output, errors = run([*command, "status", volume, "clients"])
    if code:
        return [_untold(volume, errors + output)]
    clients = {brick: re.findall(r"(?m)^([0-9.]+):\d+\s", said) for brick, said in _by_brick(output).items()}
    online = {brick: own for brick, own in clients.items() if own}
    offline = [brick for brick in bricks if brick not in online]
    found = [f"the brick {one} is offline" for one in offline if not {one, one.partition(":")[0]} & set(without)]
    found += _missing_clients(online)
    # What is written while a brick is away waits for it.
    if found or offline or len(bricks) == 1:
        return found
    if pending > _LISTED:
        return [f"{volume} has {pending} files to heal"]
    code, output, errors = run([*command, "heal", volume, "info"])
    if code == _TIMED_OUT:
        return [f"{volume} has more files to heal than it can list in {_TIMEOUT_S} s"]
    if code or output.count("Status: Connected") != len(bricks):
        return [_untold(volume, errors + output)]
    return list(_unhealed(output))


def _untold(volume: str, said: str) -> str:
    return f"{volume} does not tell its state ({' '.join(said.split())[:300] or f'no answer in {_TIMEOUT_S} s'})"


def _by_brick(text: str) -> dict[str, str]:
    parts = re.split(r"(?m)^Brick (?:: )?(\S+:/\S+)\s*$", text)
    return dict(zip(parts[1::2], parts[2::2]))


def _unhealed(text: str) -> Iterator[str]:
    for brick, said in _by_brick(text).items():
        if entries := [line.strip() for line in said.splitlines() if line.startswith(("/", "<gfid:"))]:
            more = f" and {len(entries) - _NAMED} more" if len(entries) > _NAMED else ""
            yield f"the brick {brick} has files to heal: {', '.join(entries[:_NAMED])}{more}"


def _missing_clients(clients: dict[str, list[str]]) -> Iterator[str]:
    """A client takes seconds to find a brick that has come back. Until then it has no quorum without another."""
    for brick, own in clients.items():
        missing = {one for others in clients.values() for one in others if others.count(one) > own.count(one)}
        if missing:
            yield f"{', '.join(sorted(missing))} has not connected to the brick {brick} yet"
