# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The life of a database, from one host to three and on, while clients write."""

from __future__ import annotations

import gzip
import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from lab import playbook
from lab.database_site import Site
from lab.faults.database import MOVES_S, RESUMES_LATE_S, RESUMES_S, inject
from lab.measure.database import writers
from lab.measure.monitor import OPERATOR, Monitor, codes
from lab.report import wait_for

DUMP = """-- MySQL dump 10.13
CREATE DATABASE /*!32312 IF NOT EXISTS*/ `old_site`;
USE `old_site`;
CREATE TABLE `posts` (
  `id` int NOT NULL,
  `body` text,
  PRIMARY KEY (`id`)
) ENGINE=MyISAM ROW_FORMAT=FIXED DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci;
LOCK TABLES `posts` WRITE;
INSERT INTO `posts` VALUES (1,'ENGINE=MyISAM'),(2,'Grüße');
UNLOCK TABLES;
/*!50001 CREATE ALGORITHM=UNDEFINED */
/*!50013 DEFINER=`old`@`localhost` SQL SECURITY DEFINER */
/*!50001 VIEW `latest` AS select max(`id`) AS `id` from `posts` */;
-- Dump completed
"""


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    made = Site("database_changes")
    made.variables["ha_web_monitor"] = True
    made.variables["monitor_users"] = [{"name": OPERATOR[0], "role": "operator", "password": OPERATOR[1]}]
    with made.nodes():
        yield made


def started(site: Site) -> dict[str, str]:
    look = "systemctl show --property=ActiveEnterTimestampMonotonic --value mariadb"
    return {member: site.cluster.run(member, look) for member in site.database.members}


def test_server_with_data_of_its_own_is_left_alone(site: Site) -> None:
    site.cluster.run("db2", "mkdir /var/lib/mysql/crm")
    assert "db2: has databases that a member would lose: crm" in site.refused()
    assert not site.cluster.run("db1", "ls -d /etc/ha-web-database 2>/dev/null || true")
    site.cluster.run("db2", "rmdir /var/lib/mysql/crm")


@pytest.mark.step
def test_one_host_for_a_start(site: Site) -> None:
    site.move("spare", "db2", "db3")
    site.run("site", "--check", "--diff")
    said = site.run("site", "--diff", "-v")
    assert site.visits() + 1 == site.visits()
    password = site.cluster.run("web1", "cut -d\\' -f8 /srv/applications/shop/current/login.php").strip()
    assert len(password) == 32
    assert not [one for one in (password, "PRIVATE KEY", "of the lab's rows") if one in said]


@pytest.mark.step
def test_it_grows_to_three_and_all_traffic_is_encrypted(site: Site) -> None:
    site.database.sql(
        "db1", "CREATE TABLE lab.marked (id SERIAL, a TEXT); INSERT INTO lab.marked (a) VALUES ('IN-CLEAR')"
    )
    capture = "tcpdump --packet-buffered -i eth0 -w /members.pcap port 4444 or port 4567 or port 4568"
    site.cluster.run("db1", f"systemd-run --unit=capture {capture}")
    before = started(site)
    with site.writing(RESUMES_S) as writes:
        site.move("database", "db2", "db3")
        site.run()
    assert writers(writes.acknowledged()) == ["db1"]
    assert started(site)["db1"] == before["db1"]
    counts = (
        "tcpdump -r /members.pcap port 4444 2>/dev/null | wc -l; grep -ac 'IN-CLEAR\\|numbered' /members.pcap || true"
    )
    transferred, in_clear = map(int, site.cluster.run("db1", f"systemctl stop capture; {counts}").split())
    assert transferred > 100
    assert not in_clear


def test_second_run_and_audit_find_nothing(site: Site) -> None:
    assert not any(playbook.recap(site.run()).values())
    site.run("audit")


def test_monitor_shows_writer_and_members(site: Site) -> None:
    monitor = Monitor(site.cluster, OPERATOR)
    state = monitor.wait_until("a state without findings", lambda seen: not seen["findings"] and seen, 90)
    print(state["database_cluster"])
    assert state["database_cluster"]["writers"] == site.database.holders()
    site.cluster.run("db2", "systemctl stop mariadb")
    monitor.wait_until("the missing member", lambda seen: codes(seen) == {"database_degraded"}, 60)
    for member in ("db3", "db1"):
        site.cluster.run(member, "systemctl stop mariadb")
    monitor.wait_until("no writer", lambda seen: codes(seen) == {"no_writer"}, 60)
    for member in site.database.members:
        site.cluster.run(member, "systemctl start --no-block mariadb")
    site.database.wait_until_whole()
    site.variables["ha_web_monitor"] = False
    site.run("site", "--tags=exporter,monitor")


