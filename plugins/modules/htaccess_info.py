#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The .htaccess files that deny access and have no effect."""

from __future__ import annotations

DOCUMENTATION = r"""
module: htaccess_info
short_description: Warn of .htaccess files that deny access and have no effect
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role C(apache); it may change in any release.
  - Searches the document roots and aliases as Apache's user, and warns of each path that is open, with the setting that
    closes it.
options:
  virtual_hosts:
    description: As P(lvs.ha_web.apache_configuration#filter) returns them.
    type: list
    elements: dict
    required: true
  writable:
    description: Shares, and the other folders that applications write to.
    type: list
    elements: str
    default: []
  nginx_files:
    description: C(nginx_apache_files), where the inventory sets it.
    type: list
    elements: str
  closing:
    description: Lists what the applications still serve and Apache will refuse. Fails if that is a whole site.
    type: bool
    default: false
    version_added: 0.7.0
  seconds:
    description: Time limit of the search.
    type: float
    default: 10
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Find .htaccess files that have no effect
  lvs.ha_web.htaccess_info:
    virtual_hosts: "{{ ({'virtual_hosts': [{'name': 'site'}]} | lvs.ha_web.apache_configuration).virtual_hosts }}"
"""

RETURN = r"""
findings:
  description: The warnings.
  returned: success
  type: list
  elements: str
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._htaccess import closing
from ansible_collections.lvs.ha_web.plugins.module_utils._htaccess.advice import survey


def main() -> None:
    module = AnsibleModule(
        {
            "virtual_hosts": {"type": "list", "elements": "dict", "required": True},
            "writable": {"type": "list", "elements": "str", "default": []},
            "nginx_files": {"type": "list", "elements": "str"},
            "closing": {"type": "bool", "default": False},
            "seconds": {"type": "float", "default": 10},
        },
        supports_check_mode=True,
    )
    sites, found = survey(module.params, module.params["seconds"])
    hosts = module.params["virtual_hosts"]
    if not module.params["closing"]:
        findings = [str(advice) for site in sites for advice in site.advice(found)]
    elif obstacles := [words for host in hosts for words in closing.obstacles(host)]:
        module.fail_json(msg=" ".join(obstacles))
    else:
        findings = [words for host in hosts for words in closing.notes(host, found)]
    for words in findings:
        module.warn(words)
    module.exit_json(changed=False, findings=findings)


if __name__ == "__main__":
    main()
