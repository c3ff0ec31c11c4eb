# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What strangers can reach: the files of an inventory with applications, and what the roles refuse or warn of.

tests/integration/test_exposure.py runs nginx, Apache and PHP-FPM on those files, and so does test_proxies.py. After a
change write them again and look at the difference:
HA_WEB_WRITE_EXAMPLES=1 pytest tests/unit/roles/test_exposure_conf.py
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
from dataclasses import asdict
from itertools import product
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.filter.deprecated import apache_configuration, nginx_errors
from ansible_collections.lvs.ha_web.plugins.module_utils._htaccess.advice import Site
from ansible_collections.lvs.ha_web.plugins.module_utils._htaccess.denials import denials, rewrites
from ansible_collections.lvs.ha_web.plugins.module_utils._htaccess.search import Found
from ansible_collections.lvs.ha_web.plugins.plugin_utils._apache import hosts
from unit.support.nginx_examples import TLS

TESTS = Path(__file__).resolve().parents[2]
PASSWORD = ['auth_basic "Staging";', "auth_basic_user_file /dev/null;"]
CERTIFICATE = ["ssl_client_certificate /etc/ssl/example.crt;", "ssl_verify_client optional;"]
# Each keeps everybody out, by the name of its site.
NGINX_RAW = {
    "password": PASSWORD,
    "deny": ["satisfy any;", "deny all;", *PASSWORD],
    "request": ["auth_request /auth;", "location = /auth { return 403; }"],
    "return": ["return 503;", "error_page 502 503 =200 /index.html;"],
    "rewrite": ["rewrite ^ https://example.test permanent;"],
    "limit": ["limit_req zone=all;", "deny all;", "proxy_set_header Host '/';"],
    "certificate": [*CERTIFICATE, "if ($ssl_client_verify != SUCCESS) { return 403; }"],
}
APACHE_RAW = {
    "password": ["<Location />", "AuthType Basic", "AuthName x", "Require valid-user", "Deny from all", "</Location>"],
    "deny": ['<If "true">', "Require all denied", "</If>"],
    "return": ["Redirect / https://example.test/"],
    "rewrite": ["RewriteEngine On", "RewriteRule ^ /srv/exposure/plain/index.html"],
}


def application(name: str, **keys: Any) -> dict[str, Any]:
    return {"name": name, "source": "x.tar", "server_names": [f"{name}.test"], **keys}


def checked_over_tls(host: str = "") -> dict[str, Any]:
    url = {"path": "/health", "statuses": ["200"], "virtual_host": ""}
    check = {"type": "https", "port": 0, "sni": True, "virtual_host": "", "urls": [url]}
    server = {"name": "web1", "port": 443, "checks": [], "virtual_host": ""}
    return {"virtual_services": [{"name": "web", "real_servers": [server], "checks": [check], "virtual_host": host}]}


