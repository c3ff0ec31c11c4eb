# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a PHP site does to a cluster, and what it lives through: visitors read a WordPress meanwhile."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from itertools import groupby
from pathlib import Path

import pytest
from lab import playbook
from lab.cluster import Cluster
from lab.measure.load import COLD_PAGE_S, Load
from lab.measure.visitor import Visitor
from lab.node_program import NodeProgram
from lab.report import wait_for
from lab.settings import EXACT, REPO, SOAK
from lab.tools import applications

SITE = REPO / "playbooks/site.yml"
DEPLOY = REPO / "playbooks/deploy.yml"
HOME = "/srv/applications/blog"
NEWER = "--extra-vars=lab_blog_source=build/wordpress/trixie.tar.gz"
EDITOR = Path(__file__).parents[1] / "files/editor.py"
PASSWORD = "of the editor"
NAME = "blog.example.test"
PAGE, FILE = "/sample-page/", "/wp-includes/css/dashicons.min.css"
GENERATOR = r'content="WordPress ([0-9.]+)'
# What WordPress writes itself when its links are changed, and what people add.
HTACCESS = """
RewriteEngine On
RewriteCond %{HTTPS} !=on
RewriteRule ^wp-login\\.php https://%{HTTP_HOST}%{REQUEST_URI} [R,L]
RewriteRule ^index\\.php$ - [L]
RewriteCond %{REQUEST_FILENAME} !-f
RewriteCond %{REQUEST_FILENAME} !-d
RewriteRule . /index.php [L]
"""
# The database, as long as its callers would wait for it and longer.
SILENT_S = 60 if SOAK else 20
again = pytest.mark.parametrize("run", range(5 if SOAK else 1))


class Visitors:
    """Readers of a page and of a file, each request on a new connection."""

    def __init__(self, cluster: Cluster, pages: float, patience: float) -> None:
        # A page takes an eighth of a second of the engine's one processor, which also runs the playbook.
        self.pages = Load(cluster, PAGE, pages, patience, host=NAME)
        self.files = Load(cluster, FILE, 10, patience, host=NAME)


@contextmanager
def visitors(cluster: Cluster, pages: float = 1, patience: float = 10 if SOAK else COLD_PAGE_S) -> Iterator[Visitors]:
    """All servers are in the table of both directors throughout."""
    with ExitStack() as stack:
        found = Visitors(cluster, pages, patience)
        stack.enter_context(found.pages)
        stack.enter_context(found.files)
        yield found


def ejections(cluster: Cluster, since: float) -> list[str]:
    """What keepalived has said of servers that it took out, on all directors."""
    look = f"journalctl --unit=keepalived --since=@{since:.0f} --output=cat"
    said = [line for node in cluster.directors for line in cluster.run(node, look).splitlines()]
    return [line for line in said if line.startswith("Removing service")]


def now(cluster: Cluster) -> float:
    return float(cluster.run(cluster.client, "date +%s.%N"))


@pytest.fixture
def htaccess(cluster: Cluster) -> Iterator[None]:
    yield
    for node in cluster.web:
        cluster.run(node, f"rm -f {HOME}/current/.htaccess")


@again
def test_htaccess_appears(cluster: Cluster, htaccess: None, run: int) -> None:
    begun = now(cluster)
    with visitors(cluster) as seen:
        for node in cluster.web:
            cluster.run(node, f"cat >{HOME}/current/.htaccess <<'END'\n{HTACCESS}\nEND")
        seen.files.wait_for_requests(100)
    assert not [one for load in (seen.pages, seen.files) for one in load.samples() if one.failed]
    assert not ejections(cluster, begun)
    # A rule that sends to TLS ends there.
    ask = f"curl --silent --insecure --output /dev/null --write-out '%{{http_code}}' https://{NAME}/wp-login.php"
    assert cluster.run(cluster.client, ask) == "200"


@contextmanager
def editor(cluster: Cluster, what: str) -> Iterator[list[str]]:
    """Somebody who has logged in writes posts, or reads pages; a line for each."""
    posts: list[str] = []
    program = NodeProgram(cluster, cluster.client, EDITOR, (f"https://{NAME}", PASSWORD, what, 900), posts.append)
    try:
        wait_for("the editor", lambda: posts, 120)
        yield posts
    finally:
        program.end(70)
        program.check()


