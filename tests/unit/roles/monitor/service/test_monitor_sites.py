# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From nginx's lines to a site's row, and from findings to their causes."""

from __future__ import annotations

from collections import Counter
from graphlib import TopologicalSorter

import pytest
from ha_web.exporter.sites import Sites
from ha_web.monitor.findings.causes import _RULES
from unit.roles.monitor.service import test_monitor_database as database
from unit.roles.monitor.service.cluster import (
    BACKUP,
    DEAD,
    MASTER,
    NOW,
    REFUSING,
    WEB,
    WEB_1,
    configuration,
    data,
    directors,
    seen,
    unit,
    well,
)
from unit.roles.monitor.service.test_monitor_database import nodes
from unit.roles.monitor.service.test_monitor_state import FOUND, codes, told

CLOSED = 'ha_web_maintenance{application="blog"} 1\n'
OPEN = 'ha_web_htaccess_finding{site="blog",text="Open: /paid.",remedy="Close it."} 1\n'
WORDPRESS = WEB + 'ha_web_wordpress_info{application="blog",version="6.8.1",unknown=""} 1\n'
OUTDATED, UNASKED = (
    WORDPRESS + f'ha_web_wordpress_finding{{application="blog",code="wordpress_{code}",text="It is so."}} 1\n'
    for code in ("outdated", "unknown")
)
GONE = WEB.replace('www"} 1', 'www"} 0')
WITHOUT_WEB2 = directors(*(one.but(checks={"web1": 1, "web2": 0}, weights={WEB_1: 1}) for one in (MASTER, BACKUP)))


def web(good=0, failed=0, cached=0, *, stale=0, ago=0, text=WEB):
    lines = {b"blog 200 0.070 - 200": good, b"blog 500 0.070 - 500": failed, b"blog 200 0.000 HIT -": cached}
    lines[b"blog 200 0.070 STALE 500"] = stale
    counted = Sites()
    counted.metrics(["blog"], Counter(lines), 0)
    return seen(text + counted.metrics(["blog"], Counter(), ago))


VISITS = {
    "no visitors": (web(), web(), "idle", []),
    "a few errors": (web(900, 20), web(3, 2), "ok", []),
    "all fail": (web(0, 8), web(0, 7), "failing", ["c pages_failing"]),
    "behind the cache": (web(1, 3, 9000), web(0, 3, 9000), "failing", ["c pages_failing"]),
    "stale pages": (web(1, stale=3), web(stale=3), "failing", ["c pages_failing"]),
    "the last pages were stale": (web(stale=5, ago=600), web(), "failing", ["c pages_failing"]),
    "one server fails": (web(900), web(0, 5), "failing", ["c pages_failing"]),
    "the last visitors failed": (web(0, 3, ago=600), web(0, 2, ago=600), "failing", ["c pages_failing"]),
    "and the next did not": (web(0, 9, ago=600), web(1), "ok", []),
    "maintenance": (web(0, 9, text=WEB + CLOSED), web(text=WEB + CLOSED), "maintenance", []),
    "half in maintenance": (web(text=WEB + CLOSED), web(9), "differs", ["w maintenance_differs"]),
    "open folder": (web(9, text=WEB + OPEN), web(9, text=WEB + OPEN), "ok", ["w htaccess_ignored"]),
    "old WordPress": (web(9, text=OUTDATED), web(9, text=WORDPRESS), "ok", ["w wordpress_outdated"]),
    "no way to wordpress.org": (web(9, text=UNASKED), web(9, text=UNASKED), "ok", ["w wordpress_unknown"]),
    "one server has a way": (web(9, text=UNASKED), web(9, text=WORDPRESS), "ok", []),
    "old figures": (web(0, 9, text=WEB.replace(str(NOW - 1), "1")), web(9), "ok", ["w sites_stale"]),
}


@pytest.mark.parametrize("name", VISITS)
def test_states(tmp_path, name):
    one, two, state, found = VISITS[name]
    made = told(configuration(tmp_path), nodes(web1=one, web2=two))
    assert (made["sites"][0]["state"], codes(made)) == (state, found)


def test_figures(tmp_path):
    [site] = told(configuration(tmp_path), nodes(web1=web(147, 3), web2=web(90, 0, 60)))["sites"]
    keys = ("requests_per_second", "failed", "cached", "median_seconds", "slow_seconds")
    assert [site[key] for key in keys] == [10, 0.01, 0.2, 0.0688, 0.0969]


