# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A tier that is only a row of the table is scraped, shown and judged."""

from __future__ import annotations

from dataclasses import asdict
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils import _monitor
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.tiers import TIERS, Tier
from ha_web.monitor.alerts import exposition
from ha_web.monitor.configuration import Configuration
from ha_web.monitor.scrape import targets
from unit.roles.monitor.service.cluster import DEAD, NOW, REFUSING, SILENT, configuration, seen, unit, well
from unit.roles.monitor.service.test_monitor_state import Changes, codes, told
from unit.support.monitor_examples import GROUPS, VALUES, topology

QUEUE = Tier("queue", "queue", "Message queues", [], ["broker*", "keepalived"], {"broker": 9419})
FLOATING = Tier("floating", "floating", "Hosts with a VIP", [], ["keepalived"])
NODE, BROKER = ("mq1", "node"), ("mq1", "broker")
WELL = {NODE: seen("node_load1 0.3\n" + unit("broker3", "running", "broker*")), BROKER: seen("")}


@pytest.fixture
def cluster(tmp_path: Path) -> Configuration:
    """With mq1 in two more tiers, as the role would configure it."""
    known = topology()
    known["tiers"] += [asdict(FLOATING), asdict(QUEUE)]
    known["nodes"]["mq1"] = {"management_address": "10.0.0.41"}
    made = _monitor.configuration(known, {**GROUPS, "queue": ["mq1"], "floating": ["mq1"]}, "lvs1", VALUES)
    return configuration(tmp_path, **{key: made[key] for key in ("tiers", "nodes", "web_ports")})


def test_it_is_scraped_at_the_ports_of_the_table(cluster: Configuration) -> None:
    assert [(one.exporter, one.port) for one in targets(cluster) if one.node == "mq1"] == [
        ("node", 9100),
        ("broker", 9419),
    ]
    alerts = exposition(cluster, {**well(), **WELL, BROKER: REFUSING}, NOW).decode()
    assert 'instance="10.0.0.41:9419",job="broker"' in alerts


def test_it_is_in_the_state(cluster: Configuration) -> None:
    made = told(cluster, WELL)
    assert made["tiers"][-1] == {"name": "queue", "title": "Message queues"}
    [node] = made["queue"]
    assert (node["name"], node["reach"], node["load"]) == ("mq1", "ok", 0.3)
    assert (node["units"], node["exporters"]) == ({"broker3": "running"}, {"broker": "ok"})


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, []),
        ({NODE: DEAD, BROKER: DEAD}, ["c queue_down"]),
        ({NODE: SILENT}, ["w queue_unknown"]),
        ({BROKER: REFUSING}, ["w exporter_down"]),
        ({NODE: seen(unit("broker3", "stopped", "broker*")), BROKER: REFUSING}, ["c unit_down"]),
        ({NODE: seen(unit("broker3", "starting", "broker*")), BROKER: REFUSING}, []),
        ({NODE: seen(unit("keepalived", "stopped"))}, ["c unit_down"]),
    ],
)
def test_a_fault_has_one_finding(cluster: Configuration, changes: Changes, expected: list[str]) -> None:
    assert codes(told(cluster, {**WELL, **changes})) == expected


def test_the_remedy_names_the_unit_and_not_its_pattern(cluster: Configuration) -> None:
    [found] = told(cluster, {**WELL, NODE: seen(unit("broker3", "stopped", "broker*"))})["findings"]
    assert found["text"] == "broker3 is not running on mq1."
    assert "systemctl start broker3." in found["remedy"]


def test_no_tier_has_the_name_of_another_key_of_the_state(tmp_path: Path) -> None:
    web = {"name": "web", "title": "", "units": [], "exporters": []}
    keys = {"user", "role", *told(configuration(tmp_path, tiers=[web]), {})}
    assert keys & set(TIERS) == {"directors", "web"}
