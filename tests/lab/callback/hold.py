# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A callback that stops the controller, with all its processes, before the task that LAB_HOLD_AT names."""

from __future__ import annotations

import os
import signal
from typing import Any

from ansible.plugins.callback import CallbackBase


class CallbackModule(CallbackBase):  # type: ignore[misc]
    """Only once: SIGCONT lets the run go on to its end."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "hold"

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        """Stop at that task."""
        if task.name == os.environ.get("LAB_HOLD_AT"):
            del os.environ["LAB_HOLD_AT"]
            os.killpg(0, signal.SIGSTOP)
