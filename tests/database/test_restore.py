# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the cluster has accepted comes back, and what a backup lacks is said."""

from __future__ import annotations

import gzip
import subprocess
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import database, jobs, scratch
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import BackupError, Settings
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import export
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.schema import Schema
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError, Server
from lab.galera import RefusedError

WIDE = ", ".join(f"c{n} VARCHAR(63)" for n in range(45))
SHOP = f"""
CREATE TABLE large (id INT PRIMARY KEY, picture LONGBLOB, body LONGTEXT);
INSERT INTO large VALUES (1, REPEAT(x'00ff27', 12000000), REPEAT('😀''', 1000000));
CREATE TABLE wide (id INT PRIMARY KEY, {WIDE});
INSERT INTO wide (id, c44) VALUES (1, 'café');
CREATE SEQUENCE numbers START WITH 100 INCREMENT BY 0;
CREATE TABLE `or``ders` (id INT PRIMARY KEY DEFAULT NEXTVAL(numbers), note TEXT, twice INT AS (2 * LENGTH(note)),
  hidden INT INVISIBLE, state ENUM('a', 'b'), day DATE, CHECK (id > 0));
INSERT INTO `or``ders` (note, hidden) VALUES ('a);\\nb),\\n', 7);
CREATE TABLE items (id INT AUTO_INCREMENT PRIMARY KEY, parent INT REFERENCES `or``ders` (id),
  word TEXT, FULLTEXT (word));
CREATE TABLE prices (id INT PRIMARY KEY, price INT) WITH SYSTEM VERSIONING;
INSERT INTO prices VALUES (1, 10); UPDATE prices SET price = 11;
SET sql_mode = 'ALLOW_INVALID_DATES,NO_AUTO_VALUE_ON_ZERO', check_constraint_checks = 0, foreign_key_checks = 0;
INSERT INTO `or``ders` (id, state, day) VALUES (-1, 'none of them', '2026-02-31'), (1, 'b', '0000-00-00');
INSERT INTO items VALUES (0, 4711, 'orphan');
SET sql_mode = DEFAULT;
CREATE TABLE crm.log (id INT PRIMARY KEY);
CREATE FUNCTION seven() RETURNS INT DETERMINISTIC RETURN 7;
CREATE VIEW z AS SELECT note, seven() AS seven FROM `or``ders`;
CREATE VIEW a AS SELECT * FROM z;
CREATE EVENT tidy ON SCHEDULE EVERY 1 DAY DO DELETE FROM items;
DELIMITER //
CREATE PROCEDURE fill() BEGIN
-- It's a comment; and stays.
INSERT INTO `items` VALUES (5, NULL, 'shop.x');
END//
CREATE TRIGGER later AFTER INSERT ON `or``ders` FOR EACH ROW INSERT INTO crm.log VALUES (NEW.id)//
CREATE TRIGGER sooner AFTER INSERT ON `or``ders` FOR EACH ROW PRECEDES later SET @seen = 'é'//
SET sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES'//
CREATE FUNCTION "path"() RETURNS TEXT DETERMINISTIC RETURN 'C:\\'//
"""


def test_all_comes_back_with_its_definers(site):
    site.write(SHOP)
    before = site.content()
    assert "WARNING" not in site.back_up()
    assert site.prove().endswith("can be restored: 8 rows, 0 files, 0 releases.")
    site.write("CREATE TABLE later (id INT PRIMARY KEY); DELETE FROM large; CREATE PROCEDURE newer() DO 1")
    assert "WARNING" not in site.restore()
    assert [site.content(member=one) for one in (1, 2)] == [before] * 2
    for member in (1, 2):
        site.write("INSERT INTO `or``ders` (note) VALUES ('new'); ALTER VIEW a AS SELECT seven FROM z", member)
    assert site.everywhere("SELECT COUNT(*) FROM crm.log WHERE id > 100") == "2"
    with pytest.raises(RefusedError, match=r"foreign key constraint fails.*`shop`\.`items`"):
        site.write("INSERT INTO items (parent) VALUES (4712)")


def test_large_table_comes_back_in_small_transactions(site, request):
    site.write("CREATE TABLE t (id INT PRIMARY KEY, a TEXT); INSERT INTO t SELECT seq, SPACE(2000) FROM seq_1_to_10000")
    site.back_up()
    site.sql("DROP DATABASE shop")
    request.getfixturevalue("small_transactions")
    site.restore()
    assert site.everywhere("SELECT COUNT(*) FROM t") == "10000"