SHOP = {"public": "public", "front_controller": "/index.php", "shared": ["storage"], "local": ["public/cache", "var"]}
WIKI = {"shared": ["images"], "local": ["data"], "published": ["/images/course", "/sample.sql", "/manual.zip"]}
INVENTORY = {
    "ha_web_topology": {"nodes": {"web1": {"listeners": [], "mounts": [{"path": "/srv/exposure/share"}]}}},
    "ha_web_applications": [
        application("shop", **SHOP),
        application("wiki", **WIKI, once="true"),
        application("closed", **WIKI),
        application("trusted", **SHOP),
    ],
    "ha_web_document_root": "/srv/exposure/plain",
    "apache_virtual_hosts": [
        {"name": "site"},
        {"name": "shop", "aliases": {"/var": "/srv/applications/shop/local/var", "/other": "/srv/exposure/other"}},
        {"name": "closed", "access": [{"path": "/images/members"}]},
        {"name": "trusted", "no_php": []},
        {"name": "limit", "server_names": ["limit.test"], "access": [{"path": "/shut"}]},
        *({"name": name, "server_names": [f"{name}.test"], "raw": raw} for name, raw in APACHE_RAW.items()),
    ],
    "nginx_health_pool": "apache",
    "nginx_unhealthy_files": ["/srv/exposure/unhealthy"],
    "nginx_raw": ["limit_req_zone $server_name zone=all:1m rate=1r/m;"],
    "nginx_sites": [
        {"name": f"raw-{name}", "server_names": [f"{name}.test"], "tls": TLS, "redirect": False, "raw": raw}
        for name, raw in NGINX_RAW.items()
    ],
}
# It has nginx leave all files of all sites to Apache.
OVERRIDING = {
    **{key: INVENTORY[key] for key in ("ha_web_topology", "ha_web_document_root")},
    "ha_web_applications": [
        application("shop", **SHOP),
        application("wiki", **WIKI, once="true"),
        application("cached", cache=True),
    ],
    "apache_allow_override": "All",
    "nginx_raw": PASSWORD,
    "nginx_sites": [
        {"name": "default"},
        *({"name": name, "raw": ["auth_basic off;"]} for name in ("shop", "wiki", "cached")),
    ],
}
CHALLENGES = "/.well-known/acme-challenge"
TO_CERTBOT = {"path": CHALLENGES, "pool": "certbot"}
# By the name of the site. Each has TLS, and redirects to it.
SECURED: dict[str, dict[str, Any]] = {
    "www": {"tls": {**TLS, "hsts": True}, "routes": [{"path": "/old", "redirect": "/new"}, TO_CERTBOT]},
    "cached": {"cache": "1m", "pool": "certbot"},
    "own": {"raw": ["proxy_set_header X-Forwarded-Port 8443;"]},
    "socket": {"websockets": True},
    "password": {"raw": PASSWORD, "routes": [{"path": "/", "pool": "apache"}, TO_CERTBOT]},
    "webroot": {"raw": PASSWORD, "routes": [{"path": "/", "pool": "apache"}]},
    "certificate": {"raw": CERTIFICATE, "routes": [{"path": CHALLENGES, "alias": "/srv/exposure/tokens"}]},
    "moved": {"redirect": "https://www.test", "routes": [TO_CERTBOT]},
    "acme": {"tls": "acme"},
}
VARYING = {"vary_headers": ["CF-IPCountry"], "vary_cookies": ["currency", "my-language"]}
PROXIED = {
    "ha_web_applications": [
        application("shop", cache=True, login_cookies=["login"], **VARYING),
        application("office", cache=True, vary_headers=["x-real-ip"], vary_cookies=["currency"]),
        application("news", cache="1s", login_cookies=["login"]),
    ],
    "ha_web_document_root": "/srv/exposure/plain",
    "apache_virtual_hosts": [{"name": "site", "published": ["/sample.sql"]}],
    "nginx_trusted_proxies": ["127.0.0.2"],
    "nginx_real_ip_header": "CF-Connecting-IP",
    "nginx_pools": [{"name": "certbot", "servers": ["127.0.0.1:8402"]}],
    "nginx_raw": ['server { listen 127.0.0.1:8402; return 200 "certbot $http_x_forwarded_proto"; }'],
    "nginx_sites": [
        {"name": name, "server_names": [f"{name}.test"], "tls": TLS, **keys} for name, keys in SECURED.items()
    ],
}
# A user by the key, one by hand, and the usual one.
USERS = {
    "ha_web_applications": [
        application(name, local=["files", "logs"], writable=["cache"], private=["/cache", "/logs"], **keys)
        for name, keys in {"shop": {"user": "shop", "uid": 2001}, "lara": {}, "usual": {}}.items()
    ],
    "php_pools": [{"name": "www", "max_children": 1}, {"name": "lara", "user": "lara", "max_children": 1}],
    "apache_virtual_hosts": [{"name": "lara", "php_pool": "lara"}],
}
BLOG = {"front_controller": "/index.php", "shared": ["content/up"], "private": ["/content/up/private"]}
CACHING = {"cache": True, "login_cookies": ["login"], "vary_cookies": ["currency"]}
# All have the same share, and all but the last a brick.
BLOGS = [
    application("blog", **BLOG, **CACHING, ignored_cookies=["own_*"], ignored_parameters=["ref"]),
    application("routed", **BLOG, cache="3s", login_cookies=["login"]),
    application("raw", **BLOG),
    application("nfs", **BLOG),
]
MOUNTS = [{"name": f"{x['name']}-content-up", "path": "/srv/traffic", "replicated": x != BLOGS[-1]} for x in BLOGS]
TRAFFIC = {
    "ha_web_topology": {
        "nodes": {"web1": {"listeners": [], "mounts": MOUNTS}},
        "replicated_storage": {"hosts": {"web1": "192.0.2.1"}},
    },
    "ha_web_applications": BLOGS,
    "apache_mpm": {"max_request_workers": 20},
    "apache_virtual_hosts": [{"name": "raw", "raw": ["<Files *.png>", "Require ip 127.0.0.2", "</Files>"]}],
    "nginx_sites": [
        {"name": "blog", "tls": TLS, "redirect": False, "raw": ["rewrite /replaced /content/up/instead.png;"]},
        {"name": "routed", "routes": [{"path": "/old", "redirect": "/new"}], "raw": ["access_log /dev/null;"]},
    ],
}
REWRITES = [
    {"from": r"^/([\w-]+)/admin$", "redirect": "/$1/admin/", "status": 301},
    {"from": r"^/(?!up/)[\w-]+/((admin|up|lib|guarded)/.*|[\w-]+\.php)$", "to": "/$1"},
    {"from": r"(?i)^/item/([^/]+)$", "to": "/item.php?id=$1&by=a%20rule"},
    {"from": r"^/up/paid/(.+)", "to": "/item.php?id=$1"},
    {"from": r"^/old/(.*)", "redirect": "https://new.test/$1#top"},
    {"from": r"^/page/(.*)", "to": "/$1"},
    {"from": r"^/(health|loop|replaced\.css)$", "to": "/loop"},
]
NETWORK = {
    "front_controller": "/index.php",
    "shared": ["up"],
    "rewrites": REWRITES,
    "private": [
        "/lib/secret",
        "/closed",
        "*.yml",
        "*.blade.php",
        "*/node_modules",
        "/api/*/internal/*/x",
        "/up/*-id.png",
    ],
    "access": [
        {"path": path, "allow": ["127.0.0.2"]} for path in ("/admin/friends.php", "/friends", "/lib/friends.css")
    ],
    "hold": ["/admin", "/held"],
    "cache": True,
    "uncached": ["/cart.php", "/basket"],
}
# What real sites need. The share has a brick.
SITES = {
    "ha_web_topology": {
        "nodes": {
            "web1": {
                "listeners": [],
                "mounts": [{"name": "net-up", "path": "/srv/sites", "replicated": True}],
            }
        },
        "replicated_storage": {"hosts": {"web1": "192.0.2.1"}},
    },
    "ha_web_applications": [
        application("net", **NETWORK),
        application("plain", front_controller="/index.php", private=NETWORK["private"], opcache_api=False),
    ],
    "nginx_sites": [{"name": "net", "routes": [{"path": "/routed", "return": "a route"}]}],
    "nginx_expires": {"css": "1d"},
}
SITES_OVERRIDING = {**SITES, "apache_allow_override": "All"}
FEW = {"login_rate": "1r/m", "login_burst": 2}
LOGINS = {
    "ha_web_topology": {"nodes": {"web1": {"listeners": [], "mounts": []}}},
    "ha_web_applications": [
        application("usual", kind="wordpress", shared=[], cache=True),
        application("off", kind="wordpress", shared=[], login_rate=False),
        application("blog", kind="wordpress", shared=[], login_exempt=["127.1.0.0/16"], logins=["/account"], **FEW),
        application("network", kind="wordpress-multisite", shared=[], **FEW),
        application("bedrock", kind="bedrock", shared=[], **FEW),
        *(application(name, logins=["/wp-login.php", "/xmlrpc.php"], **FEW) for name in ("routed", "raw")),
    ],
    "nginx_trusted_proxies": ["127.0.0.2"],
    "nginx_raw": ["limit_req_zone $arg_also zone=also:1m rate=1r/m;"],
    "nginx_sites": [
        {"name": "usual", "tls": TLS, "redirect": False},
        {"name": "routed", "routes": [{"path": "/xmlrpc.php", "pool": "apache", "rate": "1r/m", "burst": 1}]},
        {"name": "raw", "raw": ["limit_req zone=also burst=1 nodelay;"]},
    ],
}
VERIFYING = {"name": "api", "server_names": ["api.test"], "tls": TLS, "raw": ["ssl_verify_client on;"]}


