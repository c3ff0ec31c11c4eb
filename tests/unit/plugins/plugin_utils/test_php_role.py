# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The one call of the roles php and eaccelerator."""

from __future__ import annotations

from dataclasses import asdict

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils import _eaccelerator
from ansible_collections.lvs.ha_web.plugins.plugin_utils._php.role import configure
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.role_variables import role
from unit.support.topology_inventories import short

SHOP = {"name": "shop", "source": "shop.zip"}


def test_packages_follow_extensions_sessions_applications_and_mail() -> None:
    variables = {
        "php_extensions": ["cli", "php-pear"],
        "php_sessions": {"store": "redis", "server": "r1"},
        "ha_web_applications": [{**SHOP, "extensions": "mysql"}],
        "ha_web_mail_relay": "mail",
    }
    packages = configure(role("php", **variables), "8.2")["packages"]
    assert packages == [
        "php8.2-cli",
        "php8.2-fpm",
        "php8.2-opcache",
        "php-pear",
        "php8.2-mysql",
        "php8.2-redis",
        "msmtp",
    ]


def test_the_roles_settings_override_those_of_the_cluster() -> None:
    variables = {"ha_web_upload_size": "9m", "ha_web_mail_relay": "[2001:db8::1]"}
    settings = configure(role("php", php_settings={"post_max_size": "10m"}, **variables))["settings"]
    assert settings.pop("sendmail_path") == "/usr/local/sbin/ha-web-sendmail -t -i"
    assert settings == {"upload_max_filesize": "9m", "post_max_size": "10m"}


def test_command_line_has_the_sites_settings_without_the_limits_of_requests() -> None:
    declared = {"date.timezone": "Europe/Berlin", "memory_limit": "64M", "disable_functions": "exec", "precision": 9}
    variables = {
        "php_settings": declared,
        "php_cli_settings": {"precision": 12},
        "ha_web_mail_relay": "mail",
        "ha_web_topology": {
            "nodes": {"web1": {"addresses": ["192.0.2.1"]}},
            "database": {"users": [{"clients": ["192.0.2.1"]}]},
        },
    }
    php = configure(role("php", **variables))
    assert php["cli_settings"] == {
        "apc.enable_cli": True,
        "sendmail_path": php["settings"]["sendmail_path"],
        "mysqlnd.net_read_timeout": 3600,
        "date.timezone": "Europe/Berlin",
        "precision": 12,
    }


def test_secrets_are_noticed_and_kept_out_of_identities() -> None:
    php = configure(role("php", php_pools=[{"name": "www", "env": {"KEY": "hidden"}}]))
    assert php["has_secrets"] and "hidden" not in str(php["identities"])
    assert not configure(role("php"))["has_secrets"]


@pytest.mark.parametrize(("share", "default", "warned"), [("nfs", "5s", []), ("glusterfs", None, ["api"])])
def test_on_glusterfs_only_a_pool_that_asks_has_a_slow_log(share, default, warned) -> None:
    pools = [{"name": "www"}, {"name": "api", "slow_log_timeout": 9}]
    topology = {"nodes": {"web1": {"mounts": [{"type": share, "path": "/srv/up"}]}}}
    php = configure(role("php", php_pools=pools, inventory_hostname="web1", ha_web_topology=topology))
    assert [pool["directives"].get("request_slowlog_timeout") for pool in php["pools"]] == [default, "9s"]
    assert php["slow_logs_on_glusterfs"] == warned


ALL_IN_ONE = {
    "roles": ["mariadb", "glusterfs", "monitor", "exporter"],
    "mounts": [{"type": "glusterfs", "path": "/srv/up"}] * 2,
}


@pytest.mark.parametrize(
    ("hardware", "node", "users", "workers", "opcache"),
    [
        ("1 1970", ALL_IN_ONE, 0, [8], 128),
        ("2 3900", ALL_IN_ONE, 0, [16], 128),
        ("2 3900", ALL_IN_ONE, 3, [8] * 4, 384),
        ("16 32000", ALL_IN_ONE, 0, [30], 128),
        ("16 32000", {}, 0, [64], 128),
        ("96 256000", {}, 0, [150], 128),
        ("1 470", {}, 2, [4] * 3, 128),
    ],
)
def test_workers_and_opcache_fit_the_host(hardware, node, users, workers, opcache) -> None:
    own = [{**SHOP, "name": f"a{n}", "server_names": f"a{n}.test", "user": True} for n in range(users)]
    variables = {"ha_web_applications": own, "ha_web_topology": {"nodes": {"web1": node}}, "php_sessions": {}}
    php = configure(role("php", **variables), hardware=hardware.split())
    assert ([pool["max_children"] for pool in php["pools"]], php["opcache_mib"]) == (workers, opcache)


@pytest.mark.parametrize(
    ("variables", "strings"),
    [
        ({}, 32),
        ({"php_settings": {"opcache.memory_consumption": 32}}, 16),
        ({"eaccelerator_settings": {"shm_size": 32}}, 16),
    ],
)
def test_interned_strings_grow_only_with_our_size(variables, strings) -> None:
    two = [{**SHOP, "name": name, "server_names": f"{name}.test"} for name in "ab"]
    php = configure(role("php", ha_web_applications=two, php_sessions={}, **variables), hardware=["2", "3900"])
    assert php["strings_mib"] == strings


