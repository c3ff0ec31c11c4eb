# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role garbd: the arbitrator speaks as the members do."""

from __future__ import annotations

from typing import Any

from ..module_utils._galera.layout import ARBITRATOR
from ._fields import Problems
from ._mariadb.settings import CLUSTER_NAME, joined, transport
from ._role import Role


def configure(role: Role) -> dict[str, Any]:
    key, certificate = f"{ARBITRATOR}/member.key", f"{ARBITRATOR}/member.crt"
    # The members report what is wrong with it.
    options = transport(Problems(), role.other("mariadb")["suspect_timeout"], key, certificate)
    return {
        "errors": "",
        "folder": ARBITRATOR,
        "key": key,
        "certificate": certificate,
        "group": CLUSTER_NAME,
        "options": joined(options),
    }
