# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the members' key
  ansible.builtin.import_tasks: secrets.yml

- name: Check that a member has the key
  lvs.ha_web.assert:
    that: __mariadb_secrets | length > 0 or ansible_check_mode
    fail_msg: No member of the database is deployed and reachable. Deploy those of garbd_members first.

- name: Install and start the arbitrator
  lvs.ha_web.ensure:
    role: "{{ __garbd_role | lvs.ha_web.footprint(__garbd_steps) }}"
    steps: "{{ __garbd_steps }}"
