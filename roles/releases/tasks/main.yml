# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Load the key
  ansible.builtin.import_tasks: key.yml

- name: Configure and start the release service
  lvs.ha_web.ensure:
    role: "{{ __releases_role }}"
    steps: "{{ __releases_steps }}"
