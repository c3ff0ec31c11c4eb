# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a kind gives an application, and what follows for its address, its uploads and its configuration file."""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import declaration, derived, kinds, uploads
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from lab.settings import REPO
from unit.support.topology_inventories import report_of, short

SHOP = {"name": "shop", "source": "shop.zip"}
ADMINISTRATOR = {"name": "ed", "password": "secret", "email": "ed@example.org"}
TLS = {"name": "shop", "tls": {"certificate": "/a.crt", "key": "/a.key"}}


def read(**keys: Any) -> Application:
    problems = Problems()
    (one,) = declaration.read(problems, [{**SHOP, **keys}])
    assert not problems.found
    return one


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("kind", kinds.names()[1:])
def test_a_copy_of_a_kind_is_that_kind(kind: str, encoding: str, tmp_path: Path) -> None:
    shutil.copytree(kinds.KINDS, tmp_path, dirs_exist_ok=True)
    (tmp_path / "own.yml").write_text((kinds.KINDS / f"{kind}.yml").read_text(), encoding, newline="\r\n")
    keys = {} if kind in ("laravel", "symfony") else {"administrator": ADMINISTRATOR}
    assert read(kind=str(tmp_path / "own.yml"), **keys) == read(kind=kind.upper(), **keys)
    assert not list(derived.database_doubts(read(kind=kind, **keys)))


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (b"writeable: [a]", "Did you mean writable?"),
        (b"based_on: ./own.yml", "based on itself"),
        (b"based_on: wrdpress", 'unknown kind "wrdpress"'),
        (b"based_on: none.yml", "none.yml cannot be read"),
        (b"moved: [a]", "moved"),
        (b"files: {a.php: {from: b.php}}", "b.php: No such file"),
        (b"- a", "not a mapping"),
        (b"a: 1\n\tb: 2", "line 2 is not YAML"),
        (b"title: \xe4", "not text in UTF-8"),
    ],
)
def test_a_broken_kind_is_named(content: bytes, words: str, tmp_path: Path) -> None:
    (tmp_path / "own.yml").write_bytes(content)
    said = report_of(short(ha_web_applications=[{**SHOP, "kind": str(tmp_path / "own.yml")}]))
    assert said.startswith("1 error") and "own.yml" in said and words in said


def test_wordpress_without_an_administrator_is_configured_by_its_owner() -> None:
    one = read(kind="wordpress", public="web")
    assert "wp-config.php" not in one.files
    assert (one.database, one.install, one.secrets) == ("", "", [])
    assert one.shared == ["web/wp-content/uploads"]
    assert read(kind="wordpress", shared="other").shared == ["other"]
    assert read(kind="wordpress", shared=[]).shared == []


def test_a_kind_builds_on_another(tmp_path: Path) -> None:
    (tmp_path / "agency.yml").write_text("based_on: Drupal\nmoved: {web/: docroot}\nwith_cache: null")
    (tmp_path / "own.yml").write_text("based_on: agency.yml\nshared: docroot/more\nsettings: {db_prefix: own_}")
    one = read(kind=str(tmp_path / "own.yml"), administrator=ADMINISTRATOR, cache=True)
    assert (one.public, one.shared) == ("docroot", ["docroot/sites/default/files", "private", "docroot/more"])
    assert {path.partition("/")[0] for path in one.files} == {"docroot", "config"}
    assert not [path for path in one.files if "cache" in path]
    assert "$settings['db_prefix'] = 'own_';" in one.files["docroot/sites/default/settings.php"]


def test_bedrock_has_nothing_in_the_places_of_wordpress() -> None:
    one = read(kind="bedrock", administrator=ADMINISTRATOR, cache=True)
    paths = [*one.paths, *one.symlinks.values(), *one.private, *one.hold, *one.uncached, one.installer]
    assert not [path for path in paths if path.startswith(("wp-", "/wp-admin", "/wp-login")) or "wp-content" in path]
    assert {".env", "web/app/mu-plugins/ha-web-purge.php"} <= set(one.files)


