# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""One download that is under way for as long as something is done to the cluster, and must end whole."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from contextlib import contextmanager

from ..cluster import Cluster
from ..node_program import NodeProgram
from ..report import LabError, wait_for
from ..settings import IN_NODES

# The file is what `seq` prints up to here: enough for seven minutes.
_NUMBERS = 1_000_000
_FILE = "long-download.txt"


@contextmanager
def download(cluster: Cluster, server: str = "") -> Iterator[str]:
    """Download slowly during the block, from ``server`` or from any, and then to the end on the same connection.

    Yields:
        the client's end of the connection, as ``address:port``.

    Raises:
        LabError: the download broke, came with other bytes, or ended before the block.
    """
    for node in [server] if server else cluster.real_servers:
        # On the disk now, and not while a fault is measured.
        cluster.run(node, f"cd /var/www/html; test -e {_FILE} || seq {_NUMBERS} > {_FILE}; sync {_FILE}")
    said: list[str] = []
    arguments = (cluster.vip, 80, f"/{_FILE}", server)
    program = NodeProgram(cluster, cluster.client, IN_NODES / "download.py", arguments, said.append)

    def begun() -> bool:
        program.check()
        return bool(said)

    wait_for("the download to begin", begun, 60)
    try:
        yield json.loads(said[0])["client"]
    finally:
        program.end(120)
    program.check()
    result = json.loads(said[-1])
    whole = hashlib.sha256("".join(f"{number}\n" for number in range(1, _NUMBERS + 1)).encode()).hexdigest()
    if result["sha256"] != whole:
        raise LabError(f"the download came with SHA-256 {result['sha256']}, not {whole}")
    if not result["outlasted"]:
        raise LabError("the download ended too early, and proves nothing")
