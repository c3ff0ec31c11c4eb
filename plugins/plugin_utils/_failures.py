# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Failures that Ansible prints once. It would print each as an error, and again in the result of every host."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure


def refusal(message: object) -> AnsibleActionFail:
    """Return the error to raise. A rescue finds the message in ``ansible_failed_result.invocation.reason``."""
    text = "\n".join(map(str, message)) if isinstance(message, list) else str(message)
    # Ansible leaves invocation out of what it prints.
    result = {"changed": False, "msg": "See the error above.", "invocation": {"reason": text}}
    return AnsibleActionFail(text, result=result)


def unreachable(error: AnsibleConnectionFailure) -> Mapping[str, Any]:
    """Return the result for a host that does not answer, which takes one line."""
    return {"changed": False, "unreachable": True, "msg": " ".join(str(error).split())}