@pytest.fixture(scope="module")
def made() -> dict[str, dict[str, str]]:
    inventories = {
        "exposure": INVENTORY,
        "overriding": OVERRIDING,
        "proxied": PROXIED,
        "traffic": TRAFFIC,
        "users": USERS,
        "logins": LOGINS,
        "sites": SITES,
        "sites-overriding": SITES_OVERRIDING,
        "verifying": {"ha_web_topology": checked_over_tls("api.test"), "nginx_sites": [VERIFYING]},
    }
    command, asked = [sys.executable, "-m", "unit.support.web_server_files"], json.dumps(list(inventories.values()))
    done = subprocess.run(command, cwd=TESTS, input=asked, stdout=subprocess.PIPE, text=True, check=True)
    return dict(zip(inventories, json.loads(done.stdout)))


@pytest.mark.parametrize(
    ("inventory", "name"),
    [
        *product(
            ["exposure", "overriding", "proxied", "traffic", "sites", "sites-overriding"],
            ["apache2.conf", "nginx.conf"],
        ),
        *product(["exposure", "overriding"], ["search.json"]),
        *product(["traffic"], ["programs.json", "php-fpm.conf"]),
        ("sites", "settings.ini"),
        *product(["logins"], ["apache2.conf", "nginx.conf", "programs.json"]),
        *product(["users"], ["apache2.conf", "nginx.conf", "php-fpm.conf"]),
    ],
)
def test_file(made: dict[str, dict[str, str]], inventory: str, name: str) -> None:
    file = TESTS / f"integration/application/{inventory}-{name}"
    if "HA_WEB_WRITE_EXAMPLES" in os.environ:
        file.write_text(made[inventory][name])
    assert made[inventory][name] == file.read_text()


