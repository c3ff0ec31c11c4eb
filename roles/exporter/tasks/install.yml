# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Prepare the exporters' configuration
  ansible.builtin.import_tasks: preflight.yml

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Install, configure and start the exporters
  lvs.ha_web.ensure:
    role: "{{ __exporter_role }}"
    steps: "{{ __exporter_steps }}"

- name: Keep the packet filter in the kernel
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: keep
  when: packages_kept is not defined
