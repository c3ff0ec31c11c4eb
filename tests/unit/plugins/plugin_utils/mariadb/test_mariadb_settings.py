# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A member's settings, and the passwords of users."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import role as application
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb import role as mariadb
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb.accounts import password_hash
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb.settings import settings
from ansible_collections.lvs.ha_web.plugins.plugin_utils._sizing import buffer_pool_mib
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.role_variables import role
from unit.support.topology_inventories import short


def configured(**given: Any) -> tuple[dict[str, str], str]:
    problems, values = Problems(), {"suspect_timeout": 3, "galera_options": {}, "settings": {}, **given}
    return settings(problems, values, "db1", "192.0.2.31", {}), "\n".join(" ".join(one) for one in problems.found)


@pytest.mark.parametrize(
    ("memory", "shared", "pool"), [(200, True, 128), (3900, False, 1920), (3910, False, 1920), (3900, True, 896)]
)
def test_memory_is_sized_in_steps(memory: int, shared: bool, pool: int) -> None:
    assert buffer_pool_mib(memory, shared) == pool


@pytest.mark.parametrize(
    ("given", "name", "value"),
    [
        ({"Max-Connections": 50}, "max_connections", "50"),
        ({"--slow-query-log": True}, "slow_query_log", "ON"),
        ({"slow_query_log": None}, "slow_query_log", "ON"),
        ({"sql_mode": ""}, "sql_mode", '""'),
        ({"init_connect": 'SET @a = "#"'}, "init_connect", '"SET @a = \\"#\\""'),
    ],
)
def test_a_setting_is_written_as_the_file_needs_it(given: dict[str, Any], name: str, value: str) -> None:
    found, errors = configured(settings=given)
    assert (found[name], errors) == (value, "")


def test_options_of_galera_join_ours() -> None:
    found, errors = configured(galera_options={"gcache.size": "1G"}, suspect_timeout="10s")
    options = set(found["wsrep_provider_options"].strip('"').split(";"))
    assert options > {"gcache.size=1G", "socket.ssl=yes", "evs.suspect_timeout=PT10S", "gmcast.peer_timeout=PT6S"}
    assert not errors


@pytest.mark.parametrize(
    ("given", "words"),
    [
        ({"settings": {"wsrep-new-cluster": True}}, "could lose data"),
        ({"settings": {"loose-WSREP_ON": False}}, "the role sets it"),
        ({"settings": {"datadir": "/srv"}}, "mount the disk"),
        ({"settings": {"wsrep_provider_options": "a=1"}}, "mariadb_galera_options"),
        ({"settings": {"max_connections = 5": None}}, "is not the name of a setting"),
        ({"settings": {"mysqld": {"max_connections": 5}}}, "is not one value"),
        ({"settings": {"sql_mode": "a\nb"}}, "on one line"),
        ({"galera_options": {"pc.ignore_sb": True}}, "could lose data"),
        ({"galera_options": {"gcache.size": "1G; pc.bootstrap=1"}}, "is not one value"),
        ({"suspect_timeout": 0}, "from 1 to 60 seconds"),
    ],
)
def test_a_wrong_setting_is_one_error_and_left_out(given: dict[str, Any], words: str) -> None:
    found, errors = configured(**given)
    assert found == configured()[0]
    assert words in errors
    assert "\n" not in errors


def test_the_hash_is_that_of_the_server() -> None:
    assert password_hash("password") == "*2470C0C06DEE42FD1618BB99005ADCA2EC9D1E19"


def test_files_get_the_password_that_the_server_expects() -> None:
    files = {".env": "${DB_HOST} ${DB_NAME} ${DB_USER} $DB_NAME ${DB_PASSWORD}"}
    variables: dict[str, Any] = {
        "ha_web_database_vip": "192.0.2.110",
        "ha_web_applications": [{"name": "shop", "source": "shop.zip", "database": True, "files": files}],
        "ha_web_database_users": [
            {"name": "ed", "password": "hunter2\n", "databases": "shop", "clients": "10.0.0.0/8"}
        ],
    }
    topology = build(short(groups={"database": ["web1"]}, **variables)).as_dict()
    variables |= {"ha_web_topology": topology, "__mariadb_secrets": {"secret": "of the cluster"}}
    chosen = json.loads(application.configure(role("application", **variables))["chosen"])
    *plain, password = chosen["shop"]["files"][".env"].split()
    assert plain == ["192.0.2.110", "shop", "shop", "$DB_NAME"]
    member = mariadb.configure(role("mariadb", **variables))
    shop, ed, own = (one for one in json.loads(member["users"]) if "sessions" not in one["name"])
    assert (shop["hash"], ed["hash"]) == (password_hash(password), password_hash("hunter2"))
    assert own["hash"] != shop["hash"]
    assert ed["hosts"] == ["10.0.0.0/255.0.0.0"]
    assert not [one for one in (password, "hunter2") if one in json.dumps(member)]
