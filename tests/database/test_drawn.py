# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Drawn schemas and rows are backed up, restored and compared. SEEDS="3 17" draws others."""

from __future__ import annotations

import os
import random

import pytest

SEEDS = [int(one) for one in os.environ.get("SEEDS", "").split()] or [1, 2]
NAMES = [
    "plain",
    "a b",
    "or`der",
    "shop",
    "straße",
    "select",
    "it's",
    "x;y",
    "a-b",
    "#1",
    "--",
    "/* c",
    "1e3",
    "VALUES",
]
PIECES = [
    *(
        "",
        " ",
        "café",
        "cafÃ©",
        "'",
        '"',
        "\\",
        "`",
        "\0",
        "\x1a",
        "\r\n",
        "),(",
        ");\n",
        "%_",
        "/*!",
        "*/",
        "-- ",
        "NULL",
    ),
    *("\nDELIMITER ;;\n", "ENGINE=MyISAM", "utf8mb4_0900_ai_ci", "`shop`.`t`", "DEFINER=`root`@`localhost`"),
]


def quoted(name):
    return "`{}`".format(name.replace("`", "``"))


def text(draw, more=()):
    return "_utf8mb4 x'{}'".format("".join(draw.choices([*PIECES, *more], k=draw.randrange(5))).encode().hex())


def binary(draw):
    return f"x'{draw.randbytes(draw.choice([0, 1, 16, 200])).hex()}'"


TYPES = {
    "BIGINT": lambda draw: draw.choice([-(2**63), 0, draw.getrandbits(62)]),
    "BIGINT UNSIGNED": lambda draw: 2**64 - 1 - draw.randrange(3),
    "DECIMAL(65, 30)": lambda draw: f"-{draw.getrandbits(100)}.{draw.getrandbits(90)}",
    "DOUBLE": lambda draw: repr(draw.random() * 10.0 ** draw.randrange(-300, 300)),
    "FLOAT(10, 6)": lambda draw: round(draw.uniform(-180, 180), 6),
    "BIT(13)": lambda draw: draw.getrandbits(13),
    "DATETIME(6)": lambda draw: draw.choice(["'0000-00-00'", "'2026-03-29 02:30:00.000001'", "'9999-12-31'"]),
    "TIMESTAMP(3) NULL": lambda draw: f"FROM_UNIXTIME({draw.randrange(1, 2**31)}.125)",
    "TIME": lambda draw: draw.choice(["'-838:59:59'", "'00:00:01'"]),
    "YEAR": lambda draw: draw.choice([0, 1901, 2155]),
    "VARCHAR(200) CHARSET latin1": text,
    "VARCHAR(200) CHARSET utf8mb3": lambda draw: text(draw, ["日本"]),
    "CHAR(120) CHARSET utf16": lambda draw: text(draw, ["😀"]),
    "TEXT COLLATE utf8mb4_bin": lambda draw: text(draw, ["😀", "\u2028"]),
    "TEXT COMPRESSED COLLATE utf8mb4_german2_ci": lambda draw: text(draw, ["😀"]),
    "VARBINARY(200)": binary,
    "BLOB": binary,
    "JSON": lambda draw: f"JSON_OBJECT('a', {text(draw)})",
    "ENUM('', 'it''s', 'é')": lambda draw: draw.randint(1, 3),
    "SET('a', 'b;')": lambda draw: draw.randrange(4),
    "GEOMETRY": lambda draw: f"POINT({draw.random()}, 39)",
    "INET6": lambda draw: f"'2001:db8::{draw.getrandbits(16):x}'",
    "UUID": lambda draw: f"'123e4567-e89b-12d3-a456-{draw.getrandbits(48):012x}'",
}
OPTIONS = ["", "ROW_FORMAT=COMPACT", "COMMENT 'ENGINE=MyISAM; it''s'", "CHARSET latin1", "WITH SYSTEM VERSIONING"]


def table(draw, name, former):
    columns = {quoted(one): draw.choice(list(TYPES)) for one in draw.sample(NAMES, draw.randint(1, 10))}
    parts = [f"id INT NOT NULL {draw.choice(['PRIMARY KEY', 'AUTO_INCREMENT PRIMARY KEY', 'UNIQUE', ''])}"]
    parts += [f"{column} {kind} {draw.choice(['', '', 'INVISIBLE'])}" for column, kind in columns.items()]
    parts += draw.sample(["note TEXT DEFAULT 'a;\\n''b'", "size INT AS (LENGTH(ref)) STORED", "KEY (ref)"], 2)
    parts.append("ref INT")
    if former:
        parts.append(f"FOREIGN KEY (ref) REFERENCES {draw.choice(former)} (id)")
    yield f"CREATE TABLE {name} ({', '.join(parts)}, KEY (id)) {draw.choice(OPTIONS)}"
    for number in range(draw.choice([0, 1, 40])):
        values = (str(TYPES[kind](draw)) if draw.random() < 0.9 else "NULL" for kind in columns.values())
        yield f"INSERT INTO {name} (id, {', '.join(columns)}) VALUES ({number + 1}, {', '.join(values)})"


def schema(draw):
    tables, views = [], []
    for number, word in enumerate(draw.sample(NAMES, 12)):
        name = quoted(word)
        yield from table(draw, name, tables)
        tables.append(name)
        views.append(quoted(f"{draw.choice(NAMES)} {number}"))
        security = draw.choice(["DEFINER", "INVOKER"])
        source = draw.choice([name, *views[:-1]])
        yield f"CREATE SQL SECURITY {security} VIEW {views[-1]} AS SELECT id, 'é;''' AS word FROM {source}"
        yield f"SET sql_mode = '{draw.choice(['', 'ANSI', 'TRADITIONAL'])}'"
        body = "BEGIN /* it's; */ SET @a = 'shop.t;\né'; END"
        yield draw.choice(
            [
                f"CREATE TRIGGER {name} BEFORE UPDATE ON {name} FOR EACH ROW {body}",
                f"CREATE PROCEDURE {name}(a INT) COMMENT 'it''s' SQL SECURITY {security} {body}",
                f"CREATE FUNCTION {name}() RETURNS TEXT NO SQL RETURN 'é' -- the end",
            ]
        )
        yield "SET sql_mode = DEFAULT"


@pytest.mark.parametrize("seed", SEEDS)
def test_restored_database_equals_the_one_that_was_backed_up(site, seed):
    site.write("DELIMITER $$$\n" + "".join(f"{one}\n$$$\n" for one in schema(random.Random(seed))))
    before = site.content()
    assert "WARNING" not in site.back_up() + site.prove()
    site.members.empty()
    assert "WARNING" not in site.restore()
    assert [site.content(member=one) for one in (1, 2)] == [before] * 2
