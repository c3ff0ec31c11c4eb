# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What sites bring from their former hosts."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import ReleaseError
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import declaration
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.source import Target, pack

FIRST, LATER = Target("8.2.7"), Target("8.2.7", frozenset(["site-1"]))
CURRENT = "/srv/applications/news/current"
KIND = {"kind": "wordpress", "administrator": {"name": "ed", "password": "x", "email": "ed@example.org"}}
RULES = r"""<IfModule mod_rewrite.c>
RewriteEngine On
RewriteRule .* - [E=HTTP_AUTHORIZATION:%{HTTP:Authorization}]
RewriteRule ^index\.php$ - [L]
RewriteCond %{REQUEST_FILENAME} !-f
RewriteRule . /index.php [L]
</IfModule>
"""
STOCK = {
    ".htaccess": RULES,
    "wp-includes/version.php": "<?php",
    "wp-config-sample.php": "<?php define('DB_NAME', 'here');",
    "wp-content/plugins/shop/schema.sql": "",
    "wp-content/plugins/shop/.htaccess": "Require all denied",
    "wp-content/languages/de_DE.mo": "",
    "wp-content/uploads/2020/a.zip": "",
    "wp-content/mu-plugins/own.php": "<?php // '/home/me/x'\nrequire __DIR__ . '/home/x.php'; f('/wp-content/x');",
}
CONFIG = """<?php
define( 'DB_PASSWORD', 's3cret' ); define('WP_HOME', 'https://example.org'); define("SHOP_LICENCE", "s3cret");
// define('COMMENTED', 1);
const WP_MEMORY_LIMIT = '256M';
define('DB_CHARSET', 'latin1');
$table_prefix = 'old_';
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def notes(source: dict[str, str], target: Target = FIRST, **keys: Any) -> str:
    for name, content in {"index.php": "<?php", **source}.items():
        Path("site", name).parent.mkdir(parents=True, exist_ok=True)
        Path("site", name).write_bytes(content.encode())
    [one] = declaration.read(problems := Problems(), [{"name": "news", "source": "site", **keys}])
    assert not problems.found
    return "\n".join(pack(one, Path.cwd(), target).notes)


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("auto_prepend_file = /var/www/html/firewall.php", "= /var/www/html/firewall.php, a path of another host"),
        ("\ufeffauto_prepend_file='/home/a b/waf.php' ; x\r\n", 'Write "${DOCUMENT_ROOT}/waf.php" there'),
        (
            '[PHP]\nauto_append_file = none\n auto_append_file = "C:\\www\\waf.php"',
            'Write "${DOCUMENT_ROOT}/waf.php" there',
        ),
        (f"auto_prepend_file = {CURRENT}/gone.php", "gone.php, and the release has no such file"),
        ("auto_prepend_file = ${DOCUMENT_ROOT}/gone.php", "the release has no such file"),
        ("auto_prepend_file = '${DOCUMENT_ROOT}/waf.php'", "Write double quotes"),
        (f"auto_prepend_file = {CURRENT}/../../etc/passwd", "the release has no such file"),
    ],
)
def test_script_that_php_cannot_load(line: str, words: str) -> None:
    source = {".user.ini": line, "waf.php": "<?php"}
    with pytest.raises(ReleaseError, match=r"would not work: \.user\.ini has auto_") as caught:
        notes(source)
    assert words in str(caught.value)
    assert words in notes(source, LATER)
    assert not notes(source, files={".user.ini": ""})


@pytest.mark.parametrize(
    "line",
    [
        *("; auto_prepend_file = /var/www/x.php", "auto_prepend_file =\nmemory_limit = 1G", "auto_prepend_file = None"),
        *('auto_prepend_file = "${DOCUMENT_ROOT}/index.php"', "auto_prepend_file = ${DOCUMENT_ROOT}/../own.php"),
        *(f"auto_prepend_file = {CURRENT}/{name}" for name in ("web/index.php", "own.php", "var/x.php")),
    ],
)
def test_script_that_it_can(line: str) -> None:
    source = {"web/index.php": "<?php", "web/.user.ini": line, ".user.ini": "auto_prepend_file = /var/www/x.php"}
    assert not notes(source, public="web", files={"own.php": "<?php"}, local=["var"])


@pytest.mark.parametrize(
    ("name", "content", "words"),
    [
        (".user.ini", "auto_prepend_file = /usr/share/php/x.php", "Unless all web servers have it"),
        (".user.ini", "auto_prepend_file = index.php", 'do not find. Write "${DOCUMENT_ROOT}/index.php"'),
        (".user.ini", "auto_prepend_file = a\0\x1b.php", "a??.php, and the release has no such file"),
        (".user.ini", 'session.save_path = "/var/cpanel/php/sessions"', "another host in session.save_path"),
        ("admin/.user.ini", "auto_prepend_file = /home/me/x.php", "admin/.user.ini has auto_prepend_file"),
        (".htaccess", "php_value auto_prepend_file '/home/me/x.php'", "that script will not run"),
        ("wp-content/updraft/dump.txt", "", "every server: wp-content/updraft. Visitors get 403"),
        ("Shop.SQL.gz", "", "every server: Shop.SQL.gz."),
        ("vendor/composer/platform_check.php", "if (!(PHP_VERSION_ID >= 80300)) {", "demands PHP 8.3"),
    ],
)
def test_notes_of_any_application(name: str, content: str, words: str) -> None:
    assert words in notes({name: content})


def test_other_applications_keep_their_files() -> None:
    source = {"maintenance/tables.sql": "", "download.zip": "", "example.sql": "", ".htaccess": "php_value a b"}
    assert not notes(source, published=["/example.sql"])


@pytest.mark.parametrize("keys", [{}, {"cache": True}, {"dashboard_installs": True}])
def test_stock_wordpress_has_no_note(keys: dict[str, Any]) -> None:
    assert not notes(STOCK, **KIND, **keys)


@pytest.mark.parametrize(
    ("name", "content", "words"),
    [
        ("wp-content/ai1wm-backups/a.wpress", "", "every server: wp-content/ai1wm-backups."),
        ("waf.php", "<?php include_once '/hp/a/wp-content/plugins/x.php';", "waf.php (/hp/a/wp-content/plugins/x.php)"),
        ("wp-content/mu-plugins/a.php", '<?php require "/home/me/b.php";', "mu-plugins/a.php (/home/me/b.php)"),
        ("wp-content/object-cache.php", "<?php", "no Redis or Memcached"),
        ("wp-content/advanced-cache.php", "<?php", "write cache: true"),
        ("wp-content/db.php", "<?php", "db.php replaces"),
        ("wp-content/sunrise.php", "<?php", "multisite, by wp-content/sunrise.php"),
        ("wp-config.php", "<?php define('MULTISITE', TRUE);", "multisite, by wp-config.php"),
        (".htaccess", r"RewriteRule ^([_0-9a-zA-Z-]+/)?(wp-(content|admin|includes).*) $2 [L]", "multisite, by .hta"),
        ("wp-content/mu-plugins/kinsta-mu-plugins/a.php", "", "servers: wp-content/mu-plugins/kinsta-mu-plugins."),
        ("staging/wp-includes/version.php", "<?php", "another WordPress is in staging,"),
        ("wp-content/invoices/1.pdf", "", "cannot write in wp-content/invoices."),
        ("wp-content/plugins/wp-rocket/a.php", "", "cannot write in wp-content/wp-rocket-config."),
        (".htaccess", f"redirect  301 /old /new\r\n{RULES}", "no effect: redirect 301 /old."),
        (".htaccess", "php_value memory_limit 1G\nphp_flag log_errors on", "sets memory_limit, log_errors,"),
        (".htaccess", "AddHandler application/x-httpd-ea-php74 .php", "chooses a PHP of the old host"),
    ],
)
def test_notes_of_wordpress(name: str, content: str, words: str) -> None:
    assert words in notes({**STOCK, name: content}, **KIND)


def test_remedies_end_the_notes() -> None:
    source = {**STOCK, "old.zip": "", "wp-content/invoices/1": "", "wp-content/sunrise.php": "", "a.log": ""}
    shared = ["wp-content/uploads", "wp-content/invoices"]
    keys = {"shared": shared, "published": ["/old.zip"], "private": ["/a.log"]}
    assert "Write SUNRISE: true" in notes(source, **KIND, **keys, settings={"MULTISITE": True})
    assert not notes(source, **KIND, **keys, settings={"MULTISITE": True, "SUNRISE": True})


def test_what_is_lost_with_the_old_configuration() -> None:
    said = notes({**STOCK, "wp-config.php": CONFIG}, **KIND)
    assert "does not: SHOP_LICENCE, WP_MEMORY_LIMIT. " in said
    assert "TABLE_PREFIX: old_" in said
    assert "DB_CHARSET: latin1" in said
    assert "s3cret" not in said
    settings = {"SHOP_LICENCE": "a", "WP_MEMORY_LIMIT": "1G", "TABLE_PREFIX": "old_", "DB_CHARSET": "latin1"}
    assert notes({}, **KIND, settings=settings).startswith("wp-config.php is replaced by the cluster's.")
    assert not notes({}, kind="wordpress")


def test_files_that_a_link_hides() -> None:
    links = {"wp-content/albums": "wp-content/uploads/albums"}
    assert not notes({**STOCK, "wp-content/albums/index.php": ""}, **KIND, links=links)
    assert "need to wp-content/uploads/albums," in notes({"wp-content/albums/a.jpg": ""}, **KIND, links=links)


def test_closed_site_is_refused() -> None:
    with pytest.raises(ReleaseError, match=r"\.maintenance closes the site"):
        notes({**STOCK, ".maintenance": "<?php $upgrading = time();\n"}, **KIND)
    assert not notes({".maintenance": "<?php $upgrading = 1700000000; ?>"}, **KIND)


def test_doubts_are_not_repeated_with_each_release() -> None:
    assert not notes({**STOCK, "wp-content/db.php": "<?php"}, LATER, **KIND)
    assert "db.php" in notes({}, LATER._replace(check=True), **KIND)


PRIVATE = {**STOCK, "wp-login.php": "<?php", "staff/list.csv": "", "wp-content/plugins/shop/data/orders.csv": ""}
STRANGERS = "RewriteCond %{REMOTE_ADDR} !^192\\.0\\.2\\.1$\n"


@pytest.mark.parametrize("target", [FIRST, LATER])
@pytest.mark.parametrize(
    ("rules", "path"),
    [
        ("RewriteRule ^sta+ff/ - [F]", "/staff/list.csv"),
        ("RedirectMatch 404 (?i)/STAFF/", "/staff/list.csv"),
        ("RewriteRule ^staff/\\h* - [F]", "/staff/list.csv"),
        (STRANGERS + "RewriteRule ^wp-login\\.php$ - [F]", "/wp-login.php"),
        (STRANGERS + "RewriteRule ^intranet - [F]", "/intranet"),
        ("RewriteRule ^wp-content/plugins/shop/(data|logs)/ - [F]", "/wp-content/plugins/shop/data/orders.csv"),
        ("RewriteRule ^wp-content/uploads/paid/[0-9a-z]+ /index.php [L]", "/wp-content/uploads/paid"),
    ],
)
def test_rule_that_is_not_followed_stops_the_release(rules: str, path: str, target: Target) -> None:
    source = {**PRIVATE, ".htaccess": f"{rules}\n{RULES}", "wp-content/plugins/shop/.htaccess": ""}
    with pytest.raises(ReleaseError, match="has rules that are not applied") as caught:
        notes(source, target, **KIND)
    assert path in str(caught.value) or "\\h" in rules
    if "\\h" not in rules:
        assert "not applied" not in notes(source, target, **KIND, private=[path])
    assert "not applied" not in notes(source, target, **KIND, published=["/"])


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("\ufeff<Files a.csv>\r\nDeny from all\r\n</Files>", "byte order mark"),
        ("\ufeffRequire all denied", "byte order mark"),
        ("<Files a.csv>\nDeny from all", "section without its end"),
        ("Require group staff", '"Require group staff", which Apache does not know'),
        ("AuthType Basic\nAuthUserFile /home/me/.htpasswd\nRequire valid-user", "nobody could log in"),
        (f"AuthUserFile {CURRENT}/.htpasswd", "nobody could log in"),
        ('<If "%{REQUEST_URI} =~ /staff/">\nRequire all denied\n</If>', "denies access inside <If"),
    ],
)
def test_denial_that_apache_would_fail_at_stops_the_release(text: str, words: str) -> None:
    with pytest.raises(ReleaseError, match="would not work") as caught:
        notes({".htaccess": text})
    assert words in str(caught.value)


@pytest.mark.parametrize(
    "rules",
    [
        "\ufeff# Ours\r\n<Files list.csv>\r\nDeny from all\r\n</Files>",
        "RewriteRule ^staff/ - [F,L]\nRedirect gone /old",
        "RewriteRule ^wp-includes/[^/]+\\.php$ - [F]\nRewriteRule ^wp-content/plugins/.*\\.ph(p|tml)$ - [F]",
        "<Files *.csv>\nRequire all denied\n</Files>\nRewriteRule ^sta+ff/ - [F]",
        "RewriteCond %{HTTP_USER_AGENT} ^$ [OR]\nRewriteCond %{REQUEST_METHOD} TRACE\nRewriteRule .* - [F]",
    ],
)
def test_nothing_is_said_of_what_is_closed(rules: str) -> None:
    behind = dict.fromkeys(("old.tar.gz", "error_log", "adminer.php"), "")
    assert not notes({**PRIVATE, **behind, ".htaccess": f"{rules}\n{RULES}"}, **KIND)