def test_role_knows_the_checks_of_its_host(made: dict[str, dict[str, str]]) -> None:
    assert 'ssl_verify_client on refuses the health checks of the site "api".' in made["verifying"]["errors"]


@pytest.mark.parametrize(
    ("host", "raw", "of_all", "refused"),
    [
        ("api.test", ["ssl_verify_client on;"], [], True),
        ("API.wild.test", ["ssl_reject_handshake on;"], [], True),
        ("", ["ssl_verify_client on;"], [], False),
        ("", [], ["ssl_verify_client on;"], True),
        ("api.test", ["ssl_verify_client off;"], ["ssl_verify_client on;"], False),
        ("api.test", ["ssl_verify_client optional;", "# ssl_verify_client on;"], [], False),
        ("", [], ["server {", "listen 8443 ssl; ssl_verify_client on;", "}"], False),
    ],
)
def test_client_certificates_are_refused_only_where_checks_meet_them(
    host: str, raw: list[str], of_all: list[str], refused: bool
) -> None:
    sites = [{"name": "www", "tls": TLS}, {**VERIFYING, "server_names": ["api.test", "*.wild.test"], "raw": raw}]
    errors = nginx_errors({"sites": sites, "raw": of_all, "tls_checks": [{"port": 443, "host": host}]}, {})
    assert "refuses the health checks" in errors if refused else not errors


