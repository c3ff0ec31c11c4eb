#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Makes a host a peer of the pool of replicated storage."""

from __future__ import annotations

DOCUMENTATION = r"""
module: glusterfs_peer
short_description: Make a host a peer of the pool of replicated storage
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role P(lvs.ha_web.glusterfs#role).
  - Stops glusterd, and replaces its identity, its peers and the definitions of the role's volumes. Touches no brick.
options:
  address:
    description: The host's own address.
    type: str
    required: true
  peers:
    description: The addresses of the other hosts.
    type: list
    elements: str
    required: true
  definitions:
    description: What M(lvs.ha_web.glusterfs_info) has returned on a host of the pool, as JSON.
    type: str
    default: ""
attributes:
  check_mode:
    description: Reports a change, and makes none.
    support: full
  diff_mode:
    description: Shows no differences.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Join a pool that has no volume yet
  lvs.ha_web.glusterfs_peer:
    address: 192.0.2.11
    peers: [192.0.2.12, 192.0.2.13]
"""

import json
import os
import shutil
import signal
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs import layout, membership


def _write_volume_files(module: AnsibleModule) -> None:
    """glusterd ends itself by SIGTERM when it has written them."""
    code, _output, errors = module.run_command(["glusterd", "--xlator-option=*.upgrade=on", "--no-daemon"])
    if abs(code) not in (0, signal.SIGTERM):
        # So the next run begins anew.
        Path(layout.WORKING_DIRECTORY, "glusterd.info").unlink()
        module.fail_json(msg=f"glusterd cannot write the volume files. See /var/log/glusterfs/glusterd.log. {errors}")


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "address": {"type": "str", "required": True},
            "peers": {"type": "list", "elements": "str", "required": True},
            "definitions": {"type": "str", "default": "", "no_log": True},
        },
        supports_check_mode=True,
    )
    if not module.check_mode:
        address, peers = module.params["address"], module.params["peers"]
        definitions = json.loads(module.params["definitions"] or "{}")
        module.run_command(["systemctl", "stop", "glusterd"], check_rc=True)
        membership.write(Path(layout.WORKING_DIRECTORY), address, peers, definitions)
        if definitions:
            _write_volume_files(module)
        os.sync()
        shutil.rmtree(layout.SAVED_DIRECTORY, ignore_errors=True)
    module.exit_json(changed=True)


if __name__ == "__main__":
    main()
