# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Read PHP's version, on a director that is a web server too
  ansible.builtin.import_role:
    name: lvs.ha_web.php
    tasks_from: version
  when: inventory_hostname in ha_web_topology.groups.web

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node
  when: __handover_wanted

- name: Configure connection handover
  lvs.ha_web.ensure:
    role: "{{ __handover_role }}"
    steps: "{{ __handover_steps }}"
    present: "{{ __handover_wanted }}"

- name: Install ha-web-keep, which restores flushed kernel settings
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: keep
  when: __handover_wanted and packages_kept is not defined