def test_proof_fails_where_the_restore_does_and_nothing_is_replaced(site, request):
    site.write("CREATE TABLE t (id INT PRIMARY KEY, a LONGTEXT); INSERT INTO t VALUES (1, SPACE(13000000))")
    site.back_up()
    site.write("UPDATE t SET a = 'newer'")
    request.getfixturevalue("small_transactions")
    with pytest.raises(RefusedError, match=r"cannot be restored: the dump of shop fails.*writeset size"):
        site.prove()
    with pytest.raises(RefusedError, match=r"(?s)writeset size.*shop was not changed"):
        site.restore()
    assert site.everywhere("SELECT a FROM t") == "newer"


def test_views_across_databases_come_back_on_bare_hosts(site):
    site.write("""CREATE TABLE t (id INT PRIMARY KEY); CREATE TABLE crm.t (id INT PRIMARY KEY);
        INSERT INTO t VALUES (1); INSERT INTO crm.t VALUES (2);
        CREATE VIEW crm.v AS SELECT id FROM shop.t; CREATE VIEW v AS SELECT SUM(a.id + b.id) FROM crm.v a, crm.t b;
        CREATE VIEW above AS SELECT * FROM v""")
    site.back_up()
    assert "Not proved: the view shop.v" in site.prove()
    site.settings["databases"] = ["shop", "crm"]
    site.back_up()
    assert site.prove().endswith("can be restored: 2 rows, 0 files, 0 releases.")
    site.members.empty()
    assert "views that wait for another database: above, v" in site.restore()
    assert "NOT RESTORED: the view shop.v" in site.restore(first="views")
    site.restore("crm")
    site.restore(first="views")
    assert site.write("SELECT * FROM above", 2) == "3"


def test_definer_of_a_former_web_server_becomes_that_of_a_present_one(site):
    site.sql("""USE shop; CREATE USER shop@'192.0.2.99'; GRANT ALL ON shop.* TO shop@'192.0.2.99';
        CREATE TABLE t (id INT PRIMARY KEY); CREATE DEFINER = root@localhost VIEW of_root AS SELECT id FROM t;
        CREATE DEFINER = shop@'192.0.2.99' TRIGGER twice BEFORE INSERT ON t FOR EACH ROW SET NEW.id = 2 * NEW.id""")
    site.back_up()
    site.sql("DROP USER shop@'192.0.2.99'")
    site.restore()
    assert site.write("INSERT INTO t VALUES (2); SELECT * FROM of_root") == "4"
    assert (
        site.everywhere("SELECT definer FROM information_schema.views WHERE table_name = 'of_root'") == "root@localhost"
    )
    # A copy has its own tables.
    site.restore(into="crm")
    assert site.write("INSERT INTO crm.t VALUES (3); SELECT * FROM crm.of_root") == "6"


def test_what_a_backup_lacks_is_a_finding_until_it_is_mended(site):
    site.write("CREATE TABLE `a,b` (id INT PRIMARY KEY) ENGINE=MyISAM")
    site.write("CREATE TABLE gone (id INT); CREATE VIEW broken AS SELECT id FROM gone; DROP TABLE gone")
    for said in (site.back_up(), site.prove(), str(site.backups("look")["problems"])):
        assert "may lack rows of shop.a,b" in said
        assert "Run site" in said
        assert "lacks the view shop.broken" in said
    assert Path(site.settings["figures"]).read_text().count("ha_web_backup_gap{") == 2
    site.write("DROP VIEW broken; DROP TABLE `a,b`; CREATE TABLE t (id INT PRIMARY KEY)")
    assert "WARNING" not in site.back_up()
    assert not site.backups("look")["problems"]


PLACES = """CREATE TABLE places (id INT PRIMARY KEY, latitude FLOAT, amount FLOAT);
INSERT INTO places VALUES (1, 52.520008, 12345.67), (2, 139.691706, 1234567)"""


