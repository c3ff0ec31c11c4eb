# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Backups in the state, from what each web server has last seen."""

from __future__ import annotations

import pytest
from unit.roles.monitor.service.cluster import NOW, WEB, configuration, seen
from unit.roles.monitor.service.test_monitor_database import nodes, words
from unit.roles.monitor.service.test_monitor_state import codes, told

HOUR = 3600


def server(backup=2, proof=50, failed=(), cause="password", lacks=False):
    """Ages in hours; ``failed`` has kinds, each with its age."""
    lines = [f"ha_web_backup_kept {7 if backup else 0}"]
    for kind, age, period in (("backup", backup, 30), ("proof", proof, 174)):
        lines += [f'ha_web_backup_success_timestamp_seconds{{kind="{kind}"}} {NOW - age * HOUR}'] * bool(age)
        lines.append(f'ha_web_backup_due_timestamp_seconds{{kind="{kind}"}} {NOW + (period - age) * HOUR}')
    for kind, age in dict(failed).items():
        labels = f'kind="{kind}",cause="{cause}",text="It is <{cause}>.",remedy="Mend it."'
        lines.append(f"ha_web_backup_failure_timestamp_seconds{{{labels}}} {NOW - age * HOUR}")
    lines += ['ha_web_backup_gap{cause="engine",text="It lacks <t>.",remedy="Convert it."} 1'] * lacks
    return seen(WEB + "\n".join(lines) + "\n")


SHUT_OUT = server(40, failed={"backup": 16, "repository": 0})
FOUND = {
    "all is well": (server(), server(), [], ""),
    "none yet": (server(0, 0), server(0, 0), [], ""),
    "one has not looked since": (server(), server(40), [], ""),
    "another has made up for it": (server(), server(26, failed={"backup": 3}), [], ""),
    "full": (server(26), server(26, failed={"backup": 2}, cause="full"), ["w backup_failed"], "on web2. It is <full>."),
    "proof fails": (server(), server(failed={"proof": 1}), ["w backup_failed"], "The last proof of a restore failed"),
    "MyISAM": (server(26), server(lacks=True), ["w backup_incomplete"], "It lacks <t>."),
    "converted since": (server(), server(26, lacks=True), [], ""),
    "overdue": (server(31), server(55), ["c backup_overdue"], "There has been no backup since 2025-11-23 09:00 UTC"),
    "proof overdue": (server(2, 175), server(2, 175), ["w proof_overdue"], "prove_now=true"),
    "wrong password": (
        SHUT_OUT,
        server(40, failed={"repository": 0}),
        ["c backup_overdue", "w backup_repository", "w backup_failed"],
        "Nothing can be backed up from web1, web2. It is <password>.",
    ),
}


def of(folder, name):
    return told(configuration(folder), nodes(web1=FOUND[name][0], web2=FOUND[name][1]))


@pytest.mark.parametrize("name", FOUND)
def test_findings(tmp_path, name):
    made = of(tmp_path, name)
    assert codes(made) == FOUND[name][2]
    assert FOUND[name][3] in words(made)


def test_wrong_password_is_one_cause(tmp_path):
    [cause] = of(tmp_path, "wrong password")["causes"]
    assert (cause["code"], cause["level"], len(cause["consequences"])) == ("backup_repository", "critical", 2)


def test_what_another_server_saw_earlier_hides_no_other_cause(tmp_path):
    earlier, later = server(failed={"repository": 0.2}, cause="absent"), server(failed={"backup": 0.1}, cause="full")
    causes = told(configuration(tmp_path), nodes(web1=earlier, web2=later))["causes"]
    assert [one["code"] for one in causes] == ["backup_repository", "backup_failed"]


def test_newest_knowledge_counts(tmp_path):
    assert of(tmp_path, "one has not looked since")["backups"]["backup"]["last"] == NOW - 2 * HOUR
    assert of(tmp_path, "none yet")["backups"]["proof"]["state"] == "none"
    assert told(configuration(tmp_path), {})["backups"] is None