def test_what_servers_find_in_htaccess_files_is_told_once(tmp_path):
    more = OPEN.replace("/paid", "/local")
    [one] = told(configuration(tmp_path), nodes(web1=web(text=WEB + OPEN), web2=web(text=WEB + OPEN + more)))[
        "findings"
    ]
    assert (one["text"], one["remedy"]) == ("blog: Open: /local. Open: /paid.", "Close it.")
    assert one["nodes"] == ["web1", "web2"]


def tree(made):
    return [" ".join(each["code"] for each in (one, *one["consequences"])) for one in made["causes"]]


FAILING = nodes(web1=web(0, 9), web2=web(0, 9))
UNMOUNTED = nodes(web1=web(0, 9, text=GONE), web2=web(0, 9, text=GONE))


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        (UNMOUNTED | nodes(store1=DEAD), ["storage_down pages_failing storage_gone"]),
        (UNMOUNTED | nodes(store1=seen(unit("nfs-server", "stopped"))), ["unit_down pages_failing storage_gone"]),
        (UNMOUNTED | nodes(store1=REFUSING), ["storage_gone pages_failing", "storage_unknown"]),
        (WITHOUT_WEB2 | nodes(web2=DEAD), ["web_down last_server server_down"]),
        (WITHOUT_WEB2 | FAILING, ["pages_failing", "server_down last_server"]),
        (FAILING | nodes(lvs2=DEAD), ["director_down", "pages_failing"]),
        (FOUND["both masters"][0], ["two_masters vip_twice"]),
        (FOUND["killed keepalived leaves the VIP"][0], ["keepalived_down vip_twice vip_without_master"]),
    ],
)
def test_causes(tmp_path, changes, expected):
    made = told(configuration(tmp_path), changes)
    assert tree(made) == expected
    assert made["verdict"]["text"] == made["causes"][0]["text"] + " And 1 more." * (len(expected) - 1)


def test_stopped_database_is_why_pages_fail(tmp_path):
    stopped = nodes(**database.FOUND["stopped everywhere"][0])
    assert tree(told(database.configured(tmp_path, *database.THREE), stopped | FAILING)) == ["no_writer pages_failing"]


def test_nothing_is_its_own_cause():
    graph = {kind: {one for _enough, kinds in rules for one in kinds} - {kind} for kind, rules in _RULES.items()}
    TopologicalSorter(graph).prepare()


def large(folder, lost=False):
    """The state of twenty servers, ten shares and ten applications; ``lost``: without their storage host."""
    plain = data(folder)
    hosts = {f"web{number}": f"10.0.1.{number}" for number in range(1, 21)}
    names = ["blog", "careers", "customer-portal", "docs", "forum", "intranet", "newsletter", "shop", "status", "wiki"]
    paths = [f"/srv/shares/{name}-wp-content-uploads" for name in names]
    [service] = plain["services"]
    servers = [{**service["servers"][0], "name": name, "address": f"{at}:80"} for name, at in hosts.items()]
    cluster = configuration(
        folder,
        nodes=[one for one in plain["nodes"] if one["groups"] != ["web"]]
        + [{"name": name, "groups": ["web"], "address": at} for name, at in hosts.items()],
        services=[{**service, "servers": servers}],
        shares=[{"path": path, "server": "store1"} for path in paths],
    )
    disk = 'node_filesystem_size_bytes{mountpoint="/"} 8e10\nnode_filesystem_avail_bytes{mountpoint="/"} 3e10\n'
    text, lines = WEB + disk + CLOSED, Counter()
    for number, (name, path) in enumerate(zip(names, paths)):
        lines[f"{name} 200 {0.02 * number} - 200".encode()] = 17 * number
        lines[f"{name} 500 3 - 500".encode()] = 40 * lost * (number % 2)
        text += f'ha_web_storage_mounted{{path="{path}"}} {int(not lost)}\n'
        text += f'ha_web_release_info{{application="{name}",release="{name}-6.8-3fa9c2d1"}} 1\n'
        text += f'ha_web_release_timestamp_seconds{{application="{name}"}} {NOW - 90000 * number}\n'
    exporters = {job: one for (name, job), one in well().items() if name == "web1"}
    exporters["node"] = seen(text + Sites().metrics(names, lines, 0))
    table = {
        "tracks": dict.fromkeys(hosts, 0),
        "checks": dict.fromkeys(hosts, 1),
        "weights": {(one["name"], one["address"]): 1 for one in servers},
    }
    scrapes = {(name, job): one for name in hosts for job, one in exporters.items()}
    scrapes |= directors(MASTER.but(**table), BACKUP.but(**table))
    return told(cluster, scrapes | nodes(store1=DEAD if lost else seen(disk)))


def test_lost_storage_host_is_one_cause_of_ten_shares(tmp_path):
    assert tree(large(tmp_path, lost=True)) == ["storage_down pages_failing" + 10 * " storage_gone"]
