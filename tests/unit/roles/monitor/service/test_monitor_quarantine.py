# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What two hosts say of a third is one finding, which explains that host's others."""

import pytest
from ha_web.monitor.view import NOTHING
from ha_web.quarantine.metrics import figures
from ha_web.quarantine.model import Case, Report
from unit.roles.monitor.service.cluster import BACKUP, MASTER, configuration, seen
from unit.roles.monitor.service.test_monitor_database import nodes, words
from unit.roles.monitor.service.test_monitor_state import codes, told

OUT, OLD = dict.fromkeys(("web", "database"), Case("web1", "memory", "it is out of memory")), Report(outdated=True)
FOUND = {
    "sick": (figures(OUT, {"web1": Report()}, []), "w quarantined", "web1 is in quarantine: it is out of memory."),
    "snapshot": (figures({}, {"web1": OLD}, []), "w snapshot", "web1 was restored"),
    "snapshots": (figures({}, {"web1": OLD, "web2": OLD}, []), "c snapshots", "web1 and web2 were restored"),
    "unheard": (figures({}, {}, ["web1"]), "w quarantine_unheard", "web1 sends no heartbeats"),
}


def changes(name):
    return nodes(lvs1=seen(MASTER.text() + FOUND[name][0]), lvs2=seen(BACKUP.text() + FOUND[name][0]))


@pytest.mark.parametrize("name", FOUND)
def test_findings(tmp_path, name):
    made = told(configuration(tmp_path), changes(name))
    assert codes(made) == [FOUND[name][1]]
    assert FOUND[name][2] in words(made)


def test_silence_of_the_host_is_a_consequence(tmp_path):
    [cause] = told(configuration(tmp_path), {**changes("sick"), **nodes(web1=NOTHING)})["causes"]
    assert (cause["code"], len(cause["consequences"])) == ("quarantined", 1)
