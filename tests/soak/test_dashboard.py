# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""WordPress on three hosts, whose owner installs and updates in Chromium."""

from __future__ import annotations

import re
import shlex
import statistics
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
from lab import backup_server
from lab import dashboard_packages as packages
from lab.dashboard import DashboardSite
from lab.faults.hosts import wait_until_whole
from lab.report import wait_for

HOME = "/srv/applications/blog"
CURL = "curl --silent --max-time 90 --header 'Host: blog.example.test' --write-out ' <%{http_code}>'"
OFF = "host3"
PARTS, RECOVERS_S = 200, 180


def plugin(version, **more):
    return packages.plugin("one", version, parts=PARTS, **more)


@pytest.fixture(scope="module")
def site():
    made = DashboardSite()
    packages.plugin("shipped", "1.0").unpack(made.source / "wp-content/plugins")
    with made.nodes():
        made.variables["ha_web_backup"] = backup_server.start(made.cluster)
        made.deploy()
        made.start_plain_server()
        yield made


@pytest.fixture
def owner(site):
    with site.owner() as one:
        yield one


def running(site):
    return [host for host in site.cluster.web if site.cluster.is_up(host)]


def same(site, script):
    """Return what all servers that are up say."""
    said = {site.cluster.run(host, f"cd {HOME}/current/; {script}").strip() for host in running(site)}
    assert len(said) == 1, said
    return said.pop()


def live(site):
    return same(site, "basename $(pwd -P)")


def pages(site, path="/"):
    return [site.cluster.run(host, f"{CURL} http://127.0.0.1{path}") for host in running(site)]


def shows(site, text):
    return all(text in page and page.endswith("<200>") for page in pages(site))


def wait_for_one_release(site):
    cluster = site.cluster
    script = f"test -e /run/ha-web/release-unhealthy || readlink {HOME}/current"
    wait_for("one release", lambda: len({cluster.run(host, script) for host in cluster.web}) == 1, RECOVERS_S)
    wait_until_whole(cluster)


@contextmanager
def visitors(site):
    """Yield the list of the first pages that they get."""
    seen, done, cluster = [], threading.Event(), site.cluster

    def visit():
        while not done.wait(1):
            seen.append(cluster.run(cluster.client, f"{CURL} http://{cluster.vip}/ || true"))

    with ThreadPoolExecutor() as pool:
        visiting = pool.submit(visit)
        try:
            yield seen
        finally:
            done.set()
        visiting.result()
    print(f"{len(seen)} pages")
    assert seen
    assert not [page[-300:] for page in seen if "TORN" in page or not page.endswith("<200>")]


def test_install_beside_the_plain_server(site):
    """A benchmark: it prints its figures."""
    with site.both_owners() as owners:
        rounds = []
        for number in range(3):
            package = packages.plugin(f"timed{number}", parts=PARTS, size=3 << 20)
            rounds.append([one.upload(package) for one in owners])
            assert all("installed successfully" in text for _seconds, text in rounds[-1]), rounds[-1]
        for number in range(3):
            assert "successfully deleted" in owners[0].delete(f"timed{number}")
    for name, results in zip(("three hosts", "plain server"), zip(*rounds)):
        seconds = [one.seconds for one in results]
        print(f"an install, {name}: median {statistics.median(seconds):.1f} s, worst {max(seconds):.1f} s")


@pytest.mark.step
def test_owner_installs_and_updates_while_a_host_is_off(site):
    site.cluster.kill(OFF)
    wait_for("the site", lambda: shows(site, "</html>"), RECOVERS_S)
    with site.owner() as owner, visitors(site):
        assert "installed successfully" in owner.upload(plugin("1.0")).text
        assert "Plugin activated" in owner.activate_uploaded()
        assert shows(site, plugin("1.0").mark)
        site.updates.offer(plugin("1.1"), packages.language())
        assert "Updated!" in owner.update("one")
        assert shows(site, plugin("1.1").mark)
        assert same(site, "ls wp-content/plugins/one/only-*").endswith("only-1.1.txt")
        owner.choose_language("de_DE")
        assert owner.menu() == "Armaturenbrett"
        owner.choose_language("")


