# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Each kind of application on three web servers: installed, used, released and changed."""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from lab.cluster import Cluster
from lab.edited_site import EditedSite
from lab.measure.authors import Author, DokuWiki, MediaWiki, Skeleton, WordPress
from lab.measure.visitor import Visitor
from lab.report import wait_for
from lab.settings import BUILD, REPO
from lab.tools import applications

HERE, SOURCES = Path(__file__).parent / "kinds", BUILD / "kinds/sources"
AUTHORS = {
    "wordpress": WordPress,
    "dokuwiki": DokuWiki,
    "mediawiki": MediaWiki,
    "laravel": Skeleton,
    "symfony": Skeleton,
}
PASSWORD = """Zwölf's "$HOME" \\ `id` #1"""
TITLE = """Zoë's "$site" \\ #1"""
ADMINISTRATOR = {"name": "editor", "password": PASSWORD, "email": "editor@example.test"}
WEB_TIER = "--tags=php,apache,nginx,eaccelerator,application"
each_kind = pytest.mark.parametrize("kind", AUTHORS)


def declarations() -> Iterator[dict]:
    own = {
        "wordpress": {"cache": "1h", "settings": {"WP_HTTP_BLOCK_EXTERNAL": True}},
        "mediawiki": {"cache": True},
        "laravel": {"install": "php artisan migrate --force; php administrator.php; echo >>storage/app/installed"},
        "symfony": {"administrator": None, "settings": {"PASSWORD": PASSWORD}, "shared_files": "config/motto.txt"},
    }
    for kind, person in AUTHORS.items():
        source = applications.unpacked(kind, SOURCES / kind)
        if person is Skeleton:
            write(kind, yaml.safe_load((HERE / f"{kind}.yml").read_text()))
        usual = {"name": kind, "kind": kind, "source": str(source), "server_names": [f"{kind}.example.test"]}
        yield {**usual, "title": TITLE, "administrator": ADMINISTRATOR, **own.get(kind, {})}


def write(kind: str, files: dict[str, str]) -> None:
    for path, text in files.items():
        (SOURCES / kind / path).parent.mkdir(parents=True, exist_ok=True)
        (SOURCES / kind / path).write_text(text)


@pytest.fixture(scope="module")
def site() -> Iterator[EditedSite]:
    made = EditedSite("kinds", HERE / "hosts.yml")
    made.variables["ha_web_applications"] = list(declarations())
    with made.nodes():
        for node in made.cluster.web:
            made.cluster.run(node, f"echo {made.cluster.vip} wordpress.example.test >>/etc/hosts")
        yield made


def declared(site: EditedSite, kind: str) -> dict:
    return site.variables["ha_web_applications"][list(AUTHORS).index(kind)]


def stranger(site: EditedSite, kind: str) -> Author:
    tls = any(one["name"] == kind for one in site.variables.get("nginx_sites", ()))
    return AUTHORS[kind](site.cluster, f"{'https' if tls else 'http'}://{kind}.example.test")


def author(site: EditedSite, kind: str) -> Author:
    one = stranger(site, kind)
    one.log_in("editor", PASSWORD)
    return one


def as_php(site: EditedSite, kind: str, script: str) -> str:
    return site.cluster.run(
        "web1", f"cd /srv/applications/{kind}/current && runuser -u app-{kind} -- sh -ec '{script}'"
    )


def is_unchanged(said: str) -> bool:
    return not re.search("changed=[1-9]", said)


@pytest.mark.step
def test_one_run_installs_all(site: EditedSite) -> None:
    site.run("site", "--check")
    said = site.run("site", "--diff", "-vvv")
    assert len(re.findall("status 200, asked from client", said)) == len(AUTHORS)
    assert not re.findall(r"\[WARNING\]: (?!Deprecation warnings).*", said)
    kept = site.cluster.run("web1", "cat /srv/applications/*/secret").split()
    kept += re.findall(r"\w{32}", as_php(site, "laravel", "cat .env"))
    assert len(set(kept)) == 6
    assert not [one for one in [*kept, "`id`"] if one in said]


def test_second_run_and_audit_find_nothing(site: EditedSite) -> None:
    assert is_unchanged(site.run())
    site.run("audit")


