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
  - The dump is loaded into a staging database. Nothing is replaced unless all of it loads.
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
      - V(create) and V(drop) restore a backup, with its definers, and create a database that is missing.
      - V(drop) replaces all that the database has. V(save) dumps that to a file first.
      - V(views) only adds the views of a backup that were RV(waiting).
    type: str
    choices: [create, drop, save, views]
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
waiting:
  description: Views of a backup that select from a database that lacks their tables.
  returned: success
  type: list
  elements: str
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import state
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.importer import Import
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.schema import Schema
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError, Server


def report(done: Import) -> list[str]:
    """Say what was imported, and what is not as in the dump."""
    database, summary = done.target.name, done.summary
    lists = {
        "converted to InnoDB": summary.converted,
        "without a primary key, so slow to replicate": [
            one for one in state.tables()["keyless"] if one.startswith(f"{database}.")
        ],
        "events that do not run here; declare a scheduled task for each": [
            one.name for one in summary.definitions if one.kind == "EVENT"
        ],
        "WARNING, rows were altered": done.altered,
        "views that wait for another database": list(done.waiting),
        "what it had before is on this host in": [done.saved] if done.saved else [],
    }
    lines = [f"{words}: {', '.join(names)}" for words, names in lists.items() if names]
    return [f"{database}: {len(summary.tables)} tables", *lines, *summary.notes]


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "path": {"type": "path", "required": True},
            "database": {"type": "str", "required": True},
            "first": {"type": "str", "choices": ["create", "drop", "save", "views"]},
        },
        supports_check_mode=True,
    )
    path, database, first = (module.params[key] for key in ("path", "database", "first"))
    existing = "refuse" if first in (None, "create") else first
    work = Import(path, Schema(Server.local(), database), existing, backup=first not in (None, "save"))
    try:
        work.check()
        if not module.check_mode:
            (work.create_views if first == "views" else work.run)()
        lacking = [f"NOT RESTORED: the view {database}.{name}: {why}" for name, why in work.waiting.items()]
        lines = lacking or [f"{database}: all views are back"] if first == "views" else report(work)
    except (GaleraError, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=True, report=lines, waiting=list(work.waiting))


if __name__ == "__main__":
    main()
