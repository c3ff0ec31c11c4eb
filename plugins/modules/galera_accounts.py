#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Creates databases, and converges users."""

from __future__ import annotations

DOCUMENTATION = r"""
module: galera_accounts
short_description: Create databases, and converge the users of the database
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role P(lvs.ha_web.mariadb#role). It runs on one member that serves.
  - It never drops a database, and changes only users that it has created.
options:
  databases:
    description: The databases, as the role describes them.
    type: list
    elements: dict
    required: true
  users:
    description: The users, as the role describes them in JSON.
    type: str
    required: true
  revoke:
    description: Whether users and privileges that are no longer declared are taken away.
    type: bool
    default: true
attributes:
  check_mode:
    description: Says what would change.
    support: full
  diff_mode:
    description: Lists the changes.
    support: full
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Create databases and users
  lvs.ha_web.galera_accounts:
    databases: "{{ __mariadb_config.databases }}"
    users: "{{ __mariadb_config.users }}"
"""

RETURN = r"""
changes:
  description: The changes in words.
  returned: success
  type: list
  elements: str
  sample: [create the database shop]
"""

import json

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import accounts
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError, query


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "databases": {"type": "list", "elements": "dict", "required": True},
            "users": {"type": "str", "required": True, "no_log": True},
            "revoke": {"type": "bool", "default": True},
        },
        supports_check_mode=True,
    )
    given = module.params
    try:
        changes = accounts.changes(accounts.read(), given["databases"], json.loads(given["users"]), given["revoke"])
        if changes and not module.check_mode:
            query(";\n".join(change.statements for change in changes))
    except GaleraError as error:
        module.fail_json(msg=str(error))
    words = [change.words for change in changes]
    module.exit_json(changed=bool(words), changes=words, diff={"prepared": "\n".join(words)} if words else {})


if __name__ == "__main__":
    main()
