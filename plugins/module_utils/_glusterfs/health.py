# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether all copies are equal and in use, as GlusterFS' commands tell it."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator

Run = Callable[[list[str]], tuple[int, str, str]]

_TIMEOUT_S = 100
_NAMED = 5


def problems(run: Run, volume: str, without: Collection[str] = ()) -> list[str]:
    """Return why no host may be stopped now; ``without`` has bricks, or their addresses, that may be offline."""

    def ask(*words: str) -> str:
        code, output, errors = run(["timeout", str(_TIMEOUT_S), "gluster", "--mode=script", "volume", *words])
        if code:
            raise OSError(" ".join((errors or output).split()) or f"no answer in {_TIMEOUT_S} s")
        return output

    try:
        healing = list(of_heal_info(ask("heal", volume, "info"), without))
        return healing or list(of_clients(ask("status", volume, "clients")))
    except OSError as error:
        return [f"{volume} does not tell its state ({error})"]


def _by_brick(text: str) -> dict[str, str]:
    parts = re.split(r"(?m)^Brick (?:: )?(\S+)\s*$", text)
    return dict(zip(parts[1::2], parts[2::2]))


def of_heal_info(text: str, without: Collection[str]) -> Iterator[str]:
    bricks = _by_brick(text)
    if not bricks:
        raise OSError(" ".join(text.split()))
    offline = [brick for brick, said in bricks.items() if not re.search(r"(?m)^Status: Connected", said)]
    yield from (
        f"the brick {brick} is offline" for brick in offline if not {brick, brick.partition(":")[0]} & set(without)
    )
    # What is written while a brick is away waits for it.
    for brick, said in () if offline else bricks.items():
        if entries := [line.strip() for line in said.splitlines() if line.startswith(("/", "<gfid:"))]:
            more = f" and {len(entries) - _NAMED} more" if len(entries) > _NAMED else ""
            yield f"the brick {brick} has files to heal: {', '.join(entries[:_NAMED])}{more}"


def of_clients(text: str) -> Iterator[str]:
    """A client takes seconds to find a brick that has come back. Until then it has no quorum without another."""
    clients = {brick: re.findall(r"(?m)^([0-9.]+):\d+\s", said) for brick, said in _by_brick(text).items()}
    for brick, own in clients.items():
        missing = {one for others in clients.values() for one in others if others.count(one) > own.count(one)}
        if missing:
            yield f"{', '.join(sorted(missing))} has not connected to the brick {brick} yet"
