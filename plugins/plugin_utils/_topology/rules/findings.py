# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What rules need to find a problem and to speak of it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TypeVar

from ....module_utils._problems import Problem
from ..declared.fields import names
from ..model import family

T = TypeVar("T")


def shared_values(pairs: Iterable[tuple[str, T]]) -> list[tuple[T, list[str]]]:
    """The values that more than one name has, each with its names."""
    names_of: dict[T, list[str]] = {}
    for name, value in pairs:
        names_of.setdefault(value, []).append(name)
    return [(value, found) for value, found in names_of.items() if len(found) > 1]


def same_names(kind: str, named: Iterable[tuple[str, str]]) -> Iterator[Problem]:
    """Of items, each with its name. One without a name has its own error."""
    for name, items in shared_values((item, name) for item, name in named if name):
        yield Problem(names(items), f'have the same name "{name}".', f"Give each {kind} its own name.")


def spoken_family(address: str) -> str:
    return spoken(family(address))


def spoken(name: str) -> str:
    return name.replace("ip", "IP")


def give_address(host: str, wanted: str) -> str:
    """The host keeps the one that it has: other services may need it."""
    where = "ha_web_address6" if wanted == "ipv6" else "ha_web_address, and the other as ha_web_address6"
    return f"Give {host} an {spoken(wanted)} address ({where})"
