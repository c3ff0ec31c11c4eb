# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Long runs by their names."""

from __future__ import annotations

import re
import subprocess

import pytest
from lab.commands import lanes, release_check, soak
from lab.report import LabError
from lab.settings import REPO


def test_every_scenario_and_every_long_test_is_a_part() -> None:
    assert {*lanes.scenarios(), "controllers"} <= set(soak.parts())


@pytest.mark.parametrize("part", ["", "nothing"])
def test_an_unknown_part_is_told_which_there_are(part: str) -> None:
    with pytest.raises(LabError, match=r"make soak PART=NAME, where NAME is .*faults.*controllers"):
        soak.run(part)


def test_chosen_test_brings_the_steps_of_its_own_site_along() -> None:
    command = [*soak.parts()["stored"], "--collect-only", "-k", "test_its_records_lead_back_to_what_it_found[0.4.0]"]
    listed = subprocess.check_output(command, cwd=REPO, text=True)
    assert re.findall(r"::test_([a-z]+)\w+\[(.*)\]", listed) == [("users", "0.4.0"), ("its", "0.4.0")]


def test_release_check_has_all_scenarios() -> None:
    assert {*lanes.scenarios(), "stored", "database-test", "sanity"} <= release_check.parts().keys()


def test_release_check_records_only_what_has_passed_on_a_commit(tmp_path, monkeypatch, capsys) -> None:
    git = "git init -q tree; cd tree; git -c user.name=a -c user.email=a@example.org commit -qm a --allow-empty"
    commit = subprocess.check_output(f"{git}; git rev-parse HEAD", shell=True, cwd=tmp_path, text=True)[:12]
    monkeypatch.setattr(release_check, "REPO", tmp_path / "tree")
    monkeypatch.setattr(release_check, "RECORD", tmp_path / "record")
    monkeypatch.setattr(release_check, "parts", lambda: {"good": ["true"], "bad": ["false"], "edit": ["touch", "a"]})
    assert [release_check.run(name) for name in ("good", "bad")] == [0, 1]
    with pytest.raises(LabError, match="this tree has changes"):
        release_check.run("edit")
    release_check.run("list")
    assert [line.split()[1] for line in capsys.readouterr().out.splitlines()[1:]] == [commit, "-", "-"]
