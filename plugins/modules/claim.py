#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps two runs from changing a cluster at once."""

from __future__ import annotations

DOCUMENTATION = r"""
module: claim
short_description: Claim a cluster for this run, on one of its directors
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the playbooks; it may change in any release.
  - A claim ends when it is released or not renewed for ten minutes. A delegated task renews none that is younger
    than two.
  - Where the director cannot record it, the task warns, and returns no RV(holder).
  - For runs of the same controller it also ends with its process.
options:
  state:
    description: Whether to take or renew the claim, or to release it.
    type: str
    choices: [present, absent]
    default: present
  seconds:
    description: How long the claim lasts, where the next step may take more than ten minutes.
    type: int
    default: 600
    version_added: 0.6.0
  run:
    description: This run. The action plugin sets it.
    type: dict
  ended:
    description: The id of a run that is known to have ended. The action plugin sets it.
    type: str
attributes:
  action:
    description: Identifies this run, and detects runs that have ended.
    support: full
  check_mode:
    description: Takes no claim, and ignores that of another run.
    support: full
  diff_mode:
    description: Shows no diff.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Claim the cluster
  lvs.ha_web.claim:
  register: claimed
  failed_when: claimed.holder | default({}) | length > 0
"""

RETURN = r"""
holder:
  description: The other run that holds the claim; empty where there is none.
  returned: success
  type: dict
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._claim import FILE, LEASE_S, give_up, take


def main() -> None:
    module = AnsibleModule(
        {
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            "seconds": {"type": "int", "default": LEASE_S},
            "run": {"type": "dict"},
            "ended": {"type": "str"},
        },
        supports_check_mode=True,
    )
    given, holder = module.params, {}
    try:
        if given["state"] == "absent" and not module.check_mode:
            give_up(FILE, given["run"])
        elif not module.check_mode:
            holder = take(FILE, given["run"], given["seconds"], given["ended"] or "")
    except OSError as error:
        module.fail_json(msg=f"{FILE} cannot be written: {error.strerror}.")
    module.exit_json(changed=False, holder=holder)


if __name__ == "__main__":
    main()
