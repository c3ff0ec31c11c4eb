# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The floating address in the state."""

import pytest
from unit.roles.monitor.service.cluster import BACKUP, MASTER, NOW, configuration, seen
from unit.roles.monitor.service.test_monitor_database import nodes, words
from unit.roles.monitor.service.test_monitor_state import codes, told

NAME, ADDRESS = "ha_web_floating_address", "203.0.113.100"


def said(holder, age=1, written=1, cause=""):
    lines = (
        f'{NAME}_timestamp_seconds {NOW - written}\n{NAME}_read_timestamp_seconds{{holder="{holder}"}} {NOW - age}\n'
    )
    return lines + f'{NAME}_failing{{cause="{cause}"}} 1\n' * bool(cause)


FOUND = {
    "the newest reading counts": (said("no server", 20), said("lvs2"), "lvs2", [], ""),
    "unassigned": (said("lvs1", 20), said("no server"), "no server", ["c floating_address_astray"], "to no server."),
    "a stranger": (*[said("another server")] * 2, "another server", ["c floating_address_astray"], "outside the"),
    "no API": (said("lvs1"), said("lvs1", cause="It says 401."), "lvs1", ["w floating_address_api"], "It says 401."),
    "stopped": (said("lvs1", 9), said("lvs2", written=200), "lvs1", ["w floating_address_stale"], "lvs2 does not"),
}


def changes(name):
    return nodes(lvs1=seen(MASTER.text() + FOUND[name][0]), lvs2=seen(BACKUP.text() + FOUND[name][1]))


def of(folder, name):
    return told(configuration(folder, floating_address=ADDRESS), changes(name))


@pytest.mark.parametrize("name", FOUND)
def test_findings(tmp_path, name):
    made = of(tmp_path, name)
    assert (made["floating_address"]["holder"], codes(made)) == FOUND[name][2:4]
    assert FOUND[name][4] in words(made)
