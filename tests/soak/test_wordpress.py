# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""WordPress as Bedrock and as networks, and the folders that its plugins write, on two web servers."""

from __future__ import annotations

import html
import re
import shlex
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from lab.edited_site import EditedSite
from lab.measure.authors import WordPress
from lab.report import wait_for
from lab.settings import BUILD
from lab.tools import applications

HERE, SOURCES = Path(__file__).parent / "kinds", BUILD / "wordpress_kinds/sources"
PASSWORD = """Zwölf's "$HOME" \\ `id` #1"""
KEYS = {
    "blog": {"kind": "wordpress"},
    "rock": {"kind": "bedrock", "cache": "1s"},
    "folders": {"kind": "wordpress-multisite"},
    "domains": {
        "kind": "wordpress-multisite",
        "server_names": ["domains.test", "*.domains.test"],
        "settings": {"SUBDOMAIN_INSTALL": True},
    },
}
SECOND = {"folders": "http://folders.test/two", "domains": "http://two.domains.test"}
WEB_TIER = "--tags=php,apache,nginx,application"
each_network = pytest.mark.parametrize("name", SECOND)


def lay_out(name: str, release: str = "bookworm") -> None:
    top = SOURCES / name
    shutil.rmtree(top, ignore_errors=True)
    applications.unpacked("wordpress", top / ("web/wp" if name == "rock" else ""), release)
    content = "web/app" if name == "rock" else "wp-content"
    files = yaml.safe_load((HERE / "bedrock.yml").read_text()) if name == "rock" else {}
    files |= {f"{content}/mu-plugins/lab.php": (HERE / "plugin.php").read_text(), f"{content}/cache/old.css": release}
    if name == "rock":
        themes = top / "web/wp/wp-content/themes"
        shutil.copytree(themes / "twentytwentythree", themes / "second")
    for path, text in files.items():
        (top / path).parent.mkdir(parents=True, exist_ok=True)
        (top / path).write_text(text)


@pytest.fixture(scope="module")
def site() -> Iterator[EditedSite]:
    made = EditedSite("wordpress_kinds", HERE / "hosts.yml")
    made.move("", "web3", "web5")
    administrator = {"name": "editor", "password": PASSWORD, "email": "editor@example.test"}
    made.variables["ha_web_applications"] = [
        {"name": name, "source": str(SOURCES / name), "server_names": f"{name}.test", "administrator": administrator}
        | keys
        for name, keys in KEYS.items()
    ]
    for name in KEYS:
        lay_out(name)
    with made.nodes():
        yield made


def stranger(site: EditedSite, url: str) -> WordPress:
    one = WordPress(site.cluster, url if "://" in url else f"http://{url}.test")
    one.core = "/wp" if url == "rock" else ""
    return one


def author(site: EditedSite, url: str) -> WordPress:
    one = stranger(site, url)
    one.log_in("editor", PASSWORD)
    return one


def texts(one: WordPress, path: str) -> set[str]:
    return {answer.text for answer in one.everywhere(path)}


def sql(site: EditedSite, query: str) -> str:
    return site.cluster.run("db1", shlex.join(["mariadb", "--skip-column-names", "--execute", query])).strip()


def add_site(one: WordPress) -> None:
    form = "/wp-admin/network/site-new.php"
    fields = {"blog[domain]": "two", "blog[title]": "Second", "blog[email]": "editor@example.test"}
    nonce = one.ask(form).find(r'name="_wpnonce_add-blog" value="(\w+)"')
    assert (
        "update=added"
        in one.post(f"{form}?action=add-site", {**fields, "_wpnonce_add-blog": nonce}).headers["location"]
    )


@pytest.mark.step
def test_one_run_installs_all_with_one_share_each(site: EditedSite) -> None:
    declared = site.variables.pop("ha_web_applications")
    site.run()
    # As on the second of three members.
    counting = (
        "wsrep_auto_increment_control = OFF, GLOBAL auto_increment_increment = 3, GLOBAL auto_increment_offset = 2"
    )
    sql(site, f"SET GLOBAL {counting}")
    site.variables["ha_web_applications"] = declared
    said = site.run()
    assert sql(site, "SELECT id FROM folders.wp_site") == "1"
    assert sql(site, "SELECT id FROM blog.wp_posts WHERE post_name = 'privacy-policy'") == "3"
    assert len(re.findall("status 200, asked from client", said)) == len(KEYS)
    assert not re.findall(r"\[WARNING\]: (?!Deprecation warnings).*", said)
    shares = site.cluster.run("store1", "ls /srv/ha-web/exports").split()
    assert [one.rpartition("-")[2] for one in shares if one != "shared"] == ["uploads"] * len(KEYS)


def test_second_run_changes_nothing(site: EditedSite) -> None:
    assert not re.search("changed=[1-9]", site.run("site", WEB_TIER))


@each_network
@pytest.mark.step
def test_a_network_gets_a_second_site(site: EditedSite, name: str) -> None:
    add_site(author(site, name))
    one = stranger(site, SECOND[name])
    assert "<title>Second" in one.ask().text
    assert one.statuses("/wp-includes/css/buttons.css") == one.statuses("/wp-login.php") == {200}
    assert one.ask("/wp-admin").headers["location"].endswith("/wp-admin/")
    assert one.ask("/wp-admin/").headers["location"].startswith(f"{one.url}/wp-login.php?")


