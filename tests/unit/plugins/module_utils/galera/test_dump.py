# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Dumps as programs write them and people keep them. The samples are our own, in the form of each program."""

from __future__ import annotations

import bz2
import codecs
import gzip
import io
import lzma
import tarfile
import time
import zipfile
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.dump import Summary, converted, lines
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError
from hypothesis import given
from hypothesis import strategies as st

TABLE = b"CREATE TABLE `t` (`a` text);\n"
# What is in [[ ]] goes, and what is in {{ }} comes.
MYSQLDUMP = b"""[[/*M!999999\\- enable the sandbox mode */ ]]
-- MariaDB dump 10.19  Distrib 10.11.11-MariaDB, for debian-linux-gnu (x86_64)
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;
[[/*!40000 DROP DATABASE IF EXISTS `old-blog`*/;]]
[[CREATE DATABASE /*!32312 IF NOT EXISTS*/ `old-blog` /*!40100 DEFAULT CHARACTER SET utf8mb4 */;]]
[[USE `old-blog`;]]
CREATE TABLE `posts` (
  `id` int(11) NOT NULL COMMENT 'it''s not ENGINE=MyISAM; DEFINER=a@b',
  `type` text DEFAULT 'caf\xc3\xa9'
) ENGINE=[[Aria]]{{InnoDB}} DEFAULT CHARSET=utf8mb4[[ PAGE_CHECKSUM=1 ROW_FORMAT=PAGE TRANSACTIONAL=1]];
LOCK TABLES `posts` WRITE;
INSERT INTO `posts` VALUES
(-1,'USE x;'),
(2,'a\\'; ENGINE=MyISAM \\\\');
UNLOCK TABLES;
/*!50001 CREATE TABLE `recent` (
  `id` tinyint NOT NULL
) ENGINE=[[MyISAM]]{{InnoDB}} */;
[[ALTER DATABASE `old-blog` CHARACTER SET latin1 COLLATE latin1_swedish_ci ;]]
DELIMITER ;;
/*!50003 CREATE*/ /*!50017 [[DEFINER=`root`@`%`]]*/ /*!50003 TRIGGER b BEFORE INSERT ON posts FOR EACH ROW BEGIN
  -- the editor's wish
  IF NEW.type = archive AND transactional = 1 THEN SET NEW.id = 0; END IF;
END */;;
CREATE [[DEFINER=`editors`]] PROCEDURE `count`()
BEGIN
  CREATE TEMPORARY TABLE x (a int) ENGINE=MEMORY;
  SELECT COUNT(*) FROM posts
  USE INDEX (PRIMARY);
END ;;
DELIMITER ;
/*!50001 CREATE ALGORITHM=UNDEFINED */
/*!50013 [[DEFINER=`root`@`localhost`]] SQL SECURITY DEFINER */
/*!50001 VIEW `recent` AS select `id` from `posts` */;
/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;

-- Dump completed on 2026-01-01  1:00:00
"""
MYSQL_8 = b"""[[mysqldump: [Warning] Using a password on the command line interface can be insecure.]]
-- MySQL dump 10.13  Distrib 8.0.36, for Linux (x86_64)
SET @MYSQLDUMP_TEMP_LOG_BIN = @@SESSION.SQL_LOG_BIN;
[[SET @@SESSION.SQL_LOG_BIN= 0;]]
[[SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ 'aa:1-5,]]
[[bb:1-3';]]
[[CHANGE REPLICATION SOURCE TO SOURCE_LOG_FILE='binlog.000002', SOURCE_LOG_POS=157;]]
CREATE TABLE `posts` (
  `a` text COLLATE utf8mb4_[[0900_bin]]{{nopad_bin}} COMMENT 'utf8mb4_0900_bin'
) ENGINE=InnoDB COLLATE=utf8mb4_[[0900]]{{uca1400}}_ai_ci;
INSERT INTO `posts` VALUES (_binary 'utf8mb4_0900_ai_ci');
/*!50003 SET collation_connection  = utf8mb4_[[0900]]{{uca1400}}_as_cs */ ;
[[SET @@SESSION.SQL_LOG_BIN = @MYSQLDUMP_TEMP_LOG_BIN;]]
-- Dump completed
UPDATE posts SET a = 'added by hand';
"""
PHPMYADMIN = b"""-- phpMyAdmin SQL Dump
-- H\xc3\xb4te d'origine : localhost
SET SQL_MODE = "NO_AUTO_VALUE_ON_ZERO";
START TRANSACTION;
[[CREATE DATABASE IF NOT EXISTS `blog` DEFAULT CHARACTER SET utf8;]]
[[USE `blog`;]]
-- --------------------------------------------------------
CREATE TABLE IF NOT EXISTS `posts` (
  `id` int(11) NOT NULL
) ENGINE=[[MyISAM]]{{InnoDB}} DEFAULT CHARSET=latin1[[ ROW_FORMAT=FIXED]];
INSERT INTO `posts` (`id`, `a`) VALUES
(1, 'l''un
USE other;
DELIMITER //
-- MySQL dump of
CREATE TABLE x (a int) ENGINE=MyISAM;'),
(2, 0x00ff);
DELIMITER $$
CREATE ALGORITHM=UNDEFINED [[DEFINER=`a`@`localhost`]] SQL SECURITY DEFINER VIEW `v` AS SELECT 'a$$'$$
DELIMITER ;
ALTER TABLE `posts`
  ADD PRIMARY KEY (`id`);COMMIT;
"""
ADMINER = b"""-- Adminer 4.8.1 MySQL 5.5.62 dump
SET foreign_key_checks = 0;
DROP TABLE IF EXISTS `posts`;
CREATE TABLE `posts` (`id` int) ENGINE=[[MEMORY]]{{InnoDB}};
INSERT INTO `posts` (`id`, `a`) VALUES
(1,\t'#1 -- /* "');
-- 2026-01-01 01:00:00"""
BY_HAND = b"""/* Bob's tables
USE nothing; */
-----
# don't
[[create database blog]]
[[  character set utf8;]]
[[use blog;]] create table blog.posts(id int) [[engine 'myisam']]{{ENGINE=InnoDB}}; insert into posts values (1);
[[ALTER DATABASE CHARACTER SET utf8mb4;]]
"""


