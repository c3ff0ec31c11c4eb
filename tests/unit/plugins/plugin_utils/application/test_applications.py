# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What is declared of applications, and what follows from it for other roles."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import declaration, derived
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application.role import configure
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from lab.settings import REPO
from unit.support.role_variables import role
from unit.support.topology_inventories import report_of, short

SHOP = {"name": "shop", "source": "shop.zip"}
BLOG = {"name": "blog", "kind": "WordPress", "source": "blog/", "server_names": "blog.example.org"}


def with_applications(value: Any, what: str, declared: Any) -> Any:
    return getattr(derived, what)(value, declaration.read(Problems(), declared))


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({"source": None}, "no source"),
        ({"source": "https://example.org/latest.tar.gz"}, "Download it"),
        ({"name": ".."}, "Begin it with a letter"),
        ({"server_name": "a"}, "Did you mean server_names?"),
        ({"server_names": ["http://a"]}, "is not a host name"),
        ({"kind": "joomla"}, "Use one of: php, bedrock, dokuwiki, drupal, laravel, mediawiki"),
        ({"kind": "kinds/none.yml"}, "none.yml cannot be read: No such file"),
        ({"writable": "var", "local": "var/log"}, "var/log is inside var"),
        ({"links": {"a": "/etc"}}, "is not a path inside a release"),
        ({"uncached": ["/*.log"]}, "without wildcards"),
        ({"private": ["/data/?.log"]}, "* is the only wildcard"),
        ({"private": [f"*.{number}" for number in range(200)]}, "Write fewer"),
        ({"rewrites": "RewriteRule ^a$ /b"}, "not a list"),
        ({"rewrites": [{"to": "/b"}]}, "no from"),
        ({"rewrites": [{"from": "^/a"}]}, "either to or redirect"),
        ({"rewrites": [{"from": "^a$", "to": "/b"}]}, "Begin it with ^/"),
        ({"rewrites": [{"from": "^/(a", "to": "/b"}]}, "is not a regular expression"),
        ({"rewrites": [{"from": "^/a b", "to": "/b"}]}, "by its code"),
        ({"rewrites": [{"from": "^/${A}", "to": "/b"}]}, "from cannot have"),
        ({"rewrites": [{"from": "^/(a)", "to": "/$2"}]}, "no group for $2"),
        ({"rewrites": [{"from": "^/a", "to": "https://example.org/"}]}, "not a path of this site"),
        ({"rewrites": [{"from": "^/a", "to": "/%{HTTP_HOST}"}]}, "not a path of this site"),
        ({"rewrites": [{"from": "^/(a)", "redirect": "https://example.org$1"}]}, "a URL with one"),
        ({"rewrites": [{"from": "^/a", "redirect": "/b", "status": 200}]}, "is not a redirect"),
        ({"rewrites": [{"from": "^/a", "to": "/b", "status": 301}]}, "status with to"),
        ({"private": "/a/../b"}, "is not the path of a URL"),
        ({"access": [{"path": "/", "users": {"ed": 1234}}]}, "ed has no usable password"),
        ({"access": [{"path": "/", "users": {"ed:secret": None}}]}, 'the name "ed:..."'),
        ({"upload_size": "much"}, "is not a size"),
        ({"cache": "always"}, "true, false or a time"),
        ({"url": "example.org"}, "Write https://"),
        ({"settings": {"A": 1}}, "none of its files takes its settings"),
        ({"settings": {"A": [1]}, "files": {".env": "${HA_WEB_SETTINGS}"}}, ".env cannot hold"),
        ({"install": "echo $HA_WEB_ADMIN_NAME"}, "no administrator"),
        ({"administrator": {"name": "ed", "password": "a", "email": "a@b.c"}}, "no command creates"),
        ({"install": "a", "administrator": {"name": "ed", "password": 1234, "email": "a@b.c"}}, "in quotes"),
        ({"install": "a", "administrator": {"name": "ed", "password": "a"}}, "no email"),
        ({"ref": 1.10}, "in quotes"),
        ({"local": ["../x"]}, "is not a path inside a release"),
        ({"public": "/var/www"}, "is not a path inside a release"),
        ({"local": ["var", "var/log"]}, "var/log is inside var"),
        ({"local": "web", "public": "web/"}, "holds the document root"),
        ({"shared": "uploads"}, "there is no storage host"),
        ({"files": {"config.php": "files/config.php"}}, "Write its content, not its path"),
        ({"files": {".env": {"A": 1}}}, "is not text"),
        ({"once": ["php", "migrate"]}, "one string"),
        ({"keep": 1}, "from 2 to 100"),
    ],
)
def test_what_is_wrong_is_told_with_the_topology(keys: dict[str, Any], words: str) -> None:
    said = report_of(short(ha_web_applications=[{**SHOP, **keys}]))
    assert said.startswith("1 error")
    assert words in said