@pytest.mark.parametrize("health", [True, False])
def test_own_location_of_health(health: bool) -> None:
    site = {"name": "www", "health": health, "raw": ["location = /health { return 200; }"]}
    assert ("or write health: false" in nginx_errors({"sites": [site]}, {})) is health


@pytest.mark.parametrize(
    ("text", "kinds"),
    [
        ("Require all denied", "all"),
        ("<IfModule !mod_authz_core.c>\r\n\tOrder allow,deny\r\n\tDENY  from all\r\n</IfModule>", "all"),
        ('<Files "*">\nDeny from all\n</Files>', "all"),
        ("Order Allow, Deny", "all"),
        ("Order allow,deny\nAllow from all\nRequire all granted\n# Deny from all\nOptions -Indexes", ""),
        ("Deny from all\n<Files a.css>\nAllow from all\n</Files>", "some"),
        ("AuthType Basic\nRequire valid-user", "some"),
        ('<FilesMatch "\\.(sql|log)$">\nRequire all denied\n</FilesMatch>', "some"),
        ('<FilesMatch "^\\.ht">\nRequire all denied\n</FilesMatch>', ""),
        ("<Files *.php>\ndeny from all\n</Files>", "scripts"),
        ("RewriteRule ^private/ - [NC,F]", "forbids"),
        ("RedirectMatch 403 /x", "forbids"),
        ('<If "true">\nRequire all denied\n</If>', "forbids"),
        ("RewriteRule \\.php$ - [F]", "scripts"),
        ('<FilesMatch "\\.(engine|inc|install|yml)$">\nRequire all denied\n</FilesMatch>', "of_drupal"),
        ('RewriteRule "^(.+/.*|autoload)\\.php($|/)" - [F]\nRequire ip 192.0.2.1', "of_drupal some"),
    ],
)
def test_what_a_file_denies(text: str, kinds: str) -> None:
    assert denials(text) == set(kinds.split())


@pytest.mark.parametrize(
    ("text", "paths"),
    [
        ("RewriteRule . /index.php [L]", [""]),
        ("RewriteRule paid/ /gate.php", ["", "paid/"]),
        ("RewriteRule ^Files/paid/ /gate.php", ["Files/paid/"]),
        ("RewriteCond %{REQUEST_FILENAME} -s\nRewriteRule ^up(/_kept/.*\\.\\w+)$ index.php?f=$1", ["up/_kept/"]),
        ("RewriteRule ^docs?/(a|b) /login [R,L]", ["doc"]),
        ("RewriteRule ^(a|b)/ /login [R=302]", [""]),
        ("RewriteCond %{REQUEST_URI} ^/up/paid\nRewriteRule ^(.*)$ /gate.php", ["/up/paid"]),
        # Front controllers, and redirects.
        ("RewriteRule ^index\\.php$ - [L]\nRewriteCond %{REQUEST_FILENAME} !-f\nRewriteRule . /index.php [L]", []),
        ("RewriteCond %{REQUEST_FILENAME} -f\nRewriteRule ^ - [L]\nRewriteRule ^ %{ENV:BASE}/index.php [L]", []),
        ("RewriteRule .* - [E=HTTP_AUTHORIZATION:%{HTTP:Authorization}]\nRewriteRule ^$ index.php", []),
        ("RewriteCond %{HTTPS} off\nRewriteRule ^ https://%{HTTP_HOST}%{REQUEST_URI} [R,L]", []),
        ("RewriteRule ^old/(.*) /new/$1 [R=301,L]", []),
        ("RewriteCond %{HTTP_ACCEPT} webp\nRewriteRule (.+)\\.jpg$ $1.webp [T=image/webp,L]", []),
    ],
)
def test_what_rewrite_rules_guard(text: str, paths: list[str]) -> None:
    assert sorted(path for _kind, path in rewrites(text)) == paths


ALL = {"allow_override": "All"}


