#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the state of a member of the database."""

from __future__ import annotations

DOCUMENTATION = r"""
module: galera_info
short_description: Read the state of a member of the database
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role P(lvs.ha_web.mariadb#role). It also works on a host without MariaDB.
options:
  host:
    description: The host's name in the inventory, which is returned.
    type: str
    required: true
  vip:
    description: The database's VIP.
    type: str
    default: ""
  wait:
    description: Seconds to wait until the member is synced.
    type: int
    default: 0
  also:
    description:
      - V(secrets) returns the key and the secret of the cluster, so the task needs C(no_log).
      - V(position) has MariaDB, which must be stopped, recover its last transaction after a crash.
      - V(tables) returns the tables that do not replicate, and those without a primary key.
      - V(engines) returns what the member has of each table that does not replicate.
    type: list
    elements: str
    choices: [secrets, position, tables, engines]
    default: []
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
  - lvs.ha_web.read_only
"""

EXAMPLES = r"""
- name: Read the member's state
  lvs.ha_web.galera_info:
    host: "{{ inventory_hostname }}"
"""

RETURN = r"""
serving:
  description: Whether the member is in the primary component, and has all data.
  returned: success
  type: bool
cluster:
  description: The UUID of the cluster whose data the host has; empty without any.
  returned: success
  type: str
position:
  description: The number of its last transaction; -1 if that is unknown.
  returned: success
  type: int
stuck:
  description: With O(wait), why the member will not join the cluster without help.
  returned: success
  type: str
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import state
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.engines import unreplicated
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError, Server


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "host": {"type": "str", "required": True},
            "vip": {"type": "str", "default": ""},
            "wait": {"type": "int", "default": 0},
            "also": {
                "type": "list",
                "elements": "str",
                "choices": ["secrets", "position", "tables", "engines"],
                "default": [],
            },
        },
        supports_check_mode=True,
    )
    vip, also = module.params["vip"], module.params["also"]
    try:
        stuck = state.wait(module.params["wait"]) if module.params["wait"] else ""
        found = {"host": module.params["host"], "stuck": stuck, **state.disk(), **state.unit(), **state.server()}
        found |= state.vip(vip, found["vip"]) if vip else {}
        found["vip_taken"] = bool(vip) and vip != found["vip"] and state.answers(vip)
        if "secrets" in also:
            found["secrets"] = state.secrets()
        if "position" in also and found["databases"] and found["position"] < 0:
            found |= state.recovered_position()
        found["recovered"] = "position" in also
        if "tables" in also and found["serving"]:
            found |= state.tables()
        if "engines" in also and found["serving"]:
            found["engines"] = [one.describe() for one in unreplicated(Server.local())]
    except (GaleraError, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, **found)


if __name__ == "__main__":
    main()
