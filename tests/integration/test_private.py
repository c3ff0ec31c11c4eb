# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What an .htaccess keeps from strangers, they get by no way: not from Apache, nginx, a brick or a cache."""

from __future__ import annotations

import shutil
from contextlib import ExitStack

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import GUARDED
from ansible_collections.lvs.ha_web.plugins.module_utils._htaccess import top
from ha_web.storage.local_reads import protects
from test_traffic import FRIEND, HOMES, LINK, SHARE, ask, put, servers  # noqa: F401

SITES = ("blog", "routed", "nfs")
UPLOADS = "/content/up"
STRANGERS = "RewriteCond %{HTTP_COOKIE} !logged_in [NC]\n"
PASSWORD = "AuthType Basic\nAuthName x\nAuthUserFile /home/former/.htpasswd\nRequire valid-user"
# Each keeps strangers from members/a.jpg, members/a.pdf and members/a.csv of its folder, and from no other file.
BY_NAME = [
    '<Files "a.*">\nRequire all denied\n</Files>',
    "<FilesMatch ^a\\.(jpe?g|pdf|csv)$>\nOrder allow,deny\n</FilesMatch>",
    "<IfModule mod_authz_core.c>\n<Files ~ ^a\\.>\nDeny from all\n</Files>\n</IfModule>",
    "<IfDefine !OPEN>\n<Files a.*>\nRequire all denied\n</Files>\n</IfDefine>",
    f"<Files a.*>\nRequire ip {FRIEND}\n</Files>",
    f"<Files a.*>\nOrder deny,allow\nDeny from all\nAllow from {FRIEND}\n</Files>",
    f"<Files a.*>\n{PASSWORD}\n</Files>",
    "SetEnvIf Request_URI members/ secret\nDeny from env=secret",
    "Redirect 403 @/members",
    "Redirect gone @/members/",
    "RedirectMatch 404 ^@/members/.*$",
    "RewriteRule ^members/ - [F]",
    '<IfModule mod_rewrite.c>\n\trewriterule "^members/(.*)$" "-" [nc,G]\n</IfModule>',
    "RewriteRule ^members/ - [R=404,L]",
    "RewriteRule ^members/(.*) /index.php?file=$1 [L]",
    STRANGERS + "RewriteRule ^members/ /wp-login.php?redirect_to=%{REQUEST_URI} [R,L]",
    STRANGERS + "RewriteRule ^members/ /sorry.html [R=301,L]",
    "RewriteCond %{REMOTE_ADDR} !^192\\.0\\.2\\.\n# Staff\nRewriteRule ^members/ - [F]",
]
# At the top of a release these stop it.
INTRICATE = [
    "RewriteRule (^|/)members/[a-z]+\\. - [F]",
    "RewriteCond %{REQUEST_URI} /members/\n" + STRANGERS + "RewriteRule . https://login.test/ [R,L]",
    "RewriteCond %{REQUEST_URI} /staff/ [OR]\nRewriteCond %{REQUEST_URI} /members/\nRewriteRule .* - [F]",
    "RewriteCond %{REQUEST_URI} !/public/\nRewriteRule \\.(jpg|pdf|csv)$ - [F]",
    "RewriteCond %{QUERY_STRING} !token=1\nRewriteRule ^members/ - [F]",
    "RewriteCond %{HTTP_REFERER} !^https://blog\\.test/\nRewriteRule ^members/ - [F]",
    "RedirectMatch 403 (?i)/(staff|members)/",
    "RedirectMatch 302 /members/ /login",
]
WHOLE = ["Require all denied", "Order deny,allow\nDeny from all", f"Require ip {FRIEND}", PASSWORD]
FRONT = "RewriteCond %{REQUEST_FILENAME} !-f\nRewriteCond %{REQUEST_FILENAME} !-d\nRewriteRule . /index.php [L]\n"
SHUT = "<IfModule mod_authz_core.c>\nRequire all denied\n</IfModule>\n"
SHUT += "<IfModule !mod_authz_core.c>\nDeny from all\n</IfModule>"
# The kinds of rules that applications and their plugins for security and caching bring.
USUAL = [
    "RewriteRule .* - [E=HTTP_AUTHORIZATION:%{HTTP:Authorization}]\nRewriteRule ^index\\.php$ - [L]\n" + FRONT,
    "RewriteCond %{REQUEST_URI} (.+)/$\nRewriteRule ^ %1 [L,R=301]\n" + FRONT,
    "RewriteCond %{REQUEST_FILENAME} -f\nRewriteRule ^ - [L]\nRewriteRule ^ %{ENV:BASE}/index.php [L]",
    "RewriteCond %{REQUEST_FILENAME} -f [OR]\nRewriteCond %{REQUEST_FILENAME} -d\nRewriteRule ^ - [L]\n"
    "RewriteRule ^([\\w-]+/)?(.*\\.php)$ $2 [L]\nRewriteRule . index.php [L]",
    "".join(f"<Files {name}>\n{SHUT}\n</Files>\n" for name in (".user.ini", "readme.html", "xmlrpc.php")),
    f'<FilesMatch "\\.(engine|inc|install|yml)(~|\\.bak)?$|^(Entries.*|Root)$">\n{SHUT}\n</FilesMatch>\n'
    'RewriteRule "/\\.|^\\.(?!well-known/)" - [F]',
    f'<FilesMatch "^.*(error_log|php.ini|\\.[hH][tT][aApP].*)$">\n{SHUT}\n</FilesMatch>',
    f"<Files wp-login.php>\nRequire ip {FRIEND}\n</Files>",
    "RewriteRule ^wp-admin/includes/ - [F]\nRewriteRule !^wp-includes/ - [S=1]\n"
    "RewriteRule ^wp-includes/[^/]+\\.php$ - [F]\nRewriteRule (^|.*/)\\.(git|svn)/.* - [F]",
    "RewriteRule ^content/up/.*\\.(?:php[1-7]?|pht|phtml?)\\.?$ - [NC,F]\nRewriteRule \\.pl$|\\.cgi$ - [NC,F]",
    "RewriteCond %{HTTP_USER_AGENT} (crawl|scan) [NC,OR]\nRewriteCond %{QUERY_STRING} \\.\\./\nRewriteRule .* - [F]",
    "RewriteCond %{REQUEST_METHOD} ^(TRACE|TRACK)\nRewriteRule .* - [F]\nRedirectMatch 404 /\\..*$",
    "RewriteCond %{HTTP_REFERER} !^$\nRewriteCond %{HTTP_REFERER} !blog\\.test\nRewriteRule \\.(jpg|pdf)$ - [F]",
    "RewriteCond %{REMOTE_ADDR} ^192\\.0\\.2\\.1$\nRewriteRule ^ - [F]",
    "RewriteCond %{HTTPS} off\nRewriteRule ^ https://%{HTTP_HOST}%{REQUEST_URI} [R,L]\nRedirect 301 / https://old.test/",
    "RewriteCond %{REQUEST_METHOD} GET\nRewriteCond %{HTTP:Cookie} !logged_in\n"
    "RewriteCond %{DOCUMENT_ROOT}/cache/%{REQUEST_URI}/index.html -f\nRewriteRule .* /cache/$0/index.html [L]",
    "RewriteCond %{HTTP_ACCEPT} webp\nRewriteCond %{REQUEST_FILENAME} -f\nRewriteRule \\.jpg$ /convert.php [L]",
    "php_value memory_limit 1G\nOptions All -Indexes\nAddHandler application/x-httpd-php74 .php\nExpiresActive On",
]


