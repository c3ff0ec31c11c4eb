# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Three bare hosts that are directors, web servers and members of the database."""

from __future__ import annotations

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from lab import playbook
from lab.database_site import Site
from lab.faults.database import RESUMES_LATE_S, RESUMES_S, inject
from lab.measure.database import writers
from lab.report import wait_for

THREE = ("db1", "db2", "db3")
# Four members take missed transactions, one after the other.
ALL_JOIN_S = 600
# What an upgrade does: the package's scripts stop the server, look at its data, and start it.
REINSTALL = """
- ansible.builtin.command: apt-get install --reinstall --yes --quiet mariadb-server galera-4
  environment: {DEBIAN_FRONTEND: noninteractive}
"""


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    made = Site("database_hosts")
    for group in ("directors", "web"):
        made.groups[group]["hosts"] = dict.fromkeys(THREE)
    for host in THREE:
        made.groups["database"]["hosts"][host]["lab_image"] = "bare"
    made.groups["spare"]["hosts"]["db4"] = {"ansible_host": "ha-web-database-db4", "lab_number": 34}
    del made.variables["packages_cache_valid_time"]
    with made.nodes():
        yield made


@pytest.mark.step
def test_deployment(site: Site) -> None:
    site.run("site", "--check", "--diff")
    site.run()
    assert site.visits() + 1 == site.visits()
    assert not any(playbook.recap(site.run()).values())
    site.run("audit")


def test_switchover_of_the_directors_leaves_the_writer(site: Site) -> None:
    with site.writing(RESUMES_S) as writes:
        site.run("switchover")
        site.run("switchover", back=True)
    assert len(writers(writes.acknowledged())) == 1


def test_power_loss(site: Site) -> None:
    before = site.visits()
    assert inject(site.database, "writer-power-loss").gap_s < RESUMES_LATE_S
    site.cluster.wait_until_healthy(120)
    assert site.visits() == before + 1


def test_member_that_galera_has_disconnected_joins_again(site: Site) -> None:
    """It is left in the state that follows a transfer which broke off."""
    database = site.database
    member = next(one for one in THREE if one not in database.holders())
    server = site.cluster.run(member, "pgrep -x mariadbd")
    with site.writing(RESUMES_S):
        site.cluster.run(member, "mariadb --execute \"SET GLOBAL wsrep_cluster_address = ''\" || true")
        wait_for("a new server", lambda: site.cluster.run(member, "pgrep -x mariadbd || true") != server, 60, every=1)


def test_inconsistent_member_keeps_its_data_until_it_is_restarted(site: Site) -> None:
    database = site.database
    writer = database.wait_until_whole()
    member = "db1" if writer != "db1" else "db2"
    ask = "SET wsrep_on = OFF; SELECT note FROM lab.notes"
    database.sql(writer, "CREATE TABLE lab.notes (id INT PRIMARY KEY, note TEXT)")
    database.sql(member, "SET wsrep_sync_wait = 1; SELECT * FROM lab.notes")
    database.sql(member, "SET wsrep_on = OFF; INSERT INTO lab.notes VALUES (1, 'only here')")
    with site.writing(RESUMES_S):
        database.sql(writer, "INSERT INTO lab.notes VALUES (1, 'of all')")
        assert "voted it out" in site.refused()
        assert database.sql(member, ask) == [["only here"]]
        site.cluster.run(member, "systemctl restart --no-block mariadb")
    assert database.sql(member, ask) == [["of all"]]


def test_packages_are_upgraded(site: Site, tmp_path: Path) -> None:
    (tmp_path / "tasks.yml").write_text(REINSTALL)
    with site.writing(RESUMES_S) as writes:
        site.run("rolling_update", tier="database", update_tasks=str(tmp_path / "tasks.yml"))
    assert len(writers(writes.acknowledged())) == 2


@pytest.mark.step
def test_five_members_survive_the_loss_of_two(site: Site) -> None:
    with site.writing(RESUMES_S):
        site.move("database", "db4", "db5")
        site.run()
    database = site.database
    victims = [*database.holders(), "db5"]
    with site.writing(RESUMES_S) as writes:
        # At once: the time between two losses would add to the gap.
        with ThreadPoolExecutor() as pool:
            lost_at = max(pool.map(site.cluster.unplug, victims))
        writes.wait_until_written(lost_at, 60, without=victims[0])
        for one in victims:
            site.cluster.power_cycle(one)
        database.wait_until_whole(ALL_JOIN_S)


def test_empty_members_found_no_cluster_for_a_site_that_had_one(site: Site) -> None:
    """The data of all is gone, as after new disks."""
    members = site.database.members
    for one in members:
        site.cluster.run(one, "systemctl stop mariadb; mv /var/lib/mysql /var/lib/mysql.kept")
        site.cluster.run(one, "install -d -o mysql -g mysql /var/lib/mysql")
    assert "mariadb_new_cluster=true" in site.refused()
    for one in members:
        site.cluster.run(one, "rmdir /var/lib/mysql; mv /var/lib/mysql.kept /var/lib/mysql")
        site.cluster.run(one, "systemctl start --no-block mariadb")
    site.database.wait_until_whole(ALL_JOIN_S)


def test_member_that_waits_for_the_others_stops_at_once(site: Site) -> None:
    """After a power loss of all, with one still off. Then four join at once, and Galera may break a transfer off."""
    members = site.database.members
    for one in members:
        site.cluster.run(one, "pkill -STOP -x mariadbd")
    site.cluster.run("db5", "systemctl mask --runtime mariadb")
    for one in members:
        site.cluster.run(one, "pkill -KILL -x mariadbd")
    wait_for("db1 to wait in Galera", lambda: site.cluster.run("db1", "ss -Hltn sport 4567"), 120, every=1)
    site.cluster.run("db1", "timeout 30 systemctl stop mariadb")
    site.cluster.run("db5", "systemctl unmask --runtime mariadb")
    site.run("database_recover")
    site.database.wait_until_whole(ALL_JOIN_S)


def test_uninstall_purges_the_packages_and_keeps_the_data(site: Site) -> None:
    before = site.visits()
    site.run("uninstall", uninstall_confirm=True)
    for host in THREE:
        left = site.cluster.run(host, "ls /usr/sbin/mariadbd /var/lib/mysql/shop/visits.ibd 2>/dev/null || true")
        assert left.split() == ["/var/lib/mysql/shop/visits.ibd"]
    site.run()
    assert site.visits() > before
