#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A web server's keys and certificates by ACME."""

from __future__ import annotations

DOCUMENTATION = r"""
module: acme_info
short_description: Read a web server's keys and certificates by ACME
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role P(lvs.ha_web.acme#role). The result holds private keys, so use C(no_log).
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Read the keys and certificates
  lvs.ha_web.acme_info:
  register: stored
  no_log: true
"""

RETURN = r"""
key_file:
  description: The text of the file with the account's key and the certificates' key; empty if there is none.
  returned: success
  type: str
certificates:
  description: By the name of its file, each chain with its key.
  returned: success
  type: dict
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._acme_paths import CERTIFICATES, KEYS


def main() -> None:
    module = AnsibleModule({}, supports_check_mode=True)
    keys = Path(KEYS)
    module.exit_json(
        changed=False,
        key_file=keys.read_text("utf-8", "replace") if keys.exists() else "",
        certificates={file.name: file.read_text("utf-8", "replace") for file in Path(CERTIFICATES).glob("*.pem")},
    )


if __name__ == "__main__":
    main()
