# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a kind gives an application, and what follows for its address, its uploads and its configuration file."""

from __future__ import annotations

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
    (tmp_path / "own.yml").write_text((kinds.KINDS / f"{kind}.yml").read_text(), encoding, newline="\r\n")
    keys = {} if kind in ("laravel", "symfony") else {"administrator": ADMINISTRATOR}
    assert read(kind=str(tmp_path / "own.yml"), **keys) == read(kind=kind.upper(), **keys)
    assert not list(derived.database_doubts(read(kind=kind, **keys)))


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (b"writeable: [a]", "Did you mean writable?"),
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
    assert list(one.files) == ["wp-content/mu-plugins/ha-web-uploads.php"]
    assert (one.database, one.install, one.secrets, derived.private(one)) == ("", "", [], [])
    assert one.shared == ["web/wp-content/uploads"]
    assert read(kind="wordpress", shared="other").shared == ["other"]
    assert read(kind="wordpress", shared=[]).shared == []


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
    assert [one for one in (*kinds.names()[1:], *kinds.OWN_KEYS, *kinds.SECTIONS) if f"`{one}`" not in page] == []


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
        ({"kind": "wordpress"}, {"php_pool": "own"}, [("/wp-content/uploads", "shop-wp-content-uploads", "")]),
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
