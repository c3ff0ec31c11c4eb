# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""WordPress on three hosts with one command: engine, nodes, ``playbooks/site.yml``, and a power loss under people."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Sequence
from urllib.parse import urlsplit

from .. import playbook, report
from ..cluster import Cluster
from ..engine import engine
from ..faults import hosts
from ..measure.database import Database
from ..measure.people import UPLOADS, Habits, People, first_upload
from ..measure.storage import WITHOUT_GEOREPLICATION, Storage
from ..settings import REPO
from ..tools import applications
from . import clusters
from .status import table
from .up import first_page, monitor_url, url, who_may_log_in

# By kind of request: who does what, and the seconds between two.
_PEOPLE = {
    "page": ("a visitor reads the front page", 5),
    "download": ("a visitor downloads a file", 2),
    "post": ("the editor publishes a post", 5),
    "upload": ("the editor uploads a file", 10),
}
_INDENT = " " * 6


def up() -> None:
    """Bring the site up and prove it; a second run repairs, and keeps what was written.

    Raises:
        LabError: a step failed; it says which and what to do.
    """
    steps = report.Steps(5, done=1)  # the first, packages, is the bootstrap script's
    with steps.step("engine") as detail:
        found = engine.up(detail)
    with steps.step("nodes") as detail:
        detail("packing Debian's WordPress")
        applications.archive("wordpress")
        cluster = clusters.create(found, clusters.WORDPRESS, detail)
        for host in cluster.web:
            cluster.run(host, WITHOUT_GEOREPLICATION)
        detail(" ".join(cluster.nodes))
    address = url(found, cluster)
    with steps.step("deploy") as detail, first_page(address, "the monitor"):
        browser = json.dumps({"lab_url": address.rstrip("/")})
        playbook.run(found, cluster.inventory, REPO / "playbooks/site.yml", detail, "--extra-vars", browser)
    with steps.step("proof") as detail:
        lines = _power_loss(cluster, detail)
    _show(lines)
    report.say(f"""WordPress is up: {address}wp-admin/   user editor, password "the lab's editor\"""")
    report.say(f"Its monitor: {monitor_url(found, cluster)}   {who_may_log_in()}")
    report.say("make status · make shell NODE=host1 · make proof · make down")


def proof(cluster: Cluster) -> None:
    """Repeat the last step."""
    with report.Steps(1).step("proof") as detail:
        lines = _power_loss(cluster, detail)
    _show(lines)


def _show(lines: Sequence[str]) -> None:
    report.say("\n".join(["", *(f"{_INDENT}{line}".rstrip() for line in lines), ""]))


def _power_loss(cluster: Cluster, detail: Callable[[str], None]) -> list[str]:
    """Cut the power of the host that has the VIP while people use the site; return what they noticed.

    Raises:
        LabError: something was lost, or a request failed that the fault does not explain.
    """
    detail("waiting for the cluster as declared")
    cluster.mend()
    hosts.wait_until_whole(cluster)
    site = urlsplit(url(cluster.engine, cluster)).netloc
    host, storage = cluster.preferred_master, Storage(cluster)
    held = "the VIP and the database's writer" if Database(cluster).holders() == [host] else "the VIP"
    detail("the editor logs in")
    habits = Habits(site, "publish", {kind: seconds for kind, (_what, seconds) in _PEOPLE.items()})
    with People(cluster, first_upload(cluster, site), habits) as people:
        detail(f"{host} loses power while posts are written")
        lost_at = hosts.lose_power(cluster, [host])
        try:
            people.wait_until_served(lost_at + hosts.RECOVERS_S)
        finally:
            cluster.kill(host)
    result = hosts.Result("power-loss", host, lost_at, people.requests)
    detail(f"{host} boots, and gets the posts and uploads that it has missed")
    cluster.power_on(host)
    hosts.wait_until_whole(cluster)
    losses = people.losses({one: storage.digests(one, UPLOADS) for one in storage.hosts}, ())
    lines = [f"{host}, which had {held}, lost power and came back.", "", *_noticed(result), ""]
    if wrong := [*losses, *result.unexcused()]:
        raise report.LabError("\n".join([*lines, *wrong]))
    posts, uploads = (len(people.confirmed(kind)) for kind in ("post", "upload"))
    return [*lines, f"Nothing was lost: each host has all {posts} confirmed posts and {uploads} uploads."]


def _noticed(result: hosts.Result) -> Iterator[str]:
    rows = [("who", "requests", "failed", "shortest wait", "longest")]
    for kind, (what, _seconds) in _PEOPLE.items():
        own = [one for one in result.requests if one.kind == kind]
        waits = [one.end - one.at for one in own if not one.error]
        rows.append((what, str(len(own)), str(len(own) - len(waits)), f"{min(waits):.1f} s", f"{max(waits):.1f} s"))
    yield from table(rows)
    if result.failed and not result.unexcused():
        yield "What failed was under way on that host, or was sent to it before it was missed."