@each_kind
@pytest.mark.step
def test_all_servers_agree_on_login_save_and_upload(site: EditedSite, kind: str) -> None:
    assert not stranger(site, kind).is_known_everywhere()
    one = author(site, kind)
    assert one.is_known_everywhere()
    for text in ("First words", "Second words"):
        assert all(text in answer.text for answer in one.everywhere(one.save(text)))
    one.upload_photo()
    assert not any(one.GREETING in answer.text for answer in stranger(site, kind).everywhere(one.OWN_PAGE))


@pytest.mark.parametrize(
    ("kind", "folder", "url", "private"),
    [
        ("wordpress", "wp-content/uploads", "/wp-content/uploads", ["/wp-config.php", "/wp-admin/install.php"]),
        (
            "dokuwiki",
            "data/media",
            "/data/media",
            ["/data/pages/notes.txt", "/conf/local/acl.auth.php", "/install.php"],
        ),
        ("mediawiki", "images", "/images", ["/images/deleted/a.txt", "/mw-config/index.php", "/maintenance/README"]),
        ("laravel", "storage/app/public", "/storage", ["/.env", "/storage/../installed"]),
        ("symfony", "public/uploads", "/uploads", ["/.env.local", "/shared-files/config/motto.txt"]),
    ],
)
def test_stranger_gets_nothing_private(site: EditedSite, kind: str, folder: str, url: str, private: list[str]) -> None:
    as_php(site, kind, f'cd {folder}; echo "<?php echo 6 * 7;" >a.php; mkdir -p deleted; echo a >deleted/a.txt')
    one = stranger(site, kind)
    assert one.statuses(f"{url}/a.php") == one.statuses(f"{url}/a.php/b.png") == {403}
    for path in private:
        for spelling in (path, f"/{path}", f"/a/..{path}", f"/%{ord(path[1]):x}{path[2:]}"):
            assert one.ask(spelling).status in (403, 404), spelling


def test_htaccess_of_a_plugin_holds(site: EditedSite) -> None:
    one, wanted = stranger(site, "wordpress"), {"readme.txt": {403}, "wrapper.php": {403}, "_inc/akismet.css": {200}}
    assert {path: one.statuses(f"/wp-content/plugins/akismet/{path}") for path in wanted} == wanted


def test_mediawiki_finds_what_was_saved(site: EditedSite) -> None:
    search = "/api.php?action=query&list=search&srwhat=text&srsearch=second&format=json"
    stranger(site, "mediawiki").wait_until_all(search, lambda answer: "Notes/Today" in answer.text)


def test_dokuwiki_saves_its_settings_for_all_servers(site: EditedSite) -> None:
    one = author(site, "dokuwiki")
    assert one.ask("/doku.php").find("<title>(.*)<").count("Zoë") == 1
    settings = {"config[title]": "Renamed", "config[useacl]": "1", "config[superuser]": "@admin"}
    one.post("/doku.php", {"do": "admin", "page": "config", "save": "1", "sectok": one.token(), **settings})
    one.wait_until_all("/doku.php", lambda answer: "Renamed" in answer.text)


ROUTES = {
    "wordpress": ("/second", "wp-content/mu-plugins/a.php", "<?php $_SERVER['REQUEST_URI'] == '/second' && exit;"),
    "dokuwiki": ("/lib/exe/second.php", "lib/exe/second.php", "<?php require '../../inc/init.php';"),
    "mediawiki": (
        "/wiki/Special:Second",
        "LocalSettings.d/a.php",
        "<?php $wgSpecialPages['Second'] = fn () => new class('Second') extends SpecialPage {};",
    ),
}


def test_releases_change_a_route_and_back(site: EditedSite) -> None:
    routes = dict.fromkeys(AUTHORS, "/second")
    for kind in AUTHORS:
        if kind in ROUTES:
            routes[kind], path, text = ROUTES[kind]
            write(kind, {path: text})
        else:
            write(kind, yaml.safe_load((HERE / f"{kind}.yml").read_text().replace("first", "second")))
    authors = {kind: author(site, kind) for kind in AUTHORS}

    def all_serve(release: str) -> None:
        for kind, one in authors.items():
            assert {status == 200 for status in one.statuses(routes[kind])} == {release == "second"}, kind
            assert one.is_known_everywhere(), kind
        assert {answer.text for answer in authors["laravel"].everywhere()} == {f"{release} view of {TITLE}"}

    all_serve("first")
    assert site.run("deploy").count("status 200, asked from client") == len(AUTHORS)
    all_serve("second")
    assert site.run("deploy", application=",".join(AUTHORS), back=True).count("NOT UNDONE") == len(AUTHORS)
    all_serve("first")


