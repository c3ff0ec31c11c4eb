# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""WordPress through the VIP, beside the same WordPress under Debian's nginx and PHP-FPM on the same server.

    python -m lab.bench.pages --inventory FOLDER --out FILE

Makes the cluster, writes FILE.json and FILE.md, and removes the cluster.
"""

from __future__ import annotations

import statistics
import sys
from collections.abc import Callable
from datetime import datetime, timezone
from typing import Any

from .. import playbook
from ..cluster import Cluster
from ..commands.proof import versions
from ..on_call import SHARED
from ..report import LabError, Steps
from ..settings import REPO
from ..tools import applications
from .command_line import command
from .ipvs import table
from .site import anew
from .web import HOST, Way, rate

ROUNDS = 60
DEBIAN = "Debian's nginx and PHP-FPM"
# A second nginx and a second PHP-FPM, with Debian's php.ini, pool and snippet, and without any file of ours.
_START_DEBIAN = """
set -e
version=$(ls /etc/php)
mkdir --parents /run/debian/conf.d
cd /run/debian
cp /etc/php/$version/fpm/conf.d/* conf.d
rm $(grep --files-with-matches 'Ansible managed' conf.d/*)
cp --recursive /etc/nginx/snippets /etc/nginx/fastcgi.conf .
{ echo '[global]'; echo 'error_log = /run/debian/php.log'; cat /etc/php/$version/fpm/pool.d/www.conf
  echo 'listen = /run/debian/php.sock'; } >php-fpm.conf
cat >nginx.conf <<END
user www-data;
worker_processes auto;
pid /run/debian/nginx.pid;
events {}
http {
    sendfile on;
    tcp_nopush on;
    gzip on;
    access_log /var/log/nginx/debian.log;
    server {
        listen 8000;
        server_name www.example.test;
        root $(realpath /srv/applications/blog/current);
        index index.php;
        location ~ [.]php$ { include snippets/fastcgi-php.conf; fastcgi_pass unix:/run/debian/php.sock; }
    }
}
END
start="systemd-run --quiet --service-type=forking"
$start --setenv=PHP_INI_SCAN_DIR=$PWD/conf.d php-fpm$version --fpm-config $PWD/php-fpm.conf
$start nginx -c $PWD/nginx.conf
"""


def ways(cluster: Cluster) -> list[Way]:
    """Each takes a number of requests, so that none is left over to slow the next."""
    client, vip, usual = cluster.client, f"http://{cluster.vip}/", "-c 4 -s 60 -t 120"
    return [
        Way(DEBIAN, client, f"http://{cluster.address(cluster.web[0])}:8000/", False, f"{usual} -n 20"),
        Way("VIP, past the cache", client, vip, False, f"{usual} -n 20 -C ha_web_uncached=1"),
        Way("VIP, with the cache", client, vip, False, f"{usual} -n 400"),
    ]


def compare(cluster: Cluster, detail: Callable[[str], None]) -> dict[str, list[float]]:
    """Return the rates of each round. The order turns, and a first round only warms up.

    Raises:
        LabError: the ways do not lead to the same page.
    """
    asked = ways(cluster)
    for way in asked:
        rate(cluster, way)
    pages = {cluster.run(way.node, f"curl --silent --header 'Host: {HOST}' {way.url}") for way in asked}
    if len(pages) > 1 or "Hello world" not in min(pages):
        raise LabError(f"the ways lead to different pages, of {[len(one) for one in pages]} characters")
    rates: dict[str, list[float]] = {way.name: [] for way in asked}
    for turn in range(ROUNDS):
        detail(f"round {turn + 1} of {ROUNDS}")
        for way in asked[:: -1 if turn % 2 else 1]:
            rates[way.name].append(rate(cluster, way))
    return rates


def measure(cluster: Cluster) -> dict[str, Any]:
    """Return all figures."""
    steps = Steps(2)
    with steps.step("cluster") as detail:
        applications.archive("wordpress")
        anew(cluster, detail)
        playbook.run(cluster.engine, cluster.inventory, REPO / "playbooks/site.yml", detail)
        cluster.run(cluster.web[0], _START_DEBIAN)
    with steps.step("requests") as detail:
        rates = compare(cluster, detail)
    record = {"date": datetime.now(timezone.utc).date().isoformat(), "versions": versions(cluster), "rates": rates}
    playbook.output(cluster.engine, cluster.inventory, SHARED / "destroy.yml")
    return record


def page(record: dict[str, Any]) -> str:
    """Return the figures as Markdown."""
    rows = []
    for name, rates in record["rates"].items():
        low, middle, high = statistics.quantiles(mine / its for mine, its in zip(rates, record["rates"][DEBIAN]))
        rows.append((name, f"{statistics.median(rates):,.1f}", f"{middle:.3f}", f"{low:.2f} to {high:.2f}"))
    return table(("way", "requests a second", "ratio, median", "quartiles"), rows)


if __name__ == "__main__":
    sys.exit(command("bench.pages", __doc__, measure, page))
