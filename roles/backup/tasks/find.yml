# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# All get the same secrets, and take the release from the backup.
- name: Check that all web servers are there
  lvs.ha_web.assert:
    that: not missing
    fail_msg: "{{ missing }} cannot be reached. Nothing was restored. Start it, or take it out of the inventory."
  run_once: true
  vars:
    missing: "{{ ha_web_topology.groups.web | difference(__backup_hosts) | join(', ') }}"

# A repository on a share is read when that is mounted.
- name: Find the backup before anything is deployed
  when: __backup_leads and not ha_web_topology.backup.on_share
  block:
    - name: Find the backup
      lvs.ha_web.backup:
        operation: find
        settings: "{{ __backup_config.settings }}"
        request: "{{ __backup_request }}"
      register: __backup_found

    - name: Show the backup
      ansible.builtin.debug:
        msg: "{{ __backup_found.report | lvs.ha_web.readable }}"