def cache_states(one: Visitor, path: str, *options: str) -> set[str]:
    return {answer.headers["x-cache"] for answer in one.everywhere(path, *options)}


@pytest.mark.parametrize("kind", ["wordpress", "mediawiki"])
def test_only_strangers_get_cached_pages(site: EditedSite, kind: str) -> None:
    known, one = author(site, kind), stranger(site, kind)
    site.run("clear_cache", application=kind)
    assert cache_states(known, one.OWN_PAGE) == {"BYPASS"}
    assert cache_states(one, one.OWN_PAGE, "--cookie", "unknown_login=1") == {"MISS"}
    assert cache_states(one, one.OWN_PAGE) == {"MISS"}
    assert cache_states(one, one.OWN_PAGE) == {"HIT"}
    assert known.is_known_everywhere()


@pytest.mark.parametrize(("user", "name"), [(False, "www-data"), ("shopkeeper", "shopkeeper"), (None, "app-symfony")])
def test_own_user_and_cache_keys_are_added_changed_and_removed(site: EditedSite, user: object, name: str) -> None:
    one, blog = author(site, "symfony"), stranger(site, "wordpress")
    photo = one.upload_photo()
    keys = {"symfony": {"user": user}, "wordpress": {"vary_headers": [f"X-{name}"], "vary_cookies": [name]}}
    for kind, values in keys.items():
        for key, value in values.items():
            declared(site, kind).pop(key, None)
            declared(site, kind).update({} if user is None else {key: value})
    if user is False:
        assert not is_unchanged(site.run("site", "--check"))
    site.run()
    assert one.is_known_everywhere()
    assert one.statuses(photo, "--output", "/dev/null") == {200}
    assert {answer.text for answer in one.everywhere(one.save("Second words"))} == {"Second words"}
    files = " ".join(f"/srv/applications/symfony/current/public{path}" for path in (photo, one.upload_photo()))
    assert site.cluster.run("web2", f"runuser -u {name} -- stat --format=%U {files}").split() == [name] * 2
    assert f"run by {name}" in site.run("run", application="symfony", command="echo run by $(whoami)")
    reads = f"cat /srv/applications/symfony/current/.env.local {files} 2>/dev/null | wc --bytes"
    assert as_php(site, "wordpress", reads).strip() == "0"

    page = f"/?varies={name}"
    blog.everywhere(page)
    for option, value in (("--header", "X-{}: 1"), ("--cookie", "{}=1")):
        for other in ("www-data", "shopkeeper"):
            assert cache_states(blog, page, option, value.format(other)) == {"MISS" if other == name else "HIT"}


@pytest.mark.step
def test_tls_is_one_line(site: EditedSite) -> None:
    pair = {"certificate": str(SOURCES / "a.crt"), "key": str(SOURCES / "a.key")}
    command = "openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=a -out a.crt -keyout a.key -addext"
    subprocess.run([*command.split(), "subjectAltName=DNS:*.example.test"], cwd=SOURCES, check=True)
    site.variables["nginx_sites"] = [{"name": "wordpress", "tls": pair}]
    assert "https://wordpress.example.test/ answers with status 200" in site.run()
    assert "http://wordpress" not in stranger(site, "wordpress").ask().text


def site_health(one: WordPress) -> set[str]:
    """The tests that are not good."""
    tests = json.loads(one.ask("/wp-admin/site-health.php").find(r"var SiteHealth = (.*);"))["site_status"]
    later = [test["test"].partition("wp-json/")[2] for test in tests["async"]]
    results = [*tests["direct"], *(one.rest(route, "--user", "user:pwd") for route in later)]
    found = [result for result in results if result["status"] != "good"]
    print(len(results), "tests", *(f"{one['test']}: {one['status']}: {one['description']}" for one in found), sep="\n")
    return {result["test"] for result in found}


