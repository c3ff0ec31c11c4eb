# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The files by which operators change a real server's weight: what their numbers mean, and how they are written."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ._atomic_write import is_read_only, replace_anyway

# Below any weight there is: the server stays in the table, with the weight 0. Which of them tells who drained it.
DRAINED, UPDATING = -100_000, -100_001
# In keepalived.conf: a real server's address, and the track file of its last check.
_WATCHED = re.compile(r"^    real_server (\S+) .*\n(?:(?!    }).*\n)* +track_file (\S+)$", re.MULTILINE)

Parameters = Mapping[str, Any]  # a virtual service, or a real server, of the topology


class TrackFileError(ValueError):
    """A file that is not there, holds no number, or cannot be written."""


class Chosen(NamedTuple):
    """A real server in one virtual service."""

    service: Parameters
    server: Parameters


def choose(virtual_services: Sequence[Parameters], name: str, services: Sequence[str]) -> list[Chosen]:
    """Return a real server, by name or address, wherever it serves.

    Args:
        services: names of virtual services; none of them stands for all.

    Raises:
        ValueError: there is no such server or service, or they have nothing to do with each other.
    """
    known = sorted({service["name"] for service in virtual_services})
    unknown = sorted(set(services) - set(known))
    if unknown:
        raise ValueError(f"{', '.join(unknown)} is no virtual service. Services are: {', '.join(known)}.")
    everywhere = [
        Chosen(service, server)
        for service in virtual_services
        for server in service["real_servers"]
        if name in (server["name"], server["address"])
    ]
    chosen = [one for one in everywhere if not services or one.service["name"] in services]
    if not chosen:
        names = {
            server["name"]
            for service in virtual_services
            for server in service["real_servers"]
            if not services or service["name"] in services
        }
        where = f"virtual service {' or '.join(services)}" if services else "any virtual service"
        raise ValueError(f"{name} is no real server of {where}. Real servers are: {', '.join(sorted(names))}.")
    return chosen


def added(state: str, weight: int | None, declared: int) -> int:
    """Return the number that makes of the declared weight what is wanted."""
    if state != "enabled":
        return DRAINED if state == "drained" else UPDATING
    return 0 if weight is None else weight - declared


def state_of(number: int) -> str:
    """Return what a number says of its server."""
    return {DRAINED: "drained", UPDATING: "updating"}.get(number, "enabled")


def effective(declared: int, number: int) -> int:
    """Return the weight that keepalived makes of both."""
    return min(max(declared + number, 0), 65535)


def read(path: str) -> int:
    """Return the number in a track file.

    Raises:
        TrackFileError: there is none.
    """
    try:
        with open(path, encoding="ascii") as file:
            return int(file.read())
    except FileNotFoundError:
        raise TrackFileError(
            f"{path} is missing: keepalived of this director does not watch it yet. Run site.yml first."
        ) from None
    except ValueError:
        raise TrackFileError(f"{path} holds no number. Write 0 into it, or the state that is wanted.") from None


def orders(virtual_services: Sequence[Parameters], configuration: str) -> dict[str, int]:
    """Return by track file what operators have ordered here: the numbers other than 0.

    A server that has no file yet has the number of the name that its address has in ``configuration``, keepalived's.
    In a service that is new or renamed it is out of the pool if it is out of all others.

    Raises:
        TrackFileError: a file holds no number.
    """
    former = {(os.path.dirname(path), address): path for address, path in _WATCHED.findall(configuration)}
    found = {}
    for service in virtual_services:
        for server in service["real_servers"]:
            path = server["track_file"]
            names = path, former.get((os.path.dirname(path), server["address"]), path)
            own = [read(one) for one in names if os.path.exists(one)]
            found[path] = own[0] if own else _everywhere(former, server["address"])
    return {path: number for path, number in found.items() if number}


def _everywhere(files: Mapping[tuple[str, str], str], address: str) -> int:
    """Return the number that keeps an address out of all its services, or 0."""
    numbers = {read(path) for (_folder, its), path in files.items() if its == address and os.path.exists(path)}
    return max(numbers) if numbers and numbers <= {DRAINED, UPDATING} else 0


def refuse_read_only(path: str) -> None:
    """Stop where a track file could not be written, before that of any director is.

    Raises:
        TrackFileError: it could not.
    """
    if is_read_only(os.path.dirname(path)):
        raise TrackFileError(
            f"{path} cannot be written: this director's file system can only be read. Shut the director down:"
            " another one takes its VIPs, and drain and restore pass it over."
        )


def write(path: str, number: int) -> None:
    """Write the number into a track file.

    Raises:
        TrackFileError: the file system takes nothing.
    """
    try:
        replace_anyway(path, f"{number}\n")
    except OSError as error:
        reason = f"{path} cannot be written: {error.strerror}. Mend this director's file system."
        raise TrackFileError(reason) from error
