# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A server more and a server less by one run of the playbook, while clients of all kinds are served."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

from lab import playbook
from lab.cluster import Cluster
from lab.measure.clients import DOWNLOAD_NUMBERS, NEW, Clients, Mix, Seen
from lab.measure.download import download
from lab.measure.load import COLD_PAGE_S, Load
from lab.pool import Pool
from lab.report import LabError, wait_for
from lab.settings import BUILD, REPO, SOAK

SITE = REPO / "playbooks/site.yml"

NEWCOMER = "web4"
BLOG = "blog.example.test"
RELEASE = "readlink /srv/applications/blog/current"
# Files at a lower rate, for pages with a session leave little of the engine's one processor, which also runs the
# playbook, in eight nodes at once.
MIX = Mix(rate=30 if SOAK else 15, kept=3, kept_path="/", interval=1, downloads=12)
# It keeps PHP, and with that the limits of PHP's memory and of its files.
LEFT = (
    "ls -d /etc/systemd/system/ha-web-* /etc/systemd/system/*/ha-web-* /etc/sysctl.d/*ha-web* /usr/lib/ha-web"
    " /etc/ha-web-firewall.nft 2>/dev/null | grep -Ev 'php-pictures|ha-web-memory.conf|@.service.d$';"
    " findmnt --noheadings --types nfs4; nft list tables | grep ha_web; ip -oneline address show to {vip};"
    " grep --with-filename --invert-match '^0$'"
    " /proc/sys/net/ipv4/conf/*/arp_ignore /proc/sys/net/ipv4/conf/*/arp_announce;"
    " sysctl net.ipv4.tcp_keepalive_time | grep '= 3$'; true"
)


def is_drained(cluster: Cluster, node: str) -> bool:
    servers = cluster.director(cluster.preferred_master).table[f"{cluster.endpoint}/tcp"]["servers"]
    return servers[f"{cluster.address(node)}:80"]["weight"] == 0


def download_until(cluster: Cluster, server: str, done: Callable[[], bool]) -> None:
    """One download lasts for seven minutes, so a slow machine needs several."""
    while not done():
        with download(cluster, server), suppress(LabError):
            wait_for(f"the drain of {server}", done, 360, 1)
            return


def converge(cluster: Cluster, inventory: Path, leaver: str) -> Seen:
    """Run the playbook once under load, until both directors have the same table.

    A download from the leaver lasts until it is drained. The scheduler alone may give it none at that moment.
    """
    # Tests before have emptied the opcode caches, and one processor cannot compile WordPress on all servers at once.
    for node in cluster.web:
        cluster.run(node, f"curl --silent --fail --max-time {COLD_PAGE_S} --header 'Host: {BLOG}' http://127.0.0.1/")
    with (
        Clients(cluster, MIX) as clients,
        Load(cluster, "/", 0.3, COLD_PAGE_S, host=BLOG, longest=MIX.longest) as readers,
    ):
        with ThreadPoolExecutor(1) as background:
            run = background.submit(playbook.changes, cluster.engine, inventory, SITE, "--forks=2")
            download_until(cluster, leaver, lambda: run.done() or is_drained(cluster, leaver))
        run.result()
        Cluster(inventory).wait_until_healthy()
        clients.keep_on_for(3)
    page = max(readers.samples(), key=lambda one: one.took)
    print(f"the slowest page of WordPress: {page.took:.1f} s, of {page.server}")
    assert not [one for one in readers.samples() if one.failed]
    return clients.seen()


def held_by(cluster: Cluster, node: str) -> str:
    return cluster.run(node, LEFT.format(vip=cluster.vip))


def test_one_enters_as_another_leaves(cluster: Cluster) -> None:
    """The last test of the scenario: who has left is as before the cluster."""
    leaver = cluster.web[-1]
    assert held_by(cluster, leaver)
    assert not held_by(cluster, NEWCOMER)
    for node in (*cluster.web, NEWCOMER):
        cluster.run(node, f"mkdir -p /var/www/html; seq {DOWNLOAD_NUMBERS} > /var/www/html/download.txt")
    # As deep in the tree as the scenario's own, which names files by their places beside it.
    pool = Pool(cluster.inventory, BUILD / "web/pool")
    pool.with_host(leaver, "retired")
    inventory = pool.with_host(NEWCOMER, "web")
    seen = converge(cluster, inventory, leaver)
    print(seen.words(f"{NEWCOMER} enters, {leaver} leaves"))
    assert not seen.failed()
    assert seen.last_of(NEWCOMER)
    assert held_by(cluster, NEWCOMER)
    assert cluster.run(NEWCOMER, RELEASE) == cluster.run(cluster.web[0], RELEASE)
    assert seen.of(NEW)[-1].at > seen.last_of(leaver) + 1
    assert not held_by(cluster, leaver)
    if SOAK:
        changes = playbook.changes(cluster.engine, inventory, SITE)
        assert not any(changes.values()), changes