def sides(sample: bytes) -> tuple[bytes, bytes]:
    def side(goes: bytes, stays: bytes) -> bytes:
        first, *rest = sample.split(goes[:2])
        text = first + b"".join(part.partition(goes[2:])[2] for part in rest)
        return text.replace(stays[:2], b"").replace(stays[2:], b"")

    return side(b"{{}}", b"[[]]"), side(b"[[]]", b"{{}}")


PLAIN, LOADED = sides(MYSQLDUMP)


def convert(text: bytes, summary: Summary | None = None) -> bytes:
    return b"".join(converted(io.BytesIO(text), summary or Summary()))


def from_file(folder: Path, content: bytes) -> bytes:
    (folder / "dump").write_bytes(content)
    return b"".join(converted(lines(str(folder / "dump")), Summary()))


def zipped(*names: str) -> bytes:
    with zipfile.ZipFile(file := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for name in names:
            archive.writestr(name, PLAIN)
    return file.getvalue()


def tarred() -> bytes:
    with tarfile.open(fileobj=(file := io.BytesIO()), mode="w:gz") as archive:
        archive.addfile(tarfile.TarInfo("blog.sql"))
    return file.getvalue()


SAMPLES = {
    "mariadb-dump": (MYSQLDUMP, Summary(["posts", "recent"], ["posts"], ["old-blog"])),
    "MySQL 8": (MYSQL_8, Summary(["posts"], [], [])),
    "phpMyAdmin": (PHPMYADMIN, Summary(["posts"], ["posts"], ["blog"])),
    "Adminer": (ADMINER, Summary(["posts"], ["posts"], [])),
    "by hand": (BY_HAND, Summary(["posts"], ["posts"], ["blog"])),
    "--compact": (b"CREATE TABLE `a b` (`a` int) [[TYPE=HEAP]]{{ENGINE=InnoDB}};", Summary(["a b"], ["a b"], [])),
    "ANSI": (b'CREATE OR REPLACE TABLE "t" ("engine" int);\n', Summary(["t"], [], [])),
}


@pytest.mark.parametrize(("sample", "expected"), SAMPLES.values(), ids=SAMPLES)
def test_only_what_would_not_replicate_or_load_is_changed(sample: bytes, expected: Summary) -> None:
    given, loaded = sides(sample)
    assert convert(given, summary := Summary()) == loaded
    assert summary == expected
    windows = convert(given.replace(b"\n", b"\r\n"), summary := Summary())
    assert (windows.replace(b"\r\n", b"\n"), summary) == (loaded, expected)
    assert not [line for line in io.BytesIO(windows) if line.startswith(b"DELIMITER ;") and b"\r" in line]


SQL = [b"\n", b"\r\n", b"'", b'"', b"`", b"\\", b";", b"/*", b"*/", b"-- ", b"#", b"USE x;", b") ENGINE=MyISAM;"]


@given(st.lists(st.sampled_from([*SQL, b"DELIMITER $$", b"START TRANSACTION"]) | st.binary(max_size=4)), st.booleans())
def test_rows_stay_byte_for_byte(parts: list[bytes], doubled: bool) -> None:
    value = b"".join(parts).replace(b"\\", b"\\\\").replace(b"'", b"''" if doubled else b"\\'")
    text = TABLE + b"INSERT INTO t VALUES ('%s'),\n('%s');\nUPDATE t SET a = '%s';\n" % (value, value, value)
    assert convert(text + b"USE blog;") == text


PACKED = {
    "BOM": codecs.BOM_UTF8 + PLAIN,
    "UTF-16": PLAIN.decode().encode("utf-16"),
    "UTF-16 BE": codecs.BOM_UTF16_BE + PLAIN.decode().encode("utf-16-be"),
    "gz": gzip.compress(PLAIN),
    "gz twice": gzip.compress(gzip.compress(PLAIN)),
    "gz in parts": gzip.compress(PLAIN[:99]) + gzip.compress(PLAIN[99:]),
    "gz of UTF-16": gzip.compress(PLAIN.decode().encode("utf-16")),
    "bz2": bz2.compress(PLAIN),
    "xz": lzma.compress(codecs.BOM_UTF8 + PLAIN),
    "zip": zipped("backup/Blog.SQL", "__MACOSX/._blog.sql", "README"),
}


@pytest.mark.parametrize("form", PACKED)
def test_the_form_of_the_file_changes_nothing(form: str, tmp_path: Path) -> None:
    assert from_file(tmp_path, PACKED[form]) == LOADED


WITHOUT_COMMENTS = b"".join(line for line in io.BytesIO(PLAIN) if not line.startswith(b"--"))
REFUSED = {
    "empty": (b"", "creates no table"),
    "rows only": (b"INSERT INTO t VALUES (1);", "creates no table"),
    "a page": (b"<html><p>You don't have access</html>", "creates no table"),
    "bytes": (bytes(range(256)) * 9, "creates no table"),
    "PostgreSQL": (b"--\n-- PostgreSQL database dump\n--\n" + TABLE, "of PostgreSQL"),
    "two databases": (b"USE a;\n" + TABLE + b"USE `b`;\n" + TABLE, "the databases a, b"),
    "an error of mysqldump": (TABLE + b"mysqldump: Got error: 1045: Access denied\n", "Line 2 is an error"),
    "cut between tables": (PLAIN.partition(b"LOCK")[0], "ends in the middle"),
    "cut, --skip-comments": (WITHOUT_COMMENTS.partition(b"LOCK")[0], "ends in the middle"),
    "cut, phpMyAdmin": (sides(PHPMYADMIN)[0].partition(b"INSERT")[0], "ends in the middle"),
    "cut after a row": (TABLE + b"INSERT INTO t VALUES\n(1),\n(2)", "begins in line 2"),
    "cut in a string": (TABLE + b"INSERT INTO t VALUES ('a;\n", "begins in line 2"),
    "cut in a comment": (TABLE + b"\n/* a\nb", "begins in line 3"),
    **{f"cut {form}": (PACKED[form][:-31], "cannot be read") for form in ("gz", "bz2", "xz", "zip", "UTF-16")},
    "two in a zip": (zipped("a.sql", "b.sql"), "has 2 files"),
    "none in a zip": (zipped("a.txt"), "has 0 files"),
    "tar": (tarred(), "a tar archive"),
}


@pytest.mark.parametrize("case", REFUSED)
def test_what_cannot_be_loaded_whole_is_refused(case: str, tmp_path: Path) -> None:
    content, words = REFUSED[case]
    with pytest.raises(GaleraError, match=words):
        from_file(tmp_path, content)


def test_no_cut_of_a_dump_goes_unnoticed() -> None:
    for end in range(PLAIN.index(b"\n-- Dump completed")):
        with pytest.raises(GaleraError):
            convert(PLAIN[:end])


@pytest.mark.parametrize(
    ("before", "repeated", "after"),
    [
        (b"INSERT INTO t VALUES ", b"(1,'a\\'b','2026-01-01',NULL),", b"(2);"),
        (b"INSERT INTO t VALUES\n", b"(1,'a row on a line of its own, as since MariaDB 10.7'),\n", b"(2);"),
        (b"INSERT INTO t VALUES ('", b"\\\\\\'", b"\nSTART TRANSACTION\n');"),
        (b"CREATE", b" ", b"VIEW v AS SELECT 1;"),
        (b"CREATE TABLE u (a int) ENGINE", b" ", b"x;"),
        (b"CREATE DATABAS ", b"/* a comment of some length */", b";"),  # codespell:ignore
        (b"", b" ", b"\n"),
    ],
)
@pytest.mark.parametrize("size", [2**19, 2**20 + 99])
def test_long_statements_take_no_long_time(before: bytes, repeated: bytes, after: bytes, size: int) -> None:
    """A pattern that goes back and forth would take hours."""
    text, start = TABLE + before + repeated * (size // len(repeated)) + after, time.process_time()
    assert convert(text + b"USE blog;") == text
    assert time.process_time() - start < 10
