#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Loads a dump into a database."""

from __future__ import annotations

DOCUMENTATION = r"""
module: galera_import
short_description: Load a dump into a database of a Galera cluster
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role P(lvs.ha_web.mariadb#role). It runs on the writer.
  - Tables of MyISAM and Aria become InnoDB before they get their rows, which otherwise would not replicate.
options:
  path:
    description: The dump on the host, plain or compressed.
    type: path
    required: true
  database:
    description: The database. It must have no table, unless O(first) is V(drop) or V(save).
    type: str
    required: true
  first:
    description:
      - V(create) creates a database that is missing; V(drop) also drops all that is in it.
      - V(save) dumps it to a file before it is dropped, and loads that again if MariaDB refuses the dump.
    type: str
    choices: [create, drop, save]
attributes:
  check_mode:
    description: Reads the dump, and loads nothing.
    support: full
  diff_mode:
    description: Shows nothing.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Import the blog
  lvs.ha_web.galera_import:
    path: /var/tmp/blog.sql.gz
    database: blog
"""

RETURN = r"""
report:
  description: What was imported and converted, in lines.
  returned: success
  type: list
  elements: str
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import importer, state
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "path": {"type": "path", "required": True},
            "database": {"type": "str", "required": True},
            "first": {"type": "str", "choices": ["create", "drop", "save"]},
        },
        supports_check_mode=True,
    )
    path, database, first = (module.params[key] for key in ("path", "database", "first"))
    try:
        summary = importer.check(path, database, first)
        saved = [] if module.check_mode else importer.run(path, database, first, summary)
        keyless = [one for one in state.tables()["keyless"] if one.startswith(f"{database}.")]
    except GaleraError as error:
        module.fail_json(msg=str(error))
    lists = {
        "converted to InnoDB": summary.converted,
        "without a primary key, so slow to replicate": keyless,
        "what it had before is on this host in": saved,
    }
    lines = [f"{words}: {', '.join(names)}" for words, names in lists.items() if names]
    module.exit_json(changed=True, report=[f"{database}: {len(summary.tables)} tables", *lines])


if __name__ == "__main__":
    main()
