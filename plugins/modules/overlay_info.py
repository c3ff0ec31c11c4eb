#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads a host's part in the overlay, and probes its links."""

from __future__ import annotations

DOCUMENTATION = r"""
module: overlay_info
short_description: Read a host's part in the overlay network, and probe its links
version_added: 0.6.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal. The role C(overlay) calls it, and its results may change with any release.
options:
  peers:
    description: The peers to probe, each with C(name), C(tunnel_address) and C(endpoint).
    type: list
    elements: dict
    default: []
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Read the host's public key
  lvs.ha_web.overlay_info:
"""

RETURN = r"""
key:
  description: The host's public key, or an empty string.
  returned: success
  type: str
links:
  description: By peer, the shortest round trip and the largest packet within WireGuard.
  returned: success
  type: dict
  sample: {host2: {round_trip_ms: 0.6, size: 1376}}
"""

from concurrent.futures import ThreadPoolExecutor

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._overlay import probe, state


def main() -> None:
    """Run the module."""
    module = AnsibleModule({"peers": {"type": "list", "elements": "dict", "default": []}}, supports_check_mode=True)
    try:
        found = state.read()
    except OSError as error:
        module.fail_json(msg=f"Cannot read the host's network: {error}")
    port = int(found["settings"].get("port", 0))
    with ThreadPoolExecutor(16) as pool:
        probes = {
            one["name"]: pool.submit(probe.link, one["tunnel_address"], one["endpoint"], port)
            for one in module.params["peers"]
        }
    module.exit_json(**found, links={name: one.result() for name, one in probes.items()})


if __name__ == "__main__":
    main()
