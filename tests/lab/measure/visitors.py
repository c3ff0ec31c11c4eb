# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Visitors of a site whose uploads, sessions and counters are on the share "shared"."""

from __future__ import annotations

import json
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any

from ..cluster import Cluster
from ..node_program import NodeProgram
from ..report import LabError, say, wait_for
from ..settings import IN_NODES

SHARE = "/srv/ha-web/shared"
_KINDS = ("upload", "download", "session")


def put_pages(cluster: Cluster, node: str) -> None:
    for page in ("file.php", "count.php"):
        cluster.run(
            node, f"mkdir -p /var/www/html; cat >/var/www/html/{page} <<'END'\n{(IN_NODES / page).read_text()}END"
        )


@contextmanager
def visitors(cluster: Cluster) -> Iterator[list[dict[str, Any]]]:
    """Yield their requests.

    Raises:
        LabError: an upload that was confirmed is lost, or the session went back.
    """
    seen: list[dict[str, Any]] = []
    for node in cluster.web:
        put_pages(cluster, node)
    program = NodeProgram(
        cluster, cluster.client, IN_NODES / "visit_share.py", (cluster.vip,), lambda it: seen.append(json.loads(it))
    )

    def results(kind: str, since: float = 0) -> list[int]:
        program.check()
        return [one["result"] for one in list(seen) if one["what"] == kind and one["result"] and one["at"] > since]

    def wait_until_served() -> None:
        now = cluster.command_at(cluster.client, "true")
        wait_for("five answers to each", lambda: all(len(results(kind, now)) >= 5 for kind in _KINDS), 90)

    try:
        wait_until_served()
        yield seen
        wait_until_served()
    finally:
        program.end(70)
    for kind in _KINDS:
        own = [one for one in seen if one["what"] == kind]
        failed, longest = len(own) - len(results(kind)), max(one["took"] for one in own)
        say(f"{kind}: {len(own)} requests, {failed} failed, the longest took {longest:.1f} s")
    files = " ".join(f"upload-{number}" for number in results("upload"))
    stored = cluster.run(cluster.web[0], f"runuser -u www-data -- sh -c 'cd {SHARE}; cat {files}; true'")
    if lost := set(results("upload")) - set(map(int, stored.split())):
        raise LabError(f"confirmed uploads are lost: {lost}")
    if results("session") != sorted(set(results("session"))):
        raise LabError(f"the session went back: {results('session')}")


def counters(cluster: Cluster, times: int) -> dict[str, int]:
    """Raise counters from all web servers at once; return their ends. Each server raises that of fcntl so often."""
    name, program = uuid.uuid4().hex, IN_NODES / "count_under_lock.py"
    said = cluster.python(cluster.client, IN_NODES / "people.py", "count", cluster.vip, name, times)
    session, flock = (max(map(int, line.split())) for line in said.splitlines())
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda node: cluster.python(node, program, f"{SHARE}/fcntl-{name}", times), cluster.web))
    # The file is root's, and would stop a move to NFS.
    fcntl = int(cluster.run(cluster.web[0], f"cat {SHARE}/fcntl-{name} && rm {SHARE}/fcntl-{name}"))
    return {"session": session, "flock": flock, "fcntl": fcntl}
