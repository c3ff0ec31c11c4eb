# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What each release has stored on its nodes opens whole after an upgrade."""

from __future__ import annotations

import json
import time

import pytest
from lab import playbook
from lab.bench import site as bench_site
from lab.cluster import Cluster
from lab.measure.monitor import Monitor
from lab.report import wait_for
from lab.settings import REPO
from lab.tools import galaxy

RELEASES = sorted((REPO / "tests/releases").glob("*.tar.gz"))
WITHOUT_APPLICATIONS = "lvs-ha_web-0.3.0.tar.gz"
OPERATOR = ("oscar", "turns and drains as well")
SESSION = "/var/lib/php/ha-web-sessions/www/sess_kept"
KEPT = "cd /etc/ha-web-monitor && sha256sum secret users tls/*.pem && grep -r . /var/lib/ha-web/track | sort"
FILES = "find /etc /usr/local -type f ! -name '*-' ! -name .pwd.lock -exec md5sum {} +"
TRACES = "find /etc /usr /var/lib -xdev -maxdepth 4 -name '*ha[-_]web*'"
SHOP = {
    "name": "shop",
    "server_names": ["shop.example.test"],
    "public": "public",
    "shared": ["public/uploads"],
    "local": ["var"],
    "files": {".env": "secret"},
}
# It stores what it is given in each place that PHP has, and tells what it finds there.
PAGE = """<?php
session_start();
if (isset($_GET['store'])) {
    $_SESSION['word'] = $_GET['store'];
    file_put_contents('uploads/word.txt', $_GET['store']);
    file_put_contents('../var/word', $_GET['store']);
}
echo 'VERSION ', implode(' ', array_map('file_get_contents', ['../.env', 'uploads/word.txt', '../var/word']));
echo ' ', $_SESSION['word'];
"""


class Site:
    """A cluster, the release that deploys it at first, and an application where that release knows of any."""

    def __init__(self, release, folder):
        self.cluster = Cluster(REPO / "molecule/default/inventory")
        self.has_shop = release.name != WITHOUT_APPLICATIONS
        self._source, self._old = folder / "shop", folder / "collections"
        shop = {"ha_web_applications": [{**SHOP, "source": str(self._source)}]}
        self._variables = json.dumps(shop if self.has_shop else {})
        galaxy.install(release, self._old)
        bench_site.anew(self.cluster, print)
        self.found = self.files()

    def run(self, name, *arguments, **settings):
        given = (f"lvs.ha_web.{name}", f"--extra-vars={self._variables}", *arguments)
        return playbook.output(self.cluster.engine, self.cluster.inventory, *given, **settings)

    def run_old(self, name):
        assert str(self._old) in self.run(name, "-vv", ANSIBLE_COLLECTIONS_PATH=str(self._old))

    def files(self):
        nodes = self.cluster.nodes
        return {(node, line) for node in nodes for line in self.cluster.run(node, f"{FILES}; {TRACES}").splitlines()}

    def write_shop(self, version):
        (self._source / "public").mkdir(parents=True, exist_ok=True)
        (self._source / "public/index.php").write_text(PAGE.replace("VERSION", version))

    def ask_shop(self, path="/index.php"):
        """What the web servers answer, each to a visitor of its own."""
        ask = f"curl --silent -b /run/cookies -c /run/cookies -H 'Host: shop.example.test' 'http://127.0.0.1{path}'"
        return {self.cluster.run(node, ask) for node in self.cluster.web}

    def stored(self):
        live = "readlink /srv/applications/shop/current" if self.has_shop else f"cat {SESSION}"
        return self.cluster.run("lvs1", KEPT), self.cluster.run("web1", live)


@pytest.fixture(scope="module", params=RELEASES, ids=lambda release: release.name.split("-")[2][: -len(".tar.gz")])
def site(request, tmp_path_factory):
    made = Site(request.param, tmp_path_factory.mktemp("release"))
    made.write_shop("first")
    made.run_old("site")
    made.cluster.wait_until_healthy(120)
    if made.has_shop:
        made.write_shop("second")
        made.run_old("deploy")
        assert made.ask_shop("/index.php?store=kept") == {"second secret kept kept kept"}
    else:
        made.cluster.run("web1", f"runuser -u www-data -- sh -c 'echo kept >{SESSION}'")
    yield made
    playbook.output(made.cluster.engine, made.cluster.inventory, REPO / "molecule/shared/destroy.yml")


def history(monitor):
    series = monitor.ask("/api/history?chart=load&hours=1").json["series"]
    return {at for one in series for at, value in one["points"] if value is not None}


@pytest.mark.step
def test_users_log_history_certificates_drains_sessions_and_releases_stay(site):
    monitor = Monitor(site.cluster, OPERATOR, site.cluster.address("lvs1"))
    # A chart's first point lies up to one step after the first sample.
    wait_for("two points of history", lambda: len(history(monitor)) > 1, 120, every=2)
    assert monitor.act("drain", "web3").status == 200
    before, upgraded_at = site.stored(), time.time()

    site.run("site")

    assert site.stored() == before
    assert OPERATOR[0] in str(monitor.ask("/api/timeline?hours=1").json["events"])
    assert min(history(monitor)) < upgraded_at
    assert "No finding." in site.run("audit")


def test_an_application_has_its_files_and_goes_back_to_the_release_before(site):
    if not site.has_shop:
        pytest.skip("that release has no applications")
    assert site.ask_shop() == {"second secret kept kept kept"}
    assert site.ask_shop("/uploads/word.txt") == {"kept"}
    assert not any(playbook.recap(site.run("site")).values())
    assert not any(playbook.recap(site.run("deploy")).values())

    site.run("deploy", "--extra-vars=back=true")

    assert site.ask_shop() == {"first secret kept kept kept"}
    assert site.ask_shop("/index.php?store=new") == {"first secret new new new"}
    assert "No finding." in site.run("audit")


def test_its_records_lead_back_to_what_it_found(site):
    assert any(playbook.recap(site.run("uninstall", "--check")).values())
    assert site.cluster.the_holder()
    site.run("uninstall", "--extra-vars=uninstall_confirm=true")
    # keepalived 2.3 writes that one, and 0.3.0 has not recorded whether it was there.
    assert [one for one in site.files() ^ site.found if "/rt_addrprotos.d/keepalived.conf" not in one[1]] == []
