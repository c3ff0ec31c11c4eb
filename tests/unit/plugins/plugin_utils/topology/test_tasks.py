# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Tasks and workers in the inventory: what follows from them, and what is refused."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import declaration
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.plugins.plugin_utils.topology.test_database import members
from unit.support.topology_inventories import report_of, short

TASK = {"name": "report", "command": "report --password=hunter2", "schedule": "daily"}
SHOP = {"name": "shop", "source": "shop.zip"}


def test_only_web_servers_with_tasks_or_workers_have_the_role():
    def hosts(**variables):
        return [name for name, node in build(short(**variables)).nodes.items() if "scheduler" in node.roles]

    assert hosts() == hosts(ha_web_tasks=[{**TASK, "enabled": "No"}]) == []
    assert hosts(ha_web_tasks=[TASK]) == ["web1", "web2"]
    assert hosts(ha_web_applications=[{**SHOP, "workers": [{"name": "queue", "command": "work"}]}]) == ["web1", "web2"]


def test_database_has_a_user_for_them_and_otherwise_one_server_is_named():
    shared, alone = build(members(ha_web_tasks=[TASK])), build(short(ha_web_tasks=[TASK], ha_web_task_server="web2"))
    [user] = shared.database.users
    assert (user.databases, user.clients, shared.scheduler.server) == ([user.name], ["192.0.2.21", "192.0.2.22"], "")
    assert alone.scheduler.server == "web2"
    assert "note: only web2 runs scheduled tasks" in alone.summary[-1]
    assert build(members(ha_web_tasks=[{**TASK, "command": "other"}])).scheduler.version != shared.scheduler.version


def test_entry_changes_the_task_of_the_kind():
    def tasks(*own):
        [one] = declaration.read(Problems(), [{**SHOP, "kind": "laravel", "tasks": list(own)}])
        return {task["name"]: (task["schedule"], task["overlap"]) for task in one.tasks}

    assert tasks(TASK) == {"report": ("daily", False), "schedule": ("* * * * *", True)}
    assert tasks({"name": "schedule", "schedule": "hourly"}) == {"schedule": ("hourly", True)}
    assert tasks({"name": "schedule", "enabled": False}) == {}


@pytest.mark.parametrize(
    ("variables", "words"),
    [
        ({"ha_web_tasks": "0 3 * * * report"}, "not a list"),
        ({"hosts": {"lvs1": {"ha_web_tasks": [TASK]}}}, "is not set for web1 and web2"),
        ({"ha_web_tasks": [TASK, TASK]}, "another has the same name"),
        ({"ha_web_tasks": [{**TASK, "schedule": 210}]}, "schedule 210 is not text"),
        ({"ha_web_tasks": [{**TASK, "schedule": None}]}, "no schedule"),
        ({"ha_web_tasks": [{**TASK, "schedule": None, "hour": 3}]}, 'Write schedule: "30 3 * * *"'),
        ({"ha_web_tasks": [{**TASK, "command": None, "job": "report"}]}, "Write command."),
        ({"ha_web_tasks": [{**TASK, "command": ["report", "hunter2"]}]}, "not text"),
        ({"ha_web_tasks": [{**TASK, "timeout": 0}]}, "timeout 0 is not a whole number from 1"),
        ({"ha_web_tasks": [{**TASK, "name": "x" * 65}]}, "more than 64 characters"),
        ({"ha_web_tasks": [TASK], "ha_web_task_server": "lvs1"}, "not a host of the group web"),
        ({"ha_web_applications": [{**SHOP, "tasks": [{**TASK, "user": "root"}]}]}, "has the user of its PHP"),
        ({"ha_web_applications": [{**SHOP, "workers": [{"name": "a", "command": "b", "numprocs": 2}]}]}, "processes"),
    ],
)
def test_each_mistake_is_one_error(variables, words):
    said = report_of(short(**variables))
    assert said.startswith("1 error")
    assert words in said
    assert "hunter2" not in said
