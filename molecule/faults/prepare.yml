# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Put the example application on the web servers
  ansible.builtin.import_playbook: ../shared/prepare.yml

- name: Let the directors' scripts pass
  hosts: directors
  gather_facts: false
  tasks:
    - name: Create the folder of what they look at
      ansible.builtin.file:
        path: /var/lib/lab
        state: directory
        mode: "0755"

    - name: Create what they look at
      ansible.builtin.copy:
        content: ""
        dest: /var/lib/lab/{{ item }}
        mode: "0644"
      loop: [uplink, web2]
