# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the role has told this server."""

from __future__ import annotations

import json
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Wanted:
    """A certificate. Each server name has its own, so that one that fails holds up no other."""

    name: str
    # Where the servers present it.
    port: int
    challenge: str

    @property
    def host(self) -> str:
        """A host name that nginx serves with it."""
        return self.name.replace("*", "ha-web-acme")


@dataclass(frozen=True)
class Keys:
    """All servers have the same. Another CA gets new ones, so a chain that fits ``server`` is of ``directory``."""

    directory: str
    generation: int
    created: float
    account: str
    # The account's public key as a JSON Web Key, and its digest.
    jwk: dict[str, str]
    thumbprint: str
    server: str
    server_public: str


@dataclass(frozen=True)
class Configuration:
    certificates: list[Wanted]
    # The addresses of all web servers, in the order of their turns, and this one's place among them.
    servers: list[str]
    place: int
    # Turns begin this many seconds after each multiple of the interval.
    interval: int
    offset: int
    email: str
    external_account: dict[str, str]
    dns_hook: str
    environment: dict[str, str]


def load_keys(path: Path) -> Keys:
    return Keys(**json.loads(path.read_text("utf-8")))


def load(path: Path) -> Configuration:
    values = json.loads(path.read_text("utf-8"))
    return Configuration(**{**values, "certificates": [Wanted(**one) for one in values["certificates"]]})