@pytest.mark.parametrize("url", ["rock", "folders", *SECOND.values()])
def test_all_servers_agree_on_login_save_and_upload(site: EditedSite, url: str) -> None:
    one = author(site, url)
    assert one.is_known_everywhere()
    assert one.statuses(f"{one.core}/wp-admin/") == {200}
    assert all("First words" in text for text in texts(one, one.save("First words")))
    assert ("/sites/" in one.upload_photo()) == ("two" in url)


@pytest.mark.parametrize(
    ("url", "content"), [("blog", "/wp-content"), ("rock", "/app"), (SECOND["folders"], "/wp-content")]
)
def test_plugins_write_their_folders_and_strangers_get_no_backup(site: EditedSite, url: str, content: str) -> None:
    one = stranger(site, url)
    wanted = {"cache/new/a.css": 200, "cache/new/a.php": 403, "updraft/new/a.zip": 403, "wflogs/new/a.txt": 403}
    for path, status in wanted.items():
        folder, _new, file = path.split("/")
        assert texts(one, f"/?lab=write&folder={folder}&file={file}") == {"yes"}, path
        assert one.statuses(f"{content}/{path}") == {status}, path
        assert one.statuses(f"{content}/uploads/.folders/{path}") <= {403, 404}, path
    assert texts(one, "/?lab=write&folder=plugins&file=a.php") == {"no"}
    assert texts(one, f"{content}/cache/old.css") == {"bookworm"}


def test_folder_that_wordfence_opens_is_closed_again(site: EditedSite) -> None:
    assert texts(stranger(site, "blog"), "/?lab=open") == {"yes"}
    mode = "stat --format=%a /srv/applications/blog/local/wp-content/wflogs"
    wait_for("its mode", lambda: {site.cluster.run(host, mode).strip() for host in site.cluster.web} == {"750"}, 30)


@pytest.mark.parametrize(
    ("url", "paths"),
    [
        ("blog", ["/.ha-web-wordpress.php"]),
        ("rock", ["/app/themes/own/views/page.blade.php", "/app/themes/own/composer.json", "/../.env"]),
        (SECOND["folders"], []),
    ],
)
def test_stranger_gets_nothing_private(site: EditedSite, url: str, paths: list[str]) -> None:
    one = stranger(site, url)
    for path in (*paths, "/wp-config.php", f"{one.core}/wp-admin/install.php"):
        assert one.statuses(path) <= {400, 403, 404}, path


def test_cron_serves_each_site(site: EditedSite) -> None:
    visitors = [stranger(site, url) for url in ("rock", *SECOND, *SECOND.values())]
    assert [one.ask("/?lab=schedule").text for one in visitors] == ["yes"] * len(visitors)
    for one in visitors:
        one.wait_until_all("/?lab=option&name=noted", lambda answer, one=one: answer.text == f"{one.url} ", 180)


def test_paths_in_the_database_follow_a_release_and_a_rollback(site: EditedSite) -> None:
    one = author(site, "rock")
    link = one.ask("/wp/wp-admin/themes.php").find(r'href="([^"]+action=activate[^"]+stylesheet=second[^"]+)"')
    one.ask(html.unescape(html.unescape(link)))
    stored = "SELECT option_value FROM rock.wp_options WHERE option_name = 'template_root'"
    assert "/releases/" in sql(site, stored)
    assert texts(one, "/?lab=path") == {"here"}
    (SOURCES / "rock/web/new.txt").write_text("new")
    for book, status in (("deploy", 200), ("rollback", 404)):
        site.run(book, application="rock")
        assert one.statuses("/new.txt") == {status}
        assert all("Hello world!" in text for text in texts(one, "/"))
        assert texts(one, "/?lab=path") == {"here"}


@each_network
def test_a_release_and_a_rollback_reach_the_tables_of_each_site(site: EditedSite, name: str) -> None:
    def versions() -> set[str]:
        return {stranger(site, url).ask("/?lab=option&name=db_version").text for url in (name, SECOND[name])}

    (old,) = versions()
    lay_out(name, "trixie")
    site.run("deploy", application=name)
    (new,) = versions()
    assert int(new) > int(old)
    site.run("rollback", application=name)
    assert versions() == {old}
    assert author(site, SECOND[name]).statuses("/wp-admin/") == {200}


def test_second_installation_changes_nothing(site: EditedSite) -> None:
    site.run("run", application="folders", install=True)
    assert author(site, SECOND["folders"]).is_known_everywhere()


def test_a_site_becomes_a_network_and_another_gets_tls(site: EditedSite) -> None:
    post = author(site, "blog").save("Before the network")
    site.variables["ha_web_applications"][0]["kind"] = "wordpress-multisite"
    site.run("run", application="blog", install=True)
    command = "openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=a -out a.crt -keyout a.key -addext"
    subprocess.run([*command.split(), "subjectAltName=DNS:domains.test,DNS:*.domains.test"], cwd=SOURCES, check=True)
    pair = {"certificate": str(SOURCES / "a.crt"), "key": str(SOURCES / "a.key")}
    site.variables["nginx_sites"] = [{"name": "domains", "tls": pair}]
    site.run()
    add_site(author(site, "blog"))
    assert stranger(site, "blog").statuses(post) == stranger(site, "blog").statuses("/two/") == {200}
    secure = author(site, "https://two.domains.test")
    assert secure.upload_photo().startswith("https://")
    assert "http://two" not in secure.ask().text
