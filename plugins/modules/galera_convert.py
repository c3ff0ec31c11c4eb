#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One step in the conversion of tables to InnoDB, on one member of the database."""

from __future__ import annotations

DOCUMENTATION = r"""
module: galera_convert
short_description: Convert tables to InnoDB, with their rows on all members
version_added: 0.7.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role P(lvs.ha_web.mariadb#role); it may change in any release.
  - Clients wait for a table while its rows are copied.
options:
  step:
    description:
      - V(convert) runs on the writer, and gives its rows to all members.
      - V(copy) sends the rows of another member, and V(adopt) on the writer then puts them in place.
    type: str
    choices: [convert, copy, adopt]
    required: true
  tables:
    description: Each has the keys C(database) and C(table).
    type: list
    elements: dict
    required: true
attributes:
  check_mode:
    description: Changes nothing.
    support: full
  diff_mode:
    description: Shows the tables.
    support: full
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Convert a table whose rows the writer has
  lvs.ha_web.galera_convert:
    step: convert
    tables: [{database: blog, table: wp_subscribers}]
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.engines import Unreplicated
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.schema import Schema
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError, Server


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "step": {"type": "str", "choices": ["convert", "copy", "adopt"], "required": True},
            "tables": {"type": "list", "elements": "dict", "required": True},
        },
        supports_check_mode=True,
    )
    tables = [Unreplicated(Schema(Server.local(), one["database"]), one["table"]) for one in module.params["tables"]]
    for table in () if module.check_mode else tables:
        try:
            getattr(table, module.params["step"])()
        except (GaleraError, OSError) as error:
            module.fail_json(msg=f"{table} was not converted to InnoDB: {error}. Mend that, and run this again.")
    module.exit_json(changed=bool(tables), diff={"prepared": "".join(f"{one} becomes InnoDB\n" for one in tables)})


if __name__ == "__main__":
    main()
