#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files of a director that keepalived watches for what operators order."""

from __future__ import annotations

DOCUMENTATION = r"""
module: track_files
short_description: Create the files that hold drains, live weights and the standby of a director
version_added: 0.4.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Creates the track files that the role P(lvs.ha_web.keepalived#role) has keepalived watch, readable by all. Their
    directories must be there. Files that exist keep their numbers.
  - A real server that was renamed keeps its drain or its live weight. It is known by its address in C(keepalived.conf),
    so run this before that file is written.
options:
  virtual_services:
    description: Those of the topology.
    type: list
    elements: dict
    default: []
  orders:
    description: RV(orders) of other directors, for files that are missing here.
    type: dict
    default: {}
  standby:
    description: Whether this director gives its VIPs to others. By default that stays as it is.
    type: bool
attributes:
  check_mode:
    description: Says what would change.
    support: full
  diff_mode:
    description: Shows the numbers that are written.
    support: full
seealso:
  - module: lvs.ha_web.real_server
"""

EXAMPLES = r"""
- name: Create the track files
  lvs.ha_web.track_files:
    virtual_services: "{{ ha_web_topology.virtual_services }}"

- name: Give up the VIPs
  lvs.ha_web.track_files:
    standby: true
"""

RETURN = r"""
orders:
  description: By track file, what this director added to the declared weights before the call, where that is not 0.
  returned: success
  type: dict
  sample: {/var/lib/ha-web/track/servers/web/web2: -100000}
updating:
  description: The real servers that an update has taken out of the pool.
  returned: success
  type: list
  elements: str
  version_added: 0.5.0
"""

import stat
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._track_files import (
    TrackFileError,
    orders,
    read,
    refuse_read_only,
    state_of,
    write,
)
from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import CONFIGURATION, STANDBY


def run(wanted: Mapping[str, Any], check_mode: bool) -> dict[str, Any]:
    """Do what the module's parameters say; return its result."""
    services = wanted["virtual_services"]
    configuration = Path(CONFIGURATION)
    own = orders(services, configuration.read_text("utf-8", "replace") if configuration.exists() else "")
    paths = [STANDBY, *(server["track_file"] for service in services for server in service["real_servers"])]
    before = {path: read(path) for path in paths if Path(path).exists()}
    after = {**dict.fromkeys(paths, 0), **wanted["orders"], **own, **before}
    if wanted["standby"] is not None:
        after[STANDBY] = int(wanted["standby"])
    changed = [
        path
        for path in dict.fromkeys(paths)
        if after[path] != before.get(path) or stat.S_IMODE(Path(path).stat().st_mode) != 0o644
    ]
    for path in changed:
        refuse_read_only(path)
        if not check_mode:
            write(path, after[path])
    diff = {
        when: "".join(f"{path} {numbers[path]}\n" for path in changed if path in numbers)
        for when, numbers in (("before", before), ("after", after))
    }
    servers = (server for service in services for server in service["real_servers"])
    updating = {server["name"] for server in servers if state_of(after[server["track_file"]]) == "updating"}
    return {"changed": bool(changed), "orders": own, "updating": sorted(updating), "diff": diff}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "virtual_services": {"type": "list", "elements": "dict", "default": []},
            "orders": {"type": "dict", "default": {}},
            "standby": {"type": "bool"},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(**run(module.params, module.check_mode))
    except TrackFileError as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
