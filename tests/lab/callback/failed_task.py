# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Keeps the task that has ended a scenario for the end of its output, unless a test has left its failure there."""

from __future__ import annotations

from typing import Any

from ansible.plugins.callback import CallbackBase
from lab import failures


class CallbackModule(CallbackBase):  # type: ignore[misc]
    """What the module says."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "failed_task"

    def __init__(self) -> None:
        super().__init__()
        self._last: dict[str, tuple[str, str]] = {}

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        """Remember it: a block may still rescue it."""
        if not ignore_errors:
            failed = next((one for one in result.result.get("results", ()) if one.get("failed")), result.result)
            failed = {**failed, "msg": failed.get("invocation", {}).get("reason") or failed.get("msg")}
            said = "\n".join(str(failed[key])[-500:] for key in ("msg", "stdout", "stderr") if failed.get(key))
            self._last[str(result.host)] = (f"task '{result.task.get_name()}' on {result.host}: {said}", said)

    v2_runner_on_unreachable = v2_runner_on_failed

    def v2_playbook_on_stats(self, stats: Any) -> None:
        """Write it down where the playbook has failed."""
        if not failures.path().exists():
            for host, failure in self._last.items():
                if stats.failures.get(host) or stats.dark.get(host):
                    failures.record(*failure)
