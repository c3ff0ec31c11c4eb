# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a web server tells of its sites and releases."""

from __future__ import annotations

import os
from collections import Counter
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import HOMES
from ha_web.exporter import sites
from ha_web.tail import Tail
from unit.support.nginx_conf import render


def test_release_is_where_the_link_leads(tmp_path: Path) -> None:
    assert Path(HOMES) == sites.APPLICATIONS
    assert not sites.releases(tmp_path / "none")
    (tmp_path / "blog/releases/v1").mkdir(parents=True)
    (tmp_path / "blog/current").symlink_to("releases/v1")
    os.utime(tmp_path / "blog/current", (5, 5), follow_symlinks=False)
    (tmp_path / "blog/maintenance.html").touch()
    assert [line for line in sites.releases(tmp_path).splitlines() if line[0] != "#"] == [
        'ha_web_release_info{application="blog",release="v1"} 1',
        'ha_web_release_timestamp_seconds{application="blog"} 5',
        'ha_web_maintenance{application="blog"} 1',
    ]


def test_sites_are_those_of_nginx(tmp_path: Path) -> None:
    file = tmp_path / "nginx.conf"
    assert sites.names_in(file) == []
    file.write_text(render(sites=[{"name": "a"}, {"name": "b.c-d_e", "server_names": ["*.example.org"]}]))
    assert sites.names_in(file) == ["a", "b.c-d_e"]


@pytest.mark.parametrize(
    ("line", "result"),
    [
        ("200 0.020 - 200", "pool"),
        ("200 0.020 MISS 502, 200", "pool"),
        ("501 0.001 - 501", "pool"),
        ("401 0.000 - -", "nginx"),
        ("403 0.000 - -", "nginx"),
        ("503 0.000 - -", "nginx"),
        ("200 0.000 HIT -", "cached"),
        ("200 0.000 UPDATING -", "cached"),
        ("200 0.000 STALE -", "cached"),
        ("200 0.010 STALE 500", "stale"),
        ("500 0.000 - -", "failed"),
        ("503 0.010 - 503", "failed"),
        ("504 61.000 EXPIRED 504", "failed"),
    ],
)
def test_results(line: str, result: str) -> None:
    lines = Counter({f"blog {line}".encode(): 3, b"other 200 0.1 - -": 1, b"blog 2blog 200 0.1 - -": 1, b"\xff": 1})
    text = sites.Sites().metrics(["blog"], lines, 0)
    assert f'ha_web_site_requests_total{{site="blog",result="{result}"}} 3\n' in text
    assert 'ha_web_site_answered_total{site="blog",le="+Inf"} 3\n' in text
    assert "other" not in text


def test_failures_are_forgotten() -> None:
    site = sites.Site()
    site.count(500, 0.1, "-", "500", 2)
    seen = [(site.tick(now)["failed"], site.failed_in_a_row) for now in (0, 28, 30, 4000)]
    assert seen == [(2, 2), (2, 2), (0, 2), (0, None)]


def test_log_is_followed(tmp_path: Path) -> None:
    path = tmp_path / "log"
    assert not Counter(Tail(path).lines())
    with path.open("ab", buffering=0) as nginx:
        nginx.write(b"before\n")
        log = Tail(path)
        nginx.write(b"ab\n" * 10**6 + b"ha")
        assert Counter(log.lines()) == {b"ab": 10**6}
        path.rename(tmp_path / "log.1")
        path.touch()
        assert not Counter(log.lines())
        nginx.write(b"lf\n")
    path.write_bytes(b"rotated\n")
    assert Counter(log.lines()) == {b"half": 1, b"rotated": 1}
    (tmp_path / "log.1").unlink()
    path.write_bytes(b"cut\n")
    assert Counter(log.lines()) == {b"cut": 1}
