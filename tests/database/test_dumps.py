# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What other servers and programs write loads, and is the same on all members."""

from __future__ import annotations

MYSQL_8 = r"""
/*!50503 SET NAMES utf8 */;
SET SESSION innodb_strict_mode = ON, sql_require_primary_key = 0;
CREATE TABLE `t` (
  `my_row_id` bigint unsigned NOT NULL AUTO_INCREMENT /*!80023 INVISIBLE */,
  `a` varchar(20) COLLATE 'utf8mb4_de_pb_0900_ai_ci' DEFAULT (_utf8mb4'x'),
  `j` json DEFAULT NULL,
  `g` varchar(9) GENERATED ALWAYS AS (json_unquote(json_extract(`j`,_utf8mb4'$.a'))) VIRTUAL NOT NULL,
  `p` geomcollection /*!80003 SRID 4326 */ DEFAULT NULL,
  `b` blob,
  PRIMARY KEY (`my_row_id`),
  UNIQUE KEY `a` (`a`),
  KEY `hidden` (`g`) /*!80000 INVISIBLE */,
  KEY `lower` ((lower(`a`))),
  FULLTEXT KEY `words` (`a`) /*!50100 WITH PARSER `ngram` */,
  CONSTRAINT `off` CHECK ((`a` = _utf8mb4'never')) /*!80016 NOT ENFORCED */,
  CONSTRAINT `on` CHECK (regexp_like(`a`,_utf8mb4'^r'))
) /*!50100 TABLESPACE `innodb_system` */ ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
  COMPRESSION='zlib' /*!80016 ENCRYPTION='N' */;
INSERT INTO `t` (`my_row_id`,`a`,`j`,`b`) VALUES (1,'red','{\"a\": \"😀\"}',_binary 'BYTES'),(2,'red ','{}','BYTES');
CREATE TABLE `parts` (`group` int NOT NULL, `id` int NOT NULL AUTO_INCREMENT, PRIMARY KEY (`group`,`id`)) ENGINE=MyISAM
/*!50100 PARTITION BY RANGE (`group`) (PARTITION p0 VALUES LESS THAN MAXVALUE ENGINE = MyISAM) */;
INSERT DELAYED INTO `parts` VALUES (1,1),(2,1);
"""
PHPMYADMIN = """
-- Datenbank: `old`
SET AUTOCOMMIT = 0;
START TRANSACTION;
CREATE TABLE `child` (`id` int(11) NOT NULL, `up` int(11) NOT NULL) ENGINE=InnoDB;
INSERT INTO `child` (`id`, `up`) VALUES (0, 0), (5, 0);
DELIMITER $$
CREATE TRIGGER `count` AFTER INSERT ON `child` FOR EACH ROW UPDATE old.parent SET n = n + 1
$$
DELIMITER ;
CREATE TABLE `parent` (`id` int(11) NOT NULL, `n` int(11)) ENGINE=InnoDB;
INSERT INTO `parent` (`id`, `n`) VALUES (0, 2);
CREATE TABLE `seen` (`n` int(11));
CREATE ALGORITHM=UNDEFINED DEFINER=`a`@`localhost` SQL SECURITY DEFINER VIEW `seen` AS SELECT n FROM `old`.`parent` ;
ALTER TABLE `child`
  ADD PRIMARY KEY (`id`);
ALTER TABLE `parent`
  ADD PRIMARY KEY (`id`);
ALTER TABLE `child`
  MODIFY `id` int(11) NOT NULL AUTO_INCREMENT, AUTO_INCREMENT=70;
ALTER TABLE `child`
  ADD CONSTRAINT `up` FOREIGN KEY (`up`) REFERENCES `parent` (`id`) ON DELETE CASCADE;
COMMIT;
"""
MARIADB = """
CREATE SEQUENCE `s` start with 1 minvalue 1 increment by 1 cache 1000 nocycle ENGINE=Aria;
DO SETVAL(`s`, 1001, 0);
CREATE TABLE `old`.`t` (`id` int DEFAULT nextval(`old`.`s`), `note` text) WITH SYSTEM VERSIONING;
/*M!101100 SET @old=@@session.system_versioning_insert_history, @@session.system_versioning_insert_history=1 */;
INSERT INTO `t` (`id`, `note`, row_start, row_end) VALUES (1,'past','2020-01-01 00:00:00','2021-01-01 00:00:00'),
(2,'2038-01-19 03:14:07.999999','2021-01-01 00:00:00','2038-01-19 03:14:07.999999'),
(3,'of 11.8','2021-01-01 00:00:00','2106-02-07 06:28:15.999999');
"""


def test_mysql_8(site):
    report = site.load(MYSQL_8.encode().replace(b"BYTES", b"\xff\\0\xe9\\'\r"))
    assert site.everywhere("SELECT HEX(g), HEX(b) FROM t ORDER BY a").split() == [
        *("F09F9880", "FF00E9270D"),
        *("NULL", "FF00E9270D"),
    ]
    assert site.everywhere("SELECT COUNT(*) FROM parts") == "2"
    assert site.everywhere("SELECT COLLATION(a) FROM t LIMIT 1") == "utf8mb4_uca1400_german2_nopad_ai_ci"
    site.write("INSERT INTO t VALUES ('rose', NULL, DEFAULT, NULL, NULL)")
    for words in ("indexes on expressions", "lose NOT NULL", "not enforced", "their parser", "counted in groups"):
        assert words in report


def test_phpmyadmin(site):
    site.load(PHPMYADMIN)
    site.write("INSERT INTO child (up) VALUES (0)")
    assert site.everywhere("SELECT LEAST(id, 70) FROM child ORDER BY 1; SELECT * FROM seen").split() == [
        *"05",
        "70",
        "3",
    ]
    site.write("DELETE FROM parent")
    assert site.everywhere("SELECT COUNT(*) FROM child") == "0"


def test_sequences_and_history_of_either_mariadb(site):
    site.load(MARIADB)
    assert site.everywhere("SELECT note FROM t ORDER BY id") == "2038-01-19 03:14:07.999999\nof 11.8"
    assert site.everywhere("SELECT COUNT(*) FROM t FOR SYSTEM_TIME ALL") == "3"
    assert site.write("INSERT INTO t (note) VALUES ('new') RETURNING id > 1000", member=2) == "1"


def test_one_statement_beyond_galeras_limit(site, small_transactions):
    rows = ",".join(f"({number},'{'x' * 2000}')" for number in range(8000))
    site.load(f"CREATE TABLE t (id int, a text); INSERT INTO t VALUES {rows}; ALTER TABLE t ADD PRIMARY KEY (id);")
    assert site.everywhere("SELECT COUNT(*), SUM(LENGTH(a)) FROM t") == "8000\t16000000"