@pytest.fixture
def bring():
    """Return a function that puts an .htaccess and its files at a place, as releases and the bricks' watcher do."""
    with ExitStack() as stack:

        def one(place, text):
            stack.close()
            for site in SITES:
                release = HOMES / site / "current"
                folder = release / place.lstrip("/")
                for name in ("members/a.jpg", "members/a.pdf", "members/a.csv", "public/b.jpg", "public/b.pdf"):
                    put(folder / name, "a secret" if name[0] == "m" else "for all")
                put(folder / ".htaccess", text.replace("@", place))
                stack.callback(shutil.rmtree, folder / "members", ignore_errors=True)
                stack.callback((folder / ".htaccess").unlink, missing_ok=True)
                if not place and top.concerns_assets(text.replace("@", place)):
                    (release / GUARDED).touch()
                    stack.callback((release / GUARDED).unlink)
            if not protects(str(SHARE / ".htaccess")):
                LINK.symlink_to(SHARE)
                stack.callback(LINK.unlink)

        yield one


def answers(place, names, **more):
    """Often enough to fill a cache."""
    return {ask(site, f"{place}/{name}", **more)[::2] for site in SITES for name in names for _again in range(3)}


def assert_closed(place):
    names = ("members/a.jpg", "members/a.pdf", "members/a.csv", "members//%61.jpg?b.css")
    answers(place, names[:3], source=FRIEND)
    assert {status for status, _text in answers(place, names)} <= {401, 403}


