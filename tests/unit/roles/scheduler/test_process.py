# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A real command that is told to stop."""

import os
import pwd
from contextlib import redirect_stdout
from subprocess import PIPE, Popen

from ha_web.scheduler.process import Process
from lab.report import wait_for


def test_last_lines_reach_a_slow_journal(tmp_path):
    """They are more than one pipe holds."""
    ready = tmp_path / "ready"
    command = f"trap 'printf %80000s; echo; echo last; exit' TERM; touch {ready}; while :; do :; done"
    with Popen(["sh", "-c", "sleep 0.5; tail -n 1"], stdin=PIPE, stdout=PIPE) as journal:
        with redirect_stdout(journal.stdin):
            process = Process(command, pwd.getpwuid(os.getuid()).pw_name, {})
            wait_for("its start", ready.exists, 30)
            process.stop(30)
        assert journal.communicate()[0] == b"last\n"


def test_line_cannot_choose_its_level_in_the_journal(capfd):
    process = Process(r"printf '<0>one\n <1><0>two\n\0<0>three <0>\n'", pwd.getpwuid(os.getuid()).pw_name, {})
    assert process.has_ended(30) and process.output().startswith("<0>one")
    assert capfd.readouterr().out == "one\ntwo\nthree <0>\n"