@pytest.mark.parametrize(
    ("keys", "paths"),
    [
        ({"kind": "wordpress", "logins": "account/"}, ["/wp-login.php", "/xmlrpc.php", "/account"]),
        ({"kind": "bedrock"}, ["/wp/wp-login.php", "/wp/xmlrpc.php"]),
        ({"kind": "wordpress", "login_rate": "Off"}, []),
    ],
)
def test_logins_add_to_those_of_the_kind(keys: dict[str, Any], paths: list[str]) -> None:
    assert read(**keys).logins == paths


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({"kind": "wordpress", "login_rate": 20}, "Write 20r/m, 1r/s or false."),
        ({"kind": "wordpress", "login_rate": True}, "is not a rate"),
        ({"kind": "wordpress", "login_burst": -1}, "login_burst"),
        ({"kind": "wordpress", "login_exempt": "jetpack.com"}, "is neither an address nor a network"),
        ({"logins": ["/index.php?do=login"]}, "is not the path of a URL"),
        ({"login_rate": "1r/s"}, "Write their paths: logins: [/login]."),
    ],
)
def test_wrong_limit_of_logins_is_named(keys: dict[str, Any], words: str) -> None:
    said = report_of(short(ha_web_applications=[{**SHOP, "shared": [], **keys}]))
    assert said.startswith("1 error") and words in said


def test_a_network_installs_from_the_dashboard_and_bedrock_does_not() -> None:
    keys = {"administrator": ADMINISTRATOR, "dashboard_installs": True}
    assert read(kind="wordpress-multisite", **keys).changeable == read(kind="wordpress", **keys).changeable
    assert "cannot install from a dashboard" in report_of(
        short(ha_web_applications=[{**SHOP, **keys, "kind": "bedrock"}])
    )


def test_null_takes_a_file_or_link_of_the_kind_away() -> None:
    one = read(kind="laravel", files={".env": None}, links={"public/storage": None})
    assert (one.files, one.symlinks) == ({}, {})
    assert "wp-content/cache" not in read(kind="wordpress", links={"wp-content/cache": None}).symlinks


@pytest.mark.parametrize(
    ("keys", "linked"),
    [
        ({}, ["cache", "updraft"]),
        ({"shared": "./wp-content/uploads/"}, ["cache", "updraft"]),
        ({"shared": ["wp-content/uploads", "wp-content/cache"]}, ["updraft"]),
        ({"local": "wp-content/cache/pages"}, ["updraft"]),
        ({"files": {"wp-content/updraft/.htaccess": ""}}, ["cache"]),
        ({"shared": "wp-content"}, []),
        ({"shared": "other"}, []),
        ({"shared": []}, []),
    ],
)
def test_folders_of_plugins_need_no_share_and_give_way(keys: dict[str, Any], linked: list[str]) -> None:
    one = read(kind="wordpress", **keys)
    found = {name: one.symlinks.get(f"wp-content/{name}") for name in ("cache", "updraft")}
    assert found == {name: f"wp-content/uploads/.folders/{name}" if name in linked else None for name in found}
    assert keys or one.shared == ["wp-content/uploads"]


def test_folders_add_to_those_of_the_kind_or_take_their_place() -> None:
    assert read(kind="laravel", shared="more").shared == [*read(kind="laravel").shared, "more"]
    one = read(kind="laravel", shared="./storage/")
    assert (one.shared, one.local, one.writable) == (["storage"], [], ["bootstrap/cache"])


def test_settings_stay_text() -> None:
    given = {"A": "it's $x\\", "B": False, "AUTH_KEY": "own", "WP_HOME": None}
    one = read(kind="wordpress", administrator=ADMINISTRATOR, settings=given, database=False)
    assert "define('A', 'it\\'s $x\\\\');\ndefine('B', false);" in one.files["wp-config.php"]
    assert not [name for name in ("WP_HOME", "DB_HOST") if name in one.files["wp-config.php"]]
    assert "AUTH_KEY" not in one.secrets
    assert 'A="it\'s \\$x\\\\"\nB=false' in read(kind="laravel", settings=given).files[".env"]


@pytest.mark.parametrize(
    ("cluster", "own", "php", "nginx"),
    [(None, None, "64m", "64m"), ("16m", None, "16m", None), ("16m", "1 GB", "1g", "1g"), (0, "2M", 0, "2m")],
)
def test_upload_size(cluster: Any, own: Any, php: Any, nginx: Any) -> None:
    applications = [read(kind="wordpress", upload_size=own)]
    assert derived.upload_size(cluster, applications) == php
    assert derived.sites([], applications, cluster is not None)[0].get("body_size") == nginx