def test_floats_come_back_from_the_dump_before_an_import_by_the_plain_client(site):
    site.write(f"{PLACES}; CREATE TRIGGER g BEFORE INSERT ON places FOR EACH ROW SET NEW.amount = 0")
    saved = site.load("CREATE TABLE other (id INT PRIMARY KEY);", "save").rpartition(" ")[2]
    site.write(PLACES)
    site.sql(f"USE crm; {gzip.decompress(Path(saved).read_bytes()).decode()}")
    assert len(set(site.everywhere("CHECKSUM TABLE shop.places, crm.places").split()[1::2])) == 1


@pytest.mark.parametrize(
    ("written", "spoilt"), [(b"1234567e0", b"1234570e0"), (b"(2,", b"(3,"), (b",1234567e0", b",NULL")]
)
def test_proof_fails_where_a_value_comes_back_as_another(site, monkeypatch, written, spoilt):
    site.write(PLACES)
    dump = export.dump
    back_up(site, monkeypatch, lambda *given: (one.replace(written, spoilt) for one in dump(*given)))
    with pytest.raises(RefusedError, match=r"shop\.places has another checksum"):
        site.prove()
    assert "WARNING, rows were altered: shop.places" in site.restore()


def test_backup_without_checksums_is_proved_and_restored(site, monkeypatch):
    """As release 0.6.0 made them."""
    site.write(SHOP)
    before = site.content()
    options = ["--single-transaction", "--routines", "--events", "--dump-history", "--hex-blob", "--no-tablespaces"]

    def dump(schema, _without):
        yield subprocess.check_output(
            [*schema.server.command("mariadb-dump"), *options, "--max-allowed-packet=1G", "shop"]
        )

    back_up(site, monkeypatch, dump)
    assert "can be restored: 8 rows" in site.prove()
    assert "WARNING" not in site.restore()
    assert site.content() == before


def back_up(site, monkeypatch, dump):
    monkeypatch.setattr(export, "dump", dump)
    jobs.back_up(Settings(**site.settings), print, "")


def test_checksums_are_of_the_moment_of_the_rows(site):
    site.write("CREATE TABLE a (n INT); CREATE TABLE b (n INT); INSERT INTO a VALUES (0); INSERT INTO b VALUES (0)")
    pieces = []
    for piece in export.dump(Schema(Server.local(), "shop")):
        pieces.append(piece)
        site.write("UPDATE a SET n = n + 1; INSERT INTO b VALUES (1)")
    assert "WARNING" not in site.load(b"".join(pieces), "drop")
    assert site.everywhere("SELECT * FROM a, b") == "0\t0"


@pytest.mark.parametrize("what", ["QUERY", "CONNECTION"])
def test_dump_that_is_broken_off_fails(site, what):
    site.write("CREATE TABLE t (id INT PRIMARY KEY, a TEXT); INSERT INTO t SELECT seq, SPACE(4000) FROM seq_1_to_5000")
    pieces = export.dump(Schema(Server.local(), "shop"))
    next(one for one in pieces if one.startswith(b"INSERT"))
    reading = site.sql("SELECT id FROM information_schema.processlist WHERE info LIKE 'SELECT SQL_NO_CACHE%'")
    site.sql(f"KILL {what} {reading}")
    with pytest.raises(GaleraError):
        list(pieces)


def test_slow_repository_holds_no_lock_in_the_database(site):
    site.write("CREATE TABLE t (id INT PRIMARY KEY, a TEXT); INSERT INTO t SELECT seq, SPACE(4000) FROM seq_1_to_5000")
    with opened(Settings(**site.settings)) as restic, database.dump(restic, "shop") as dump:
        dump.read(100000)
        assert not site.sql("SELECT trx_id FROM information_schema.innodb_trx")
        subprocess.run([*site.members.client(), "--execute=ALTER TABLE shop.t ADD b INT"], check=True)
        assert dump.read().rstrip().endswith(b"-- Dump completed")


def test_dump_leaves_room_on_the_disk(site):
    site.write("CREATE TABLE t (id INT PRIMARY KEY, a TEXT); INSERT INTO t SELECT seq, SPACE(4000) FROM seq_1_to_2000")
    settings = Settings(**site.settings)
    settings.path("tmp").mkdir()
    subprocess.run(
        ["mount", "-t", "tmpfs", f"-osize={scratch.SPARE + 4000000}", "none", settings.path("tmp")], check=True
    )
    with pytest.raises(BackupError, match="has no room for the dump of shop"), opened(settings) as restic:
        database.dump(restic, "shop").__enter__()