def test_only_clients_reach_it_without_a_firewall(site: Site) -> None:
    writer = site.database.holders()[0]
    site.cluster.run(writer, "systemctl stop ha-web-keep ha-web-firewall")
    try:
        reach = 'for p in 3306 4567; do timeout 2 bash -c "</dev/tcp/{}/$p" && echo $p; done; true'
        assert not site.cluster.run("lvs1", reach.format(site.database.vip))
        assert "3306" in site.cluster.run("web1", reach.format(site.database.vip))
    finally:
        site.cluster.run(writer, "systemctl start ha-web-firewall ha-web-keep")


def test_settings_change_member_by_member(site: Site) -> None:
    writer = site.database.holders()[0]
    site.variables["mariadb_settings"]["transaction-isolation"] = "READ-COMMITTED"
    with site.writing(RESUMES_S) as writes:
        site.run("site", "--tags=mariadb")
    assert len(writers(writes.acknowledged())) == 2
    times = started(site)
    assert max(times, key=lambda one: int(times[one])) == writer
    look = "SHOW VARIABLES WHERE Variable_name IN ('tx_isolation', 'transaction_isolation')"
    assert {row[1] for one in times for row in site.database.sql(one, look)} == {"READ-COMMITTED"}


def test_wrong_settings_reach_no_serving_member(site: Site) -> None:
    before = started(site)
    assert "no_such_thing" in site.refused("site", "--tags=mariadb", mariadb_settings={"no_such_thing": 1})
    assert started(site) == before
    # Only a start finds an unknown option of Galera.
    with site.writing(RESUMES_S) as writes:
        said = site.refused("site", "--tags=mariadb", mariadb_galera_options={"pc.no_such_thing": 1})
    assert "runs with the former ones" in said
    assert len(writers(writes.acknowledged())) == 1
    assert len(started(site).items() - before.items()) == 1


@pytest.mark.step
def test_import(site: Site, tmp_path: Path) -> None:
    site.variables["ha_web_databases"].append("old")
    site.variables["ha_web_database_users"].append(
        {"name": "reports", "password": 'it\'s \\ "odd"', "databases": ["old"], "privileges": ["select"]}
    )
    site.run("site", "--tags=mariadb")
    dump = tmp_path / "old.sql.gz"
    dump.write_bytes(gzip.compress(DUMP.replace("UNLOCK TABLES;", "UNLOCK TABLES; DELETE FROM lab.marked;").encode()))
    assert "DELETE command denied" in site.refused("database_import", database="old", dump=str(dump))
    dump.write_bytes(gzip.compress(DUMP.encode()))
    assert "converted to InnoDB: posts" in site.run("database_import", database="old", dump=str(dump))
    for member in site.database.members:
        look = "SET NAMES utf8mb4; SELECT body FROM old.posts; SELECT * FROM old.latest"
        assert site.database.sql(member, look) == [["ENGINE=MyISAM"], ["Grüße"], ["2"]]
    assert "is not empty" in site.refused("database_import", database="old", dump=str(dump))
    again = {"database": "old", "dump": str(dump), "import_overwrite": "true"}
    assert "/var/backups/ha-web/old-" in site.run("database_import", **again)
    dump.write_text("CREATE TABLE posts (id NOTYPE);\n")
    assert "The database old was not changed" in site.refused("database_import", **again)
    for member in site.database.members:
        assert site.database.sql(member, look) == [["ENGINE=MyISAM"], ["Grüße"], ["2"]]


def test_removed_lines_drop_the_user_and_keep_the_database(site: Site) -> None:
    look = "SELECT COUNT(*) FROM mysql.user WHERE user = 'reports'; SELECT COUNT(*) FROM old.posts"
    assert site.database.sql("db2", look) == [["1"], ["2"]]
    site.variables["ha_web_databases"].pop()
    site.variables["ha_web_database_users"].pop()
    site.run("site", "--tags=mariadb")
    assert site.database.sql("db2", look) == [["0"], ["2"]]


