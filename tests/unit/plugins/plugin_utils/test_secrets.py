# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A secret that stands in the wrong place is in no message."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._adopt.inventory import adopt
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import declaration
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems, quote
from unit.support.topology_inventories import long, report_of, service

SHOP = {"name": "shop", "source": "shop", "files": {".env": "A=sesame"}}


@pytest.mark.parametrize(
    ("value", "shown"),
    [
        ([SHOP], '[{name: "shop", source: ..., files: ...}]'),
        ({"admin:sesame": None, "pin": 1234}, "{admin:...: ..., pin: ...}"),
        (["admin", "sesame", 80], "[..., ..., 80]"),
        ("https://me@example.org:se/sa@me@example.org/a.git", '"https://example.org/a.git"'),
        ("me:sesame@smtp.example.org:587", '"me:...@smtp.example.org:587"'),
        ("tcp://192.0.2.1:6379?auth=sesame", '"tcp://192.0.2.1:6379?auth=..."'),
        ("DB_PASSWORD=sesame", '"DB_PASSWORD=..."'),
        ("<?php\n$a = 'sesame';", '"<?php..."'),
        ("git@example.org:shop.git", '"git@example.org:shop.git"'),
        ("[2001:db8::1]:80", '"[2001:db8::1]:80"'),
    ],
)
def test_quote(value: Any, shown: str) -> None:
    assert quote(value) == shown


@pytest.mark.parametrize(
    "declared",
    [
        [SHOP],
        "https://me:sesame@example.org/shop.git",
        {**SHOP, "source": "https://me:sesame/sesame@example.org/shop.git"},
        {**SHOP, "shared": [SHOP["files"]]},
        {**SHOP, "keep": SHOP["files"]},
        {**SHOP, "files": {"A=sesame": None}},
        {**SHOP, "token sesame": None},
    ],
)
def test_applications(declared: Any) -> None:
    problems = Problems()
    declaration.read(problems, [declared])
    assert problems.found
    assert "sesame" not in str(problems.found)


def test_arguments_of_a_command() -> None:
    said = report_of(long(service(check={"type": "misc", "script": "mysqladmin -psesame ping"})))
    assert '"mysqladmin ..."' in said


@pytest.mark.parametrize(
    ("text", "named"),
    [
        ('virtual=192.0.2.100:3306\n real=192.0.2.21:3306 gate\n passwd="open sesame"', "passwd=..."),
        ("virtual=192.0.2.100:1812\n real=192.0.2.21:1812 gate\n secret=sesame", "secret=..."),
    ],
)
def test_what_adopt_leaves(text: str, named: str) -> None:
    left = str(adopt({"lvs1": text}, {"lvs1": ["192.0.2.11"]}).left)
    assert named in left
    assert "sesame" not in left
