# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call."""

from __future__ import annotations

import json
from typing import Any

from .._fields import Problems
from .._inventory import plain
from .._role import Role
from .declaration import VARIABLE, read

# Debian's library for DigitalOcean does not know reserved addresses.
_PACKAGES = {"hetzner": ["python3-hcloud"], "aws": ["python3-boto3"]}


def configure(role: Role) -> dict[str, Any]:
    """A witness only votes, and gets no credentials."""
    topology = role.topology
    overlay, directors = plain(topology["overlay"]), plain(topology["groups"]["directors"])
    moves = role.host in directors
    settings = {
        "host": role.host,
        "vip": overlay["vip"],
        "hosts": {name: str(topology["nodes"][name]["address"]) for name in overlay["hosts"]},
        "voters": overlay["voters"],
        "directors": {name: overlay["hosts"][name] for name in directors if name in overlay["hosts"]},
        "api": read(Problems(), role.variable(VARIABLE)) if moves else {},
    }
    return {
        "errors": "",
        "packages": ["ca-certificates", *_PACKAGES.get(overlay["provider"] if moves else "", [])],
        "text": json.dumps(settings, indent=1) + "\n",
    }
