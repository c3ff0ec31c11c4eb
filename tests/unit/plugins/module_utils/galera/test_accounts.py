# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The statements for databases and users."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.accounts import Present, changes
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError

ALL = "ALL PRIVILEGES"
OURS, THEIRS = ("shop", "192.0.2.21"), ("admin", "%")
DATABASES = [{"name": "my_shop", "collation": ""}]


def present(*privileges: str) -> Present:
    grants = {OURS: {"my\\_shop": list(privileges)}, THEIRS: {"other": [ALL]}}
    return Present({"my_shop": "utf8mb3_bin", "other": "latin1_bin"}, {OURS: "*A", THEIRS: "*B"}, grants, {OURS})


def user(*privileges: str, **keys: Any) -> dict[str, Any]:
    return {"name": OURS[0], "hosts": [OURS[1]], "hash": "*A", "grants": {"my_shop": list(privileges)}, **keys}


def words(*arguments: Any) -> list[str]:
    return [one.words for one in changes(*arguments)]


def test_a_user_is_recorded_before_it_is_made() -> None:
    record, database, account, grant = changes(Present({}, {}, {}, None), DATABASES, [user(ALL)], True)
    assert "ENGINE=InnoDB" in record.statements
    assert database.statements == "CREATE DATABASE `my_shop`"
    assert account.statements.index("INSERT") < account.statements.index("CREATE USER")
    assert grant.statements == "GRANT ALL PRIVILEGES ON `my\\_shop`.* TO `shop`@`192.0.2.21`"


@pytest.mark.parametrize(("revoke", "expected"), [(False, []), (True, ["drop the user shop@192.0.2.21"])])
def test_only_our_users_are_dropped_and_no_database(revoke: bool, expected: list[str]) -> None:
    assert words(present(ALL), [], [], revoke) == expected
    assert not [one for one in changes(present(ALL), [], [], revoke) if "DATABASE" in one.statements]


def test_the_table_of_routines_is_granted_alone() -> None:
    [grant] = changes(present(ALL), [], [user(grants={"my_shop": [ALL], "mysql.proc": ["SELECT"]})], True)
    assert grant.statements == "GRANT SELECT ON mysql.proc TO `shop`@`192.0.2.21`"


def test_a_user_made_by_hand_is_not_taken_over() -> None:
    with pytest.raises(GaleraError, match="admin@% was made by hand"):
        changes(present(ALL), [], [user(ALL, name="admin", hosts=["%"])], False)


@pytest.mark.parametrize(
    ("old", "new", "first", "later"),
    [
        ([ALL], [ALL], "", ""),
        (["SELECT"], [ALL], f"GRANT {ALL}", f"GRANT {ALL}"),
        ([ALL], ["SELECT"], "", f"REVOKE {ALL}; GRANT SELECT"),
        (["DELETE", "SELECT"], ["INSERT", "SELECT"], "GRANT INSERT", "REVOKE DELETE; GRANT INSERT"),
    ],
)
def test_privileges_are_given_first_and_taken_later(old: list[str], new: list[str], first: str, later: str) -> None:
    for revoke, expected in ((False, first), (True, later)):
        found = [
            x for one in changes(present(*old), DATABASES, [user(*new)], revoke) for x in one.statements.split("; ")
        ]
        assert "; ".join(one.partition(" ON ")[0] for one in found) == expected


@pytest.mark.parametrize(
    ("collation", "keys", "expected"),
    [
        ("utf8_bin", {}, []),
        ("utf8mb4_bin", {}, ["give new tables of my_shop the collation utf8mb4_bin"]),
        ("", {"hash": "*C"}, ["change the password of shop@192.0.2.21"]),
        ("", {"grants": {}}, ["give shop@192.0.2.21 no privileges on my_shop"]),
    ],
)
def test_what_differs_is_changed(collation: str, keys: dict[str, Any], expected: list[str]) -> None:
    assert words(present(ALL), [{"name": "my_shop", "collation": collation}], [user(ALL, **keys)], True) == expected
