#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One step of a renewal of passwords, on one member of the database."""

from __future__ import annotations

DOCUMENTATION = r"""
module: galera_renewal
short_description: One step of a renewal of the database's passwords
version_added: 0.6.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the playbook C(renew_secrets); it may change in any release.
  - Each step runs on all members, one after the other.
options:
  step:
    description:
      - V(begin) accepts the new passwords beside the former ones, and records them.
      - V(shut_out) refuses the former ones, and ends the connections that were open until then.
      - V(end) records that the renewal is finished.
    type: str
    choices: [begin, shut_out, end]
    required: true
  passwords:
    description: As JSON, C(hashes) by user, and C(salts) by what is derived with them.
    type: str
    required: true
  grace:
    description: Seconds for connections to end by themselves.
    type: int
    default: 0
attributes:
  check_mode:
    description: Changes nothing.
    support: full
  diff_mode:
    description: Shows none.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Accept the new passwords
  lvs.ha_web.galera_renewal:
    step: begin
    passwords: "{{ renewal.passwords }}"
"""

import json

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import renewals
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "step": {"type": "str", "choices": ["begin", "shut_out", "end"], "required": True},
            "passwords": {"type": "str", "required": True, "no_log": True},
            "grace": {"type": "int", "default": 0},
        },
        supports_check_mode=True,
    )
    step, given = "" if module.check_mode else module.params["step"], json.loads(module.params["passwords"])
    try:
        if step == "begin":
            renewals.begin(given["hashes"], given["salts"])
        elif step == "shut_out":
            renewals.shut_out(given["hashes"], module.params["grace"])
        elif step == "end":
            renewals.end(given["hashes"])
    except (GaleraError, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=True)


if __name__ == "__main__":
    main()
