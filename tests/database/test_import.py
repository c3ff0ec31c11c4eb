# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An import replaces nothing before its dump is known to load."""

from __future__ import annotations

import fcntl
import os
import re
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import layout
from lab.galera import RefusedError

TABLE = "CREATE TABLE t (id INT PRIMARY KEY, a VARCHAR(20));\n"
REFUSED = {
    "a statement": (TABLE + "CREATE TABLE u (id NOTYPE);\n", "at line 2"),
    "a row": (TABLE + "INSERT INTO t VALUES (1, 'a'), (1, 'b');\n", "Duplicate entry"),
    "a row that is cut": (f"SET sql_mode = '';\n{TABLE}INSERT INTO t VALUES (1, REPEAT('a', 21));\n", "column 'a'"),
    "a row that is left out": (TABLE + "INSERT IGNORE INTO t VALUES (1, 'a'), (1, 'b');\n", "Duplicate entry"),
    "a character that its column lacks": (
        "SET sql_mode = '';\nCREATE TABLE t (a TEXT CHARSET latin1);\nINSERT INTO t VALUES ('Łódź');\n",
        r"Incorrect string value.*`shop`\.`t`\.`a`",
    ),
    "a view": (TABLE + "CREATE VIEW v AS SELECT nothing FROM t;\n", "the view v in line 2: Unknown column"),
    "a view of another database": (TABLE + "CREATE VIEW v AS SELECT 1 FROM crm.gone;\n", "needs another database"),
    "a trigger": (
        TABLE + "CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW SET NEW.b = 1;\n",
        "the trigger g in line 2",
    ),
    "a write to another database": (TABLE + "DELETE FROM mysql.global_priv;\n", "DELETE command denied"),
}


def test_refused_dump_changes_nothing(site):
    site.write("CREATE TABLE t (id INT PRIMARY KEY); INSERT INTO t VALUES (4711); CREATE VIEW v AS SELECT id FROM t")
    before = site.content()
    for dump, cause in REFUSED.values():
        with pytest.raises(RefusedError, match=f"(?s){cause}.*shop was not changed"):
            site.load(dump, "save")
    assert [site.content(member=one) for one in (1, 2)] == [before] * 2


def test_tables_are_replaced_only_if_told_and_saved_first(site):
    site.write("CREATE TABLE old (id INT PRIMARY KEY, a LONGBLOB); INSERT INTO old VALUES (1, SPACE(9000000))")
    site.write("CREATE VIEW v AS SELECT id FROM old")
    before = site.content()
    with pytest.raises(RefusedError, match="is not empty: it has 2 tables"):
        site.load(TABLE)
    site.load(TABLE, "save", check=True)
    assert site.content() == before
    saved = Path(re.search(r"on this host in: (\S+)", site.load(TABLE, "save"))[1])
    assert site.everywhere("SHOW TABLES") == "t"
    assert saved.stat().st_mode & 0o077 == 0
    site.members.empty()
    assert "on this host" not in site.load(saved.read_bytes(), "save")
    assert site.content(member=2) == before


def test_what_cannot_be_saved_is_not_replaced(site):
    site.write("CREATE TABLE a (id INT); CREATE TABLE b (id INT); CREATE VIEW v AS SELECT id FROM b; DROP TABLE b")
    with pytest.raises(RefusedError, match=r"(?s)shop cannot be saved.*shop\.v"):
        site.load(TABLE, "save")
    assert site.everywhere("SHOW TABLES").split() == ["a", "v"]


def test_dump_runs_with_no_more_rights_than_the_application(site):
    dump = TABLE + "CREATE DEFINER=`root`@`localhost` VIEW v AS SELECT user FROM mysql.global_priv;\n"
    site.load(dump)
    with pytest.raises(RefusedError, match="lack rights"):
        site.write("SELECT * FROM v")
    site.write("ALTER VIEW v AS SELECT id FROM t")
    site.sql("CREATE OR REPLACE DATABASE unowned")
    site.load(dump, database="unowned")
    definer = "SELECT definer FROM information_schema.views WHERE table_schema = 'unowned'"
    assert site.everywhere(definer) == "ha_web_import_unowned@localhost"


def test_import_removes_what_a_killed_one_has_left_and_waits_for_none(site):
    left = f"{layout.STAGING}0123abcd"
    site.sql(f"CREATE DATABASE {left}; CREATE TABLE {left}.t (id INT); CREATE USER {left}@localhost")
    running = os.open(os.path.dirname(layout.SOCKET), os.O_RDONLY)
    try:
        fcntl.flock(running, fcntl.LOCK_EX)
        with pytest.raises(RefusedError, match="Another import or restore is running"):
            site.load(TABLE)
    finally:
        os.close(running)
    assert site.sql(f"SHOW TABLES FROM {left}") == "t"
    site.load(TABLE)


def test_import_leaves_the_reserve_of_the_disk(site):
    Path(layout.MEMBER).write_text('{"reserve_mib": 1000000000}')
    try:
        with pytest.raises(RefusedError, match=r"(?s)has no room for the dump.*shop was not changed"):
            site.load(TABLE)
    finally:
        os.unlink(layout.MEMBER)
