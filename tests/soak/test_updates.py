# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Newer packages reach a WordPress on three hosts: by hand, and in the weekly window."""

from __future__ import annotations

from functools import partial

import pytest
from lab.faults.hosts import wait_until_whole
from lab.measure import people
from lab.measure.people import LEISURELY, People
from lab.repository import Repository
from lab.visited_site import VisitedSite

HOSTS = ("host1", "host2", "host3")
DAEMONS = ("keepalived", "nginx", "mariadb-server", "glusterfs-server")
BOOT = "systemctl show --property=UserspaceTimestamp"


@pytest.fixture(scope="module")
def site():
    made = VisitedSite("updates")
    del made.groups["outside"]["hosts"]["plain"]
    with made.nodes():
        made.deploy()
        for host in HOSTS:
            made.cluster.return_after_reboot(host)
            repository(made, host).create(*DAEMONS)
        yield made


def repository(site, host):
    return Repository(partial(site.cluster.run, host))


def on_all(site, script):
    return [site.cluster.run(host, script).strip() for host in HOSTS]


def visitors(site):
    return People(site.cluster, people.first_upload(site.cluster, LEISURELY.site), LEISURELY)


def test_rolling_update_upgrades_and_reboots_each_host_once(site):
    for host in HOSTS:
        repository(site, host).repack(1)
    boots = on_all(site, BOOT)
    with visitors(site) as users:
        said = site.run("rolling_update", tier="all", update_all=True)
    print(f"{len(users.requests)} requests")
    assert users.failed() + users.losses({}, ()) == []
    assert said.count("TASK [Reboot]") == len(HOSTS) and not set(boots) & set(on_all(site, BOOT))
    assert all(repository(site, host).installed(name).endswith("+lab1") for host in HOSTS for name in DAEMONS)
    wait_until_whole(site.cluster)
