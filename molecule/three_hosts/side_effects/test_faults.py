# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Each host fails while people use the site. Nothing that was confirmed is lost, and nobody is logged out."""

from __future__ import annotations

import os
import statistics
from collections.abc import Iterator

import pytest
from lab.cluster import Cluster
from lab.commands.status import table
from lab.faults.hosts import FAULTS, Result, inject, now, wait_until_whole
from lab.measure import ticks
from lab.measure.people import UPLOADS, People
from lab.measure.storage import Storage
from lab.measure.visitors import SHARE, counters
from lab.report import wait_for
from lab.settings import BUILD, IN_NODES, SOAK

ROUNDS = [int(seed) for seed in os.environ.get("SEEDS", "").split()] or range(20 if SOAK else 1)
IN_A_ROUND = list(FAULTS) if SOAK else ["power-loss", "all-power-loss"]
# Molecule shows nothing until the tests have ended.
LOG = BUILD / "faults/three_hosts.log"
SEEN: dict[str, list[Result]] = {}


@pytest.fixture(scope="module", autouse=True)
def log() -> Iterator[None]:
    LOG.parent.mkdir(parents=True, exist_ok=True)
    LOG.write_text("")
    yield
    rows = [("fault", "runs", "requests", "waited", "longest wait s", "failed", "last failure s", "median")]
    for name, results in SEEN.items():
        waits, last = [s for one in results for s in one.waits], [one.last_failure_s for one in results]
        counts = len(results), sum(len(one.requests) for one in results), len(waits)
        failed = sum(len(one.failed) for one in results)
        times = f"{max(waits, default=0):.1f}", str(failed), f"{max(last):.1f}", f"{statistics.median(last):.1f}"
        rows.append((name, *map(str, counts), *times))
    tell("\n".join(table(rows)))


def tell(text: str) -> None:
    print(text)
    with LOG.open("a") as file:
        print(text, file=file)


def test_each_host_answers_its_own_requests_to_the_vip(cluster: Cluster) -> None:
    """WordPress asks its own site for pages, and so does a run that has no host outside."""
    urls = f" --output /dev/null http://{cluster.vip}/readme.html" * 9
    ask = "curl --silent --connect-timeout 10 --header 'Connection: close' --write-out '%header{x-served-by} '"
    for host in cluster.web:
        assert cluster.run(host, f"{ask}{urls}").split() == [host] * 9


def test_counters_under_locks(cluster: Cluster) -> None:
    times = 300 if SOAK else 30
    assert counters(cluster, times) == {"session": times, "flock": times, "fcntl": 3 * times}


def test_requests_that_wait_long_for_a_session_all_get_it(cluster: Cluster) -> None:
    """Most wait for longer than the 5 s after which a slow log would signal them."""
    values = cluster.python(cluster.client, IN_NODES / "people.py", "queue", cluster.vip, 12)
    assert sorted(map(int, values.split())) == list(range(1, 14))


def test_mounts_survive_a_whole_pool_that_is_killed_while_it_waits_for_a_lock(cluster: Cluster) -> None:
    rounds = 10 if SOAK else 2
    for host in cluster.web:
        assert int(cluster.python(host, IN_NODES / "kill_lock_waiters.py", SHARE, 16, rounds)) == 16 * rounds


@pytest.mark.parametrize("number", ROUNDS)
def test_round(cluster: Cluster, upload: str, number: int) -> None:
    """In the first the master, which is the writer too, loses power. From round to round the hosts take turns."""
    results, storage = [], Storage(cluster)
    wait_until_whole(cluster)
    with People(cluster, upload) as people:
        for place, name in enumerate(IN_A_ROUND):
            results.append(inject(people, name, cluster.web[(number + place) % len(cluster.web)]))
    for one in results:
        SEEN.setdefault(one.name, []).append(one)
        tell("\n".join([f"round {number}, {one}", *one.unexcused()]))
        if one.unexcused():
            tell(cluster.journals(cluster.web, one.failed[-1].at - 5, one.failed[-1].end + 2))
    storage.wait_until_whole()
    emptied = [one.session_emptied_at for one in results if one.session_emptied_at]
    losses = people.losses({host: storage.digests(host, UPLOADS) for host in storage.hosts}, emptied)
    confirmed = {kind: len(people.confirmed(kind)) for kind in ("post", "upload", "session", "flock")}
    tell(f"round {number}, confirmed: {confirmed}; sessions emptied: {len(emptied)}; lost: {losses or 'nothing'}")
    assert losses == []
    assert [words for one in results for words in one.unexcused()] + people.failed(people.judged_until) == []


def test_task_has_started_once_for_each_time_through_all_faults(cluster: Cluster) -> None:
    """Only a host that is lost between its claim and the start may take a time along."""
    ticks.wait(cluster, "tick", now(cluster) - 30)
    runs = ticks.read(cluster, "tick")
    faults = [one for results in SEEN.values() for one in results if one.name != "reboot"]
    missed = ticks.missed(runs, 30)
    tell(f"a task ran {len(runs)} times on {len({one.host for one in runs})} hosts, and missed {len(missed)}")
    assert ticks.twice(runs) == []
    assert [planned for planned in missed if not any(-5 < one.at - planned < 30 for one in faults)] == []


def test_uploads_come_from_the_bricks_again(cluster: Cluster, upload: str) -> None:
    """Apache's ETag has the size first, and nginx's last."""
    path, _digest = upload.split()
    ask = f"curl --silent --head --output /dev/null --write-out '%header{{etag}}' localhost{path}"
    wait_for("local reads", lambda: all(f'-{200_022:x}"' in cluster.run(host, ask) for host in cluster.web), 60)


def test_hosts_fit_into_two_gibibytes(cluster: Cluster) -> None:
    for host in cluster.web:
        limit, peak, *events = cluster.run(
            host, "cd /sys/fs/cgroup; cat memory.max memory.peak memory.events"
        ).splitlines()
        tell(f"{host} used {int(peak) >> 20} MiB at most since its boot, with its caches")
        assert int(limit) == 2 << 30
        assert "oom_kill 0" in events