@pytest.mark.step
def test_host_returns_with_all_and_enters_the_pool_by_itself(site):
    newest = live(site)
    with visitors(site) as seen:
        site.cluster.power_on(OFF)
        wait_for_one_release(site)
    assert all(plugin("1.1").mark in page for page in seen)
    assert (live(site), same(site, "ls wp-content/languages/de_DE.mo")) == (newest, "wp-content/languages/de_DE.mo")
    assert shows(site, plugin("1.1").mark)


@pytest.mark.step
def test_releases_are_listed_and_rolled_back(site):
    assert "from the dashboard: language de_DE (installed), plugin one (installed)" in site.run("releases")
    with visitors(site):
        site.run("rollback", release="one-1.0")
    assert shows(site, plugin("1.0").mark)
    assert not same(site, "find wp-content -name 'de_DE*'")


@pytest.mark.step
def test_update_that_breaks_the_first_page_does_not_go_live(site, owner):
    before = live(site)
    site.updates.offer(plugin("1.2", breaks="page"))
    with visitors(site):
        assert "it answers / with status 500" in owner.update("one")
    assert (live(site), owner.plugins()["one"]) == (before, ("1.0", True))


@pytest.mark.parametrize("step", [".part", "next"])
@pytest.mark.parametrize("dies", ["asked", "other"])
@pytest.mark.step
def test_power_loss_in_the_middle_leaves_one_release(site, step, dies):
    """PHP on host2 asks. The power goes while the release is being made, or just before the switch."""
    cluster, host = site.cluster, {"asked": "host2", "other": "host3"}[dies]
    package = packages.plugin(f"{dies}{step.strip('.')}", parts=PARTS)
    site.updates.offer(package)
    path = f"{HOME}/releases/.part" if step == ".part" else f"{HOME}/next"
    # The host stands still in that moment: it could not lose power quickly enough from outside.
    watch = f"timeout 300 sh -c 'until test -L {path} -o -e {path}; do sleep 0.02; done'"
    with ThreadPoolExecutor() as pool:
        stopped = pool.submit(cluster.run, host, f"{watch} && pkill --signal STOP --full '[h]a-web releases'")
        asked = pool.submit(site.install_by_command, "host2", package)
        stopped.result()
        cluster.kill(host)
        confirmed = asked.exception() is None
    cluster.power_on(host)
    wait_for_one_release(site)
    files = int(same(site, f"find wp-content/plugins/{package.slug} -type f 2>/dev/null | wc -l"))
    print(f"confirmed: {confirmed}, files: {files}")
    assert files == PARTS + 2 if confirmed else files in (0, PARTS + 2)
    assert confirmed or dies == "asked"
    assert shows(site, "one is whole")


@pytest.mark.step
def test_themes_the_search_and_bulk_updates(site, owner):
    site.updates.offer(packages.plugin("found", "1.0"))
    assert "Activate" in owner.install("found")
    assert "installed successfully" in owner.upload(packages.theme("look", "1.0")).text
    assert "updated successfully" in owner.replace(plugin("1.3")).text
    site.updates.offer(packages.plugin("found", "2.0"), plugin("1.4"), packages.theme("look", "2.0"))
    assert owner.update_all("plugin").text.count("updated successfully") == 2
    assert "Updated!" in owner.update_theme("look")
    assert "Version: 2.0" in same(site, "cat wp-content/themes/look/style.css")
    assert {"found": ("2.0", False), "one": ("1.4", True)}.items() <= owner.plugins().items()
    owner.delete_theme("look")
    assert "successfully deleted" in owner.delete("found")
    assert not same(site, "find wp-content -name look -o -name found")
    assert not same(site, "ls -A wp-content/upgrade/")


