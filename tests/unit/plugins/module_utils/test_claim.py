# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""One run at a time changes a cluster, and a dead one keeps nobody out for long."""

from __future__ import annotations

import json
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._claim import give_up, take
from ansible_collections.lvs.ha_web.plugins.plugin_utils import _run

A, B = {"id": "a"}, {"id": "b"}


@pytest.fixture
def file(tmp_path):
    return str(tmp_path / "claim")


def test_second_run_is_kept_out_until_the_first_gives_up(file):
    assert not take(file, A, 600)
    assert take(file, B, 600)["id"] == "a"
    give_up(file, B)
    assert not take(file, A, 600)
    assert 0 < take(file, B, 600)["left"] <= 600
    give_up(file, A)
    assert not take(file, B, 600)


def test_run_that_was_taken_for_dead_is_stopped_when_it_renews(file):
    take(file, A, 0)
    assert not take(file, B, 600)
    assert take(file, A, 600)["id"] == "b"


def test_only_the_run_that_has_ended_is_replaced(file):
    take(file, A, 600)
    assert take(file, B, 600, ended="c")
    assert not take(file, B, 600, ended="a")


def test_of_many_at_once_one_wins(file):
    with ThreadPoolExecutor(8) as pool:
        assert list(pool.map(lambda name: take(file, {"id": name}, 600), "abcdefgh")).count({}) == 1


def test_end_of_a_run_is_seen_on_its_own_machine_alone():
    program = "import json, runpy, sys; print(json.dumps(runpy.run_path(sys.argv[1])['this_run']('x'))); input()"
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen([sys.executable, "-u", "-c", program, _run.__file__], **pipes) as other:
        run = json.loads(other.stdout.readline())
        assert not _run.has_ended(run)
        assert _run.has_ended({**run, "born": "1"}), "another process has got its number"
        other.kill()
    assert _run.has_ended(run)
    assert not _run.has_ended({**run, "machine": "another"})