@again
@pytest.mark.soak
def test_pool_of_php_changes(cluster: Cluster, run: int) -> None:
    """One server after the other, while somebody writes."""
    with visitors(cluster) as seen, editor(cluster, "write") as posts:
        wanted = (
            "--tags=php",
            "--extra-vars",
            json.dumps({"ha_web_request_time": 50 + run, "ha_web_reload_in_turn": True}),
        )
        changes = playbook.changes(cluster.engine, cluster.inventory, SITE, *wanted)
        assert all(changes[node] for node in cluster.web)
        before = len(posts)
        wait_for("more posts", lambda: len(posts) > before + 1, 30)
    for load in (seen.pages, seen.files):
        samples = load.samples()
        print(f"{len(samples)} requests, slowest {max(one.took for one in samples):.2f} s")
        assert not [one for one in samples if one.failed]
    slowest = max(json.loads(line)["took"] for line in posts)
    print(f"{len(posts)} posts, slowest {slowest:.2f} s")


@again
@pytest.mark.soak
def test_silent_database(cluster: Cluster, run: int) -> None:
    """Its host answers nobody, not even with a refusal. Who needs it waits and fails; nobody else notices."""
    begun = now(cluster)
    with visitors(cluster) as seen:
        silent_at = now(cluster)
        cluster.run("db1", "ip link set eth0 down")
        try:
            seen.files.wait_until_sent(silent_at + SILENT_S)
        finally:
            cluster.run("db1", "ip link set eth0 up")
        back_at = now(cluster)
        right = wait_for("a page", lambda: next((x for x in seen.pages.samples(back_at) if not x.failed), None), 90)
        seen.files.wait_until_sent(right.at + 2)
    during = seen.pages.samples(silent_at + 1, back_at - 10)
    print(f"a page is right {right.at + right.took - back_at:.1f} s after the database is back")
    assert all(one.failed for one in during), "the database is not needed: nothing is proved"
    assert not [one for one in seen.files.samples() if one.failed]
    assert not ejections(cluster, begun)


def serving(cluster: Cluster) -> list[str]:
    """The Debian whose WordPress each server has."""
    return [Path(cluster.run(node, f"readlink {HOME}/current")).name.partition("-")[0] for node in cluster.web]


def schema(cluster: Cluster) -> int:
    ask = "SELECT option_value FROM blog.wp_options WHERE option_name = 'db_version'"
    return int(cluster.run("db1", f'mariadb --skip-column-names --execute "{ask}"'))


@contextmanager
def unnoticed(cluster: Cluster) -> Iterator[list[str]]:
    """No request fails, and the editor gets whole pages: none asks for an update of the database, or for a login."""
    with editor(cluster, "read") as pages, visitors(cluster, pages=0.3, patience=COLD_PAGE_S) as seen:
        yield pages
        read_on(pages)
    samples = seen.pages.samples() + seen.files.samples()
    print(f"{len(samples)} requests, slowest {max(one.took for one in samples):.1f} s")
    print(f"{len(pages)} pages of the editor, slowest {max(json.loads(one)['took'] for one in pages):.1f} s")
    assert not [one for one in samples if one.failed]


def read_on(pages: list[str]) -> None:
    before = len(pages)
    wait_for("more pages of the editor", lambda: len(pages) > before + 2, 120)


def deploy(cluster: Cluster, *arguments: str, book: str = DEPLOY) -> str:
    said = playbook.output(cluster.engine, cluster.inventory, book, "--extra-vars=application=blog", *arguments)
    moments = [float(cluster.run(node, f"stat --format=%.3Z {HOME}/current")) for node in cluster.web]
    print(f"all have switched within {max(moments) - min(moments):.3f} s")
    # Only soaks have the machine for themselves.
    assert max(moments) - min(moments) < 1 or not EXACT
    return said


