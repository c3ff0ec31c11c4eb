# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""WordPress on all web servers: written on and read through the VIP, over HTTP and TLS."""

from __future__ import annotations

from pathlib import Path

from lab.cluster import Cluster
from lab.measure.authors import WordPress
from lab.measure.visitor import Visitor

EDITOR = Path(__file__).parents[1] / "files/editor.py"
PASSWORD = "of the editor"
NAME = "blog.example.test"
ASK = f"curl --silent --show-error --max-time 20 --insecure --header 'Host: {NAME}'"


def test_post_is_there_on_every_server(cluster: Cluster) -> None:
    """By its title, which is no file: each server has the application's front controller."""
    post = cluster.python(cluster.client, EDITOR, f"https://{NAME}", PASSWORD, "post", "Hello there").strip()
    # With a number where the test has been here before.
    assert post.startswith(f"https://{NAME}/hello-there")
    for node in cluster.web:
        for port, scheme in ((8080, "http"), (8087, "https")):
            page = cluster.run(node, f"{ASK} {scheme}://127.0.0.1:{port}{post.removeprefix(f'https://{NAME}')}")
            assert "All about Hello there." in page
            # It knows how its reader came.
            assert f"{scheme}://{NAME}/wp-includes/" in page


def test_upload_of_30_mib_is_there_on_every_server(cluster: Cluster) -> None:
    file = cluster.python(cluster.client, EDITOR, f"https://{NAME}", PASSWORD, "upload", "large.pdf", 30).strip()
    path = file.removeprefix(f"https://{NAME}")
    sums = {cluster.run(node, f"{ASK} http://127.0.0.1:8080{path} | sha256sum") for node in cluster.web}
    assert len(sums) == 1
    size = cluster.run(
        cluster.client, f"{ASK} --output /dev/null --write-out '%{{size_download}}' https://{NAME}{path}"
    )
    assert int(size) > 30 << 20


def test_only_strangers_get_cached_pages(cluster: Cluster) -> None:
    editor, stranger = WordPress(cluster, f"https://{NAME}"), Visitor(cluster, f"https://{NAME}")
    editor.log_in("editor", PASSWORD)
    stranger.wait_until_all("/", lambda one: one.headers["x-cache"] == "HIT")
    post = editor.save("For the cache")
    # Pages are kept for an hour, so only a purge shows it.
    stranger.wait_until_all("/", lambda one: "For the cache" in one.text)
    for visitor, state in ((editor, "BYPASS"), (stranger, "MISS"), (stranger, "HIT"), (editor, "BYPASS")):
        seen = {(one.headers["x-cache"], editor.GREETING in one.text) for one in visitor.everywhere(post)}
        assert seen == {(state, visitor is editor)}
    assert stranger.statuses("/wp-admin/install.php") == {403}


def test_popular_picture_on_nfs_is_cached_until_it_is_protected(cluster: Cluster) -> None:
    folder, stranger = "/wp-content/uploads/popular", Visitor(cluster, f"https://{NAME}")
    as_php = f"runuser --user www-data -- env F=/srv/applications/blog/current{folder} sh -ec"
    cluster.run("web1", f"{as_php} 'mkdir $F; echo a picture >$F/a.png'")
    try:
        stranger.wait_until_all(f"{folder}/a.png", lambda one: one.headers["x-cache"] in ("HIT", "REVALIDATED"))
        cluster.run("web1", f"{as_php} 'echo Require ip 192.0.2.1 >$F/.htaccess'")
        stranger.wait_until_all(f"{folder}/a.png", lambda one: one.status == 403)
    finally:
        cluster.run("web1", f"{as_php} 'rm -r $F'")


def test_page_that_a_plugin_withholds_is_not_stored(cluster: Cluster) -> None:
    plugin = "/srv/applications/blog/current/wp-content/mu-plugins/late.php"
    code = "<?php add_action('wp_footer', fn () => WP_CACHE && isset($_GET['own']) && define('DONOTCACHEPAGE', true));"
    stranger = Visitor(cluster, f"https://{NAME}")
    try:
        for node in cluster.web:
            cluster.run(node, f"cat >{plugin} <<'END'\n{code}\nEND")
        for path, state in (("/?own=1", "MISS"), ("/?all=1", "HIT")):
            stranger.everywhere(path)
            assert {(one.status, one.headers["x-cache"]) for one in stranger.everywhere(path)} == {(200, state)}
    finally:
        for node in cluster.web:
            cluster.run(node, f"rm -f {plugin}")


def test_no_page_is_stored_under_a_plugin_that_goes_by_address(cluster: Cluster) -> None:
    plugin = "/srv/applications/blog/current/wp-content/mu-plugins/restricted-site-access.php"
    stranger = Visitor(cluster, f"https://{NAME}")
    try:
        for node in cluster.web:
            cluster.run(node, f"echo '<?php' >{plugin}")
        stranger.everywhere("/?office=1")
        assert {(one.status, one.headers["x-cache"]) for one in stranger.everywhere("/?office=1")} == {(200, "MISS")}
    finally:
        for node in cluster.web:
            cluster.run(node, f"rm -f {plugin}")


def test_editors_wait_at_the_gate_and_readers_do_not(cluster: Cluster) -> None:
    """A release is too short to be sure of it. Who writes to a pipe waits until somebody has come to read."""
    gate = "/run/ha-web-gates/blog.gate"
    for node in cluster.web[:2]:
        try:
            cluster.run(node, f"mkdir -p $(dirname {gate}); rm -f {gate}; mkfifo -m 644 {gate}")
            assert "</html>" in cluster.run(node, f"{ASK} http://127.0.0.1:8080/")
            asked = f"{ASK} --write-out '%{{http_code}}' http://127.0.0.1:8080/wp-admin/"
            assert cluster.run(node, f"{asked} & timeout 20 sh -c ': >{gate}' && wait") == "302"
        finally:
            cluster.run(node, f"rm {gate}")
