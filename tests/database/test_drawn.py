# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Drawn schemas and rows are backed up, restored and compared. SEEDS="3 17" draws others."""

from __future__ import annotations

import os
import random
import struct

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.engines import unreplicated
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import Server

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


def real(draw, form):
    """Any bits, and the ends of the range."""
    size = struct.calcsize(form)
    least, most = (1).to_bytes(size, "big"), {4: b"\x7f\x7f", 8: b"\x7f\xef"}[size].ljust(size, b"\xff")
    [number] = struct.unpack(form, draw.choice([least, most, *[draw.randbytes(size)] * 6]))
    return f"{number if number - number == 0 else -0.0:.17e}"


def shape(draw):
    points = [f"POINT({draw.random()}, {draw.random()})" for _corner in range(3)]
    return f"LINESTRING({', '.join([*points, points[0]])})"


TYPES = {
    **{f"{size}INT": lambda draw: draw.randint(-128, 127) for size in ("TINY", "SMALL", "MEDIUM", "")},
    "INT(8) ZEROFILL": lambda draw: draw.randrange(999),
    "FLOAT": lambda draw: real(draw, ">f"),
    "FLOAT UNSIGNED ZEROFILL": lambda draw: draw.uniform(0, 1e7),
    "DOUBLE(30, 20)": lambda draw: draw.uniform(-1e9, 1e9),
    "REAL": lambda draw: real(draw, ">d"),
    "BIT(64)": lambda draw: draw.getrandbits(64),
    "DATE": lambda draw: draw.choice(["'0000-00-00'", "'2026-00-31'", "'1000-01-01'"]),
    "TIME(6)": lambda _draw: "'-00:00:00.000001'",
    "BINARY(200)": binary,
    **dict.fromkeys(("TINYBLOB", "MEDIUMBLOB", "LONGBLOB"), binary),
    **dict.fromkeys(("TINYTEXT", "MEDIUMTEXT", "LONGTEXT", "CHAR(120)"), text),
    "TINYTEXT CHARSET latin1": lambda draw: f"_latin1 {binary(draw)}",
    # Both are one character in Unicode.
    "VARCHAR(9) CHARSET cp932": lambda draw: draw.choice(["_cp932 x'8790'", "_cp932 x'81e0'"]),
    "ENUM('2', '1', 'NULL')": lambda draw: draw.randint(1, 3),
    f"SET({', '.join(repr(str(one)) for one in range(64))})": lambda draw: draw.getrandbits(64),
    "INET4": lambda draw: f"'192.0.2.{draw.randrange(256)}'",
    "POINT": lambda draw: f"ST_GeomFromText('POINT({draw.random()} 1)', 4326)",
    "LINESTRING": shape,
    "POLYGON": lambda draw: f"POLYGON({shape(draw)})",
    "MULTIPOINT": lambda _draw: "MULTIPOINT(POINT(1, 2))",
    "MULTILINESTRING": lambda draw: f"MULTILINESTRING({shape(draw)})",
    "MULTIPOLYGON": lambda draw: f"MULTIPOLYGON(POLYGON({shape(draw)}))",
    "GEOMETRYCOLLECTION": lambda draw: f"GEOMETRYCOLLECTION({shape(draw)})",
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


def holds(engine, kind):
    """MEMORY has no long values, and CSV keeps text."""
    if engine == "CSV":
        return kind in ("INT", "BIGINT", "DECIMAL(65, 30)", "DATETIME(6)", "LONGTEXT")
    return engine != "MEMORY" or not any(
        one in kind for one in ("TEXT", "BLOB", "JSON", "GEO", "POINT", "LINE", "POLY")
    )


@pytest.mark.parametrize("seed", SEEDS)
def test_each_type_in_each_engine_reaches_all_members_and_comes_back_bit_for_bit(site, seed):
    draw, types, looks = random.Random(seed), dict(TYPES), []
    if site.sql("SELECT VERSION()") >= "11.7":
        types["VECTOR(2)"] = lambda draw: f"x'{struct.pack('<2f', draw.random(), draw.random()).hex()}'"
    with site.members.unguarded():
        for engine in ("InnoDB", "MyISAM", "Aria", "MEMORY", "CSV"):
            kinds = {f"c{number}": kind for number, kind in enumerate(types) if holds(engine, kind)}
            columns = ", ".join(f"{name} {kind}{' NOT NULL' * (engine == 'CSV')}" for name, kind in kinds.items())
            nulls = 0 if engine == "CSV" else 0.1
            rows = (
                ", ".join("NULL" if draw.random() < nulls else str(types[kind](draw)) for kind in kinds.values())
                for _row in range(40)
            )
            site.write(
                f"CREATE TABLE {engine} ({columns}) ENGINE={engine}; INSERT {engine} VALUES ({'), ('.join(rows)})"
            )
            # A table of one engine and form, whose checksum is of the stored bytes.
            looks.append(
                f"CREATE TEMPORARY TABLE x ENGINE=InnoDB SELECT * FROM {engine}; CHECKSUM TABLE x; DROP TABLE x"
            )
    before = site.write(";".join(looks))
    for one in unreplicated(Server.local()):
        one.convert()
    assert site.everywhere(";".join(looks)) == before
    assert "WARNING" not in site.back_up() + site.prove()
    site.members.empty()
    assert "WARNING" not in site.restore()
    assert site.everywhere(";".join(looks)) == before
