# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Variables of other roles are never ignored without a word; the author's helpers and our own get none."""

from __future__ import annotations

import re
import tarfile
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.template import trust_as_template
from ansible_collections.lvs.ha_web.plugins.plugin_utils import _other_roles
from ansible_collections.lvs.ha_web.plugins.plugin_utils._misspelt import misspelt, role_variables, unread_variables

REPO = Path(__file__).resolve().parents[4]


def warnings(**variables: Any) -> list[str]:
    return list(unread_variables({"directors": ["lvs1"], "web": ["web1"]}, lambda _host: variables))


@pytest.mark.parametrize(
    ("theirs", "ours"),
    [
        ("nginx_upstreams", "nginx_pools"),
        ("nginx__default_servers", "nginx_sites"),
        ("apache_mods_disabled", "apache_modules"),
        ("php_opcache_max_file_size", "opcache.max_file_size in php_settings"),
        ("php__ini_memory_limit", "memory_limit in php_settings"),
        ("php_fpm_pm_start_servers", "start_servers of a pool in php_pools"),
        ("keepalived_vrrp_track_processes", "ha_web_track_processes"),
        ("mysql_innodb_log_file_size", "innodb_log_file_size in mariadb_settings"),
        ("certbot_admin_email", "acme_email"),
        ("firewall_allowed_udp_ports", "firewall_allow"),
        ("nfs_server__exports", "ha_web_shares"),
    ],
)
def test_the_equivalent_is_named(theirs: str, ours: str) -> None:
    assert warnings(**{theirs: 1}) == [f"{theirs} is not a variable of lvs.ha_web. Did you mean {ours}?"]


def test_equivalents_exist() -> None:
    named = {word for ours in _other_roles._ELSEWHERE for word in re.findall(r"\w+_\w+", ours)}
    assert named - set(role_variables()) == {"real_servers"}


@pytest.mark.parametrize(
    ("name", "role"), [("nginx_anything", "nginx"), ("galera_sst_method", "mariadb"), ("ferm__log", "firewall")]
)
def test_any_other_with_such_a_prefix_is_told(name: str, role: str) -> None:
    (words,) = warnings(**{name: 1})
    assert words.startswith(f"{name} is not a variable of lvs.ha_web, and no equivalent is known.")
    assert words.endswith(f"lvs.ha_web.{role}")


def test_common_words_are_anybodys() -> None:
    assert warnings(backup_dir="/b", application_env="test", validate_certs=True, php=1, phpmyadmin_port=1) == []


def test_helpers_are_not_told_but_what_only_ignored_variables_use_is() -> None:
    found = warnings(
        php_settings={"memory_limit": "{{ php_memory_limit }}"},
        php_memory_limit="{{ php_megabytes }}M",
        php_megabytes=64,
        nginx_headers={"{{ nginx_header }}": "1"},
        nginx_header="X-Shop",
        nginx_vhosts=[{"root": "{{ nginx_docs }}"}],
        nginx_docs="/srv",
    )
    assert [words.split()[0] for words in found] == ["nginx_docs", "nginx_vhosts"]


def test_helpers_of_lookups_are_not_told(tmp_path: Path) -> None:
    (tmp_path / "lines.j2").write_text("{{ mysql_host }} {{ mysql_port }}")
    lines = [f"{{{{ lookup('template', '{tmp_path}/lines.j2') }}}}", "{{ lookup('vars', 'nginx_' ~ 'live') }}"]
    found = warnings(
        nginx_raw=list(map(trust_as_template, lines)), mysql_host="a", mysql_port=1, nginx_live="", nginx_user="b"
    )
    assert [words.split()[0] for words in found] == ["nginx_user"]


@pytest.mark.parametrize(
    ("name", "theirs", "ours"),
    [
        ("nginx_sites", {"secret": ["listen 80"]}, [{"name": "shop"}]),
        ("nginx_log_format", "$remote_addr secret", "json"),
        ("nfs_exports", ["/secret *(rw)"], [{"name": "media"}]),
        ("mariadb_users", [{"name": "a", "password": "secret", "priv": "*.*:ALL"}], [{"name": "a"}]),
        ("mariadb_databases", [{"name": "a", "init_script": "secret.sql"}], ["a"]),
    ],
)
def test_a_shared_name_in_another_form_is_told(name: str, theirs: Any, ours: Any) -> None:
    (words,) = warnings(ha_web_database_vip="192.0.2.200", **{name: theirs})
    assert words.startswith(f"{name} is written as ")
    assert "secret" not in words
    assert warnings(ha_web_database_vip="192.0.2.200", **{name: ours}) == []


def test_variables_of_a_database_that_is_not_there_are_told() -> None:
    (words,) = warnings(mariadb_databases=["shop"])
    assert "the cluster has no database" in words


def test_database_in_an_overlay_needs_no_vip() -> None:
    groups = dict.fromkeys(("directors", "web", "database"), ("host1",))
    assert list(unread_variables(groups, lambda _host: {"ha_web_overlay": True, "mariadb_settings": {}})) == []


@pytest.mark.parametrize("release", sorted(REPO.glob("tests/releases/*.tar.gz")), ids=lambda path: path.name)
def test_variables_of_former_releases_are_not_told(release: Path) -> None:
    with tarfile.open(release) as archive:
        files = [archive.extractfile(one) for one in archive if one.name.endswith("/defaults/main.yml")]
        names = [name for file in files if file for name in yaml.safe_load(file) or ()]
    assert names
    assert list(misspelt(names)) == []
