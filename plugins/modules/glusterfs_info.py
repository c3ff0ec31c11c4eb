#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the state of a host of replicated storage."""

from __future__ import annotations

DOCUMENTATION = r"""
module: glusterfs_info
short_description: Read the state of a host of replicated storage
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role P(lvs.ha_web.glusterfs#role). It also works on a host without GlusterFS.
options:
  root:
    description: The folder that has the bricks.
    type: path
    default: /srv/ha-web/bricks
  also:
    description:
      - V(health) asks GlusterFS whether all copies are equal.
      - V(definitions) returns the volumes' files, which hold passwords, so the task needs C(no_log).
      - V(traces) looks for what tells of earlier shares, on any host of the cluster.
    type: list
    elements: str
    choices: [health, definitions, traces]
    default: []
  without:
    description: Bricks, or their addresses, that may be offline.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
  - lvs.ha_web.read_only
"""

EXAMPLES = r"""
- name: Ask whether all files are healed
  lvs.ha_web.glusterfs_info:
    also: [health]
"""

RETURN = r"""
volumes:
  description: The volumes by their names, each with C(id), C(version), C(started), C(bricks) and C(options).
  returned: success
  type: dict
problems:
  description: With V(health), why no host may be stopped now.
  returned: success
  type: list
  elements: str
"""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._command import run
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs import health, layout, membership, state, traces


def _problems(module: AnsibleModule, volumes: dict[str, Any], watched: dict[str, Any]) -> Iterator[str]:
    for name, volume in volumes.items():
        pending = watched.get(name, {}).get("pending_files", 0)
        if volume["started"]:
            yield from health.problems(run, name, volume["bricks"], pending, module.params["without"])


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "root": {"type": "path", "default": "/srv/ha-web/bricks"},
            "also": {"type": "list", "elements": "str", "choices": ["health", "definitions", "traces"], "default": []},
            "without": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    folder, root, also = state.directory(), Path(module.params["root"]), module.params["also"]
    pool, programs = state.pool(folder), dict(state.brick_programs())
    watched = state.watched()
    module.exit_json(
        changed=False,
        **pool,
        root=str(root),
        uninstalled=str(folder) == layout.SAVED_DIRECTORY,
        bricks=state.bricks(root),
        synchronous=state.is_synchronous(root),
        running=list(programs),
        outdated=any(program.endswith(" (deleted)") for program in programs.values()),
        watched=watched,
        problems=list(_problems(module, pool["volumes"], watched)) if "health" in also else [],
        definitions=membership.definitions(folder) if "definitions" in also else {},
        traces=traces.traces() if "traces" in also else {},
    )


if __name__ == "__main__":
    main()
