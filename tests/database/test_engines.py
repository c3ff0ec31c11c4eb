# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""No row that a member accepts stays on it alone, whatever engine is asked for."""

from __future__ import annotations

import json
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress

import pymysql
import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import engines, layout
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError, Server
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb.engines import conversions, problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb.plan import Cluster
from ha_web.database.converter import Converter
from ha_web.database.member import status
from lab import galera
from lab.report import wait_for

LOCAL = ["MyISAM", "Aria", "MEMORY", "CSV"]
ASKED = [
    *(f"CREATE TABLE t (id INT NOT NULL) ENGINE={one}" for one in LOCAL),
    "CREATE TABLE t (id INT); ALTER TABLE t ENGINE=MEMORY",
    "SET default_storage_engine = MyISAM; CREATE TABLE t (id INT)",
    "CREATE TEMPORARY TABLE x (id INT) ENGINE=MEMORY; CREATE TABLE t LIKE x",
    "CREATE TABLE t (id INT) PARTITION BY RANGE (id) (PARTITION a VALUES LESS THAN MAXVALUE ENGINE=MyISAM)",
]
ENGINE = "SELECT engine FROM information_schema.tables WHERE table_schema = 'shop' AND table_name = 't'"


def server(site, member):
    return Server.local(site.members.socket(member))


@contextmanager
def watched(site):
    """The first member is the writer, as its watcher follows it."""
    converter, ended = Converter(server(site, 1)), threading.Event()

    def watch():
        with pymysql.connect(unix_socket=layout.SOCKET, user="root") as connection:
            while not ended.wait(0.05):
                converter.follow(status(connection), writer=True)

    with ThreadPoolExecutor() as beside:
        watching = beside.submit(watch)
        try:
            wait_for("its first look", lambda: converter._former is not None, 60)
            yield
        finally:
            ended.set()
        watching.result()
    converter._beside.shutdown()


def wait_until_converted(site):
    def converted():
        with suppress(GaleraError):
            return not engines.unreplicated(server(site, 1))
        return False

    wait_for("the conversion", converted, 60)
    assert site.everywhere(ENGINE) == "InnoDB"


def planned(site):
    answers = {
        f"db{one}": {"serving": True, "cluster": "one", "writer": one == 1}
        | {"engines": [table.describe() for table in engines.unreplicated(server(site, one))]}
        for one in site.members.numbers
    }
    return Cluster(dict.fromkeys(answers, ""), answers, list(answers))


def run_site(site):
    """The role's steps."""
    cluster = planned(site)
    assert not problems(cluster)
    own = [one for one in conversions(cluster) if one["source"] == "db1"]
    others = [one for one in conversions(cluster) if one not in own]
    for table in engines.unreplicated(server(site, 2)):
        if any(one["table"] == table.name for one in others):
            table.copy()
    galera.module("galera_convert", step="adopt", tables=others)
    galera.module("galera_convert", step="convert", tables=own)


@pytest.mark.parametrize("asked", ASKED)
def test_table_takes_rows_only_when_it_has_become_innodb(site, asked):
    site.write(asked)
    with pytest.raises(galera.RefusedError, match="Galera replication not supported"):
        site.write("INSERT INTO t VALUES (1)")
    site.write("DROP TABLE t")
    with watched(site):
        site.write(asked)
        wait_until_converted(site)
    site.write("EXECUTE IMMEDIATE 'INSERT INTO t VALUES (?)' USING 1")
    assert site.everywhere("SELECT * FROM t; SHOW TABLES") == "1\nt"


@pytest.mark.parametrize("engine", LOCAL)
def test_table_that_is_made_of_a_query_reaches_all_members(site, engine):
    with watched(site):
        site.write(f"CREATE TABLE t ENGINE={engine} SELECT 7 AS id")
        wait_until_converted(site)
    assert site.everywhere("SELECT * FROM t") == "7"


