# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Dumps as programs write them and people keep them. The samples are our own, in the form of each program.

What MariaDB makes of them is in tests/database.
"""

from __future__ import annotations

import bz2
import codecs
import gzip
import io
import lzma
import re
import subprocess
import tarfile
import tempfile
import tracemalloc
import zipfile
from pathlib import Path
from unittest.mock import patch

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import dump
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.dump import packing, splitting
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError
from hypothesis import given
from hypothesis import strategies as st

TABLE = b"CREATE TABLE `t` (`a` text);\n"
PLAIN = r"""/*M!999999\- enable the sandbox mode */
-- MariaDB dump 10.19  Distrib 10.11.11-MariaDB, for debian-linux-gnu (x86_64)
-- Host: localhost    Database: old-blog
/*!40101 SET NAMES utf8mb4 */;
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;
/*!40000 DROP DATABASE IF EXISTS `old-blog`*/;
CREATE DATABASE /*!32312 IF NOT EXISTS*/ `old-blog` /*!40100 DEFAULT CHARACTER SET utf8mb4 */;
USE `old-blog`;
DROP TABLE IF EXISTS `posts`;
CREATE TABLE `posts` (
  `id` int(11) NOT NULL COMMENT 'it''s not ENGINE=MyISAM; DEFINER=a@b',
  `type` text DEFAULT 'café'
) ENGINE=Aria DEFAULT CHARSET=utf8mb4 PAGE_CHECKSUM=1 ROW_FORMAT=PAGE TRANSACTIONAL=1;
SET @OLD_AUTOCOMMIT=@@AUTOCOMMIT, @@AUTOCOMMIT=0;
LOCK TABLES `posts` WRITE;
/*!40000 ALTER TABLE `posts` DISABLE KEYS */;
INSERT INTO `posts` VALUES
(-1,'USE x; Grüße 😀'),
(2,'a\'; ENGINE=MyISAM \\');
/*!40000 ALTER TABLE `posts` ENABLE KEYS */;
UNLOCK TABLES;
COMMIT;
/*!50001 CREATE TABLE `recent` (
  `id` tinyint NOT NULL
) ENGINE=MyISAM */;
ALTER DATABASE `old-blog` CHARACTER SET latin1 COLLATE latin1_swedish_ci ;
/*!50003 SET @saved_sql_mode = @@sql_mode */ ;
/*!50003 SET sql_mode = 'NO_BACKSLASH_ESCAPES,TIME_TRUNCATE_FRACTIONAL' */ ;
/*!50003 SET collation_connection = utf8mb4_0900_as_cs */ ;
DELIMITER ;;
/*!50003 CREATE*/ /*!50017 DEFINER=`root`@`%`*/ /*!50003 TRIGGER b BEFORE INSERT ON posts FOR EACH ROW BEGIN
  -- the editor's wish
  SET NEW.type = 'C:\'; /* and; so */
END */;;
/*!50003 SET sql_mode = @saved_sql_mode */ ;;
CREATE DEFINER=`editors` PROCEDURE `count`()
SELECT COUNT(*) FROM `old-blog`.posts USE INDEX (PRIMARY) ;;
DELIMITER ;
/*!50001 DROP TABLE IF EXISTS `recent`*/;
/*!50001 CREATE ALGORITHM=UNDEFINED */
/*!50013 DEFINER=`root`@`localhost` SQL SECURITY DEFINER */
/*!50001 VIEW `recent` AS select `id` from `posts` */;
/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;