def test_two_need_names_of_their_own() -> None:
    named = {**SHOP, "name": "b", "server_names": ["b.example"]}
    assert not report_of(short(ha_web_applications=[SHOP, named]))
    assert "has the same name" in report_of(short(ha_web_applications=[SHOP, SHOP]))
    assert "answers to all names" in report_of(short(ha_web_applications=[SHOP, {**SHOP, "name": "b"}]))
    assert "has the server name" in report_of(short(ha_web_applications=[named, {**named, "name": "c"}]))


@pytest.mark.parametrize("what", ["sites", "virtual_hosts", "extensions", "stored", "written"])
def test_without_any_nothing_changes(what: str) -> None:
    assert with_applications([{"name": "default"}], what, []) == [{"name": "default"}]


def test_who_has_no_names_takes_the_place_of_the_default() -> None:
    for declared, names in (([BLOG], ["default", "blog"]), ([BLOG, SHOP], ["shop", "blog"])):
        assert [one["name"] for one in with_applications([{"name": "default"}], "sites", declared)] == names


def test_variables_of_roles_go_on() -> None:
    hosts = [{"name": "blog", "php_pool": "own", "raw": ["LogLevel info"]}]
    (host,) = with_applications(hosts, "virtual_hosts", [{**BLOG, "user": False}])
    assert (host["php_pool"], host["document_root"]) == ("own", "/srv/applications/blog/current")
    assert host["raw"][-1] == "LogLevel info" != host["raw"][0]
    shares = [{"name": "blog-wp-content-uploads", "mount": "/srv/up"}]
    variables = {"ha_web_applications": [BLOG, SHOP], "ha_web_topology": {"shares": shares}}
    variables |= {"apache_virtual_hosts": hosts, "php_pools": [{"name": "own", "user": "ed", "env": {"A": 1}}]}
    result = configure(role("application", application_names=["blog"], **variables))
    (one,) = json.loads(result["chosen"]).values()
    assert result["declared"] == ["blog", "shop"]
    assert (one["group"], one["socket"], one["env"]) == ("ed", "/run/php/ha-web-own.sock", {"A": "1"})
    assert one["mounts"] == {"wp-content/uploads": "/srv/up"}


def test_shares_and_sessions() -> None:
    blog, shop = (declaration.read(Problems(), [one]) for one in (BLOG, SHOP))
    uploads = {"name": "blog-wp-content-uploads"}
    assert derived.shares(Problems(), [], None, True) is None
    assert derived.shares(Problems(), blog, None, True) == [{"name": "shared", "mode": "0751"}, uploads]
    assert derived.shares(Problems(), blog, [{**uploads, "mode": "0755"}], True)[:1] == [{**uploads, "mode": "0755"}]
    assert derived.shares(Problems(), shop, [], True) == [{"name": "shared", "mode": "0751"}]


@pytest.mark.parametrize(
    ("more", "mode"),
    [
        ({}, "0751"),
        ({"php_sessions": {"store": "files"}}, "0750"),
        ({"php_pools": [{"name": "www"}]}, "0750"),
        ({"ha_web_applications": [SHOP], "ha_web_shares": [{"name": "shared", "server": "store1"}]}, "0751"),
    ],
)
def test_pool_of_another_user_can_enter_the_share_of_sessions(more: dict[str, Any], mode: str) -> None:
    variables = {"ha_web_applications": [{**SHOP, "user": False}], "php_pools": [{"name": "www", "user": "ed"}], **more}
    assert [
        one.mode for one in build(short(storage={"store1": "192.0.2.31"}, **variables)).nodes["store1"].exports
    ] == [mode]


def test_the_manual_has_every_key() -> None:
    page = (REPO / "docs/applications.md").read_text()
    assert [key for key in declaration.KEYS if f"\n| `{key}` |" not in page] == []
