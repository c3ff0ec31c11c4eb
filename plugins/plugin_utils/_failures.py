# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Failures that Ansible prints once. It would print each as an error, and again in the result of every host."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure


class RefusalError(AnsibleActionFail):  # type: ignore[misc]
    """A rescue finds the message in ``ansible_failed_result.invocation.reason``, which Ansible does not print."""

    def __init__(self, message: object) -> None:
        text = "\n".join(map(str, message)) if isinstance(message, list) else str(message)
        super().__init__(text, result={"invocation": {"reason": text}})

    @property
    def result_contribution(self) -> Mapping[str, Any]:
        return {**super().result_contribution, "msg": "See the error above."}


def unreachable(error: AnsibleConnectionFailure) -> Mapping[str, Any]:
    """Return the result for a host that does not answer, which takes one line."""
    return {"changed": False, "unreachable": True, "msg": " ".join(str(error).split())}