def test_wordpress_is_healthy_and_tells_what_a_rollback_leaves(site: EditedSite) -> None:
    # The lab has no internet and no trusted certificate; the source has a theme and a plugin to spare.
    not_ours = {"dotorg_communication", "http_requests", "wordpress_version", "php_version", "https_status"}
    not_ours |= {"theme_version", "plugin_version"}
    one = stranger(site, "wordpress")
    assert site_health(author(site, "wordpress")) <= not_ours
    one.everywhere()
    declared(site, "wordpress")["source"] = str(applications.archive("wordpress", "trixie"))
    site.run("deploy", application="wordpress")
    assert {answer.find(r"WordPress (6\.\d)") for answer in one.everywhere()} == {"6.8"}
    assert site_health(author(site, "wordpress")) <= not_ours
    assert "users who must reset their password: 1." in site.run("deploy", application="wordpress", back=True)
    assert {answer.find(r"WordPress (6\.\d)") for answer in one.everywhere()} == {"6.1"}
    site.run("deploy", application="wordpress")


@pytest.mark.step
def test_passwords_and_addresses(site: EditedSite) -> None:
    client, login = site.cluster.run("client", "hostname -i").strip(), ("--user", f"guest:{PASSWORD}")
    declared(site, "laravel")["access"] = [{"path": "/admin", "users": {"guest": PASSWORD}}]
    declared(site, "dokuwiki")["access"] = [{"path": "/", "users": {"guest": PASSWORD}, "allow": ["192.0.2.0/24"]}]
    declared(site, "wordpress")["access"] = [{"path": "/sample-page", "allow": [client]}]
    declared(site, "symfony")["access"] = [{"path": "/", "allow": [client]}, {"path": "/me", "allow": ["192.0.2.1"]}]
    assert "`id`" not in site.run("site", WEB_TIER, "--diff", "-vvv")
    shop, wiki, blog, other = (stranger(site, kind) for kind in ("laravel", "dokuwiki", "wordpress", "symfony"))
    for path in ("/admin/users", "/index.php/admin/users", "/admin%2Fusers", "/%61dmin/users"):
        assert (shop.statuses(path), shop.statuses(path, *login)) == ({401}, {200}), path
    assert (shop.statuses(), shop.statuses("/admin/users", "--user", "guest:wrong")) == ({200}, {401})
    for path in ("/doku.php", "/VERSION"):
        assert (wiki.statuses(path), wiki.statuses(path, *login)) == ({401}, {200}), path
    assert (wiki.statuses("/data/pages/notes.txt", *login), wiki.statuses("/health")) == ({403}, {200})
    # Only WordPress' site has this port.
    assert Visitor(site.cluster, "https://dokuwiki.example.test").statuses("/doku.php") == {401}
    as_php(site, "symfony", "cd public/uploads/deleted; echo Require all denied >.htaccess")
    assert [other.ask(path).status for path in ("/", "/me", "/uploads/deleted/a.txt")] == [200, 403, 403]
    assert blog.statuses("/sample-page/") == {200}
    assert "403 Forbidden" in site.cluster.run("web1", f"curl --silent --insecure {blog.url}/sample-page/")
    site.run("audit", "--limit=web")


def further_keys(name: str, number: int) -> dict:
    """Of Symfony, each with a value that depends on the arguments."""
    page = (
        "<?php echo '${HA_WEB_URL} ', strlen('${KEY}'), ' ', ini_get('opcache.revalidate_freq'), ' ', count($_FILES);"
    )
    return {
        "files": {
            "public/keys.php": page.replace("KEY", name.upper()),
            f"public/{name}/.htaccess": "Require all denied",
            **{f"public/{one}{ending}": one for one in ("old", "new") for ending in (".txt", "/a.txt", ".sql")},
        },
        "secrets": [name.upper()],
        "links": {"public/link.txt": f"public/{name}.txt"},
        "private": [f"/{name}.txt"],
        "published": [f"/{name}.sql"],
        "writable": [f"var/{name}"],
        "shared_files": ["config/motto.txt", f"config/{name}.txt"],
        "url": f"http://symfony.example.test:{number}",
        "upload_size": f"{number}m",
        "revalidate": number,
        "access": [{"path": "/me", "users": {"guest": name}}],
    }


