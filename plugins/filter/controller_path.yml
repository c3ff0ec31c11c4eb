# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: controller_path
  short_description: The absolute form of a path that a user gives on the controller
  version_added: 0.5.0
  author: The lvs.ha_web authors (@lvs)
  description:
    - This filter is internal to the playbooks; it may change in any release.
    - A relative path starts where Ansible was run. Modules would start it at the playbook, inside the collection.
    - C(~) and environment variables are expanded, as modules do.
  options:
    _input:
      description: The path.
      type: str
      required: true
EXAMPLES: |
  - name: Show where a report goes
    ansible.builtin.debug:
      msg: "{{ 'audit.json' | lvs.ha_web.controller_path }}"
RETURN:
  _value:
    description: The absolute path. Links in it are not followed.
    type: str