def test_audit_finds_a_table_that_does_not_replicate(site: Site) -> None:
    """The writer converts all others by itself."""
    site.database.sql("db1", "CREATE TABLE old.search (a INT) ENGINE=MERGE")
    assert "old.search" in site.refused("audit")
    site.database.sql("db1", "DROP TABLE old.search")


def test_switchover_to_a_named_member(site: Site) -> None:
    target = next(one for one in reversed(site.database.members) if one not in site.database.holders())
    with site.writing(MOVES_S):
        site.run("database_switchover", writer=target)
    assert site.database.holders() == [target]


@pytest.mark.parametrize("kill", ["mariadb", "network"])
def test_rehearsal(site: Site, kill: str) -> None:
    writer = site.database.wait_until_whole()
    assert f"It would break {writer}" in site.refused("database_rehearse", rehearse_kill=kill)
    said = " ".join(site.run("database_rehearse", rehearse_kill=kill, rehearse_confirm=True).split())
    assert f"Writers: {writer}, then {site.database.wait_until_whole()}." in said


def test_rolling_update(site: Site, tmp_path: Path) -> None:
    (tmp_path / "tasks.yml").write_text("- ansible.builtin.command: systemctl restart mariadb\n")
    with site.writing(RESUMES_S) as writes:
        site.run("rolling_update", tier="database", update_tasks=str(tmp_path / "tasks.yml"))
    assert len(writers(writes.acknowledged())) == 2


@pytest.mark.step
def test_dead_host_is_replaced(site: Site) -> None:
    with site.writing(RESUMES_S):
        site.cluster.unplug("db3")
        site.cluster.kill("db3")
        site.move("", "db3")
        site.move("database", "db5")
        site.run()


def test_vip_changes(site: Site) -> None:
    before = site.visits()
    site.variables["ha_web_database_vip"] = "10.90.15.111"
    site.run()
    site.database.wait_until_whole()
    assert site.visits() > before
    assert not [one for one in site.database.members if site.cluster.run(one, "ip address show to 10.90.15.110")]


def test_recovery_needs_all_members_or_the_operators_word(site: Site) -> None:
    database = site.database
    # db1 could not take the data of db2, which has the newer Debian.
    for member in ("db2", "db1"):
        site.cluster.run(member, "systemctl stop mariadb")
    database.sql("db5", "INSERT INTO old.posts VALUES (3, 'only on db5')")
    site.cluster.shut_down("db5")
    assert "db5: does not answer, and may have the newest data" in site.refused("database_recover")
    assert "db5: no answer; left out" in site.refused("database_recover", without="db5")
    assert site.visits()
    site.cluster.power_on("db5")
    wait_for("db5 to keep its data", lambda: "founded anew" in database.waits_for("db5"), 60)
    assert "db5: has the data of another cluster" in site.refused()
    # As a crash in a change of a table leaves it.
    blank = "sed -i '/^uuid/s/[0-9a-f]\\{4\\}/0000/g' /var/lib/mysql/grastate.dat; cat /var/lib/mysql/grastate.dat"
    assert "00000000-0000-0000-0000-000000000000" in site.cluster.run("db5", f"systemctl stop mariadb; {blank}")
    site.cluster.run("db5", "rm -f /run/ha-web-database/waiting; systemctl start --no-block mariadb")
    wait_for("db5 to keep its data still", lambda: "founded anew" in database.waits_for("db5"), 120)
    site.cluster.run("db5", "rm /var/lib/mysql/grastate.dat")
    database.wait_until_whole()
    assert database.sql("db5", "SELECT COUNT(*) FROM old.posts") == [["2"]]


def test_recovery_takes_the_furthest(site: Site) -> None:
    database = site.database
    site.cluster.run("db1", "systemctl stop mariadb")
    database.sql("db2", "INSERT INTO old.posts VALUES (4, 'not on db1')")
    for one in ("db2", "db5"):
        site.cluster.run(one, "pkill -STOP -x mariadbd")
    for one in ("db2", "db5"):
        site.cluster.run(one, "rm /var/lib/mysql/gvwstate.dat; pkill -KILL -x mariadbd")
    assert "database_recover" in site.refused()
    assert "The cluster starts from db1" not in site.run("database_recover")
    database.wait_until_whole()
    assert database.sql("db1", "SELECT COUNT(*) FROM old.posts") == [["3"]]