-- Dump completed on 2026-01-01  1:00:00
""".encode()


def read(content: bytes, exact: bool = False) -> tuple[dump.Summary, bytes]:
    with tempfile.NamedTemporaryFile() as file:
        Path(file.name).write_bytes(content)
        summary = dump.survey(file.name, exact)
        return summary, b"".join(dump.script(file.name, summary, "new"))


def loaded(content: bytes) -> bytes:
    """Without the settings."""
    return re.sub(rb"SET character_set_client = [^;]*;", b"", read(content)[1]).replace(b"\r\n", b"\n")


def statements(content: bytes) -> list[str]:
    return [" ".join(one.split()) for one in loaded(content).decode().split(";")[:-1]]


def test_script_has_tables_and_rows_in_their_lines() -> None:
    lines = {number: line for number, line in enumerate(loaded(PLAIN).split(b"\n"), 1) if line}
    same = {number: PLAIN.split(b"\n")[number - 1] for number in (10, 11, 12, 17, 18, 19)}
    assert lines == {**same, 13: b") ENGINE=InnoDB DEFAULT CHARSET=utf8mb4;"}
    summary = read(PLAIN, exact=True)[0]
    assert (summary.tables, summary.converted, summary.rows) == (["posts"], ["posts"], {"posts": 2})
    assert (summary.source, summary.size) == ("old-blog", len(PLAIN))


def test_definitions_are_plain_and_have_their_settings() -> None:
    trigger, procedure, view = read(PLAIN)[0].definitions
    assert [(one.kind, one.name, one.line, one.definer) for one in (trigger, procedure, view)] == [
        ("TRIGGER", "b", 31, ("root", "%")),
        ("PROCEDURE", "count", 36, ("editors", "")),
        ("VIEW", "recent", 40, ("root", "localhost")),
    ]
    assert trigger.settings == {
        "sql_mode": "NO_BACKSLASH_ESCAPES",
        "character_set_client": "utf8mb4",
        "collation_connection": "utf8mb4_uca1400_nopad_as_cs",
    }
    assert procedure.settings["sql_mode"] == "NO_AUTO_VALUE_ON_ZERO"
    assert trigger.statement("new", "") == b"CREATE " + PLAIN[PLAIN.index(b"TRIGGER") : PLAIN.index(b" */;;")]
    assert procedure.statement("new", "`a`@`b`").startswith(b"CREATE DEFINER=`a`@`b` PROCEDURE `count`()\nSELECT")
    assert b" FROM `new`.posts " in procedure.statement("new", "")
    assert view.statement("new", "x").split()[:5] == b"CREATE ALGORITHM=UNDEFINED DEFINER=x SQL SECURITY".split()


@pytest.mark.parametrize(
    "body",
    [
        "SELECT DB.t.a, DB.f(1), 'in shop.t', @shop.t, other.shop.a FROM DB.t /* shop.t */",
        "SELECT shop.id, shop.t, DB.shop.id FROM DB.shop, DB.t JOIN (DB.t u, DB.t v) ON shop.t = 1 WHERE shop.t",
        "UPDATE DB.t shop, DB.t u SET shop.t = NEXTVAL(DB.t), shop.a = (SELECT 1, shop.t FROM DB.t)",
        "INSERT INTO DB.shop SELECT shop.* FROM shop ON DUPLICATE KEY UPDATE shop.t = EXTRACT(DAY FROM shop.day)",
    ],
)
def test_only_the_database_is_renamed(body: str) -> None:
    text = "USE shop; CREATE TABLE shop (id int); CREATE TABLE t (a int); CREATE FUNCTION f() RETURNS int RETURN 1;"
    procedure = f"CREATE PROCEDURE DB.p() {body}"
    one = read(f"{text}{procedure};".replace("DB", "shop").encode())[0].definitions[-1]
    assert one.statement("new", "").decode() == procedure.replace("DB", "`new`")
    assert one.statement("shop", "").decode() == procedure.replace("DB", "shop")


@pytest.mark.parametrize(
    "before",
    [
        "-- Base de données : `old`\n",
        "# Database: `old`\n",
        "/*\n Source Schema : old\n*/",
        "create schema old; use old;",
        "",
    ],
)
def test_the_database_is_known_by_any_sign(before: str) -> None:
    assert read(before.encode() + TABLE + b"CREATE VIEW v AS SELECT a FROM old.t;")[0].source == "old"


def test_statements_end_where_the_client_and_the_server_end_them() -> None:
    text = b"""USE old
        DELIMITER $$
        CREATE TABLE t (a int); INSERT INTO t VALUES (1); SET innodb_strict_mode = 1$$
        DROP PROCEDURE IF EXISTS p; CREATE PROCEDURE p() BEGIN DO 1; END$$"""
    assert statements(text) == ["CREATE TABLE t (a int)", "INSERT INTO t VALUES (1)"]
    assert [one.statement("new", "") for one in read(text)[0].definitions] == [b"CREATE PROCEDURE p() BEGIN DO 1; END"]


def test_keys_go_before_the_rows() -> None:
    assert statements(
        b"""START TRANSACTION; CREATE TABLE t (id int, up int); TRUNCATE TABLE t; INSERT INTO t VALUES (0, 0);
        ALTER TABLE t ADD PRIMARY KEY (id), ADD CONSTRAINT c FOREIGN KEY (up) REFERENCES t (id);
        ALTER TABLE t MODIFY id int AUTO_INCREMENT, AUTO_INCREMENT=7; CREATE UNIQUE INDEX u ON t (up, id); COMMIT;"""
    ) == [
        "CREATE TABLE t (id int, up int)",
        "ALTER TABLE t ADD PRIMARY KEY (id),ADD KEY c (up)",
        "ALTER TABLE t MODIFY id int AUTO_INCREMENT, AUTO_INCREMENT=7",
        "ALTER TABLE t ADD UNIQUE INDEX u (up, id)",
        "INSERT INTO t VALUES (0, 0)",
        "ALTER TABLE t ADD CONSTRAINT c FOREIGN KEY (up) REFERENCES t (id)",
    ]


def test_a_key_stays_after_what_makes_it_possible() -> None:
    text = [
        "CREATE TABLE t (a int)",
        "INSERT INTO t VALUES (1),(1)",
        "DELETE FROM t LIMIT 1",
        "ALTER TABLE t ADD KEY (a)",
    ]
    assert statements(";".join([*text, ""]).encode()) == text


@pytest.mark.parametrize(
    "setting",
    [
        "SET SESSION innodb_strict_mode=OFF;",
        "/*!50500 SET @a=@@innodb_strict_mode, @@session.`INNODB_STRICT_MODE` := 0, wsrep_on=0, sql_log_bin=0 */;",
        "SET STATEMENT innodb_strict_mode=0 FOR ",
        "set global innodb_strict_mode=0, time_zone='+01:00'; set default_storage_engine=MyISAM; set autocommit=0;",
    ],
)
def test_no_setting_reaches_one_member_alone(setting: str) -> None:
    summary, script = read(setting.encode() + TABLE)
    assert script == read(TABLE)[1]
    assert summary.notes[0].startswith("settings that were left out: innodb_strict_mode")


def test_small_statements_share_a_transaction() -> None:
    rows = b"INSERT DELAYED IGNORE INTO `old`.`t` VALUES ('old.t');\n-- the next\nreplace old.t values ('b');\n"
    assert loaded(TABLE + rows) == TABLE + (
        b"START TRANSACTION;INSERT IGNORE INTO `t` VALUES ('old.t');\n"
        b"-- the next\nreplace INTO t values ('b');COMMIT;\n"
    )


SQL = [b"\n", b"\r\n", b"'", b'"', b"`", b"\\", b";", b"/*", b"*/", b"-- ", b"#", b"),(", b") ON DUPLICATE KEY UPDATE "]
VALUES = st.lists(st.sampled_from([*SQL, b"DELIMITER $$"]) | st.binary(max_size=4)).map(b"".join)


@given(st.lists(VALUES, min_size=1), st.booleans(), st.integers(8, 99), st.sampled_from([b"%s", b"f(%s /* ),( */)"]))
def test_rows_stay_byte_for_byte_wherever_they_are_cut(values, doubled: bool, size: int, form: bytes) -> None:
    escaped = (one.replace(b"\\", b"\\\\").replace(b"'", b"''" if doubled else b"\\'") for one in values)
    rows = b",".join(b"(-1,%s)" % (form % b"'%s'" % one) for one in escaped)
    head, tail = b"INSERT INTO t VALUES", b" ON DUPLICATE KEY UPDATE a = 1, b = (2)"
    with patch.object(packing, "BLOCK", size), patch.multiple(splitting, TRANSACTION=size, _LONG=size, _LINE=16):
        script = read(b"CREATE TABLE t (a int, b blob);\n%s%s%s;" % (head, rows, tail))[1]
    assert script.partition(b";\n")[2].replace(tail + b";" + head, b",") == head + rows + tail + b";\n"


@pytest.mark.parametrize("between", [b",", b";INSERT INTO t VALUES "])
def test_one_long_line_loads_in_small_parts_and_little_memory(between: bytes, tmp_path: Path) -> None:
    row, path = b"('%s')" % (b"x" * 4000), tmp_path / "dump"
    path.write_bytes(TABLE + b"INSERT INTO t VALUES " + between.join([row] * 8000) + b";")
    tracemalloc.start()
    try:
        summary = dump.survey(str(path))
        assert sum(map(len, dump.script(str(path), summary, "new"))) > path.stat().st_size > 32e6
        assert tracemalloc.get_traced_memory()[1] < 20e6
    finally:
        tracemalloc.stop()
    script = b"".join(dump.script(str(path), summary, "new"))
    assert script.count(row) == 8000
    assert max(map(len, script.split(b"COMMIT;" if b";" in between else b";"))) < 5e6
    assert max(map(len, script.split(b"\n"))) < 9e6


def zipped(*names: str) -> bytes:
    with zipfile.ZipFile(file := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for name in names:
            archive.writestr(name, PLAIN)
    return file.getvalue()


def tarred() -> bytes:
    with tarfile.open(fileobj=(file := io.BytesIO()), mode="w:gz") as archive:
        archive.addfile(tarfile.TarInfo("blog.sql"))
    return file.getvalue()


def powershell(content: bytes, page: str, encoding: str = "utf-16") -> bytes:
    return content.decode(page, "replace").replace("\n", "\r\n").encode(encoding)


def row(text: str, encoding: str = "utf-8") -> bytes:
    return TABLE + f"INSERT INTO t VALUES\n('{text}');\n".encode(encoding)


FORMS = {
    "BOM": codecs.BOM_UTF8 + PLAIN,
    "CRLF": PLAIN.replace(b"\n", b"\r\n"),
    "CR": PLAIN.replace(b"\n", b"\r"),
    "UTF-16": PLAIN.decode().encode("utf-16"),
    "UTF-16 BE without BOM": PLAIN.decode().encode("utf-16-be"),
    "UTF-32": PLAIN.decode().encode("utf-32"),
    **{f"PowerShell in {page}": powershell(PLAIN, page) for page in ("cp437", "cp850", "cp852", "cp866")},
    "PowerShell's Out-File": powershell(PLAIN, "cp850", "utf-8-sig"),
    "gz": gzip.compress(PLAIN),
    "gz twice": gzip.compress(gzip.compress(PLAIN)),
    "gz in parts": gzip.compress(PLAIN[:99]) + gzip.compress(PLAIN[99:]),
    "gz of UTF-16": gzip.compress(PLAIN.decode().encode("utf-16")),
    "bz2": bz2.compress(PLAIN),
    "xz": lzma.compress(codecs.BOM_UTF8 + PLAIN),
    "zip": zipped("backup/Blog.SQL", "__MACOSX/._blog.sql", "README"),
    "a prompt": b"Enter password: " + PLAIN,
}


@pytest.mark.parametrize("form", FORMS)
def test_the_form_of_the_file_changes_nothing(form: str) -> None:
    assert loaded(FORMS[form]) == loaded(PLAIN)


def test_zstd(monkeypatch: pytest.MonkeyPatch) -> None:
    packed = subprocess.run(["zstd"], input=PLAIN, capture_output=True, check=True).stdout
    assert loaded(packed) == loaded(PLAIN)
    with pytest.raises(GaleraError, match="cannot be read: zstd"):
        read(packed[:-2])
    monkeypatch.setenv("PATH", "")
    with pytest.raises(GaleraError, match="zstd, which this host lacks"):
        read(packed)


@pytest.mark.parametrize("text", ["сад", "ěž", "┌─┐", "cafÃ©", "Ã©Ã©", "café ├⌐", "日本語"])
def test_text_that_only_looks_garbled_stays(text: str) -> None:
    assert loaded(row(text)) == row(text)


@pytest.mark.parametrize(
    "line",
    [
        b"mysqldump: [Warning] Using a password on the command line interface can be insecure.",
        b"/usr/bin/mysqldump: Deprecated program name. It will be removed in a future release",
        b"mysqldump: Error: 'Access denied; you need the PROCESS privilege(s)' when trying to dump tablespaces",
        b"Warning: A partial dump from a server that has GTIDs will by default include the GTIDs. If you don't want",
        b"SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ 'aa:1-5,\nbb:1-3';",
        b"CHANGE REPLICATION SOURCE TO SOURCE_LOG_FILE='binlog.000002', SOURCE_LOG_POS=157;",
        b"GRANT ALL ON blog.* TO blog; FLUSH PRIVILEGES;",
        b"/* Bob's tables\nUSE nothing; */\n-----\n# don't",
    ],
)
def test_what_is_harmless_is_left_out(line: bytes) -> None:
    assert statements(line + b"\n" + TABLE) == statements(TABLE)


SAVES, RESTORES = (
    b"/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;\n",
    b"/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;",
)
ENDINGS = {
    "UpdraftPlus": (SAVES + b"/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='' */;", RESTORES),
    "WP Migrate": (b"# WordPress MySQL database migration", b"# Add constraints back in and apply any alter data"),
    "Adminer": (b"-- Adminer 4.8.1 MySQL 5.5.62 dump", b"-- 2026-01-01 01:00:00"),
    "phpMyAdmin": (b"START TRANSACTION;", b"COMMIT;"),
    "HeidiSQL": (b"/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE */;", b"/*!40101 SET SQL_MODE=IFNULL(@OLD_SQL_MODE, '') */;"),
    "Navicat": (b"/*\n Navicat Premium Dump SQL\n Date: 31/01/2026 01:00:00\n*/", b"SET FOREIGN_KEY_CHECKS = 1;"),
    "Duplicator": (b"/* DUPLICATOR-LITE (PHP) MYSQL SCRIPT CREATED ON : 2026 */", b"/* DUPLICATOR_MYSQLDUMP_EOF */"),
    "mysqlpump": (b"-- Dump created by MySQL pump utility", b"-- Dump end time: Thu Jan  1"),
    "locks": (b"LOCK TABLES t WRITE;", b"UNLOCK TABLES;"),
}


@pytest.mark.parametrize(("first", "last"), ENDINGS.values(), ids=ENDINGS)
def test_a_dump_needs_its_ending(first: bytes, last: bytes) -> None:
    assert read(first + b"\n" + row("a") + last)[0].tables == ["t"]
    with pytest.raises(GaleraError, match="ends in the middle: the ending that belongs to line 1"):
        read(first + b"\n" + row("a"))


def test_an_old_phpmyadmin_has_no_ending() -> None:
    assert read(b"-- phpMyAdmin SQL Dump\n-- version 3.2.4\n" + SAVES + TABLE)[0].tables == ["t"]


def test_no_cut_of_a_dump_goes_unnoticed() -> None:
    for end in range(0, PLAIN.index(b"\n-- Dump completed"), 11):
        with pytest.raises(GaleraError):
            read(PLAIN[:end])


def test_only_a_backup_may_be_of_an_empty_database() -> None:
    empty = b"-- MariaDB dump 10.19\n-- Host: a    Database: shop\n-- Dump completed\n"
    assert read(empty, exact=True)[0].tables == []
    for content, exact in ((empty, False), (b"", True)):
        with pytest.raises(GaleraError, match="creates no table"):
            read(content, exact)


MIXED = b"CREATE TABLE t (a text, b blob);\nINSERT INTO t (b, a) VALUES ('\xff', 'a'),\n(_binary '\xfe', 'caf\xe9');"
LARGE = TABLE + b"INSERT INTO t VALUES (0x%s);\n" % (b"00" * 2**22)
REFUSED = {
    "rows only": (b"INSERT INTO t VALUES (1);", "creates no table"),
    "a page": (b"<html><p>You don't have access</html>", "creates no table"),
    "bytes": (bytes(range(256)) * 9, "creates no table"),
    "PostgreSQL": (b"--\n-- PostgreSQL database dump\n--\n" + TABLE, "of PostgreSQL"),
    "two databases": (b"USE a;\n" + TABLE + b"USE `b`;\n" + TABLE, "the databases a, b"),
    "two by their qualifiers": (b"CREATE TABLE a.t (a int); CREATE TABLE b.t (a int);", "the databases a, b"),
    "an error of mysqldump": (TABLE + b"mysqldump: Got error: 1045: Access denied\n", "Line 2 is an error"),
    "an error of PHP": (TABLE + b"<br />\n<b>Fatal error</b>: &quot;memory&quot;", "Line 2 is an error"),
    "an error of phpMyAdmin": (TABLE + b"-- Error reading data for table a.t: #1064\n", "left something out"),
    "a whole dump after a cut one": (PLAIN.partition(b"LOCK")[0] + PLAIN, "in line 16 another begins"),
    "cut after a row": (TABLE + b"INSERT INTO t VALUES\n(1),\n(2)", "begins in line 2"),
    "cut in a string": (TABLE + b"INSERT INTO t VALUES ('a;\n", "begins in line 2"),
    "cut in a comment": (TABLE + b"\n/* a\nb", "begins in line 3"),
    **{f"cut {form}": (FORMS[form][:-31], "cannot be read") for form in ("gz", "bz2", "xz", "zip", "UTF-16")},
    "two in a zip": (zipped("a.sql", "b.sql"), "has 2 files"),
    "none in a zip": (zipped("a.txt"), "has 0 files"),
    "tar": (tarred(), "a tar archive"),
    "7z": (b"7z\xbc\xaf\x27\x1c", "a 7z archive"),
    "ANSI": (row("café", "cp1252"), "Line 3 has a character that is not UTF-8"),
    "ANSI beside bytes": (MIXED, "Line 3 has a character that is not UTF-8"),
    "ANSI in a table": (b"CREATE TABLE t (\na enum('\xe9'));", "Line 2 has a character that is not UTF-8"),
    "latin1, saved as Unicode": (codecs.BOM_UTF8 + b"SET NAMES latin1;" + row("é"), "names the character set latin1"),
    "bytes through PowerShell": (powershell(MIXED, "cp437"), "has binary data of t"),
    "a code page that loses bytes": (powershell(row("café"), "cp1252"), "garbled from line 2"),
    "a unique expression": (b"CREATE TABLE t (a text, UNIQUE KEY k ((lower(a))));", "a functional index"),
    "rows elsewhere": (b"CREATE TABLE t (a int) ENGINE=MRG_MyISAM UNION=(u);", "the engine MRG_MYISAM"),
    "a late change": (LARGE + b"ALTER TABLE t MODIFY a longtext;", "Line 3 alters t when it has its rows"),
    "no delimiter": (TABLE + b"CREATE PROCEDURE p() BEGIN DO 1;\nEND;", "Line 3 is part of a routine"),
    "no semicolon": (TABLE + b"LOCK TABLES t WRITE\nINSERT INTO t VALUES (1);", "line 2 lacks its semicolon"),
    "from a web page": ("CREATE\u00a0TABLE t (a int);".encode(), "no-break spaces"),
    "a file beside it": (TABLE + b"LOAD DATA LOCAL INFILE 'a' INTO TABLE t;", "Line 2 begins with LOAD"),
    "a hidden statement": (TABLE + b"EXECUTE IMMEDIATE 'SET innodb_strict_mode = 1';", "begins with EXECUTE"),
}


@pytest.mark.parametrize("case", REFUSED)
def test_what_cannot_be_loaded_whole_is_refused(case: str) -> None:
    content, words = REFUSED[case]
    with pytest.raises(GaleraError, match=words):
        read(content)


def test_a_row_beyond_the_largest_packet_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(splitting, "_LONGEST", 2**22)
    with pytest.raises(GaleraError, match=r"line 2 is longer .* max_allowed_packet"):
        read(LARGE)


def test_a_dump_that_changes_between_the_passes_is_refused(tmp_path: Path) -> None:
    (path := tmp_path / "dump").write_bytes(row("a"))
    summary = dump.survey(str(path))
    for content in (TABLE, row("a") * 2):
        path.write_bytes(content)
        with pytest.raises(GaleraError, match="has changed"):
            list(dump.script(str(path), summary, "new"))


@pytest.mark.parametrize(
    ("before", "repeated", "after"),
    [
        (b"INSERT INTO t VALUES ", b"(1,'a\\'b',f(-1),NULL),", b"(2);"),
        (b"INSERT INTO t VALUES ('", b"\\\\\\'", b"\nSTART TRANSACTION\n');"),
        (b"INSERT", b" ", b"t SELECT 1;"),
        (b"CREATE", b" ", b"VIEW v AS SELECT 1;"),
        (b"CREATE TABLE u (a int) ENGINE", b" ", b"x;"),
        (b"CREATE TABLE u (a", b"/* a comment of some length */", b"int);"),
        (b"-- ", b"a:", b"\n"),
        (b"", b" ", b"\n"),
    ],
)
def test_no_pattern_goes_back_and_forth(before: bytes, repeated: bytes, after: bytes) -> None:
    """It would take hours."""
    assert "t" in read(TABLE + before + repeated * (2**17 // len(repeated)) + after)[0].tables