@pytest.mark.parametrize(
    ("keys", "nginx_files", "url", "kind", "words"),
    [
        ({}, None, "/conf", "all", "{name: site, access: [{path: /conf}]}."),
        ({}, None, "/conf", "some", "{name: site, allow_override: All}."),
        ({}, None, "", "all", "{name: site, allow_override: All}."),
        ({}, None, "/a/b c\n", "all", 'Open: "/a/b c\\n".'),
        ({}, None, "", "rewrites", "{name: site, allow_override: All}."),
        (ALL, None, "", "rewrites", ""),
        ({}, None, "/wp-content/updraft", "all", ""),
        ({"published": ["/conf"]}, None, "/conf", "all", ""),
        ({"name": "app"}, [], "/conf", "some", ""),
        ({}, None, "/wp-content/uploads", "scripts", ""),
        (ALL, None, "/conf", "all", ""),
        (ALL, [], "/conf", "all", "To close it, write nginx_apache_files: [/conf]."),
        ({}, ["/x"], "/conf", "all", "[{path: /conf}]}, and write nginx_apache_files: [/x, /conf]."),
        ({**ALL, "aliases": {"/m": "/srv/m"}}, None, "/m/x", "some", "access: [{path: /m/x}]"),
        ({"access": [{"path": "/a", "allow": ["::1"]}]}, None, "/b", "all", '/a, allow: ["::1/128"]}, {path: /b}]'),
        ({}, None, "/files", "link", "no_php: [/wp-content/uploads, /sites/default/files, /files]"),
        ({"no_php": ["/files"]}, None, "/files", "link", ""),
        ({"no_php": []}, None, "/files", "link", ""),
        ({"name": "app"}, None, "/files", "link", ""),
        ({"name": "app", **ALL}, None, "/files", "link", "no_php: ["),
        ({"name": "app"}, None, "/up/x", "all", ""),
        ({"name": "app"}, None, "/up", "rewrites", ""),
        ({"name": "app"}, None, "/up", "forbids", ""),
        ({"name": "app", **ALL}, None, "/up", "rewrites", ""),
        ({"name": "app"}, None, "", "some", ""),
        ({"name": "app"}, None, "", "unfollowed", "at its top have no effect."),
        ({"name": "app", "no_php": [], **ALL}, None, "/up", "forbids", ""),
    ],
)
def test_advice(keys: dict[str, Any], nginx_files: list[str] | None, url: str, kind: str, words: str) -> None:
    writable = ["/var/www/html/up"] if "name" in keys else []
    values = {"virtual_hosts": [{"name": "site", **keys}], "applications": ["app"], "shares": writable}
    [host] = apache_configuration(values)["virtual_hosts"]
    told = "".join(map(str, Site(host, writable, nginx_files).advice([Found(host["name"], url, kind)])))
    assert words in told if words else not told


@pytest.mark.parametrize("override", ["None", "All"])
@pytest.mark.parametrize("kind", ["some", "rewrites", "forbids"])
def test_no_advice_for_a_folder_of_htaccess(override: str, kind: str) -> None:
    [host] = hosts.read({"virtual_hosts": [{"name": "app", "allow_override": override}], "applications": ["app"]})[0]
    site = Site(asdict(hosts.with_htaccess(host, ["/lib"])), [], [])
    assert not list(site.advice([Found("app", "/lib/a", kind)]))


@pytest.mark.parametrize(("private", "warned"), [("/core/*/*.php", False), ("/core", True)])
def test_what_drupal_denies_is_told_unless_patterns_close_it(private: str, warned: bool) -> None:
    [host] = hosts.read({"virtual_hosts": [{"name": "app"}], "applications": ["app"]})[0]
    site = Site({**asdict(host), "access": [{"path": private, "allow": [], "adds": True}]}, [], None)
    assert bool(list(site.advice([Found("app", "", "of_drupal")]))) is warned


def test_search_takes_the_settings_of_the_former_version() -> None:
    [host] = hosts.read({"virtual_hosts": [{"name": "app"}], "applications": ["app"]})[0]
    assert Site({key: value for key, value in asdict(host).items() if key != "settled"}, [], None).folders()