@pytest.mark.step
def test_wordpress_updates_itself_by_hand_and_automatically(site, owner):
    site.updates.offer(packages.core(site.source, "6.8.90"))
    with visitors(site):
        seconds, text = owner.update_wordpress()
    print(f"WordPress itself: {seconds:.0f} s")
    assert "6.8.90" in text
    assert same(site, f"ls {packages.ADDED} {packages.REMOVED} 2>/dev/null || true") == packages.ADDED
    assert "Database Update Required" not in owner.open("/wp-admin/")
    site.updates.offer(packages.core(site.source, "6.8.91"), plugin("1.5"), automatic=True)
    site.make_updates_due("host1")
    wait_for(
        "the automatic updates", lambda: site.cluster.run("host1", f"readlink {HOME}/current").count("6.8.91"), 600
    )
    wait_for_one_release(site)
    assert shows(site, plugin("1.5").mark)


@pytest.mark.step
def test_backup_has_the_changes(site):
    site.cluster.run("host2", "ha-web-backup backup")
    dump = f"ha-web-backup restic dump latest {HOME}/releases/{live(site)}.tar.gz"
    names = site.cluster.run("host1", f"{dump} | tar --list --gzip").split()
    assert {".ha-web-changes", packages.ADDED, "wp-content/plugins/one/only-1.5.txt", "index.php"} <= set(names)
    assert not {packages.REMOVED, "wp-config.php"} & set(names)


def test_php_can_neither_write_code_nor_run_uploads(site):
    as_php = "runuser --user app-blog -- "
    assert not same(site, f"{as_php} find . -writable -not -type l")
    for folder in ("uploads", "upgrade"):
        same(site, f"echo '<?php echo 6 * 7;' | {as_php} tee wp-content/{folder}/run.php")
        assert {page[-5:] for page in pages(site, f"/wp-content/{folder}/run.php")} == {"<403>"}
        same(site, f"{as_php} rm --force wp-content/{folder}/run.php")
    ask = """$line = stream_socket_client('unix:///run/ha-web-releases/dashboard.sock'); echo fgets($line);"""
    assert "this user may not" in same(site, f"cd /; runuser --user nobody -- php -r {shlex.quote(ask)}")


@pytest.mark.step
def test_deploy_keeps_the_changes_and_they_are_fetched(site, owner):
    plugins = site.source / "wp-content/plugins"
    owner.replace(packages.plugin("shipped", "2.0"))
    (site.source / "news.txt").write_text("1")
    with visitors(site):
        said = " ".join(site.run("deploy").split())
    assert re.search("kept from the dashboard: WordPress [^:]*plugin shipped .updated", said), said[-9000:]
    assert (same(site, "cat news.txt"), owner.plugins()["shipped"][0]) == ("1", "2.0")
    assert shows(site, plugin("1.5").mark)
    (plugins / "shipped/more.txt").touch()
    assert "has changed too: plugin shipped." in site.refused("deploy")
    (plugins / "shipped/more.txt").unlink()
    assert "written into" in site.run("releases", fetch_into=str(site.source))
    assert "now as in the source" in site.run("deploy")
    assert not same(site, "ls .ha-web-changes 2>/dev/null || true")
    assert shows(site, plugin("1.5").mark)


@pytest.mark.step
def test_host_that_was_off_for_a_deploy_and_for_maintenance_returns_by_itself(site):
    site.cluster.kill(OFF)
    (site.source / "news.txt").write_text("2")
    assert f"NOT DONE: {OFF}. When it is back, it catches up" in site.refused("deploy")
    assert "it catches up" in site.refused("maintenance", state="on")
    site.cluster.power_on(OFF)
    wait_for_one_release(site)
    assert (same(site, "cat news.txt"), {page[-5:] for page in pages(site)}) == ("2", {"<503>"})
    site.run("maintenance", state="off")


@pytest.mark.step
def test_without_the_key_the_changes_stay_and_nothing_is_installed(site, owner):
    owner.upload(packages.plugin("last"))
    del site.blog["dashboard_installs"]
    with visitors(site):
        site.run("site", "--tags=application")
    assert "last" in owner.plugins()
    assert "not allowed" in owner.open("/wp-admin/plugin-install.php")
    assert not re.search("changed=[1-9]", site.run("site", "--tags=application"))
