# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Programs whose output matters."""

from __future__ import annotations

import os
import signal

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._command import output_of, run


def test_all_that_it_writes_arrives() -> None:
    code, output, errors = run(["sh", "-c", 'seq 100000; echo "$LC_ALL $WORD" >&2; exit 3'], WORD="given")
    assert (code, len(output.split()), errors) == (3, 100000, "C given\n")


def test_daemon_that_keeps_the_output_open_is_not_waited_for() -> None:
    daemon = int(output_of("sh", "-c", "sleep 600 & echo $!"))
    os.kill(daemon, signal.SIGKILL)


def test_failure_names_the_program_and_its_words() -> None:
    with pytest.raises(OSError, match=r"ls /absent says: .*No such file"):
        output_of("ls", "/absent")
