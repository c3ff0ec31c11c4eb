# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""In which tiers this host works now, by what their daemons show."""

from __future__ import annotations

import json
import os
import re
import socket

from ansible_collections.lvs.ha_web.plugins.module_utils._galera.layout import FIGURES
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs.layout import STATUS
from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import STANDBY

from ..files import text
from .model import DATABASE, DIRECTORS, STORAGE, WEB, Settings


class Duties:
    def __init__(self, settings: Settings) -> None:
        self._tiers = [tier for tier, hosts in settings["tiers"].items() if settings["host"] in hosts]
        self._servers = {
            socket.inet_pton(socket.AF_INET6 if ":" in address else socket.AF_INET, address): name
            for name in settings["tiers"][WEB]
            for address in settings["addresses"][name]
        }
        self.serves: list[str] = []
        self.pool: list[str] = []

    def probe(self) -> None:
        bricks = json.loads(text(STATUS) or "{}").values()
        works = {
            DIRECTORS: _runs("keepalived") and text(STANDBY).strip() != "1",
            DATABASE: "\nha_web_database_serving 1" in text(FIGURES) or _runs("ha-web-garbd"),
            STORAGE: bool(bricks) and all(one["brick_up"] for one in bricks),
        }
        self.serves = [tier for tier in self._tiers if works.get(tier)]
        weighted = re.findall(r"(?m)^ +-> \[?([\da-fA-F:]+)\]?:\w{4} +\S+ +[1-9]", text("/proc/net/ip_vs"))
        self.pool = sorted({self._servers.get(bytes.fromhex(one.replace(":", "")), "") for one in weighted} - {""})


def _runs(unit: str) -> bool:
    return os.path.lexists(f"/run/systemd/units/invocation:{unit}.service")