@pytest.mark.parametrize(
    ("keys", "variables", "allowed"),
    [
        ({}, {}, True),
        ({"opcache_api": False}, {}, False),
        ({}, {"apache_virtual_hosts": [{"name": "other"}]}, False),
        ({"opcache_api": True}, {"apache_virtual_hosts": [{"name": "other"}]}, True),
        ({}, {"eaccelerator_settings": {"allowed_admin_path": "/srv/admin"}}, False),
    ],
)
def test_who_may_call_the_functions_of_opcache(keys, variables, allowed) -> None:
    php = configure(role("php", ha_web_applications=[{**SHOP, **keys}], php_sessions={}, **variables))
    [settings] = php["releases"].values()
    assert ("opcache.restrict_api" in settings) is allowed


def several(*keys):
    return [{"name": f"a{n}", "source": "x", "server_names": f"{n}.test", **one} for n, one in enumerate(keys)]


@pytest.mark.parametrize(
    ("keys", "variables", "closed"),
    [
        ([{}], {}, False),
        ([{"extensions": "apcu"}, {}], {}, True),
        ([{"user": "both"}] * 2, {}, False),
        ([{}, {}], {"php_settings": {"apc.enabled": True}}, False),
        ([{}, {}], {"php_pools": [{"name": "www", "eaccelerator_api": True}]}, False),
    ],
)
def test_apcu_is_off_between_strangers(keys, variables, closed) -> None:
    php = configure(role("php", ha_web_applications=several(*keys), **variables))
    assert php["settings"].get("apc.enabled", True) is not closed
    assert "apc.enabled" not in php["cli_settings"]


@pytest.mark.parametrize(
    ("database", "storage", "keys", "sessions", "found"),
    [
        (False, False, {}, {}, ("files", "files")),
        (False, True, {}, {}, ("shared", "shared")),
        (False, True, {"kind": "wordpress"}, {"lifetime": 600}, ("shared", "shared")),
        (True, True, {}, {}, ("database", "shared")),
        (True, True, {"sessions": False}, {"lifetime": 600}, ("database", "files")),
        (True, True, {}, {"path": "/var/lib/own"}, ("files", "files")),
    ],
)
def test_sessions_are_where_every_host_finds_them(database, storage, keys, sessions, found) -> None:
    variables = {"ha_web_applications": several(keys, keys), "php_sessions": sessions}
    groups = {"storage": {"store1": "192.0.2.31"}} if storage else {}
    if database:
        groups |= {"groups": {"database": ["web1"]}, "ha_web_database_vip": "192.0.2.110"}
    php = configure(role("php", ha_web_topology=asdict(build(short(**groups, **variables))), **variables))
    assert (php["errors"], php["store"], php["folders"]) == ("", *found)
    assert len({one["session_path"] for one in php["pools"]}) == 3
    assert len({one["key"] for one in php["session_scripts"]}) == 3 * (found[0] == "database")


def test_the_usual_pool_takes_no_workers_from_the_applications() -> None:
    with_own, without = (
        configure(role("php", ha_web_applications=several({"user": user})), hardware=["2", "1024"])
        for user in (True, False)
    )
    assert with_own["pools"][1]["max_children"] == without["pools"][0]["max_children"] > 4
    assert with_own["pools"][0]["directives"]["pm.start_servers"] == "1"


def test_declared_workers_stay_and_count() -> None:
    pools = [{"name": "a", "max_children": 4}, {"name": "b", "max_spare_servers": 12}, {"name": "c"}]
    php = configure(role("php", php_pools=pools), hardware=["8", "2048"])
    assert [pool["max_children"] for pool in php["pools"]] == [4, 16, 6]


def test_sessions_in_the_database_keep_other_prepends_and_pools_apart() -> None:
    pools = [{"name": "www"}, {"name": "b", "sessions_of": "www", "php_admin_value": {"auto_prepend_file": "/b.php"}}]
    pools.append({"name": "c", "sessions_of": "www", "user": "c", "open_basedir": ["/c"], "eaccelerator_api": True})
    variables = {"php_sessions": {"store": "Database"}, "php_settings": {"auto_prepend_file": "/all.php"}}
    php = configure(role("php", php_pools=pools, **variables), "8.2")
    www, b, c = php["session_scripts"]
    assert (php["errors"], php["packages"][-1]) == ("", "php8.2-mysql")
    assert [one["then"] for one in (www, b, c)] == ["/all.php", "/b.php", "/all.php"]
    assert www["key"] == b["key"] != c["key"]
    assert b["path"] in php["pools"][1]["directives"]["php_admin_value[auto_prepend_file]"]
    [api] = _eaccelerator.configure(role("eaccelerator", php_pools=pools, **variables))["prepends"]
    assert api["before"] == c["path"]


@pytest.mark.parametrize(
    "keys",
    [{"settings": {"chroot": "/x"}}, {"php_value": {"open_basedir": "/x"}}, {"php_value": {"session.auto_start": 1}}],
)
def test_pool_that_would_miss_the_handler_is_refused(keys) -> None:
    php = configure(role("php", php_pools=[{"name": "www", **keys}], php_sessions={"store": "database"}))
    assert "the handler of sessions in the database" in php["errors"]


def test_obsolete_variables_and_missing_packages_are_errors() -> None:
    assert configure(role("php", php_socket="/s"), "8.3", ["php8.2-fpm"])["errors"].startswith("2 errors")


def test_a_custom_php_is_judged_only_when_its_version_is_known() -> None:
    compresses = {"eaccelerator_settings": {"compress": 1}}
    assert "has no equivalent" in _eaccelerator.configure(role("eaccelerator", **compresses))["errors"]
    custom = role("eaccelerator", eaccelerator_native={"php_config": "/opt/php-config"}, **compresses)
    assert not _eaccelerator.configure(custom)["errors"]
    assert "archive is missing" in _eaccelerator.configure(custom, "5.3.27")["errors"]
