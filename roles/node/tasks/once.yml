# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install the command ha-web, unless another role has
  when: not __node_installed | default(false)
  block:
    - name: Install the command ha-web
      ansible.builtin.import_tasks: install.yml

    - name: Remove the programs of earlier releases
      ansible.builtin.import_tasks: prune.yml

    - name: Note that the command ha-web is installed
      ansible.builtin.set_fact:
        __node_installed: true
