#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the folders of PHP's sessions."""

from __future__ import annotations

DOCUMENTATION = r"""
module: php_sessions_info
short_description: Check that PHP's pools can use their session folders safely
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role C(php); it may change in any release.
  - Fails where a folder holds the sessions of another user, or PHP could replace a folder above it by a link.
options:
  pools:
    description: Of each pool C(user), C(uid), C(group), C(gid) and C(session_path).
    type: list
    elements: dict
    required: true
  store:
    description: Whether the folders are on the local disk or on shared storage.
    type: str
    choices: [files, shared]
    required: true
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Check the session folders
  lvs.ha_web.php_sessions_info:
    pools: "{{ lookup('lvs.ha_web.role', 'php').identities }}"
    store: files
"""

RETURN = r"""
# Nothing of its own.
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._php_sessions import of_other_users, replaceable
from ansible_collections.lvs.ha_web.plugins.module_utils._users import WEB_USER


def main() -> None:
    module = AnsibleModule(
        {
            "pools": {"type": "list", "elements": "dict", "required": True},
            "store": {"type": "str", "choices": ["files", "shared"], "required": True},
        },
        supports_check_mode=True,
    )
    pools, local = module.params["pools"], module.params["store"] == "files"
    if local and (paths := replaceable(pools)):
        module.fail_json(
            msg=f"php_sessions: PHP can change {', '.join(paths)}, and root creates the session folders below. "
            "Nothing was changed. Choose a path below folders that only root can write to, or remove path."
        )
    if paths := of_other_users(pools, "" if local else WEB_USER):
        module.fail_json(
            msg=f"php_pools: the sessions in {', '.join(paths)} belong to the pool's former user, and the new one "
            "could not read them. Nothing was changed. Rename the pool too, or set another path in php_sessions. "
            "Its visitors must then log in again."
        )
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
