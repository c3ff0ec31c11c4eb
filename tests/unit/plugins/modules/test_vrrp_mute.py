# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The module vrrp_mute, on hosts that are folders: while a router changes, one host at most may be master."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils import _track_paths
from ansible_collections.lvs.ha_web.plugins.modules import vrrp_mute
from ansible_collections.lvs.ha_web.plugins.plugin_utils._keepalived.host import describe
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.topology_inventories import short

VIP, HOSTS = "192.0.2.110", ("web1", "web2", "lvs1")
DB = {"name": "db", "hosts": ["web1", "web2"], "vips": [VIP]}


class Cluster:
    """The holder loses its VIP when its router ``db`` is muted."""

    def __init__(self, folder: Path, patch: pytest.MonkeyPatch) -> None:
        self.folder, self.patch, self.holder = folder, patch, ""
        patch.setattr(vrrp_mute, "_TAKEOVER_S", 0)

    def call(self, routers: list[dict[str, Any]], check: bool = False, **wanted: Any) -> dict[str, Any]:
        topology = build(short(ha_web_virtual_routers=routers or None)).as_dict()
        found = {}
        for host in HOSTS:
            for module in (vrrp_mute, _track_paths):
                self.patch.setattr(module, "MUTE_FOLDER", str(self.folder / host))
            self.patch.setattr(vrrp_mute, "RECORD", str(self.folder / host / "applied.json"))
            own = {"routers": describe(topology, host, True)["own_routers"], "host": host, "state": "query", **wanted}
            found[host] = vrrp_mute.Host(own, lambda host=host: self.addresses(host), check).run()
        return found

    def addresses(self, host: str) -> set[str]:
        return {VIP} if host == self.holder and f"{host}/db" not in self.muted() else set()

    def mute(self, *routers: dict[str, Any], check: bool = False) -> set[str]:
        changing = [name for one in self.call([*routers]).values() for name in one["changing"]]
        if changing:
            holds = {host: one["holds"] for host, one in self.call([*routers], check, state="released").items()}
            self.call([*routers], check, state="muted", changing=changing, holds=holds)
        return self.muted()

    def muted(self) -> set[str]:
        return {f"{one.parent.name}/{one.stem}" for one in self.folder.glob("*/*.muted") if one.read_text() == "1\n"}


@pytest.fixture
def cluster(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Cluster:
    """Deployed, and the second host holds the VIP."""
    made = Cluster(tmp_path, monkeypatch)
    assert made.mute(DB, check=True) == set()
    assert made.mute(DB) == {"web2/db"}
    made.call([DB], state="applied")
    made.holder = "web2"
    return made


@pytest.mark.parametrize(
    ("change", "muted"),
    [
        ({}, set()),
        ({"master": "web2", "preempt": False}, set()),
        ({"vrid": 7}, {"web1/db"}),
        ({"vips": ["192.0.2.111"]}, {"web1/db"}),
        ({"hosts": ["lvs1", "web1", "web2"]}, {"lvs1/db", "web1/db"}),
        ({"hosts": ["web1", "lvs1"]}, {"lvs1/db", "web2/db"}),
        ({"name": "new"}, {"web1/db", "web1/new"}),
    ],
)
def test_one_host_stays_unmuted(cluster: Cluster, change: dict[str, Any], muted: set[str]) -> None:
    assert cluster.mute({**DB, **change}) == muted
    after = cluster.call([{**DB, **change}], state="applied")
    assert not cluster.muted()
    assert not [one for one in after.values() if one["changing"]]


def test_former_hosts_must_be_in_the_run(cluster: Cluster) -> None:
    assert cluster.call([{**DB, "hosts": ["web1"]}])["web1"]["hosts"] == ["web1", "web2"]


def test_a_change_that_was_cut_short_and_taken_back(cluster: Cluster) -> None:
    cluster.mute({**DB, "vrid": 7})
    assert cluster.call([DB])["web2"]["changing"] == ["db"]
    assert cluster.mute(DB) == {"web1/db"}


def test_removal_leaves_no_trace(cluster: Cluster) -> None:
    assert cluster.mute() == {"web1/db", "web2/db"}
    cluster.call([], state="applied")
    assert not list(cluster.folder.iterdir())


def test_a_vip_that_stays_is_an_error(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(vrrp_mute, "_RELEASE_S", 0)
    monkeypatch.setattr(cluster, "addresses", lambda host: {VIP})
    with pytest.raises(TimeoutError, match="has not released"):
        cluster.mute()