def written_by_php(site: EditedSite) -> set[str]:
    paths = "var/old/a var/new/a config/old.txt config/new.txt config/motto.txt"
    return set(as_php(site, "symfony", f"for one in {paths}; do ! touch $one 2>/dev/null || echo $one; done").split())


@pytest.mark.parametrize(("name", "other", "number"), [("old", "new", 1), ("new", "old", 70)])
@pytest.mark.step
def test_keys_are_added_and_changed(site: EditedSite, name: str, other: str, number: int) -> None:
    declared(site, "symfony").update(further_keys(name, number))
    site.run("site", WEB_TIER)
    one = stranger(site, "symfony")
    site.cluster.run("client", f"truncate --size {number}000000 /tmp/fits; truncate --size {number + 1}M /tmp/large")
    assert one.ask("/keys.php", "--form", "a=@/tmp/fits").text == f"{one.url}:{number} 32 {number} 1"
    assert one.ask("/keys.php", "--form", "a=@/tmp/large").status == 413
    one.wait_until_all("/link.txt", lambda answer: answer.text == name)
    for ending in (".txt", "/a.txt"):
        assert (one.statuses(f"/{name}{ending}"), one.statuses(f"/{other}{ending}")) == ({403}, {200})
    assert (one.statuses(f"/{name}.sql"), one.statuses(f"/{other}.sql")) == ({200}, {403})
    assert [one.statuses("/me", "--user", f"guest:{word}") for word in (name, other)] == [{200}, {401}]
    assert written_by_php(site) == {f"var/{name}/a", f"config/{name}.txt", "config/motto.txt"}


@pytest.mark.step
def test_settings_change_and_keys_go(site: EditedSite) -> None:
    for key in further_keys("", 0):
        del declared(site, "symfony")[key]
    for kind in AUTHORS:
        declared(site, kind).pop("access", None)
    declared(site, "laravel")["title"] = "Another"
    declared(site, "wordpress")["cache"] = "1s"
    declared(site, "mediawiki")["cache"] = False
    assert "symfony-shared-files is no longer part of it, and keeps its files" in site.run("site", f"{WEB_TIER},nfs")
    assert site.cluster.run("store1", "cat /srv/ha-web/exports/symfony-shared-files/config/motto.txt") == "Second words"
    assert not written_by_php(site)
    for path in ("/keys.php", "/link.txt", "/new.txt", "/new/a.txt"):
        assert stranger(site, "symfony").statuses(path) == {404}, path
    assert {one.text for one in stranger(site, "laravel").everywhere("/admin/users")} == {"first view of Another"}
    assert "x-cache" not in stranger(site, "mediawiki").ask("/wiki/Main_Page").headers
    assert "ha-web-users" not in site.cluster.run("web1", "ls /etc/apache2")


def test_stale_pages_without_database_and_no_green_run(site: EditedSite) -> None:
    one = stranger(site, "wordpress")
    assert one.statuses() == {200}
    site.cluster.run("db1", "systemctl stop mariadb")
    try:
        one.wait_until_all("/", lambda answer: (answer.status, answer.headers["x-cache"]) == (200, "STALE"), 90)
        assert "wordpress.example.test/ answers with status 500" in site.refused("site", "--tags=nginx")
    finally:
        site.cluster.run("db1", "systemctl start mariadb")
    one.wait_until_all("/?fresh", lambda answer: answer.status == 200, 90)


def test_stale_pages_without_the_pool_of_php(site: EditedSite) -> None:
    one, socket = stranger(site, "wordpress"), "/run/php/ha-web-app-wordpress.sock"
    assert one.statuses() == {200}
    for node in site.cluster.web:
        site.cluster.run(node, f"mv {socket} {socket}.away")
    try:
        one.wait_until_all("/", lambda answer: (answer.status, answer.headers["x-cache"]) == (200, "STALE"))
        assert one.statuses("/?never-cached") == {503}
    finally:
        for node in site.cluster.web:
            site.cluster.run(node, f"mv {socket}.away {socket}")