def test_watcher_passes_what_it_cannot_convert_and_outlasts_slow_statements(site):
    site.write("CREATE TABLE t (id INT); INSERT INTO t SELECT seq FROM seq_1_to_100000")
    with watched(site):
        site.write("CREATE TABLE a (id INT) ENGINE=MERGE; ALTER TABLE t ENGINE=MyISAM")
        wait_for("the conversion", lambda: site.sql(ENGINE) == "InnoDB", 60)
    assert site.everywhere("SELECT COUNT(*) FROM t") == "100000"


def test_watcher_leaves_a_table_of_which_others_may_have_rows(site):
    with site.members.unguarded():
        site.write("CREATE TABLE old (id INT) ENGINE=MyISAM; INSERT INTO old VALUES (1)", 2)
    site.everywhere("SHOW TABLES")
    with watched(site):
        site.write("CREATE TABLE t (id INT) ENGINE=MyISAM")
        wait_for("the conversion", lambda: site.sql(ENGINE) == "InnoDB", 60)
    assert site.write("SELECT * FROM old", 2) == "1"


@pytest.mark.parametrize(
    "refused",
    [
        "CREATE TABLE t (id INT) ENGINE=ARCHIVE",
        "CREATE TABLE a (id INT) ENGINE=MyISAM; CREATE TABLE t (id INT) ENGINE=MERGE UNION=(a) INSERT_METHOD=LAST;"
        " INSERT INTO t VALUES (1)",
        "CREATE SEQUENCE t NOCACHE ENGINE=MyISAM",
        "SET wsrep_osu_method = RSU; CREATE TABLE t (id INT)",
    ],
)
def test_what_cannot_replicate_is_refused(site, refused):
    with pytest.raises(galera.RefusedError, match=r"Galera|Unknown storage engine"):
        site.write(refused)


def test_temporary_tables_sequences_and_tables_without_a_key_work(site):
    site.write("CREATE TABLE t (id INT); CREATE SEQUENCE s NOCACHE")
    for engine in ("MyISAM", "Aria", "MEMORY"):
        site.write(f"""CREATE TEMPORARY TABLE x (id INT) ENGINE={engine}; ALTER TABLE x ADD KEY (id); TRUNCATE x;
            BEGIN; INSERT INTO x VALUES (NEXTVAL(s)); INSERT INTO t SELECT id FROM x; COMMIT""")
    site.write("DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (NEXTVAL(s))", 2)
    assert site.everywhere("SELECT GROUP_CONCAT(id ORDER BY id) FROM t") == "1,3,4"


@pytest.mark.parametrize("holder", [1, 2], ids=["writer", "other"])
def test_rows_of_one_member_reach_all(site, holder):
    with site.members.unguarded():
        site.write(
            """CREATE TABLE t (a INT, id INT AUTO_INCREMENT, f FLOAT, hidden TEXT INVISIBLE, twice INT AS (2 * a),
              PRIMARY KEY (a, id), FULLTEXT (hidden)) ENGINE=MyISAM ROW_FORMAT=FIXED;
            INSERT INTO t (a, f, hidden) SELECT seq, 52.520008, SPACE(3000) FROM seq_1_to_4000;
            CREATE TABLE `ü``` ENGINE=Aria SELECT 1 AS id; CREATE VIEW v AS SELECT * FROM t""",
            holder,
        )
    look = "SELECT COUNT(*), SUM(f), SUM(LENGTH(hidden)), SUM(twice) FROM t; SELECT COUNT(*) FROM v, `ü```; SHOW TABLES"
    before = site.write(look, holder)
    site.everywhere("SELECT 1")
    run_site(site)
    assert site.everywhere(look) == before
    assert not conversions(planned(site))


def test_clients_notice_nothing_of_a_conversion(site):
    ended = threading.Event()

    def client(statement):
        done = 0
        with pymysql.connect(unix_socket=layout.SOCKET, user="root", database="shop", autocommit=True) as connection:
            while not ended.wait(0.002):
                connection.cursor().execute(statement)
                done += 1
        return done

    with site.members.unguarded(), ThreadPoolExecutor() as beside:
        site.write("CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY) ENGINE=MyISAM")
        clients = [beside.submit(client, one) for one in ["INSERT INTO t VALUES ()", "SELECT SUM(id) FROM t"] * 2]
        try:
            wait_for("rows", lambda: int(site.write("SELECT COUNT(*) FROM t")) > 200, 60)
            run_site(site)
        finally:
            ended.set()
        written = sum([one.result() for one in clients][::2])
    assert site.everywhere(f"{ENGINE}; SELECT COUNT(*) FROM t") == f"InnoDB\n{written}"


