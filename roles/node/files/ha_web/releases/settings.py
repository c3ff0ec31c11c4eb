# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the role tells the service."""

from __future__ import annotations

import json
from pathlib import Path
from typing import NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils import _claim
from ansible_collections.lvs.ha_web.plugins.module_utils._application import declared, service
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import HOMES, Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import TEXTFILES
from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import RELEASE_UNHEALTHY


class Settings(NamedTuple):
    """``hosts`` are all web servers, with their addresses."""

    host: str
    hosts: dict[str, str]
    key: str
    port: int = service.PORT
    socket: str = service.SOCKET
    peers: str = service.PEERS
    homes: str = HOMES
    unhealthy: str = RELEASE_UNHEALTHY
    claim: str = _claim.FILE
    wordpress_org: str = "https://api.wordpress.org"
    wordpress: str = "/var/lib/ha-web-releases/wordpress.json"
    textfile: str = f"{TEXTFILES}/ha_web_wordpress.prom"

    def application(self, name: str) -> Application:
        for one in declared.applications(self.homes):
            if one.name == name:
                return one
        raise ReleaseError(f"{self.host} has no application {name!r}. Run lvs.ha_web.site.")


def load(file: str) -> Settings:
    return Settings(**json.loads(Path(file).read_bytes()))
