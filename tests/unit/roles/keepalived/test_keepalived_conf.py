# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The templates of the role keepalived, against files that keepalived itself has read.

tests/integration gives those files to keepalived, in a container that could not render them. After a
change of the templates write them again and look at the difference:
HA_WEB_WRITE_EXAMPLES=1 pytest tests/unit/roles/keepalived/test_keepalived_conf.py
"""

from __future__ import annotations

import os
import re
import string
import subprocess
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._ipvs.model import SCHEDULERS
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.declared.checks import CHECK_TYPES
from ha_web.director import show
from unit.support.keepalived_conf import ROLE, render
from unit.support.keepalived_examples import EXAMPLES
from unit.support.topology_inventories import long, service, short

FILES = Path(__file__).resolve().parents[3] / "integration/keepalived"
# By file, its example and its host.
HOSTS = {name: (name, "lvs1") for name in EXAMPLES} | {"own_hosts_without_ipvs": ("own_hosts", "web1")}


@pytest.mark.parametrize("name", HOSTS)
def test_example(name: str) -> None:
    example, host = HOSTS[name]
    rendered = render(build(EXAMPLES[example]), host)
    file = FILES / f"{name}.conf"
    if "HA_WEB_WRITE_EXAMPLES" in os.environ:
        file.parent.mkdir(exist_ok=True)
        file.write_text(rendered)
    assert rendered == file.read_text()


def test_no_file_without_an_example() -> None:
    assert {file.stem for file in FILES.glob("*.conf")} == HOSTS.keys()


@pytest.mark.parametrize("name", EXAMPLES)
def test_lines_are_indented_by_their_braces(name: str) -> None:
    depth = 0
    for line in render(build(EXAMPLES[name]), director="lvs1").splitlines():
        bare = line.split("#")[0].strip()
        depth -= bare.endswith("}")
        assert not line or re.match(" *", line)[0] == "    " * depth, line  # type: ignore[index]
        depth += bare.endswith("{")
    assert depth == 0


def test_routers_of_other_hosts_leave_a_directors_file_alone() -> None:
    assert render(build(EXAMPLES["own_hosts"]), "lvs2") == render(build(short()), "lvs2")


def test_a_host_that_is_no_director_has_no_ipvs() -> None:
    assert not re.search("lvs_|virtual_server|checker|fifo|standby", render(build(EXAMPLES["own_hosts"]), "web1"))


@pytest.mark.parametrize("grouped", [False, True])
def test_director_without_its_replicated_storage_has_the_lowest_priority(grouped: bool) -> None:
    three = {f"host{number}": f"192.0.2.{number}" for number in (1, 2, 3)}
    declared = long(
        service(name="web", ports=[80], router="one"),
        service(name="other", address="192.0.2.101", ports=[80], router="two"),
        directors=three,
        web=three,
        groups={"replicated_storage": [*three]},
        ha_web_virtual_routers=[{"name": "one", "vrid": 1}, {"name": "two", "vrid": 2}],
        ha_web_sync_groups=[{"name": "both", "routers": ["one", "two"]}] if grouped else [],
    )
    assert render(build(declared), "host1").count("/run/ha-web/storage-unhealthy weight -253") == (1 if grouped else 2)


def test_directors_agree_only_on_their_own_routers() -> None:
    def settings(name: str) -> str:
        command = ["awk", "-f", str(ROLE / "files/said.awk"), str(FILES / f"{name}.conf")]
        return subprocess.run(command, capture_output=True, text=True, check=True).stdout

    assert settings("own_hosts") == settings("short") != ""


def test_examples_have_every_checker() -> None:
    checks = {
        check.type
        for declared in EXAMPLES.values()
        for offered in build(declared).virtual_services
        for server in offered.real_servers
        for check in server.checks or offered.checks
    }
    assert checks == set(CHECK_TYPES)


@pytest.mark.parametrize("scheduler", SCHEDULERS)
def test_scheduler(scheduler: str) -> None:
    assert f"    lvs_sched {scheduler}\n" in render(build(long(service(scheduler=scheduler))))


@pytest.mark.parametrize(("director", "priorities"), [("lvs1", [200, 190]), ("lvs2", [190, 200])])
def test_two_routers_cross(director: str, priorities: list[int]) -> None:
    rendered = render(build(EXAMPLES["active_active"]), director=director)
    assert [int(found) for found in re.findall(r"^    priority (\d+)$", rendered, re.MULTILINE)] == priorities
    # Connections of both are known on both.
    assert "lvs_sync_daemon eth0 id 51\n" in rendered


@pytest.mark.parametrize(("director", "peer"), [("lvs1", "192.0.2.12  # lvs2"), ("lvs2", "192.0.2.11  # lvs1")])
def test_peers_know_each_other(director: str, peer: str) -> None:
    assert f"    unicast_peer {{\n        {peer}\n    }}\n" in render(build(short()), director=director)


@pytest.mark.parametrize(
    ("variables", "line"),
    [
        ({}, "preempt_delay 5"),
        ({"keepalived_preempt": False}, "nopreempt"),
        ({"keepalived_preempt_delay": 9}, "preempt_delay 9"),
    ],
)
def test_preemption_is_the_roles_where_the_router_does_not_say(variables: dict[str, object], line: str) -> None:
    assert f"\n    {line}\n" in render(build(short()), **variables)


@pytest.mark.parametrize("mark", sorted(set(string.punctuation) - set('"\\')))
def test_monitor_shows_no_part_of_a_password(mark: str) -> None:
    router = {"name": "a", "version": 2, "authentication": f"ab{mark}zzz"}
    lines = render(build(short(ha_web_virtual_routers=[router]))).splitlines()
    assert [show.redacted(line).strip() for line in lines if "zzz" in line] == ["auth_pass ********"]
