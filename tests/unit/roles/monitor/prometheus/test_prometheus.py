# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Prometheus' own opinion of its configuration, and of when each alert fires."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml
from jinja2 import Environment, StrictUndefined
from lab.tools.promtool import promtool

ROLE = Path(__file__).resolve().parents[5] / "roles/monitor"
RULES = ROLE / "files/rules.yml"
TESTS = Path(__file__).with_name("rules_test.yml")

NODES = [
    {"name": "lvs1", "groups": ["directors"], "address": "10.0.0.11"},
    {"name": "web1", "groups": ["web"], "address": "10.0.0.21"},
    {"name": "web6", "groups": ["web", "storage"], "address": "fd00::21"},
    {"name": "mq1", "groups": ["queue"], "address": "10.0.0.41"},
]
TIERS = [{"name": "web", "exporters": ["nginx", "apache", "opcache"]}, {"name": "queue", "exporters": ["broker"]}]
PORTS = {"node": 9100, "nginx": 9113, "apache": 9117, "opcache": 9145, "broker": 9419}


def run(*arguments: str | Path) -> None:
    done = subprocess.run([promtool(), *arguments], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def rendered(**variables: Any) -> str:
    environment = Environment(trim_blocks=True, undefined=StrictUndefined)
    environment.filters["to_json"] = json.dumps
    environment.tests["contains"] = lambda value, one: one in value
    known = {
        "ansible_managed": "managed",
        "__monitor_nodes": NODES,
        "__monitor_tiers": TIERS,
        "__monitor_ports": PORTS,
        "__monitor_port": 9443,
        "inventory_hostname": "lvs1",
        "__monitor_rules": RULES,
        "monitor_alertmanagers": [],
    }
    return environment.from_string((ROLE / "templates/prometheus.yml.j2").read_text()).render(known | variables)


@pytest.mark.parametrize(
    "variables", [{}, {"monitor_alertmanagers": ["10.0.0.9:9093"]}, {"__monitor_nodes": NODES[:1]}]
)
def test_prometheus_accepts_it(tmp_path: Path, variables: dict[str, Any]) -> None:
    file = tmp_path / "prometheus.yml"
    file.write_text(rendered(**variables))
    run("check", "config", file)


def test_what_is_scraped() -> None:
    jobs = {job["job_name"]: job for job in yaml.safe_load(rendered())["scrape_configs"]}
    targets = {name: [one["targets"][0] for one in job["static_configs"]] for name, job in jobs.items()}
    assert targets == {
        "findings": ["127.0.0.1:9443"],
        "node": ["10.0.0.11:9100", "10.0.0.21:9100", "[fd00::21]:9100", "10.0.0.41:9100"],
        "broker": ["10.0.0.41:9419"],
        "nginx": ["10.0.0.21:9113", "[fd00::21]:9113"],
        "apache": ["10.0.0.21:9117", "[fd00::21]:9117"],
        "opcache": ["10.0.0.21:9145", "[fd00::21]:9145"],
    }
    assert jobs["opcache"]["metrics_path"] == "/opcache"
    assert [one["labels"] for one in jobs["node"]["static_configs"]] == [{"node": one["name"]} for one in NODES]
    assert {name: job["scrape_interval"] for name, job in jobs.items() if "scrape_interval" in job} == {
        "findings": "10s"
    }
    assert yaml.safe_load(rendered())["global"] == {"scrape_interval": "15s", "evaluation_interval": "15s"}


def test_rules() -> None:
    run("test", "rules", TESTS)