@pytest.mark.step
def test_two_members_and_an_arbitrator(site: Site) -> None:
    site.run("database_switchover", writer="db5")
    with site.writing(RESUMES_S):
        site.move("retired", "db5")
        assert "Add a host, or name one outside the group" in site.refused()
        site.variables["ha_web_database_arbitrator"] = "lvs1"
        site.run()
    assert site.cluster.run(
        "db5", "ls -d /var/lib/mysql/old; ls -d /etc/ha-web-database 2>/dev/null || true"
    ).split() == ["/var/lib/mysql/old"]
    # Without db1, db2 would change to a protocol that db1 does not have.
    assert "db1 is the last member with an older Debian" in site.refused("rolling_update", tier="database")
    site.run("database_switchover", writer="db2")
    assert inject(site.database, "writer-power-loss").gap_s < RESUMES_LATE_S
    for name in ("all-power-loss", "all-shut-down"):
        print(name, inject(site.database, name))


@pytest.mark.step
def test_uninstall_keeps_the_data(site: Site) -> None:
    before = site.visits()
    site.run("uninstall", uninstall_confirm=True)
    for member in ("db1", "db2"):
        left = "find /etc /run /usr/local -name '*ha-web-database*' -o -name '70-ha-web*'; pgrep -x mariadbd; true"
        assert not site.cluster.run(member, left)
    site.run()
    assert site.visits() > before


def test_arbitrator_moves_and_a_renamed_application_keeps_its_database(site: Site) -> None:
    before = site.visits()
    with site.writing(RESUMES_S):
        site.variables["ha_web_applications"][0] |= {"name": "store", "database": "shop"}
        site.variables["ha_web_database_arbitrator"] = "web1"
        site.run()
    assert "'shop'" in site.cluster.run("web1", "cat /srv/applications/store/current/login.php")
    assert site.visits() > before
    assert not site.database.sql("db1", "SHOW DATABASES LIKE 'store'")
    assert not site.cluster.run("lvs1", "ls -d /etc/ha-web-garbd 2>/dev/null; pgrep -x garbd; true")


@pytest.mark.step
def test_database_is_given_up_and_its_data_stays(site: Site) -> None:
    members, vip = site.database.members, site.database.vip
    for name in ("applications", "databases", "database_users", "database_arbitrator", "database_vip"):
        del site.variables[f"ha_web_{name}"]
    site.move("retired", *members)
    assert "ha_web_database_vip is not set" in site.refused()
    site.variables["ha_web_database_vip"] = False
    site.run()
    for member in members:
        left = f"ls /var/lib/mysql/shop/visits.ibd; pgrep -x 'mariadbd|keepalived'; ip -oneline address show to {vip}"
        assert site.cluster.run(member, left).split() == ["/var/lib/mysql/shop/visits.ibd"]
    assert not site.cluster.run("web1", "pgrep -x garbd || true")


def test_role_alone(site: Site, tmp_path: Path) -> None:
    """On the retired host, whose data it keeps."""
    variables = {
        "mariadb_members": {"db5": "10.90.15.35"},
        "mariadb_databases": ["alone"],
        "mariadb_users": [{"name": "alone", "password": "alone", "clients": ["10.90.15.48/29"]}],
    }
    host = {key: value for key, value in site.variables.items() if not key.startswith("ha_web_")}
    (tmp_path / "hosts.yml").write_text(
        json.dumps({"all": {"hosts": {"db5": host | {"ansible_host": "ha-web-database-db5"}}}})
    )
    (tmp_path / "own.yml").write_text(
        json.dumps([{"hosts": "db5", "roles": ["lvs.ha_web.mariadb"], "vars": variables}])
    )
    site.cluster.run("db5", "cd /var/lib/mysql; sed -i 's/^safe_to_bootstrap.*/safe_to_bootstrap: 1/' grastate.dat")
    changes = [playbook.changes(site.cluster.engine, tmp_path / "hosts.yml", tmp_path / "own.yml") for _run in range(2)]
    assert changes[0]["db5"] and not changes[1]["db5"]
    ask = "mariadb --host=10.90.15.35 --user=alone --password=alone --skip-column-names --execute 'SELECT 1' alone"
    assert site.cluster.run(site.cluster.client, ask) == "1\n"
