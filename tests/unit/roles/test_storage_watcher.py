# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""How the storage watcher reads the answers of a replicated share."""

from __future__ import annotations

import os
import re
import signal
import subprocess
from contextlib import suppress

import pytest
from lab.settings import REPO

WATCHER = (REPO / "roles/nfs/templates/watch-storage.j2").read_text(encoding="utf-8")
# What happens before the first answer. The time-out is 0.3 s.
DELAYS = {
    "at once": ":",
    "after the time-out": "sleep 0.6",
    "as the time runs out": "sleep 0.1; kill -STOP $$; { sleep 0.5; kill -CONT $$; } &",
}


def answers(path, delay):
    """Return the first three answers, without the rounds that got none."""
    script = f"""
        declare -A pipes waiting answered
        {re.search(r"(?ms)^asks_quorum.*?^}$", WATCHER)[0]}
        cd() {{
            if ((!asked++)); then
                {delay}
            fi
            builtin cd "$@"
        }}
        check_timeout=0.3
        while ((SECONDS < 30)); do asks_quorum "$0"; [[ $answer ]] && echo "$answer"; done
    """
    command = ["env", "LC_ALL=C", "bash", "-c", script, path]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, start_new_session=True) as shell:
        try:
            return [shell.stdout.readline().strip() for _answer in range(3)]
        finally:
            with suppress(ProcessLookupError):
                os.killpg(shell.pid, signal.SIGKILL)


@pytest.mark.parametrize("when", DELAYS)
def test_slow_share_is_not_taken_for_a_missing_one(tmp_path, when):
    assert answers(tmp_path, DELAYS[when]) == ["there"] * 3


@pytest.mark.parametrize("when", DELAYS)
def test_error_is_passed_on(tmp_path, when):
    errors = [one.rpartition(": ")[2] for one in answers(tmp_path / "gone", DELAYS[when])]
    assert errors == ["No such file or directory"] * 3
