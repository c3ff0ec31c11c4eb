# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A serving WordPress of 0.5.0 on three hosts is upgraded: in one run, and by runs that are killed on the way."""

from __future__ import annotations

import pytest
from lab import playbook
from lab.faults.hosts import wait_until_whole
from lab.measure import people, status
from lab.measure.people import Habits, People
from lab.visited_site import VisitedSite

NAME = "blog.example.test"
HABITS = Habits(NAME, "private", {"download": 4, "session": 4, "post": 60})
# With the new command and the old units; with a drained server; between a member's settings and its restart.
KILLED_AT = ("Open the declared ports", "Reload the daemons", "Restart MariaDB")
# 0.5.0 can lose a worker's last lines on their way to the journal.
LOG = "/var/tmp/lab-jobs"
# It is in a job nearly all the time, and finishes that one when it is told to stop. The signal ends its sleep too.
JOBS = f"trap stop=1 TERM; until test $stop; do echo job begun; sleep 5 || true; echo job ended; done >>{LOG}"
PROGRAMS = "ls -d /usr/lib/ha-web/* /usr/lib/ha-web-* /usr/local/lib/ha-web/* 2>/dev/null; true"


@pytest.mark.parametrize("killed_at", [KILLED_AT, ()], ids=["interrupted", "in_one_run"])
def test_upgrade_fails_no_request(killed_at):
    site = VisitedSite()
    del site.groups["outside"]["hosts"]["plain"]
    # It would only slow the runs down that end before they come to it.
    site.variables["ha_web_monitor"] = not killed_at
    site.blog["workers"] = [{"name": "jobs", "command": JOBS}]
    with site.nodes():
        site.deploy("0.5.0")
        cluster = site.cluster
        wait_until_whole(cluster)
        with People(cluster, people.first_upload(cluster, NAME), HABITS) as users:
            for task in killed_at:
                with playbook.held(task, cluster.engine, site.inventory, "lvs.ha_web.site"):
                    print(f"killed before {task!r}, after {len(users.requests)} requests")
            site.run()
        print(f"{len(users.requests)} requests")
        assert users.failed() + users.losses({}, ()) == []
        status.wait_until(cluster, "host1", "no fault", lambda seen: not seen["faults"])
        assert [len(cluster.run(host, PROGRAMS).split()) for host in cluster.web] == [1, 1, 1]
        for host in cluster.web:
            jobs = cluster.run(host, f"cat {LOG}")
            assert "job ended" in jobs
            assert "job begun\njob begun" not in jobs
        assert "No finding." in site.run("audit")