@pytest.mark.parametrize(
    ("keys", "variables", "url", "ports"),
    [
        ({}, {}, "http://192.0.2.100", [80]),
        ({}, {"ha_web_vip": "192.0.2.100:8000"}, "http://192.0.2.100:8000", [8000]),
        ({"server_names": ["*.a.test", "B.test"]}, {"nginx_sites": [TLS]}, "https://b.test", [80, 443]),
        ({}, {"nginx_sites": [TLS], "nginx_extra_ports": [443]}, "http://192.0.2.100", [80]),
        ({"url": "HTTPS://cdn.test/"}, {}, "https://cdn.test", [80]),
    ],
)
def test_address_and_ports(keys: dict[str, Any], variables: dict[str, Any], url: str, ports: list[int]) -> None:
    topology = build(short(ha_web_applications=[{**SHOP, **keys}], **variables))
    assert (topology.applications["shop"].url, topology.applications["shop"].port) == (url, ports[-1])
    assert [one.port for one in topology.virtual_services] == ports


def test_the_manual_has_every_kind_and_key() -> None:
    page = (REPO / "docs/kinds.md").read_text()
    assert [
        one
        for one in (*kinds.names()[1:], *kinds.OWN_KEYS, *kinds.BASE_KEYS, *kinds.SECTIONS)
        if f"`{one}`" not in page
    ] == []


def test_what_varies_a_page_adds_to_the_kind() -> None:
    one = read(kind="wordpress", cache=True, vary_headers="X-Region", vary_cookies=["currency"])
    assert {"CF-IPCountry", "X-Region"} <= set(one.vary_headers)
    assert {"wmc_current_currency", "currency"} <= set(one.vary_cookies)


@pytest.mark.parametrize(
    ("key", "value"), [("vary_headers", "a b"), ("vary_cookies", "cart_*"), ("published", "*.sql")]
)
def test_what_nginx_or_apache_could_not_take_is_named(key: str, value: str) -> None:
    said = report_of(short(ha_web_applications=[{**SHOP, key: [value]}]))
    assert said.startswith("1 error") and f'{key} "{value}"' in said


@pytest.mark.parametrize(
    ("keys", "host", "folders"),
    [
        ({"shared": "up"}, {"php_pool": "own"}, [("/up", "shop-up", "")]),
        ({"kind": "laravel"}, {}, [("/storage", "shop-storage-app", "/public")]),
        ({"kind": "dokuwiki", "administrator": ADMINISTRATOR}, {}, []),
        ({"shared": "up", "fast_uploads": "no"}, {}, []),
        ({"shared": "up"}, {"allow_override": "All"}, []),
        ({"shared": "up"}, {"headers": {"A": "b"}}, []),
        ({"shared": "up", "fast_uploads": True}, {"allow_override": "All"}, [("/up", "shop-up", "")]),
        ({"shared": "up", "fast_uploads": True}, {"aliases": {"/up/old/": "/srv"}}, []),
    ],
)
def test_uploads_that_nginx_may_answer_for(keys, host, folders) -> None:
    assert uploads.fast(read(**keys), host, "None") == folders


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({"ignored_parameters": ["a=1"]}, "Write ref, or ad_*."),
        ({"ignored_cookies": "*"}, "Write consent, or stats_*."),
        ({"ignored_cookies": [f"cookie{number}" for number in range(200)]}, "Join names by a pattern: stats_*."),
        ({"files": {".env": "PURGE=${HA_WEB_PURGE}"}}, "Write shared: [purge]."),
    ],
)
def test_wrong_keys_of_the_page_cache(keys, words) -> None:
    problems = Problems()
    declaration.read(problems, [{**SHOP, **keys}])
    assert [one.remedy for one in problems.found] == [words]


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({"kind": "laravel"}, "its kind cannot install"),
        ({"kind": "bedrock"}, "its kind cannot install"),
        ({"kind": "wordpress", "public": "web"}, "at the top of its source"),
        ({"kind": "wordpress", "dashboard_installs": "plugins"}, "dashboard_installs"),
    ],
)
def test_dashboard_installs_is_refused_where_it_cannot_work(keys: dict[str, Any], words: str) -> None:
    problems = Problems()
    declaration.read(problems, [{**SHOP, "dashboard_installs": True, **keys}])
    assert [words in one.message for one in problems.found] == [True]


@pytest.mark.parametrize("value", [True, "Yes", False, "off"])
def test_only_dashboard_installs_lets_wordpress_change_its_code(value: object) -> None:
    one, on = read(kind="wordpress", administrator=ADMINISTRATOR, dashboard_installs=value), value in (True, "Yes")
    assert bool(one.changeable) == any("ha-web-installs" in path for path in one.files) == on
    assert f"define('DISALLOW_FILE_MODS', {str(not on).lower()});" in one.files["wp-config.php"]
    assert [derived.request_time(given, [one]) for given in (None, 90)] == [300 if on else None, 90]
