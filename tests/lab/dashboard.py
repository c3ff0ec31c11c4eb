# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""WordPress 6.8 on three hosts whose owner installs from the dashboard, beside a plain server."""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from contextlib import contextmanager

from .bench.visits import PLAIN, PLAIN_ADDRESS
from .dashboard_owner import Owner, owners
from .dashboard_packages import Package
from .dashboard_updates import MU_PLUGIN, PORT, UpdateServer, copy, mu_plugin
from .measure import people
from .settings import IN_NODES, REPO
from .tools import applications
from .visited_site import VisitedSite

RELEASE, CLIENT_ADDRESS, PLAIN_URL = "trixie", "10.90.37.50", "http://plain.example.test"
# WordPress checks twice a day, and only then updates unasked.
_DUE = """require '/srv/applications/blog/current/wp-load.php';
array_map('delete_site_transient', ['update_core', 'update_plugins', 'update_themes']);
wp_clear_scheduled_hook('wp_version_check');
exit(wp_schedule_event(time(), 'twicedaily', 'wp_version_check') ? 0 : 1);"""

_INSTALL = """require '/srv/applications/blog/current/wp-load.php';
require ABSPATH . 'wp-admin/includes/admin.php';
require ABSPATH . 'wp-admin/includes/class-wp-upgrader.php';
$done = (new Plugin_Upgrader($skin = new Automatic_Upgrader_Skin()))->install($argv[1]);
echo implode(' ', $skin->get_upgrade_messages());
exit($done === true ? 0 : 1);"""


class DashboardSite(VisitedSite):
    """``source`` is the folder that it is deployed from."""

    def __init__(self, *, monitor: bool = False, cache: bool = False) -> None:
        super().__init__("dashboard")
        self.source = applications.unpacked("wordpress", self._folder / "source", RELEASE)
        self.blog |= {"source": str(self.source), "cache": cache, "dashboard_installs": True}
        self.blog["files"][MU_PLUGIN] = mu_plugin(CLIENT_ADDRESS, self.variables["ha_web_vip"])
        self.variables["ha_web_monitor"] = monitor

    @property
    def updates(self) -> UpdateServer:
        return UpdateServer(self.cluster, CLIENT_ADDRESS)

    def deploy(self, release: str = "") -> None:
        self.updates.start()
        super().deploy(release)

    def start_plain_server(self) -> None:
        cluster = self.cluster
        copy(cluster, applications.archive("wordpress", RELEASE), PLAIN, "/root/wordpress.tar.gz")
        copy(cluster, IN_NODES / "count.php", PLAIN, "/root")
        cluster.run(PLAIN, f"printf %s {shlex.quote(mu_plugin(CLIENT_ADDRESS, PLAIN_ADDRESS))} >/root/lab-updates.php")
        cluster.run(PLAIN, (REPO / "tests/lab/bench/plain_server.sh").read_text(encoding="utf-8"))
        cluster.python(cluster.client, people.PROGRAM, "install", PLAIN_ADDRESS)
        script = (REPO / "tests/soak/dashboard/plain_server.sh").read_text(encoding="utf-8")
        cluster.run(PLAIN, f"set -- {PLAIN_URL}\n{script}")

    def make_updates_due(self, host: str) -> None:
        """The next run of the task cron looks for updates, and installs the automatic ones."""
        self.cluster.run(host, f"runuser --user app-blog -- php -r {shlex.quote(_DUE)}")

    def install_by_command(self, host: str, package: Package) -> None:
        """On this host, whatever the directors would choose. The update server must offer it."""
        url = f"http://{CLIENT_ADDRESS}:{PORT}/{package.name}"
        self.cluster.run(host, f"runuser --user app-blog -- php -r {shlex.quote(_INSTALL)} {url}")

    @contextmanager
    def owner(self) -> Iterator[Owner]:
        with owners({self.blog["url"]: self.cluster.vip}) as (one,):
            yield one

    @contextmanager
    def both_owners(self) -> Iterator[list[Owner]]:
        """Yield that of the cluster and that of the plain server. Playwright allows no second ``owner`` within one."""
        with owners({self.blog["url"]: self.cluster.vip, PLAIN_URL: PLAIN_ADDRESS}) as both:
            yield both
