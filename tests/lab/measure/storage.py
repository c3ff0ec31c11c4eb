# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The replicated storage of a cluster, as its hosts show it."""

from __future__ import annotations

import json
from contextlib import suppress

from ..cluster import Cluster
from ..report import LabError, wait_for

BRICKS = "/srv/ha-web/bricks"
# glusterd calls it some dozen times at each start: 8 s of the processor that all nodes share.
WITHOUT_GEOREPLICATION = "rm --force /usr/lib*/glusterfs/gsyncd /usr/lib/*/glusterfs/gsyncd"
_LOOK = (
    "cat /run/ha-web-glusterfs/status.json; echo;"
    " ss --no-header --tcp --numeric state established '( sport >= :24100 and sport <= :24299 )' | wc --lines"
)
_MOUNTS = "systemctl show --property=StatusText --value ha-web-storage"


class Storage:
    """As the inventory declares it."""

    def __init__(self, cluster: Cluster) -> None:
        declared = cluster.topology["replicated_storage"]
        self.cluster = cluster
        self.hosts = list(declared["hosts"])
        self._mounts = sum(len(volume["clients"]) for volume in declared["volumes"])

    def _unwell(self) -> str:
        for host in self.hosts:
            status, connections = "{}", "0"
            with suppress(LabError):
                status, connections = self.cluster.run(host, _LOOK).splitlines()
            volumes = json.loads(status or "{}").values()
            # Each host heals each volume.
            expected = self._mounts + len(self.hosts) * len(volumes)
            if (
                not volumes
                or int(connections) < expected
                or any(x["pending_files"] or not x["brick_up"] for x in volumes)
            ):
                return f"{host} has {connections} of {expected} connections, and {status}"
        said = {host: self.cluster.run(host, _MOUNTS).strip() for host in self.cluster.web}
        return " ".join(f"{host}: {words}" for host, words in said.items() if words != "All shares are there")

    def wait_until_whole(self, seconds: float = 240) -> None:
        """Wait until all is healed, and every web server uses every brick."""
        try:
            wait_for("three equal copies", lambda: not self._unwell(), seconds, every=1)
        except LabError as error:
            raise LabError(f"{error}: {self._unwell()}\n{self.cluster.evidence(self.hosts)}") from error

    def digests(self, host: str, share: str, root: str = BRICKS) -> dict[str, str]:
        """Return the digest of each file in a host's brick, by its path."""
        look = f"cd {root}/ha-web-{share} && find . -name '.glusterfs*' -prune -o -type f -exec sha256sum {{}} +"
        return {line[68:]: line[:64] for line in self.cluster.run(host, look).splitlines()}