def stops(text):
    return top.unfollowed(text, ["/index.php", "/members/a.jpg", "/members/a.csv", "/public/b.jpg"], [UPLOADS], [])


@pytest.mark.parametrize("place", ["", "/in/deep", UPLOADS])
@pytest.mark.parametrize("rules", BY_NAME + INTRICATE, ids=range(len(BY_NAME + INTRICATE)))
def test_denial_holds_or_stops_the_release(bring, place, rules):
    text = f"\ufeff# Ours\nRewriteEngine On\n{rules}\n{FRONT}".replace("\n", "\r\n")
    if not place and rules in INTRICATE:
        assert "/members/a.jpg" in stops(text)
        return
    bring(place, text)
    assert_closed(place)
    assert answers(place, ["public/b.jpg", "public/b.pdf"]) == {(200, "for all")}
    assert place or not stops(text.replace("@", ""))


@pytest.mark.parametrize("place", ["", "/in", UPLOADS])
@pytest.mark.parametrize("rules", WHOLE, ids=range(len(WHOLE)))
def test_whole_folder_is_closed(bring, place, rules):
    bring(place, rules)
    assert_closed(place)
    if not place:
        put(SHARE / "picture.jpg", "a secret")
        answers("", ["page", f"{UPLOADS[1:]}/picture.jpg"], source=FRIEND)
        assert {status for status, _text in answers("", ["page", f"{UPLOADS[1:]}/picture.jpg"])} <= {401, 403}
    assert ask("blog", "/health").status == 200


@pytest.mark.parametrize("place", ["/in", UPLOADS])
@pytest.mark.parametrize(
    "text",
    [
        *(f"\ufeff{one}" for one in (*WHOLE[:2], "RewriteRule ^members/ - [F]", "Order allow,deny\nAllow from ::1")),
        '<If "%{REQUEST_URI} =~ /members/">\nRequire all denied\n</If>',
        "RewriteRule ^members/ \\\n - [F]",
    ],
)
def test_what_apache_would_pass_over_closes(bring, place, text):
    bring(place, text)
    assert_closed(place)


def test_rule_at_the_top_of_the_uploads_closes_what_it_matches(bring):
    bring(UPLOADS, STRANGERS + "RewriteRule \\.(pdf|docx?)$ - [F]")
    names = ("doctor.jpg", "a-pdf.jpg")
    for name in names:
        put(SHARE / name, "for all")
    assert answers(UPLOADS, names) == {(200, "for all")}
    assert {status for status, _text in answers(UPLOADS, ["members/a.pdf", "public/b.pdf"])} == {403}


@pytest.mark.parametrize(
    "rules", ["<Files *.pdf>\nDeny from all\n</Files>", STRANGERS + "RewriteRule ^content/up/members/ /login [R]"]
)
def test_top_of_the_release_protects_uploads(bring, rules):
    bring("", rules)
    put(SHARE / "members/a.pdf", "a secret")
    assert {status for status, _text in answers(UPLOADS, ["members/a.pdf"])} == {403}


@pytest.mark.parametrize("place", ["", UPLOADS])
@pytest.mark.parametrize("rules", USUAL, ids=range(len(USUAL)))
def test_usual_rules_close_nothing(bring, place, rules):
    bring(place, f"RewriteEngine On\n{rules}")
    assert {status for status, _text in answers(place, ["members/a.jpg", "members/a.csv", "a-page"])} == {200}
    if not place:
        assert not stops(rules)
        assert not list(top.errors(rules))
        # The fast ways stay.
        put(SHARE / "picture.jpg", "for all")
        assert ask("blog", f"{UPLOADS}/picture.jpg") == (200, "", "for all")
        assert "HIT" in [ask("blog", f"/page-{USUAL.index(rules)}").cache for _again in range(3)]