def test_release(cluster: Cluster) -> None:
    """In soaks also the way back. Else the server that enters later must get a release that is not the inventory's."""
    if "trixie" in serving(cluster):
        deploy(cluster, "--extra-vars=back=true")
    old, stranger = schema(cluster), Visitor(cluster, f"https://{NAME}")
    cached = {one.find(GENERATOR) for one in stranger.everywhere()}
    with unnoticed(cluster) as pages:
        deploy(cluster, NEWER)
        assert set(serving(cluster)) == {"trixie"}
        assert schema(cluster) > old
        assert cached.isdisjoint(one.find(GENERATOR) for one in stranger.everywhere())
        if SOAK:
            read_on(pages)
            assert "NOT UNDONE" in deploy(cluster, "--extra-vars=release=bookworm", book="lvs.ha_web.rollback")
            assert set(serving(cluster)) == {"bookworm"}
    versions = [one for one, _pages in groupby(json.loads(page)["versions"] for page in pages)]
    assert all(len(one) == 1 for one in versions), versions
    assert len(versions) == 3 if SOAK else versions[0] != versions[-1]


@pytest.mark.soak
def test_release_during_maintenance_and_back(cluster: Cluster, tmp_path: Path) -> None:
    def run(name: str, **given: object) -> str:
        arguments = f"--extra-vars={json.dumps({'application': 'notes', **given})}"
        return playbook.output(cluster.engine, cluster.inventory, f"lvs.ha_web.{name}", arguments)

    source, stranger = (
        applications.unpacked("dokuwiki", tmp_path / "new"),
        Visitor(cluster, "http://notes.example.test"),
    )
    (source / "new.php").write_text("<?php require 'inc/init.php'; echo $conf['title'];")
    run("maintenance", state="on")
    assert "NOT VERIFIED: notes is in maintenance" in run("deploy", lab_notes_source=str(source))
    assert {(one.status, "Down for maintenance" in one.text) for one in stranger.everywhere()} == {(503, True)}
    run("maintenance", state="off")
    assert {one.text for one in stranger.everywhere("/new.php")} == {"notes"}
    assert "status 200, asked from client" in run("deploy", back=True)
    assert stranger.statuses("/new.php") == {404}


@pytest.mark.soak
def test_releases_that_fail(cluster: Cluster, tmp_path: Path) -> None:
    def refused(words: str, *arguments: str) -> None:
        said = playbook.refused(cluster.engine, cluster.inventory, DEPLOY, *arguments)
        print(said[said.index("fatal:") :].partition("\n\n")[0])
        assert words in " ".join(said.split())
        assert said.count("fatal:") == 1
        assert set(serving(cluster)) == {"bookworm"}

    half = tmp_path / "half.tar.gz"
    half.write_bytes((REPO / "build/wordpress/trixie.tar.gz").read_bytes()[: 5 << 20])
    full = cluster.web[1]
    with unnoticed(cluster):
        refused("half.tar.gz cannot be read", f"--extra-vars=lab_blog_source={half}")
        refused("Output: no such table (status 3)", NEWER, "--extra-vars=lab_blog_once='echo no such table; exit 3'")
        assert "trixie" not in cluster.run(full, f"ls {HOME}/releases")
        small = f"mount --mkdir -t tmpfs -o size=$(($(du -sm {HOME} | cut -f1) + 20))m small /run/small"
        cluster.run(full, f"{small} && cp -a {HOME}/. /run/small && mount --bind /run/small {HOME}")
        try:
            refused(f"MiB in {HOME}, and {full} has", NEWER)
        finally:
            cluster.run(full, f"umount --lazy {HOME} /run/small")


@pytest.mark.soak
def test_server_that_was_off_during_a_release(cluster: Cluster) -> None:
    off = cluster.web[0]

    def weights() -> list[str]:
        tables = "".join(cluster.run(node, "ipvsadm --save --numeric") for node in cluster.directors)
        return re.findall(rf"-r {cluster.address(off)}:.* -w (\d+)", tables)

    everywhere = len(weights())
    cluster.kill(off)
    try:
        wait_for(f"the ejection of {off}", lambda: not weights(), 60)
        with unnoticed(cluster):
            assert f"NOT DONE: {off}." in playbook.refused(cluster.engine, cluster.inventory, DEPLOY, NEWER)
            cluster.power_on(off)
            wait_for(f"the return of {off}", lambda: len(weights()) == everywhere and "0" not in weights(), 180)
            assert set(serving(cluster)) == {"trixie"}
            cluster.wait_until_healthy()
            deploy(cluster, "--extra-vars=back=true")
    finally:
        cluster.mend()