def test_storage_is_away(site: EditedSite) -> None:
    photo, one = author(site, "wordpress").upload_photo(), stranger(site, "wordpress")
    assert one.statuses(photo.replace(".png", "-150x150.png"), "--output", "/dev/null") == {200}
    site.cluster.run("store1", "systemctl stop nfs-server")
    try:
        for node in site.cluster.web:
            wait_for("the unmount", lambda node=node: "nfs4" not in site.cluster.run(node, "cat /proc/mounts"), 240)
        assert one.statuses(photo) == {503}
        assert "is not mounted. Fix its storage" in site.refused("deploy", application="laravel")
    finally:
        site.cluster.run("store1", "systemctl start nfs-server")
    wait_for("the photo", lambda: one.statuses(photo, "--output", "/dev/null") == {200}, 180)


def test_command_runs_on_one_server_or_on_all(site: EditedSite) -> None:
    command = "echo $(hostname) is $(whoami); php artisan migrate:status; cat .env"
    said = site.run("run", application="laravel", command=command)
    assert re.findall(r"\w+ is app-laravel", said) == ["web1 is app-laravel"]
    assert "2020_01_01_000000_tables" in said
    assert "APP_KEY='********'" in said and "DB_PASSWORD='********'" in said
    assert site.run("run", application="laravel", command=command, servers="all").count("is app-laravel") == 3
    assert "no (status 3)" in site.refused("run", application="laravel", command="echo no; exit 3")
    assert "Quote it twice" in site.refused("run", "--extra-vars=command=php artisan", application="laravel")
    assert as_php(site, "laravel", "cat storage/app/installed") == "\n"


@pytest.mark.parametrize("kind", ["wordpress", "dokuwiki", "mediawiki"])
def test_second_installation_changes_nothing(site: EditedSite, kind: str) -> None:
    declared(site, kind)["administrator"] = {**ADMINISTRATOR, "password": "quite another password"}
    site.run("run", application=kind, install=True)
    assert author(site, kind).is_known_everywhere()


def test_maintenance_reaches_a_server_that_was_off_and_a_new_one(site: EditedSite) -> None:
    one = author(site, "laravel")
    site.cluster.kill("web3")
    assert "NOT DONE: web3" in site.refused("maintenance", application="laravel", state="on", message="Zoë <b>")
    site.cluster.power_on("web3")
    site.move("web", "web5")
    assert "NOT VERIFIED: laravel is in maintenance" in site.run()
    one.cluster = site.cluster = Cluster(site.inventory)
    for answer in [*one.everywhere(), *one.everywhere("/notes", "--data", "a=b")]:
        assert (answer.status, answer.headers["retry-after"], answer.find("<p>(.*)</p>")) == (
            503,
            "300",
            "Zoë &lt;b&gt;",
        )
    assert Visitor(site.cluster, "https://laravel.example.test").ask().status == 503
    assert one.statuses("/health") == stranger(site, "symfony").statuses() == {200}
    site.run("maintenance", application="laravel", state="off")
    assert one.is_known_everywhere()
    assert is_unchanged(site.run("maintenance", application="laravel", state="off"))


def test_renamed_application_keeps_its_secrets_and_its_maintenance(site: EditedSite) -> None:
    """Its notes and its cookies are encrypted."""
    one = author(site, "laravel")
    site.run("maintenance", application="laravel", state="on")
    declared(site, "laravel").update(name="shop", database="laravel", user="app-laravel")
    assert "NOT VERIFIED: shop is in maintenance" in site.run(application_copy=True)
    assert one.statuses() == {503}
    site.run("maintenance", application="shop", state="off")
    assert one.is_known_everywhere()
    assert {answer.text for answer in one.everywhere("/notes")} == {"Second words"}


def test_first_release_of_an_own_kind_is_judged(site: EditedSite, tmp_path: Path) -> None:
    kind = tmp_path / "own.yml"
    whole = (REPO / "roles/application/kinds/symfony.yml").read_text()
    kind.write_text(whole.partition("each:")[0].replace("local: [var/log]", ""))
    own = {"name": "own", "kind": str(kind), "source": str(SOURCES / "symfony"), "server_names": "own.example.test"}
    site.variables["ha_web_applications"].append({**own, "shared": []})
    assert "own: http://own.example.test/ answers with status 500" in site.refused("site", WEB_TIER)
    kind.write_text(whole)
    assert "own: http://own.example.test/ answers with status 200" in site.run("site", WEB_TIER)