def test_members_with_different_rows_stop_the_run_until_the_remedy_is_followed(site):
    with site.members.unguarded():
        site.write("CREATE TABLE t (f FLOAT) ENGINE=MyISAM; CREATE TABLE cache (id INT) ENGINE=MEMORY")
        for member in (1, 2):
            site.write(f"INSERT INTO t VALUES (123456{member}); INSERT INTO cache VALUES ({member})", member)
    [problem] = problems(planned(site))
    assert (problem.item, problem.message.partition(": ")[2]) == ("shop.t", "1 on db1 and 1 on db2.")
    site.sql(problem.remedy.rpartition(": ")[2], 2)
    run_site(site)
    assert site.everywhere("SELECT CAST(f AS DOUBLE), id FROM t, cache") == "1234561\t1"


def test_row_that_the_writer_gets_meanwhile_is_not_overwritten(site):
    with site.members.unguarded():
        site.write("CREATE TABLE t (id INT) ENGINE=MyISAM; INSERT INTO t VALUES (2)", 2)
        engines.unreplicated(server(site, 2))[0].copy()
        site.write("INSERT INTO t VALUES (1)")
    with pytest.raises(galera.RefusedError, match="has got rows on the writer"):
        galera.module("galera_convert", step="adopt", tables=[{"database": "shop", "table": "t"}])
    assert [site.write("SELECT * FROM t", one) for one in (1, 2)] == ["1", "2"]


def test_what_cannot_be_converted_is_named(site):
    site.write("""CREATE TABLE a (id INT) ENGINE=MyISAM; CREATE TABLE m (id INT) ENGINE=MERGE UNION=(a);
        CREATE TRIGGER g BEFORE INSERT ON a FOR EACH ROW SET @a = 1""")
    assert [one.remedy.split(".")[0] for one in problems(planned(site))] == [
        "It has triggers",
        "It merges other tables, which InnoDB cannot",
    ]


def through_wordpress(query):
    script = """define('ABSPATH', '/');
        function add_filter($name, $filter) { echo $filter(json_decode($_SERVER['argv'][1])); }
        require 'roles/application/kinds/wordpress/engines.php';"""
    return subprocess.check_output(["php", "-r", script, json.dumps(query)], text=True)


@pytest.mark.parametrize(
    "asked",
    [
        *(f"CREATE TABLE t (id INT NOT NULL) ENGINE={one}" for one in [*LOCAL, "ARCHIVE", "heap", "'MyISAM'"]),
        "/* it's */ create table if not exists t (id int) engine = myisam row_format=fixed",
        "CREATE TABLE t (id INT) /*!40000 ENGINE MyISAM */",
        "CREATE TABLE t ENGINE=MyISAM AS SELECT 1 AS id LIMIT 0",
    ],
)
def test_plugin_of_wordpress_can_write_at_once(site, asked):
    site.write(
        f"{through_wordpress(asked)}; {through_wordpress('ALTER TABLE t ENGINE=Aria')}; INSERT INTO t VALUES (1)"
    )
    assert site.everywhere("SELECT * FROM t") == "1"


@pytest.mark.parametrize(
    "query",
    [
        "INSERT INTO t VALUES ('CREATE TABLE t (id INT) ENGINE=MyISAM')",
        "CREATE TEMPORARY TABLE t (id INT) ENGINE=MEMORY",
        "CREATE TABLE t (`engine=csv` TEXT DEFAULT 'it\\'s ENGINE=CSV', engine TEXT CHECK ((engine = 'csv')))",
        "CREATE TABLE t SELECT * FROM cars WHERE engine = 'aria'",
    ],
)
def test_wordpress_changes_nothing_else(query):
    assert through_wordpress(query) == query
